package io.holdfast.core.decision.isolation;

import io.holdfast.core.About;
import io.holdfast.core.Command;
import io.holdfast.core.Event;
import io.holdfast.core.StepDraft;
import io.holdfast.core.decision.recovery.GuestFences;
import io.holdfast.core.health.HostFacts;
import io.holdfast.core.health.PowerLadder;
import io.holdfast.core.inventory.AdminState;
import io.holdfast.core.inventory.Bmc;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.text.Message;
import io.holdfast.core.text.Phrase;
import java.util.List;

/** Switches a host on again that HA has switched off, once nothing waits for the proof that it is off. */
public final class FencedHosts {
    private static final long DAY_MILLIS = 86_400_000;

    /** The last look may need a storage that this host serves. Then its next boot is the proof. */
    private static final long PROOF_MILLIS = 60_000;

    private FencedHosts() {}

    /** The BMC of a suspect has answered. */
    public static void read(StepDraft turn, HostId id, PowerLadder ladder) {
        Host host = turn.host(id);
        if (!(turn.facts().get(id) instanceof HostFacts facts && host.bmc() instanceof Bmc bmc && ladder.seenOff())) {
            return;
        }
        boolean lately = turn.wall() - facts.power().fencedMillis() < PROOF_MILLIS;
        if (!facts.power().leftOff()) {
            // The BMC has done nothing, or a person works on the host. So it is not switched on a second time.
            if (!lately
                    && facts.power().fencedMillis() >= turn.suspicion(id).sinceWallMillis()
                    && !turn.alarmed(Message.ALARM_STAYS_OFF, id.value())) {
                alarm(turn, id, Phrase.FENCED_OFF_AGAIN.asArgument());
            }
            return;
        }
        if ((lately && (!turn.liveOn(id).isEmpty() || GuestFences.awaited(turn, id)))
                || turn.haPaused()
                || SignsOfLife.distrusted(turn, id)) {
            return;
        }
        if (facts.power().fencedMillis() - facts.power().fencedBeforeMillis() < DAY_MILLIS) {
            leaveOff(turn, facts, Phrase.FENCED_TWICE);
        } else if (!turn.settings().powerOnAfterFence()) {
            leaveOff(turn, facts, Phrase.FENCED_BY_SETTING);
        } else if (host.admin() != AdminState.ENABLED || turn.goingDown(id)) {
            leaveOff(turn, facts, Phrase.FENCED_IN_WORK);
        } else {
            turn.commands.add(new Command.PowerOn(turn.nextOperation(), id, bmc));
        }
    }

    private static void leaveOff(StepDraft turn, HostFacts facts, Phrase why) {
        turn.put(facts.withPower(facts.power().released()));
        alarm(turn, facts.host(), why.asArgument());
    }

    /** After a refusal the command goes out again with the next read. */
    public static void switchedOn(StepDraft turn, Event.PowerOnDone done) {
        if (!turn.leading
                || !(turn.facts().get(done.host()) instanceof HostFacts facts
                        && facts.power().leftOff())) {
            return;
        }
        if (done.accepted()) {
            turn.put(facts.withPower(facts.power().released()));
            turn.clear(Message.ALARM_STAYS_OFF, done.host().value());
            turn.tell(Message.HOST_SWITCHED_ON, About.of(done.host()), turn.name(done.host()));
        } else {
            alarm(turn, done.host(), Message.RUNG_POWER_ERROR.asArgument(done.detail()));
        }
    }

    private static void alarm(StepDraft turn, HostId host, String why) {
        turn.raise(Message.ALARM_STAYS_OFF, host.value(), List.of(turn.name(host), why));
    }
}
