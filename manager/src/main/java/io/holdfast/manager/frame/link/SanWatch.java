package io.holdfast.manager.frame.link;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.holdfast.api.Api;
import io.holdfast.core.Alarm;
import io.holdfast.core.State;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.DatastoreId;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.text.Message;
import io.holdfast.manager.frame.work.Jobs;
import io.holdfast.manager.frame.work.Workers;
import io.holdfast.protocol.agent.SlotPromise;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Has a host read which hosts each reserved SAN could lock out, while this manager leads. No proof relies on it. */
public final class SanWatch {
    private static final long PERIOD_SECONDS = 10;

    /**
     * @param ready the ids of the hosts that could be locked out
     * @param unready the names of the other hosts that hold a lease there
     */
    private record Sight(
            Set<String> ready,
            List<String> unready,
            @Nullable Alarm alarm) {}

    private final LongSupplier wallMillis;
    private final BiConsumer<Alarm, Boolean> told;
    private final Map<DatastoreId, Sight> sights = new HashMap<>();

    /** @param told hears of each alarm that begins (true) or ends */
    public SanWatch(LongSupplier wallMillis, BiConsumer<Alarm, Boolean> told) {
        this.wallMillis = wallMillis;
        this.told = told;
    }

    /** Looks regularly. */
    public void start(Workers workers, Supplier<List<State>> clusters, SanRequests requests) {
        Jobs<DatastoreId> asking = workers.jobs("san-status");
        workers.every("san-watch", Duration.ofSeconds(PERIOD_SECONDS), () -> look(clusters.get(), requests, asking));
    }

    private synchronized void look(List<State> states, SanRequests requests, Jobs<DatastoreId> asking) {
        Set<DatastoreId> gone = new HashSet<>(sights.keySet());
        for (State state : states) {
            for (Datastore datastore : state.datastores().values()) {
                if (state.leading() && datastore.reserved()) {
                    gone.remove(datastore.id());
                    asking.begin(datastore.id(), () -> seen(state, datastore, requests.status(state, datastore)));
                }
            }
        }
        gone.forEach(id -> tell(Objects.requireNonNull(sights.remove(id)).alarm(), null));
    }

    /** Takes in an answer to {@link SanRequests#status}. */
    public synchronized void seen(State state, Datastore datastore, HostCalls.Work answer) {
        Map<Integer, Long> promised = new HashMap<>();
        if (answer instanceof HostCalls.Work.Done done) {
            for (SlotPromise promise : done.result().getPromisesList()) {
                promised.put(promise.getSlot(), promise.getGeneration());
            }
        }
        Sight now = new Sight(new HashSet<>(), new ArrayList<>(), null);
        for (Host host : state.hosts().values()) {
            long generation = SanRequests.generation(state, host.id(), datastore);
            if (generation > 0 && promised.getOrDefault(host.leaseSlot(), 0L) == generation) {
                now.ready().add(host.id().value());
            } else if (generation > 0) {
                now.unready().add(host.name());
            }
        }
        Sight before = sights.getOrDefault(datastore.id(), new Sight(Set.of(), List.of(), null));
        // Twice in a row: a host needs a moment for a path that has come back.
        List<String> lasting =
                now.unready().stream().filter(before.unready()::contains).toList();
        Alarm old = before.alarm();
        Alarm alarm = lasting.isEmpty()
                ? null
                : new Alarm(
                        Message.ALARM_NO_LOCK_OUT,
                        datastore.id().value(),
                        List.of(datastore.name(), String.join(", ", lasting), reason(answer)),
                        old == null ? wallMillis.getAsLong() : old.sinceWallMillis());
        sights.put(datastore.id(), new Sight(now.ready(), now.unready(), alarm));
        tell(old, alarm);
    }

    private static String reason(HostCalls.Work answer) {
        return answer instanceof HostCalls.Work.Done
                ? "journalctl -u 'holdfast-agent*' -g 'reservation of'"
                : CephRequests.detail(answer);
    }

    private void tell(@Nullable Alarm old, @Nullable Alarm now) {
        if (old == null && now != null) {
            told.accept(now, true);
        } else if (old != null && now == null) {
            told.accept(old, false);
        }
    }

    /** Those that are active. */
    public synchronized List<Alarm> alarms() {
        return sights.values().stream()
                .map(Sight::alarm)
                .filter(Objects::nonNull)
                .toList();
    }

    /** The SANs whose alarm stands, and that could not lock this host out. */
    public synchronized Set<DatastoreId> cannotLockOut(HostId host) {
        return sights.entrySet().stream()
                .filter(each -> each.getValue().alarm() != null
                        && !each.getValue().ready().contains(host.value()))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    /** Adds {@code canBeLockedOut} to each host in the view of a reserved datastore. */
    public synchronized void addStatus(Datastore datastore, ObjectNode view) {
        if (datastore.reserved()) {
            Sight sight = sights.get(datastore.id());
            for (Api.Datastore.HostsItem item : new Api.Datastore(view).hosts()) {
                item.canBeLockedOut(
                        sight != null && sight.ready().contains(item.host().id()));
            }
        }
    }
}
