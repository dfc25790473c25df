package io.holdfast.cli.ceph;

import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.cli.command.Holdfast;
import io.holdfast.cli.command.Session;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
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
            if (!plan.refused()) {
                planLosses(ceph, datastore, shape);
            }
            CephDisks.planHosts(ceph, plan, ceph.seed().found("network"));
            witness.plan(session, ceph, plan, ceph.seed().found("network"));
            CephDisks.planDisks(ceph, plan);
            shape.planReplicas(plan);
            plan.add(step -> ceph.updateDatastore(datastore, step), "ceph.step.update", name);
            CephKeys.planIfDue(session, ceph, plan);
        }
        return plan.offer(consent, name);
    }

    /** The system disk of a host that was installed anew has keys. So has a witness that can't delete its own. */
    private static void planLosses(CephCluster ceph, Api.Datastore datastore, CephShape shape) throws IOException {
        Set<String> known =
                new HashSet<>(CephCluster.monitors(ceph.monitorMap()).keySet());
        datastore.cephStatus().osds().forEach(osd -> known.add(osd.host()));
        for (CephHost host : ceph.hosts().values()) {
            if (!host.isMember() && known.contains(host.name())) {
                ceph.planLoss(host.name());
            }
        }
        if (!shape.small()
                && CephWitness.shell(ceph).filter(shell -> !shell.holds("true")).isPresent()) {
            ceph.planLoss(CephWitness.NAME);
        }
    }
}
