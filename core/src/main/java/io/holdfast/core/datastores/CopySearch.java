package io.holdfast.core.datastores;

import io.holdfast.core.health.HostHealth;
import io.holdfast.core.health.LeaderInstant;
import io.holdfast.core.health.LeaseObservation;
import io.holdfast.core.health.LeaseStatus;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.renewals.Renewal;
import io.holdfast.core.renewals.UnseenRenewals;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One look for copies of one datastore. A copy shows by a slot that lacks a renewal which its host has reported. A slot
 * that merely stands still shows nothing: its host may be dead, or its storage paused.
 */
public final class CopySearch {
    /** A read that lacks a renewal counts when it began so much later. */
    private static final int LASTING_MILLIS = 3000;

    /** An iSCSI target may lose so many renewals with its power, and a dead host does not write them again. */
    private static final int CACHED_RENEWALS = 120;

    /** An observer, and what it reads in a slot. */
    private record Sight(HostHealth observer, LeaseObservation slot) {}

    /** The host of a slot. A dead one is in the report of every other. */
    private record Owner(@Nullable Renewal made, boolean reports) {}

    private final Map<HostId, Owner> owners = new HashMap<>();
    private final Copies copies;
    private final Datastore datastore;
    private final Sides before;
    private final List<Sight> blind = new ArrayList<>();
    private final List<Sight> seeing = new ArrayList<>();

    public CopySearch(Copies copies, Datastore datastore) {
        this.copies = copies;
        this.datastore = datastore;
        before = copies.sides(datastore.id());
        for (HostHealth observer : copies.health().values()) {
            if (observer.renews(datastore.id()) && !copies.leadsElsewhere(observer.host(), datastore.id())) {
                for (LeaseObservation slot :
                        Objects.requireNonNull(observer.report()).observations()) {
                    if (slot.observerHeld()
                            && slot.generation() > 0
                            && slot.datastore().equals(datastore.id())) {
                        sort(new Sight(observer, slot));
                    }
                }
            }
        }
    }

    private void sort(Sight sight) {
        HostId host = sight.slot().host();
        Owner owner = owners.computeIfAbsent(
                host, id -> new Owner(uses(id) ? copies.renewal(id, datastore.id()) : null, reports(id)));
        if (!(owner.made() instanceof Renewal made)) {
            return;
        }
        boolean reports = owner.reports();
        boolean cached = !reports && !before.split() && datastore.location() instanceof Datastore.Location.Iscsi;
        if (made.missedBy(sight.slot(), cached ? CACHED_RENEWALS : Copies.LATE_RENEWALS)) {
            blind.add(sight);
        } else if (reports || before.members().containsKey(host)) {
            // The last renewal of a host that died before the copy was made is on both.
            seeing.add(sight);
        }
    }

    private boolean reports(HostId host) {
        return copies.health().get(host) instanceof HostHealth known && known.reporting();
    }

    private boolean uses(HostId id) {
        return copies.stored().hosts().get(id) instanceof Host host
                && host.datastores().contains(datastore.id());
    }

    /** The renewal to wait for: the former one while some observer lacks it. Null: none is missed. */
    public UnseenRenewals.@Nullable Unseen unseen(UnseenRenewals.@Nullable Unseen former, long nowNanos) {
        if (former != null && lacking(former).findAny().isPresent()) {
            return former;
        }
        return blind.stream()
                .map(sight -> sight.slot().host())
                .findFirst()
                .map(host -> new UnseenRenewals.Unseen(
                        host, Objects.requireNonNull(copies.renewal(host, datastore.id())), nowNanos))
                .orElse(null);
    }

    private Stream<Sight> lacking(UnseenRenewals.Unseen unseen) {
        return blind.stream()
                .filter(sight -> sight.slot().host().equals(unseen.host())
                        && unseen.renewal().missedBy(sight.slot(), 0));
    }

    /** An older agent does not tell when it has read. */
    private boolean readLongAfter(Sight sight, long nanos) {
        LeaderInstant read =
                Objects.requireNonNull(sight.observer().lease(datastore.id())).readAfter();
        boolean tells = Objects.requireNonNull(sight.observer().report()).knowsGrants();
        long readNanos = !tells
                ? sight.observer().heardNanos()
                : read.epoch() == copies.stored().epoch() ? read.nanos() : 0;
        return sight.slot().unchangedMillis() >= LASTING_MILLIS && readNanos - nanos >= 1_000_000L * LASTING_MILLIS;
    }

    /** The arguments of the alarm; empty: there is one copy. */
    public List<String> alarm(UnseenRenewals.@Nullable Unseen unseen) {
        boolean proven = unseen != null && lacking(unseen).anyMatch(sight -> readLongAfter(sight, unseen.nanos()));
        Sides sides = proven || before.split() ? sides() : Sides.NONE;
        int usual = Math.max(0, sides.original());
        String odd = copies.stored().hosts().values().stream()
                .filter(host -> (uses(host.id()) && copies.leadsElsewhere(host.id(), datastore.id()))
                        || (sides.members().containsKey(host.id()) && sides.of(host.id()) != usual))
                .map(Host::name)
                .sorted()
                .collect(Collectors.joining(", "));
        return odd.isEmpty() ? List.of() : List.of(datastore.name(), odd, sides.asArgument());
    }

    /** Hosts share a side when one sees the other, or when they did and neither has changed since. */
    private Sides sides() {
        Map<HostId, HostId> first = new TreeMap<>();
        before.members().keySet().stream().filter(this::uses).forEach(host -> first.put(host, host));
        for (Sight sight : Stream.concat(blind.stream(), seeing.stream()).toList()) {
            first.put(sight.observer().host(), sight.observer().host());
            first.put(sight.slot().host(), sight.slot().host());
        }
        seeing.forEach(
                sight -> join(first, sight.observer().host(), sight.slot().host()));
        Map<Integer, HostId> mates = new TreeMap<>();
        before.members().forEach((host, member) -> {
            if (first.containsKey(host) && unchanged(host)) {
                join(first, mates.computeIfAbsent(member.side(), _ -> host), host);
            }
        });
        List<HostId> sides = first.values().stream().distinct().toList();
        if (sides.size() < 2) {
            return Sides.NONE;
        }
        TreeMap<HostId, Sides.Member> members = new TreeMap<>();
        first.forEach((host, its) -> members.put(host, new Sides.Member(sides.indexOf(its), generation(host))));
        List<HostId> steady = blind.stream()
                .filter(sight ->
                        sight.slot().generation() == generation(sight.slot().host()))
                .map(sight -> Objects.requireNonNull(first.get(sight.slot().host())))
                .distinct()
                .toList();
        HostId original = mates.get(before.original()) instanceof HostId mate
                ? first.get(mate)
                : steady.size() == 1 ? steady.getFirst() : null;
        return new Sides(members, original == null ? Sides.UNKNOWN : sides.indexOf(original));
    }

    private void join(Map<HostId, HostId> first, HostId one, HostId other) {
        HostId kept = Objects.requireNonNull(first.get(one));
        HostId gone = Objects.requireNonNull(first.get(other));
        if (kept.equals(gone)) {
            return;
        }
        Predicate<HostId> joined = host -> kept.equals(first.get(host)) || gone.equals(first.get(host));
        if (blind.stream()
                .noneMatch(sight -> joined.test(sight.observer().host())
                        && joined.test(sight.slot().host()))) {
            first.replaceAll((_, its) -> its.equals(gone) ? kept : its);
        }
    }

    private boolean unchanged(HostId host) {
        return before.members().get(host) instanceof Sides.Member member && member.generation() == generation(host);
    }

    /** The generation that the host has spent on one copy; 0: it may have gone over within it. */
    private long generation(HostId host) {
        if (copies.lease(host, datastore.id()) instanceof LeaseStatus lease && lease.renews()) {
            return lease.legs().fellBack() ? 0 : lease.generation();
        }
        return before.members().get(host) instanceof Sides.Member member ? member.generation() : 0;
    }
}
