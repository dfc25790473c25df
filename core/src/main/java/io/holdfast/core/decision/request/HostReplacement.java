package io.holdfast.core.decision.request;

import static io.holdfast.core.Rejected.reject;

import io.holdfast.core.LeaseView;
import io.holdfast.core.Rejected;
import io.holdfast.core.StepDraft;
import io.holdfast.core.decision.isolation.IsolationProofs;
import io.holdfast.core.decision.isolation.SignsOfLife;
import io.holdfast.core.decision.movement.HostMaintenance;
import io.holdfast.core.decision.placement.Grants;
import io.holdfast.core.decision.placement.LeaseInForce;
import io.holdfast.core.decision.report.HostIdentity;
import io.holdfast.core.health.HostHealth;
import io.holdfast.core.health.PeerAnswer;
import io.holdfast.core.health.Suspicion;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.text.Refusal;
import org.jspecify.annotations.Nullable;

/**
 * When new hardware may take over a host's identity, lease slot and settings: the former machine shows no sign of life,
 * and all its runs have a proof. The BMC is not asked, because the new machine may have its address already.
 */
final class HostReplacement {
    private HostReplacement() {}

    static @Nullable Rejected replace(StepDraft turn, HostId id) {
        if (!turn.hosts().containsKey(id)) {
            return Rejected.unknown(id);
        }
        Rejected alive = signOfLife(turn, id);
        if (alive != null) {
            return alive;
        }
        // The gate keeps guests that no other host starts, and the new machine may be the room that they lack.
        if (turn.health(id).suspicion() != null) {
            IsolationProofs.endForReplacement(turn, id);
        }
        if (!turn.liveOn(id).isEmpty()) {
            return notNow(
                    Refusal.REJECT_REPLACE_RUNS,
                    turn.name(id),
                    turn.name(turn.liveOn(id).first()));
        }
        HostIdentity.enrolled(turn, id);
        HostMaintenance.replaced(turn, id);
        return null;
    }

    private static @Nullable Rejected signOfLife(StepDraft turn, HostId id) {
        HostHealth health = turn.health(id);
        Suspicion suspicion = health.suspicion();
        if (health.connected() && suspicion == null) {
            return notNow(Refusal.REJECT_REPLACE_REPORTS, turn.name(id));
        }
        LeaseView leases = LeaseView.of(turn, id);
        // A manager that has just started knows nothing yet, and that is no sign of death.
        if (suspicion == null && leases.newest().isEmpty() && turn.nanos() <= health.graceUntilNanos()) {
            return notNow(Refusal.REJECT_REPLACE_UNKNOWN, turn.name(id));
        }
        SignsOfLife.Sign sign = SignsOfLife.sign(turn, id, leases, SignsOfLife.stillMillis(LeaseInForce.of(turn, id)));
        if (sign == null) {
            return Grants.mayCarry(turn, id) ? notNow(Refusal.REJECT_HOST_GRANTED, turn.name(id)) : null;
        }
        if (sign.datastore() != null) {
            return notNow(Refusal.REJECT_REPLACE_RENEWS, turn.name(id), turn.name(sign.datastore()));
        }
        // The new machine may have the host's address already. Only the former one has the host's agent.
        boolean agent = suspicion != null && suspicion.peers().answers().containsValue(PeerAnswer.AGENT_ANSWERS);
        return agent ? notNow(Refusal.REJECT_REPLACE_REPORTS, turn.name(id)) : null;
    }

    private static Rejected notNow(Refusal why, String... arguments) {
        return reject(Rejected.Code.NOT_NOW, "host", why, arguments);
    }
}
