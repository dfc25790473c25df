package io.holdfast.cli.upgrade;

import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.cli.command.Session;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** What the defaults of 0.5.0 change for the things of an older manager, and for the scripts that use it. */
record NewDefaults(Session session) {
    private static final int MOST_NAMES = 20;
    private static final String BUILT_POOL = "holdfast";

    List<String> lines(String managerVersion) {
        if (!managerVersion.matches("0\\.[0-4]\\..*")) {
            return List.of();
        }
        List<Api.Datastore> datastores =
                session.api().read("/datastores", Api.ListDatastoresAnswer::new).items();
        List<Api.Cluster> clusters =
                session.api().read("/clusters", Api.ListClustersAnswer::new).items();
        List<Api.Vm> vms = session.api().read("/vms", Api.ListVmsAnswer::new).items();
        List<String> lines = new ArrayList<>();
        add(lines, "upgrade.deniedConnections", clusters.stream().flatMap(this::denyingSwitches));
        add(
                lines,
                "upgrade.lateWrites",
                datastores.stream()
                        .filter(each -> each.inFlightMillis().orElse(0) == 0
                                && !each.ceph().exists()
                                && !each.local())
                        .map(Api.Datastore::name));
        add(
                lines,
                "upgrade.reservations",
                datastores.stream()
                        .filter(each -> each.san().exists() && !each.san().reservations())
                        .map(Api.Datastore::name));
        add(
                lines,
                "upgrade.nfsOwners",
                datastores.stream().filter(each -> each.nfs().exists()).map(Api.Datastore::name));
        add(
                lines,
                "upgrade.rebootMigrates",
                clusters.stream()
                        .filter(cluster -> cluster.shutdownPolicy().equals("conditional"))
                        .map(Api.Cluster::name));
        add(
                lines,
                "upgrade.scheduleAsks",
                vms.stream()
                        .filter(vm -> !vm.schedule().stop().isEmpty() && !vm.mayPowerOff())
                        .map(Api.Vm::name));
        add(
                lines,
                "upgrade.encrypted",
                vms.stream().filter(Api.Vm::hasEncryption).map(Api.Vm::name));
        add(
                lines,
                "upgrade.builtCeph",
                datastores.stream()
                        .filter(each -> each.ceph().pool().equals(BUILT_POOL))
                        .map(Api.Datastore::name));
        lines.add(session.words().of("upgrade.scripts"));
        lines.add(session.words().of("upgrade.afterwards"));
        return lines;
    }

    private Stream<String> denyingSwitches(Api.Cluster cluster) {
        return session
                .api()
                .read(ApiClient.path("clusters", cluster.name(), "switches"), Api.ListSwitchesAnswer::new)
                .items()
                .stream()
                .filter(each -> each.definition().portGroups().stream()
                        .flatMap(group -> group.firewall().stream())
                        .anyMatch(rule -> rule.action().equals("deny")))
                .map(each -> cluster.name() + "/" + each.name());
    }

    private void add(List<String> lines, String key, Stream<String> affected) {
        List<String> names = affected.sorted().toList();
        if (!names.isEmpty()) {
            String some = String.join(", ", names.subList(0, Math.min(MOST_NAMES, names.size())));
            lines.add(session.words().of(key, names.size() > MOST_NAMES ? some + ", … (" + names.size() + ")" : some));
        }
    }
}
