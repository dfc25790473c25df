package io.holdfast.agent.vm;

import io.holdfast.agent.vm.LocalRun.Phase;
import io.holdfast.protocol.agent.EndCause;
import io.holdfast.protocol.agent.StopVm;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Asks guests to shut down. Of several orders for one run only the latest counts, so a grace can be taken back. */
final class GuestShutdowns {
    /** The manager knows a kill by these words (agent.proto, StopVm). */
    static final String KILLED = "killed after its grace";

    private static final String ASKED = "shut down on command";

    private record Key(String vmId, long run) {}

    /** @param before the run as it was before it was first asked */
    private record Grace(LocalRun before, long number) {}

    private final VmCommands.Parts parts;
    private final ShutdownRequests requests;
    private final Map<Key, Grace> graces = new HashMap<>();
    private long orders;

    GuestShutdowns(VmCommands.Parts parts) {
        this.parts = parts;
        requests = new ShutdownRequests(parts.hypervisor(), ShutdownRequests.AGAIN_MILLIS);
    }

    /** How an order with a grace has ended. */
    enum Outcome {
        ENDED,
        KILLED,
        REPLACED
    }

    /** Asks the guest, and kills it after the grace. */
    Outcome withGrace(StopVm stop) throws InterruptedException {
        Key key = new Key(stop.getVmId(), stop.getRun());
        Optional<Grace> mine = begin(key);
        if (mine.isEmpty()) {
            return Outcome.ENDED;
        }
        parts.changed().run();
        parts.localRuns().turns().tracker().shutsDown(mine.get().before());
        requests.repeat(
                mine.get().before().uuid(),
                stop.getGraceMillis(),
                () -> find(key).isPresent() && counts(key, mine.get()),
                () -> parts.leases().frozen(key.vmId(), key.run()));
        return finish(key, mine.get());
    }

    private synchronized Optional<Grace> begin(Key key) {
        Optional<Grace> grace = find(key)
                .map(run ->
                        new Grace(graces.getOrDefault(key, new Grace(run, 0)).before(), ++orders));
        grace.ifPresent(mine -> graces.put(key, mine));
        parts.localRuns()
                .change(
                        key.vmId(),
                        key.run(),
                        r -> r.in(r.phase() == Phase.REAPED ? r.phase() : Phase.STOPPING)
                                .ending(EndCause.END_CAUSE_COMMANDED, ASKED));
        return grace;
    }

    private synchronized boolean counts(Key key, Grace grace) {
        return grace.equals(graces.get(key));
    }

    private synchronized Outcome finish(Key key, Grace grace) {
        if (!graces.remove(key, grace)) {
            return Outcome.REPLACED;
        }
        Optional<LocalRun> alive = parts.localRuns()
                .change(key.vmId(), key.run(), r -> r.phase() == Phase.REAPED ? r : r.saying(KILLED))
                .filter(r -> r.phase() != Phase.REAPED);
        alive.ifPresent(r -> parts.ends().kill(r, EndCause.END_CAUSE_COMMANDED, KILLED));
        return alive.isPresent() ? Outcome.KILLED : Outcome.ENDED;
    }

    /**
     * Asks the guest, and nothing else: it may run on for months, so its run stays one like any other.
     *
     * @return false: the run isn't here
     */
    boolean ask(String vmId, long run) throws Hypervisor.Failure {
        Key key = new Key(vmId, run);
        takeBack(key);
        Optional<LocalRun> here = find(key).filter(r -> r.phase() != Phase.REAPED);
        if (here.isPresent()
                && here.get().phase() != Phase.STARTING
                && !parts.leases().frozen(vmId, run)) {
            parts.localRuns().turns().tracker().shutsDown(here.get());
            requests.send(here.get().uuid());
        }
        return here.isPresent();
    }

    private synchronized void takeBack(Key key) {
        Grace grace = graces.remove(key);
        if (grace != null) {
            LocalRun before = grace.before();
            parts.localRuns()
                    .change(
                            key.vmId(),
                            key.run(),
                            r -> r.phase() == Phase.STOPPING && before.phase() != Phase.STARTING
                                    ? r.in(before.phase()).ending(before.intended(), before.detail())
                                    : r);
            parts.changed().run();
        }
    }

    private Optional<LocalRun> find(Key key) {
        return parts.localRuns().find(key.vmId()).filter(r -> r.run() == key.run());
    }
}
