package io.holdfast.core.decision.placement;

import io.holdfast.core.StepDraft;
import io.holdfast.core.health.HostFacts;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.text.Message;
import java.util.List;

/** A host without KVM takes no guest beside hosts that have it: a failover there would only seem to succeed. */
public final class Emulation {
    private Emulation() {}

    /** A part of {@link Architectures#review}: a host of another architecture is no better place. */
    static void review(StepDraft turn) {
        boolean kvm = turn.facts().values().stream()
                .anyMatch(facts -> facts.accelerator().equalsIgnoreCase("kvm") && !Architectures.foreign(turn, facts));
        for (HostFacts facts : turn.facts().values()) {
            if (kvm && facts.accelerator().equalsIgnoreCase("tcg")) {
                turn.raise(Message.ALARM_NO_KVM, facts.host().value(), List.of(turn.name(facts.host())));
            } else {
                turn.clear(Message.ALARM_NO_KVM, facts.host().value());
            }
        }
    }

    /** The alarm stands for the last review, so that no plan looks at all hosts for each one. */
    public static boolean barred(StepDraft turn, HostId host) {
        return turn.alarmed(Message.ALARM_NO_KVM, host.value());
    }
}
