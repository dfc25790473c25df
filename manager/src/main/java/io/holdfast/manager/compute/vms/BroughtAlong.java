package io.holdfast.manager.compute.vms;

import io.holdfast.core.Request;
import io.holdfast.core.State;
import io.holdfast.core.decision.RequestPreview;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.volumes.SnapshotPlan;
import io.holdfast.manager.compute.vmdefinition.VmDefinition;
import io.holdfast.manager.frame.http.Rights;
import io.holdfast.manager.frame.problem.ProblemException;
import io.holdfast.manager.frame.problem.ProblemText;
import io.holdfast.manager.frame.view.Fields;
import io.holdfast.manager.frame.view.PolicyFields;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The fields of a new VM by which an imported one keeps its identity and its plans. */
final class BroughtAlong {
    private static final String BIOS_UUID = "biosUuid";

    private BroughtAlong() {}

    /** @param all the clusters in which no other VM may have its BIOS UUID */
    static Vm apply(Fields fields, Vm vm, State state, Collection<State> all) {
        Vm result = vm.withBiosUuid(biosUuid(fields, vm.id(), all));
        if (!(fields.object("policy") instanceof Fields actions)) {
            return result;
        }
        Rights rights = Rights.present();
        if (!rights.allows(state)) {
            throw rights.refusal().get();
        }
        return result.withHa(vm.ha().withPolicy(PolicyFields.rows(null, PolicyFields.actions(actions))));
    }

    private static String biosUuid(Fields fields, VmId id, Collection<State> all) {
        String asked = fields.text(BIOS_UUID, "").toLowerCase(Locale.ROOT);
        if (asked.isEmpty()) {
            return asked;
        }
        if (!asked.matches(VmDefinition.BIOS_UUID)) {
            throw ProblemException.about(BIOS_UUID, ProblemText.FIELD_VALUE, BIOS_UUID, asked, id.value() + ", …");
        }
        if (all.stream()
                .flatMap(each -> each.vms().values().stream())
                .anyMatch(other -> !other.id().equals(id) && other.guestUuid().equals(asked))) {
            throw ProblemException.said(409, BIOS_UUID, VmText.BIOS_UUID_TAKEN.of(asked));
        }
        return asked;
    }

    /** These requests, and then the plan, unless the VM's disks can't have snapshots there. */
    static List<Request> withPlan(State state, List<Request> requests, @Nullable SnapshotPlan plan) {
        if (plan == null) {
            return requests;
        }
        State later = state;
        for (Request request : requests) {
            if (RequestPreview.refusal(later, request) != null) {
                return requests;
            }
            later = RequestPreview.after(later, request);
        }
        Request put = new Request.PutSnapshotPlan(plan);
        return RequestPreview.refusal(later, put) == null
                ? Stream.concat(requests.stream(), Stream.of(put)).toList()
                : requests;
    }

    /** Null: it is to have none. */
    static @Nullable SnapshotPlan snapshotPlan(Fields fields, VmId id) {
        if (!(fields.object("snapshotPlan") instanceof Fields plan)) {
            return null;
        }
        SnapshotPlan result = new SnapshotPlan(
                id,
                plan.within("everyMinutes", SnapshotPlan.MIN_MINUTES, SnapshotPlan.MAX_MINUTES),
                plan.within("keep", 1, SnapshotPlan.MAX_KEPT));
        plan.end();
        return result;
    }
}
