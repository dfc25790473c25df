package io.holdfast.cli.ceph;

import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.cli.command.Holdfast;
import io.holdfast.cli.command.Session;
import java.io.IOException;
import java.util.List;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code holdfast datastore expand}. */
public final class CephExpand {

    @Parameters(paramLabel = "NAME", description = "Name or id")
    String name = "";

    @Mixin
    CephWitness witness = new CephWitness();

    @Mixin
    CephDisks disks = new CephDisks();

    @Mixin
    CephPlan.Consent consent = new CephPlan.Consent();

    public int run(Holdfast root) throws IOException {
        Session session = root.session();
        CephPlan plan = new CephPlan(session);
        witness.checkOption(root);
        boolean onlyWitness = !witness.address.isEmpty() && disks.hosts.isEmpty() && disks.disks.isEmpty();
        List<Api.Host> views = onlyWitness ? List.of() : disks.views(root, session);
        Api.Datastore datastore = session.api().read(ApiClient.path("datastores", name), Api.Datastore::new);
        CephCluster ceph = new CephCluster(session, root::environment, plan, datastore.name());
        ceph.lookAtMembers(datastore);
        if (!plan.refused()) {
            disks.check(views, datastore.cluster().id(), ceph, plan);
            if (ceph.stretched()) {
                CephStretch.checkPlaces(ceph, plan);
            }
            CephShape shape = CephShape.of(ceph, datastore);
            shape.check(plan, witness.address);
            CephDisks.planHosts(ceph, plan, ceph.seed().found("network"));
            witness.plan(session, ceph, plan, ceph.seed().found("network"));
            CephDisks.planDisks(ceph, plan);
            shape.planReplicas(plan);
            plan.add(step -> ceph.updateDatastore(datastore, step), "ceph.step.update", name);
        }
        return plan.offer(consent, name);
    }
}
