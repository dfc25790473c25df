package io.holdfast.cli.ceph;

import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.cli.client.Json;
import io.holdfast.cli.command.Holdfast;
import io.holdfast.cli.command.Session;
import java.io.IOException;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code holdfast datastore rotate-keys}, which is also the end of each command by which a machine leaves. Ceph stores
 * how far it is: {@link #ALL}, then the name of the pool's next user, and nothing once the former one is revoked.
 */
public final class CephKeys {
    static final String ALL = "all";

    @Parameters(paramLabel = "NAME", description = "Name or id")
    String name = "";

    @Option(
            names = "--pool-only",
            description = "Only the key of the hosts and their VMs: enough after a host that ran no daemon of Ceph")
    boolean poolOnly;

    @Mixin
    CephPlan.Consent consent = new CephPlan.Consent();

    public int run(Holdfast root) throws IOException {
        Session session = root.session();
        CephPlan plan = new CephPlan(session);
        Api.Datastore datastore = session.api().read(ApiClient.path("datastores", name), Api.Datastore::new);
        CephCluster ceph = new CephCluster(session, root::environment, plan, datastore.name());
        ceph.lookAtMembers(datastore);
        if (!plan.refused()) {
            String due = due(ceph);
            boolean all = due.isEmpty() ? !poolOnly : due.equals(ALL);
            if (all && new DaemonKeys(session, ceph).away() instanceof String away) {
                plan.refuse("ceph.keys.away", away, ceph.name());
            }
            plan(session, ceph, plan, all);
        }
        return plan.offer(consent, name);
    }

    /** Empty: no change of keys is unfinished. */
    static String due(CephCluster ceph) throws IOException {
        return Json.string(Json.parse(ceph.seed().ask("due", "keys_due")), "holdfast/keys-due");
    }

    /** Adds the steps if this plan takes a machine out, or an earlier one has not come to its end. */
    static void planIfDue(Session session, CephCluster ceph, CephPlan plan) throws IOException {
        String due = ceph.losesMachine() ? ALL : due(ceph);
        if (!due.isEmpty()) {
            plan(session, ceph, plan, due.equals(ALL));
        }
    }

    /** The pool's key comes last, because the former keys of the daemons could read it. */
    private static void plan(Session session, CephCluster ceph, CephPlan plan, boolean all) {
        PoolKey pool = new PoolKey(session, ceph);
        if (all) {
            plan.add(
                    step -> {
                        ceph.seed().call("want_keys", ALL);
                        new DaemonKeys(session, ceph).change(step);
                        pool.chooseNextUser();
                    },
                    "ceph.step.daemonKeys");
        }
        plan.add(_ -> pool.giveToHosts(), "ceph.step.poolKey", ceph.name());
        plan.add(pool::revokeFormer, "ceph.step.revoke", ceph.name());
    }
}
