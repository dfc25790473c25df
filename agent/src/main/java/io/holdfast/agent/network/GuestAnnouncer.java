package io.holdfast.agent.network;

import io.holdfast.agent.qemu.Qmp;
import io.holdfast.agent.vm.Hypervisor;
import io.holdfast.agent.vm.LocalRun;
import io.holdfast.agent.vm.LocalRuns;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Has the guests of a Linux bridge announce themselves when its traffic takes another cable. A bond announces only the
 * host, so the physical switches would send to a quiet guest's former port until that entry expires.
 */
public final class GuestAnnouncer implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(GuestAnnouncer.class);
    private static final long LOOK_NANOS = 1_000_000_000L;

    /** In milliseconds: at once, and again for three seconds, because the new port may not forward yet. */
    private static final Map<String, Object> ROUNDS =
            Map.of("id", "uplink", "initial", 50, "step", 200, "max", 1000, "rounds", 7);

    private final LocalRuns runs;
    private final Predicate<LocalRun> frozen;
    private final Hypervisor hypervisor;
    private final Bridges bridges;
    private final Supplier<Set<String>> names;
    private final Function<String, Set<String>> vmsOfBridge;
    private final Executor workers;
    /** By bridge, at the last look. */
    private final Map<String, String> paths = new HashMap<>();

    /** A QEMU that does not answer takes only one worker. */
    private final Set<String> asked = ConcurrentHashMap.newKeySet();

    /** @param names of the bridges of this host's networks */
    public GuestAnnouncer(
            LocalRuns runs,
            Predicate<LocalRun> frozen,
            Hypervisor hypervisor,
            Bridges bridges,
            Supplier<Set<String>> names,
            Function<String, Set<String>> vmsOfBridge,
            Executor workers) {
        this.runs = runs;
        this.frozen = frozen;
        this.hypervisor = hypervisor;
        this.bridges = bridges;
        this.names = names;
        this.vmsOfBridge = vmsOfBridge;
        this.workers = workers;
    }

    @Override
    public void run() {
        NetworkEvents events = new NetworkEvents();
        events.watchLinks(() -> {});
        try {
            while (true) {
                look();
                boolean _ = events.await(LOOK_NANOS);
            }
        } catch (InterruptedException stop) {
            Thread.currentThread().interrupt();
        }
    }

    void look() {
        for (String bridge : names.get()) {
            try {
                String path = bridges.activePath(bridge);
                if (paths.put(bridge, path) instanceof String before && !before.equals(path)) {
                    vmsOfBridge.apply(bridge).forEach(this::announceSoon);
                }
            } catch (IllegalArgumentException unreadable) {
                LOG.debug("bridge {} can't be read", bridge, unreadable);
            }
        }
    }

    private void announceSoon(String vmId) {
        if (asked.add(vmId)) {
            workers.execute(() -> {
                try {
                    // A guest that stands still here may be about to run on another host.
                    runs.find(vmId)
                            .filter(run -> run.hasGuest() && run.phase() != LocalRun.Phase.PAUSED && !frozen.test(run))
                            .ifPresent(this::announce);
                } finally {
                    asked.remove(vmId);
                }
            });
        }
    }

    private void announce(LocalRun run) {
        try {
            var _ = Qmp.of(hypervisor, run.uuid()).ask("announce-self", ROUNDS);
        } catch (Hypervisor.Failure | IOException e) {
            LOG.warn("VM {} is not announced on its new uplink: {}", run.name(), e.getMessage());
        }
    }
}
