package io.holdfast.core.decision.readiness;

import static java.util.Objects.requireNonNull;

import io.holdfast.core.Now;
import io.holdfast.core.Rejected;
import io.holdfast.core.Request;
import io.holdfast.core.State;
import io.holdfast.core.StepDraft;
import io.holdfast.core.decision.request.DrillRequests;
import io.holdfast.core.drill.Drill;
import io.holdfast.core.drill.DrillTarget;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.placement.Placement;
import io.holdfast.core.readiness.ManagerFacts;
import io.holdfast.core.readiness.Mark;
import io.holdfast.core.readiness.Outage;
import io.holdfast.core.readiness.Prediction;
import io.holdfast.core.readiness.Readiness;
import io.holdfast.core.readiness.Topic;
import io.holdfast.core.text.Phrase;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Plays a drill before it is carried out. That gives what is expected, or a reason to refuse. Can take seconds. */
public final class DrillPlan {
    private final State state;
    private final DrillTarget target;
    private final List<Request> requests;
    private final List<Drill.Expected> expected = new ArrayList<>();
    private final @Nullable Rejected refusal;

    /** {@code guid} is what the BMC of a host that is the target has just told. */
    public DrillPlan(State state, Now now, ManagerFacts facts, DrillTarget target, String guid) {
        this.state = state;
        this.target = target;
        requests = switch (target.kind()) {
            case VM -> List.of(new Request.DrillVm(new VmId(target.id()), runOf(state, new VmId(target.id()))));
            case HOST -> List.of(new Request.DrillHost(new HostId(target.id()), guid));
            case MANAGEMENT -> List.of();
        };
        refusal = play(now, facts);
    }

    private static long runOf(State state, VmId vm) {
        Placement placement = state.guestPlacement(vm);
        return placement == null ? 0 : placement.run();
    }

    private @Nullable Rejected play(Now now, ManagerFacts facts) {
        StepDraft turn = new StepDraft(state, now);
        boolean needsPair = facts.pair() != null || requests.isEmpty();
        if (needsPair && !new ManagerFacts.Pair(true, true).equals(facts.pair())) {
            return DrillRequests.refuse(Phrase.DRILL_NO_STANDBY);
        }
        Rejected rejected = DrillRequests.unwell(turn);
        if (rejected != null || requests.isEmpty()) {
            return rejected;
        }
        WhatIf play = new WhatIf(state, now, facts);
        rejected = play.change("", requests.getFirst());
        if (rejected != null) {
            return rejected;
        }
        Readiness readiness = ReadinessCheck.of(state, now, facts);
        Prediction prediction = play.play(new Outage(List.of(), Outage.Plane.POWER, "", false, false));
        if (prediction.vms().isEmpty()) {
            return DrillRequests.refuse(Phrase.DRILL_BMC, target.name());
        }
        for (Prediction.OfVm vm : prediction.vms()) {
            if (vm.to() == null || !requireNonNull(readiness.vms().get(vm.vm())).holds()) {
                return DrillRequests.refuse(Phrase.DRILL_STAYS_DOWN, turn.name(vm.vm()));
            }
            if (target.id()
                    .equals(
                            target.kind() == DrillTarget.Kind.HOST
                                    ? vm.from().value()
                                    : vm.vm().value())) {
                expected.add(new Drill.Expected(
                        vm.vm(),
                        turn.name(vm.vm()),
                        runOf(state, vm.vm()),
                        turn.name(vm.from()),
                        turn.name(vm.to()),
                        vm.downMillis()));
            }
        }
        boolean reserve = prediction.complete()
                && play.keepsReserve()
                && readiness.checks().stream()
                        .noneMatch(check -> check.topic() == Topic.RESERVE && check.mark() != Mark.OK);
        return reserve
                ? DrillRequests.withoutConsent(
                        turn,
                        prediction.vms().stream()
                                .filter(vm -> vm.downMillis() > 0)
                                .map(Prediction.OfVm::vm)
                                .toList())
                : DrillRequests.refuse(Phrase.DRILL_RESERVE);
    }

    /** Why the drill must not begin, or null. */
    public @Nullable Rejected refusal() {
        return refusal;
    }

    /** The act; none for the management node. */
    public List<Request> requests() {
        return requests;
    }

    /** Nothing that the play has counted on is different in this later state. */
    public boolean stillHolds(State later) {
        return later.epoch() == state.epoch()
                && later.cluster().equals(state.cluster())
                && later.hosts().equals(state.hosts())
                && later.facts().equals(state.facts())
                && later.vms().equals(state.vms())
                && later.rules().equals(state.rules())
                && later.placements().equals(state.placements());
    }

    /** The report as it is before the act. {@code node} leads now. */
    public Drill report(String id, String actor, long wallMillis, String node) {
        String before = switch (target.kind()) {
            case VM -> "";
            case HOST ->
                requireNonNull(state.facts().get(new HostId(target.id()))).bootId();
            case MANAGEMENT -> node;
        };
        long millis =
                expected.stream().mapToLong(Drill.Expected::downMillis).max().orElse(WhatIf.TAKEOVER_MILLIS);
        return new Drill(id, target, actor, wallMillis, state.epoch(), before, millis, List.copyOf(expected), null);
    }
}
