package io.holdfast.core.decision.placement;

import io.holdfast.core.Event;
import io.holdfast.core.StepDraft;
import io.holdfast.core.health.HostHealth;
import io.holdfast.core.health.Report;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.movement.MoveWay;
import io.holdfast.core.network.LinkSpeed;
import io.holdfast.core.network.Subnet;
import io.holdfast.core.settings.MoveSettings;
import io.holdfast.core.text.Message;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Which network a live move takes. A slow way is better than none, so the management network stands in. */
public final class MoveWays {
    /** Live moves at a time from or to one host, however slow its link is. */
    public static final int FEWEST_AT_ONCE = 2;

    private static final int MOST_AT_ONCE = 8;
    /** One stream carries about so much. With less, a move takes longer, and a busy guest is slowed more. */
    private static final int MEGABITS_PER_MOVE = 5000;

    private MoveWays() {}

    /** So many live moves may leave or reach this host, when the next one is between it and that peer. */
    public static int atOnce(StepDraft turn, HostId host, HostId peer) {
        MoveSettings moves = turn.settings().moves();
        boolean apart =
                address(moves, turn.health(peer)) != null && !hasFallenBack(turn, host) && !hasFallenBack(turn, peer);
        String used = apart && address(moves, turn.health(host)) instanceof String own
                ? own
                : turn.host(host).managementAddress();
        int megabits = turn.health(host).networking().linkSpeeds().stream()
                .filter(link -> link.address().equals(used))
                .mapToInt(LinkSpeed::megabits)
                .min()
                .orElse(0);
        return Math.clamp(megabits / MEGABITS_PER_MOVE, FEWEST_AT_ONCE, MOST_AT_ONCE);
    }

    private static boolean hasFallenBack(StepDraft turn, HostId host) {
        return turn.alarms().containsKey(Message.ALARM_MOVE_NETWORK.name() + "/" + host.value());
    }

    public static MoveWay between(StepDraft turn, HostId source, HostId target) {
        return between(
                turn.settings().moves(),
                turn.health(source),
                turn.health(target),
                turn.host(target).managementAddress());
    }

    /** @param management the target's address there */
    public static MoveWay between(MoveSettings moves, HostHealth source, HostHealth target, String management) {
        String own = address(moves, source) == null ? null : address(moves, target);
        boolean apart = own != null && !own.equals(management);
        return new MoveWay(
                own != null ? own : management, apart ? management : "", moves.streams(), moves.longestPauseMillis());
    }

    /** A host's address in the network for moves; null: there is no such network, or the host is not in it. */
    public static @Nullable String address(MoveSettings moves, HostHealth host) {
        Subnet network = Subnet.of(moves.network());
        Report report = host.report();
        if (network == null || report == null) {
            return null;
        }
        return report.hardware().addresses().stream()
                .filter(network::contains)
                .findFirst()
                .orElse(null);
    }

    /** The move has gone well, so only an alarm shows that the network is dead. */
    public static void fellBack(StepDraft turn, Event.MoveFellBack event) {
        if (turn.leading && turn.hosts().containsKey(event.host())) {
            turn.raise(Message.ALARM_MOVE_NETWORK, event.host().value(), List.of(turn.name(event.host()), event.why()));
        }
    }
}
