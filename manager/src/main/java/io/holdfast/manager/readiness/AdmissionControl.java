package io.holdfast.manager.readiness;

import io.holdfast.core.Rejected;
import io.holdfast.core.Request;
import io.holdfast.core.State;
import io.holdfast.core.decision.readiness.ReserveCheck;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.settings.ReservePolicy;
import io.holdfast.core.text.Phrase;
import io.holdfast.core.text.Refusal;
import io.holdfast.core.text.Sentence;
import io.holdfast.manager.engine.ClusterLoop;
import io.holdfast.manager.http.Rights;
import io.holdfast.manager.problem.HardwareProblem;
import io.holdfast.manager.problem.ProblemException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Holds a person's start against the cluster's reserve. The check comes before the cluster's loop and not in it,
 * because no failover may wait for a proof.
 */
public final class AdmissionControl {
    private static final Sentence WITHHELD = new Sentence(Phrase.GAP_WITHHELD, List.of());

    private final ReadinessDesk desk;

    public AdmissionControl(ReadinessDesk desk) {
        this.desk = desk;
    }

    /**
     * @param start stores the start; gets the warning for the person, if there is one
     * @throws ProblemException the cluster refuses starts that leave its reserve unproven, and this one would
     */
    public void admit(ClusterLoop loop, Vm vm, Consumer<Optional<Sentence>> start) {
        admit(loop, vm, new Request.StartVm(vm.id()), start);
    }

    /** The same for any request that has this VM run. */
    public void admit(ClusterLoop loop, Vm vm, Request request, Consumer<Optional<Sentence>> start) {
        admit(loop, request, start, why -> refused(loop.state(), vm, why));
    }

    /** The same for a running VM that takes more room. */
    public void admit(ClusterLoop loop, Request.GrowVm growth, Consumer<Optional<Sentence>> store) {
        String cluster = loop.state().cluster().name();
        admit(
                loop,
                growth,
                store,
                why -> ProblemException.of(HardwareProblem.GROWTH_NEEDS_RESERVE, cluster, why.asArgument()));
    }

    /** The same for a start within a task. Roles on a group read its texts, so they name nothing else. */
    public void admitInTask(ClusterLoop loop, Vm vm, Consumer<Optional<Sentence>> start) {
        admit(
                loop,
                new Request.StartVm(vm.id()),
                why -> start.accept(why.map(_ -> WITHHELD)),
                _ -> refused(loop.state(), vm, WITHHELD));
    }

    /** Throws what {@link #admit} would throw for a start of this VM in a state that is yet to come. */
    public void preview(State later, Vm vm) {
        if (later.cluster().settings().reserve().admission() != ReservePolicy.Admission.WARN
                && objection(later, new Request.StartVm(vm.id())) instanceof Sentence why) {
            throw refused(later, vm, why);
        }
    }

    private static ProblemException refused(State state, Vm vm, Sentence why) {
        return ProblemException.of(Rejected.reject(
                Rejected.Code.CONFLICT,
                "vm",
                Refusal.REJECT_RESERVE,
                vm.name(),
                why.asArgument(),
                state.cluster().name()));
    }

    private void admit(
            ClusterLoop loop,
            Request request,
            Consumer<Optional<Sentence>> start,
            Function<Sentence, ProblemException> refusal) {
        State state = loop.state();
        if (state.cluster().settings().reserve().admission() == ReservePolicy.Admission.WARN) {
            start.accept(
                    ReserveCheck.failoverUnderWay(state)
                            ? Optional.empty()
                            : Optional.ofNullable(objection(state, request)).or(() -> warning(state, request)));
            return;
        }
        // Until the start is stored: two starts at once would both count on the same room.
        synchronized (this) {
            Sentence why = objection(loop.state(), request);
            if (why != null) {
                throw refusal.apply(why);
            }
            start.accept(warning(loop.state(), request));
        }
    }

    /** The same for a start by a schedule, where no person waits for the answer. */
    public synchronized void judge(ClusterLoop loop, Request request, Consumer<Boolean> store) {
        store.accept(desk.objection(loop.state(), request) == null);
    }

    /** A recovery time is a prediction, so it refuses nothing. */
    private Optional<Sentence> warning(State state, Request request) {
        return Rights.present().sees(state)
                ? Optional.ofNullable(desk.recoveryTimes().objection(state, request))
                : Optional.empty();
    }

    /** An objection names hosts and other people's VMs, which a role on a group must not see. */
    private @Nullable Sentence objection(State state, Request request) {
        Sentence why = desk.objection(state, request);
        return why == null || Rights.present().sees(state) ? why : WITHHELD;
    }
}
