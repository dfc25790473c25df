package io.holdfast.core.decision.movement;

import static io.holdfast.core.Rejected.reject;

import io.holdfast.core.Rejected;
import io.holdfast.core.StepDraft;
import io.holdfast.core.decision.recovery.ShutdownSequences;
import io.holdfast.core.decision.recovery.StartRanks;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.inventory.Shutdown;
import io.holdfast.core.movement.HostWork;
import io.holdfast.core.settings.ShutdownPolicy;
import io.holdfast.core.text.Refusal;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The planned shutdown of all hosts at once. No VM has anywhere to go, so each is stopped and waits for its own host,
 * whatever the cluster's shutdown policy says. The guests shut down in the reverse of their start order.
 */
public final class ClusterShutdown {
    private static final String SEQUENCE = "cluster";

    private ClusterShutdown() {}

    /** Repeating it changes nothing for a host that is already told. */
    public static @Nullable Rejected announce(StepDraft turn, String clusterNameAgain) {
        if (!turn.cluster().name().equals(clusterNameAgain)) {
            return reject(
                    Rejected.Code.INVALID,
                    "confirm",
                    Refusal.REJECT_SHUTDOWN_NAME,
                    turn.cluster().name());
        }
        if (turn.haFrozen()) {
            return Rejected.frozen(turn.cluster().name());
        }
        List<Host> due = turn.hosts().values().stream()
                .filter(host -> !isTold(turn, host))
                .toList();
        for (Host host : due) {
            if (!turn.health(host.id()).reporting() && !turn.liveOn(host.id()).isEmpty()) {
                return reject(Rejected.Code.NOT_NOW, "", Refusal.REJECT_HOST_SILENT, host.name());
            }
        }
        StartRanks ranks = new StartRanks(turn.stored());
        due.stream()
                .filter(host -> turn.health(host.id()).reporting())
                .forEach(host -> HostMaintenance.goDown(
                        turn,
                        host,
                        HostWork.Kind.SHUTDOWN,
                        ShutdownPolicy.FREEZE,
                        List.of(),
                        List.of(),
                        vm -> new Shutdown.Sequence(SEQUENCE, ranks.rank(vm), true)));
        ShutdownSequences.advance(turn);
        return null;
    }

    /** Calls it off for the hosts that report. The others end it by their boot, as ever. */
    public static @Nullable Rejected callOff(StepDraft turn) {
        for (Host host : turn.hosts().values()) {
            if (isTold(turn, host) && turn.health(host.id()).reporting()) {
                turn.rebootedForWork(host.id());
            }
        }
        return null;
    }

    private static boolean isTold(StepDraft turn, Host host) {
        HostWork work = turn.hostWork().get(host.id());
        return work != null && work.awaitedByItsVms();
    }
}
