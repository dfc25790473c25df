package io.holdfast.cli.ceph;

import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.cli.command.Holdfast;
import io.holdfast.cli.command.Session;
import java.io.IOException;
import java.util.List;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code holdfast datastore replace}. */
public final class CephReplace {
    /** Disks of one nominal size differ a little between makers. */
    private static final double LEAST_SHARE = 0.93;

    @Parameters(paramLabel = "NAME", description = "Name or id")
    String name = "";

    @Option(
            names = "--osd",
            required = true,
            paramLabel = "N",
            description = "The dead disk, by its number in: datastore show")
    int osd;

    @Option(names = "--disk", required = true, paramLabel = "DEVICE", description = "An empty disk of the same host")
    String disk = "";

    @Mixin
    CephPlan.Consent consent = new CephPlan.Consent();

    public int run(Holdfast root) throws IOException {
        if (!disk.matches("/dev/[!-~]+")) {
            throw root.wrong("ceph.diskForm", disk);
        }
        Session session = root.session();
        CephPlan plan = new CephPlan(session);
        Api.Datastore datastore = session.api().read(ApiClient.path("datastores", name), Api.Datastore::new);
        CephCluster ceph = new CephCluster(session, root::environment, plan, datastore.name());
        ceph.lookAtMembers(datastore);
        if (plan.refused()) {
            return plan.offer(consent, name);
        }
        Api.CephStatus.OsdsItem old = datastore.cephStatus().osds().stream()
                .filter(each -> each.id() == osd)
                .findFirst()
                .orElse(null);
        if (old == null) {
            plan.refuse("ceph.unknown", name, "osd." + osd);
        } else if (!ceph.hosts().containsKey(old.host())) {
            plan.refuse("ceph.hostAway", old.host(), String.valueOf(osd));
        } else {
            CephHost host =
                    ceph.look(session.api().read(ApiClient.path("hosts", old.host()), Api.Host::new), List.of(disk));
            check(ceph, plan, host, old);
            plan.add(
                    step -> {
                        host.call("replace_disk", String.valueOf(osd), disk);
                        step.done(session.words().of("ceph.rebuilding", name));
                    },
                    "ceph.step.replace",
                    host.name(),
                    disk,
                    host.found(disk + "#model"),
                    ("osd." + osd + " " + old.serial()).strip());
        }
        return plan.offer(consent, name);
    }

    private void check(CephCluster ceph, CephPlan plan, CephHost host, Api.CephStatus.OsdsItem old) throws IOException {
        String state = host.found(disk);
        if (state.equals("ours") && ceph.osdOn(host, disk).path("osd").asInt(-1) == osd) {
            return; // The command is repeated.
        }
        if (!state.equals("empty")) {
            plan.refuse("ceph.disk." + (state.equals("ours") ? "busy" : state), host.name(), disk);
        } else if (old.up()) {
            plan.refuse("ceph.stillUp", name, String.valueOf(osd), host.name(), disk);
        } else if (Long.parseLong(host.found(disk + "#bytes"))
                < LEAST_SHARE * old.sizeBytes().orElse(0)) {
            plan.refuse("ceph.smaller", name, String.valueOf(osd), host.name(), disk);
        } else if (host.call("data_at_risk").get("risk") instanceof String states) {
            plan.refuse("ceph.atRisk", String.valueOf(osd), states);
        }
    }
}
