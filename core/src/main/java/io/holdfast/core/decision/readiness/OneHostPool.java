package io.holdfast.core.decision.readiness;

import io.holdfast.core.State;
import io.holdfast.core.ceph.PoolFacts;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.readiness.Check;
import io.holdfast.core.readiness.Finding;
import io.holdfast.core.readiness.Mark;
import io.holdfast.core.readiness.Protection;
import io.holdfast.core.readiness.Readiness;
import io.holdfast.core.readiness.Topic;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A Ceph pool on one host stops with that host, wherever its guests run. */
public final class OneHostPool {
    private OneHostPool() {}

    /** No VM of such a pool counts as protected. */
    public static Readiness applied(Readiness judged, State state, Datastore datastore, PoolFacts pool) {
        if (!pool.onOneHost()) {
            return judged;
        }
        List<Check> checks = new ArrayList<>(judged.checks());
        checks.addFirst(new Check(Topic.CEPH, null, Mark.PROBLEM, Finding.POOL_ON_ONE_HOST, List.of(datastore.name())));
        Map<VmId, Protection> vms = new HashMap<>(judged.vms());
        vms.replaceAll((id, before) -> before.holds()
                        && state.vms().get(id) instanceof Vm vm
                        && vm.datastores().contains(datastore.id())
                ? Protection.missing(Finding.VM_DISK_ON_ONE_HOST, datastore.name())
                : before);
        return new Readiness(checks, vms);
    }
}
