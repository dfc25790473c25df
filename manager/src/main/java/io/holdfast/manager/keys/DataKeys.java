package io.holdfast.manager.keys;

import io.holdfast.manager.store.Ledger;
import io.holdfast.manager.store.SecretBox;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/** The keys of encrypted volumes, as features use them. A refusal is a {@code ProblemException} with its remedy. */
public final class DataKeys {
    /** Whoever can write to a datastore must not grow a row without end. */
    private static final int MOST_SEALS = 8;

    final KeyRing ring;

    /** @param epoch the highest that this process has seen */
    public DataKeys(Ledger ledger, SecretBox box, LongSupplier epoch) {
        ring = new KeyRing(ledger, box, epoch);
    }

    /** Refuses unless a new key could be made. */
    public void requireReady() {
        KeySettings _ = ring.ready();
    }

    /** Stores a random key, and gives its id. A repeated request has the same seed, and gets the same key. */
    public String create(String seed) {
        synchronized (ring) {
            KeySettings settings = ring.ready();
            return ring.stored().entrySet().stream()
                    .filter(each -> !seed.isEmpty() && each.getValue().seed().equals(seed))
                    .map(Map.Entry::getKey)
                    .findFirst()
                    .orElseGet(() -> store(Wrapping.random(), seed, settings));
        }
    }

    /** Stores a key of the peer site, and gives its id. */
    public String accept(byte[] secret) {
        if (secret.length != Wrapping.KEY_BYTES) {
            throw KeyProblem.KEY_UNREADABLE.refusal();
        }
        synchronized (ring) {
            return find(Wrapping.id(secret)).isPresent() ? Wrapping.id(secret) : store(secret, "", ring.ready());
        }
    }

    private String store(byte[] secret, String seed, KeySettings settings) {
        String id = Wrapping.id(secret);
        ring.store(Map.of(id, ring.wrapped(secret, seed, settings)));
        return id;
    }

    /** Refuses unless this process has that key. An empty id passes. */
    public void require(String id) {
        if (!id.isEmpty()) {
            byte[] _ = secret(id);
        }
    }

    public byte[] secret(String id) {
        return find(id).orElseThrow(() ->
                KeyProblem.KEY_LOCKED.refusal(id, SealedKey.read(sealed(id)).recipient()));
    }

    /** Empty: it is locked or unknown. Never waits. */
    public Optional<byte[]> find(String id) {
        return ring.secret(id).map(byte[]::clone);
    }

    /** Also of the locked ones. Never waits. */
    public Set<String> ids() {
        return ring.stored().keySet();
    }

    /** The key for the recovery key, as one word to be kept beside the data. */
    public String sealed(String id) {
        return seals(id).stream().findFirst().orElseThrow(() -> KeyProblem.KEY_UNKNOWN.refusal(id));
    }

    /** The same in each form that may be the right one; none: the key is unknown. */
    public List<String> seals(String id) {
        return ring.stored().get(id) instanceof StoredKey key ? key.sealed() : List.of();
    }

    /** Keeps a key that was found beside some data, and gives its id. A new one is locked until it is recovered. */
    public String learn(String sealed) {
        learn(List.of(sealed));
        return SealedKey.read(sealed).id();
    }

    /** The same for many. */
    public void learn(Collection<String> found) {
        if (found.isEmpty()) {
            return;
        }
        synchronized (ring) {
            ring.refresh();
            Map<String, StoredKey> news = new HashMap<>();
            for (String sealed : found) {
                String id = SealedKey.read(sealed).id();
                StoredKey known =
                        news.getOrDefault(id, ring.stored().getOrDefault(id, new StoredKey("", "", "", List.of())));
                if (known.kekId().isEmpty() && !known.sealed().contains(sealed)) {
                    news.put(
                            id,
                            new StoredKey(
                                    "",
                                    "",
                                    "",
                                    Stream.concat(Stream.of(sealed), known.sealed().stream())
                                            .limit(MOST_SEALS)
                                            .toList()));
                }
            }
            ring.store(news);
        }
    }

    /** Grows whenever a key is stored or opened. */
    public long changes() {
        return ring.changes();
    }
}
