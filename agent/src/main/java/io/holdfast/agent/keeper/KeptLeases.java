package io.holdfast.agent.keeper;

import io.holdfast.agent.lease.LeaseArea;
import io.holdfast.agent.lease.LeaseAreas;
import io.holdfast.agent.lease.LeaseLoop;
import io.holdfast.agent.lease.Leases;
import io.holdfast.agent.lease.OwnLease;
import io.holdfast.agent.rule.LeaseRule;
import io.holdfast.agent.rule.LeaseTimes;
import io.holdfast.agent.state.LeaseMemory;
import io.holdfast.protocol.agent.Datastore;
import io.holdfast.protocol.agent.KeeperStatus;
import io.holdfast.protocol.agent.LeaseGeneration;
import io.holdfast.protocol.agent.LeaseProfile;
import io.holdfast.protocol.agent.Welcome;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The leases of this host, one per datastore of the last Welcome. */
public final class KeptLeases implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(KeptLeases.class);

    /** What all leases of this host share. */
    public record Host(
            String hostId,
            long machine,
            String bootId,
            Path stateDirectory,
            Path runDirectory,
            LongSupplier bootNanos) {
        LeaseMemory memory(String datastoreId) {
            return new LeaseMemory(stateDirectory, runDirectory, datastoreId, bootId);
        }
    }

    /** What a lease was made from: when it changes, the lease is made anew and goes on from its memory. */
    private record Origin(String clusterId, Datastore datastore, LeaseTimes times, int slot) {}

    private record Held(Origin origin, KeptLease lease) {}

    private final Host host;
    private final LeaseAreas areas;
    private final LeaseRenewal.Surroundings surroundings;
    private final OwnersLook.Runs runs;

    private final Map<String, Held> held = new ConcurrentHashMap<>();
    /** Why a datastore has no lease at all. */
    private final Map<String, String> unusable = new ConcurrentHashMap<>();

    private volatile Optional<LeaseProfile> profile = Optional.empty();
    private @Nullable Welcome postponed;

    public KeptLeases(Host host, LeaseAreas areas, LeaseRenewal.Surroundings surroundings, OwnersLook.Runs runs) {
        this.host = host;
        this.areas = areas;
        this.surroundings = surroundings;
        this.runs = runs;
    }

    /**
     * Makes, changes and ends leases so that they fit. A datastore that the manager names no more keeps its lease as
     * long as a VM lives on it.
     */
    public synchronized void configure(Welcome welcome) {
        LeaseTimes times = Leases.times(welcome.getLease());
        postponed = null;
        held.values().forEach(h -> h.lease().renewal().useKeys(welcome));
        for (Datastore datastore : welcome.getDatastoresList()) {
            Origin origin = new Origin(welcome.getClusterId(), datastore, times, welcome.getLeaseSlot());
            Held present = held.get(datastore.getDatastoreId());
            if (present != null && tooOldFor(present, times)) {
                postponed = welcome;
            } else if (present == null || !present.origin().equals(origin)) {
                replace(present, origin, welcome);
            }
        }
        List<String> wanted = welcome.getDatastoresList().stream()
                .map(Datastore::getDatastoreId)
                .toList();
        for (String id : List.copyOf(held.keySet())) {
            if (!wanted.contains(id)
                    && !surroundings.vmsAlive(id)
                    && runs.on(id).isEmpty()) {
                Held over = held.remove(id);
                if (over != null) {
                    over.lease().close();
                }
            }
        }
        if (postponed != null) {
            CompletableFuture.delayedExecutor(times.renewNanos(), TimeUnit.NANOSECONDS)
                    .execute(this::retry);
        }

        profile = welcome.hasLease()
                        && held.values().stream()
                                .allMatch(h -> h.origin().times().equals(times))
                ? Optional.of(welcome.getLease())
                : Optional.empty();
    }

    /** The times by which every lease is kept; empty while some lease is kept by others. */
    public Optional<LeaseProfile> profile() {
        return profile;
    }

    /** Shorter times in the middle of a pause of the storage would end VMs that the present times let live. */
    private boolean tooOldFor(Held present, LeaseTimes next) {
        LeaseRule rule = present.lease().renewal().rule();
        return rule.phase() == LeaseRule.Phase.HELD
                && next.lossNanos() < rule.times().lossNanos()
                && memory(present.origin())
                        .renewed()
                        .filter(last -> host.bootNanos().getAsLong() - last.lastStartNanos() <= next.lossNanos() / 2)
                        .isEmpty();
    }

    private LeaseMemory memory(Origin origin) {
        return host.memory(origin.datastore().getDatastoreId());
    }

    private synchronized void retry() {
        if (postponed != null) {
            configure(postponed);
        }
    }

    private void replace(@Nullable Held present, Origin origin, Welcome keys) {
        String id = origin.datastore().getDatastoreId();
        try {
            LeaseMemory memory = memory(origin);
            if (present != null && !held(id)) {
                // Longer times must not revive a lost generation: the manager may have counted it as expired.
                memory.forgetRenewal();
            }
            LeaseArea renewed = areas.open(origin.datastore(), origin.times());
            LeaseArea owned = areas.open(origin.datastore(), origin.times());
            LeaseRenewal renewal = new LeaseRenewal(
                    new OwnLease.Identity(origin.clusterId(), id, host.hostId(), origin.slot(), host.machine()),
                    origin.times(),
                    renewed,
                    memory,
                    surroundings,
                    host.bootNanos());
            renewal.useKeys(keys);
            KeptLease lease = new KeptLease(
                    renewal,
                    new LeaseLoop("renew-" + id, renewal::step, renewed),
                    new LeaseLoop("own-" + id, new OwnersLook(renewal, owned, runs)::step, owned));
            // Not before the new one can be kept: else its virtual machines would be ended for nothing.
            if (present != null) {
                present.lease().close();
            }
            held.put(id, new Held(origin, lease));
            lease.start();
        } catch (IOException | IllegalArgumentException e) {
            LOG.error("datastore {}: no lease can be kept: {}", id, e.getMessage());
            unusable.put(
                    id,
                    e.getMessage()
                            + "; if the lease keeper is older than the agent: systemctl restart holdfast-keeper");
        }
    }

    Optional<LeaseRenewal> find(String datastoreId) {
        return Optional.ofNullable(held.get(datastoreId)).map(h -> h.lease().renewal());
    }

    /** For the agent. */
    void addTo(KeeperStatus.Builder status) {
        profile().ifPresent(status::setProfile);
        held.values().forEach(h -> status.addLeases(h.lease().renewal().status()));
        unusable.forEach((id, why) -> {
            if (!held.containsKey(id)) {
                status.addLeasesBuilder()
                        .getStatusBuilder()
                        .setDatastoreId(id)
                        .setAgeMillis(-1)
                        .setError(why);
            }
        });
    }

    /** When the next lease or storage leg runs out unless it is renewed; Long.MAX_VALUE when none is held. */
    long nextLossNanos() {
        long next = Long.MAX_VALUE;
        for (Held h : held.values()) {
            LeaseRule rule = h.lease().renewal().rule();
            boolean renewed = rule.storageHeld(host.bootNanos().getAsLong());
            next = Math.min(next, renewed ? rule.lastStartNanos() + rule.times().lossNanos() : rule.lossNanos());
        }
        return next;
    }

    /** VMs may run there now. */
    public boolean held(String datastoreId) {
        Held h = held.get(datastoreId);
        return h != null && h.lease().renewal().held();
    }

    /** The storage leg holds there. */
    boolean storageHeld(String datastoreId) {
        return find(datastoreId).filter(LeaseRenewal::storageHeld).isPresent();
    }

    /** The latest renewal there began less than four periods ago. */
    boolean answers(String datastoreId) {
        return find(datastoreId)
                .map(LeaseRenewal::rule)
                .filter(rule -> host.bootNanos().getAsLong() - rule.lastStartNanos()
                        < 4 * rule.times().renewNanos())
                .isPresent();
    }

    /** The storage leg of this generation holds. */
    boolean storageHeld(LeaseGeneration meant) {
        long now = host.bootNanos().getAsLong();
        return find(meant.getDatastoreId())
                .map(LeaseRenewal::rule)
                .filter(rule -> rule.generation() == meant.getGeneration() && rule.storageHeld(now))
                .isPresent();
    }

    @Override
    public synchronized void close() {
        postponed = null;
        held.values().forEach(h -> h.lease().close());
    }
}
