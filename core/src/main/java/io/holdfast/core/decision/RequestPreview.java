package io.holdfast.core.decision;

import io.holdfast.core.Now;
import io.holdfast.core.Rejected;
import io.holdfast.core.Request;
import io.holdfast.core.State;
import io.holdfast.core.StepDraft;
import io.holdfast.core.StoredState;
import io.holdfast.core.crosscluster.Destination;
import io.holdfast.core.crosscluster.Shipment;
import io.holdfast.core.decision.crosscluster.Arrivals;
import io.holdfast.core.decision.crosscluster.Departures;
import io.holdfast.core.decision.crosscluster.PauseFitness;
import io.holdfast.core.decision.operations.Judgement;
import io.holdfast.core.decision.operations.OperationTable;
import io.holdfast.core.decision.operations.VmCondition;
import io.holdfast.core.decision.operations.VmOperation;
import io.holdfast.core.decision.recovery.PlannedEnds;
import io.holdfast.core.decision.request.Requests;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.placement.Placement;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Whether a request would be refused, found out before anything is done in the world for it. */
public final class RequestPreview {
    private RequestPreview() {}

    /** Why it would be refused now, or null. Changes nothing, and promises nothing for later. */
    public static @Nullable Rejected refusal(State state, Request request) {
        return Requests.handle(draft(state), "", request);
    }

    /** See {@link OperationTable#judge}. */
    public static Judgement judge(State state, VmOperation operation, Vm vm, Set<VmCondition> told) {
        return OperationTable.judge(draft(state), operation, vm, told);
    }

    /** Why its guest, if it were ended now, could not start as this VM; null: it could, or it does not run. */
    public static @Nullable Rejected restart(State state, Vm then) {
        StepDraft draft = draft(state);
        return draft.live(then.id()) instanceof Placement run ? PlannedEnds.restart(draft, then, run) : null;
    }

    /** See {@link Departures#findBlockers}. */
    public static List<Rejected> departureBlockers(State source, Vm vm, boolean discardsMemory, List<VmId> together) {
        return Departures.findBlockers(draft(source), vm, discardsMemory, together);
    }

    /** See {@link Arrivals#findBlockers}. */
    public static List<Rejected> arrivalBlockers(State target, Shipment shipment, Destination destination) {
        return Arrivals.findBlockers(draft(target), shipment, destination);
    }

    /** Judges a guest's pause for a change from one of these clusters to the other. */
    public static PauseFitness pauseFitness(State source, State target) {
        return new PauseFitness(draft(source), draft(target));
    }

    /** What would be stored after a request that is not refused. */
    public static State after(State state, Request request) {
        StepDraft draft = draft(state);
        return Requests.handle(draft, "", request) == null ? draft.done().state() : state;
    }

    private static StepDraft draft(State state) {
        return new StepDraft(state, new Now(Math.max(1, state.working.lastEventNanos()), 0));
    }

    /** What the database would hold after it; the same as now if it would be refused. */
    public static StoredState stored(State state, Request request) {
        StepDraft draft = new StepDraft(state, new Now(Math.max(1, state.working.lastEventNanos()), 0));
        return Requests.handle(draft, "", request) == null ? draft.stored() : state.stored();
    }
}
