package io.holdfast.cli.ceph;

import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.cli.client.RootShell;
import io.holdfast.cli.command.Holdfast;
import io.holdfast.cli.command.Session;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code holdfast datastore create ceph}. */
public final class CephCreate {
    public static final String FOOTER =
            "%nIt reaches the hosts by ssh as root. After an interruption, type the same command again.";

    private static final String OCTET = "(25[0-5]|2[0-4][0-9]|1?[0-9]?[0-9])";

    static final String ADDRESS = "(" + OCTET + "\\.){3}" + OCTET;

    @Parameters(index = "0", paramLabel = "KIND", description = "ceph")
    String kind = "";

    @Parameters(index = "1", paramLabel = "NAME")
    String name = "";

    @Option(
            names = "--network",
            paramLabel = "CIDR",
            description = "For Ceph's traffic, such as 10.0.2.0/24; default: the management network")
    String network = "";

    @Option(
            names = "--tiebreaker",
            paramLabel = "ADDRESS",
            description =
                    "Stretches Ceph over the two sites of the hosts; this machine at a third site runs the fifth monitor")
    String tiebreaker = "";

    @Mixin
    CephWitness witness = new CephWitness();

    @Mixin
    CephDisks disks = new CephDisks();

    @Mixin
    CephPlan.Consent consent = new CephPlan.Consent();

    public int run(Holdfast root) throws IOException {
        Session session = root.session();
        CephPlan plan = new CephPlan(session);
        checkOptions(root);
        List<Api.Host> views = disks.views(root, session);
        String clusterId = views.getFirst().cluster().id();
        CephCluster ceph = new CephCluster(session, root::environment, plan, name);
        disks.check(views, clusterId, ceph, plan);
        CephHost seed = ceph.seed();
        Optional<Api.Datastore> existing = existing(session, seed, plan);
        boolean added = existing.isPresent();
        checkMode(session, ceph, plan, added);
        CephShape shape = added && !plan.refused()
                ? CephShape.of(ceph, session.api().read(ApiClient.path("datastores", name), Api.Datastore::new))
                : CephShape.of(ceph, List.of(), views.size() < CephCluster.REPLICAS);
        shape.check(plan, witness.address);
        String chosen = network(seed, views.getFirst(), plan);
        String address = seed.addressIn(chosen).replaceFirst("/.*", "");
        plan.add(
                _ -> seed.call("found", name, seed.name(), address, chosen),
                "ceph.step.found",
                seed.name(),
                address,
                chosen);
        CephDisks.planHosts(ceph, plan, chosen);
        if (ceph.stretched()) {
            CephHost machine = CephHost.look(
                    CephStretch.TIEBREAKER, "", "", RootShell.at(root::environment, tiebreaker), List.of());
            CephStretch.planTiebreaker(ceph, plan, machine, tiebreaker, chosen);
        }
        witness.plan(session, ceph, plan, chosen);
        plan.add(_ -> seed.call("tune"), "ceph.step.tune");
        CephDisks.planDisks(ceph, plan);
        shape.planReplicas(plan);
        if (!added) {
            plan.add(
                    _ -> addDatastore(session, ceph, clusterId),
                    ceph.stretched() ? "ceph.step.stretch" : "ceph.step.pool",
                    name);
        } else if (shape.wasSmall()) {
            plan.add(step -> ceph.updateDatastore(existing.orElseThrow(), step), "ceph.step.update", name);
        }
        if (added && !plan.refused()) {
            CephKeys.planIfDue(session, ceph, plan);
        }
        return plan.offer(consent, name);
    }

    private void checkMode(Session session, CephCluster ceph, CephPlan plan, boolean added) throws IOException {
        boolean wanted = !tiebreaker.isEmpty();
        boolean built = added && !plan.refused();
        if (built
                ? CephStretch.enabled(ceph.monitorMap()) != wanted
                : !wanted && ceph.seed().found("monitors").split(",", -1).length > CephCluster.REPLICAS) {
            plan.refuse("ceph.otherMode", name);
        }
        if (!wanted) {
            return;
        }
        ceph.stretch();
        CephStretch.checkSites(ceph, plan);
        if (built && !plan.refused()) {
            CephStretch.checkPlaces(ceph, plan);
        }
        for (Api.Host host : session.api()
                .read(ApiClient.query("/hosts", Map.of("search", tiebreaker)), Api.ListHostsAnswer::new)
                .items()) {
            if (host.address().replaceFirst(":\\d+$", "").equals(tiebreaker)
                    && !ceph.hosts().containsKey(host.name())
                    && ceph.hosts().values().stream()
                            .anyMatch(each -> each.site().equals(host.site()))) {
                plan.refuse("ceph.tiebreakerAtSite", host.name());
            }
        }
    }

    private void checkOptions(Holdfast root) {
        if (!tiebreaker.isEmpty() && !tiebreaker.matches(ADDRESS)) {
            throw root.wrong("ceph.tiebreakerForm", tiebreaker);
        }
        if (!kind.equals("ceph")) {
            throw root.wrong("ceph.onlyKind");
        }
        if (!name.matches(CephCluster.NAME)) {
            throw root.wrong("ceph.nameForm", name);
        }
        witness.checkOption(root);
        if (Set.copyOf(disks.hosts).size() == 2 && witness.address.isEmpty()) {
            throw root.wrong("ceph.hostCount");
        }
        if (!network.isEmpty() && !network.matches(ADDRESS + "/([89]|[12][0-9])")) {
            throw root.wrong("ceph.networkForm", network);
        }
    }

    /** An earlier try has come to its end. Another datastore of that name is refused. */
    private Optional<Api.Datastore> existing(Session session, CephHost seed, CephPlan plan) {
        for (Api.Datastore datastore :
                session.api().read("/datastores", Api.ListDatastoresAnswer::new).items()) {
            if (datastore.name().equals(name)) {
                if (!seed.isMember()
                        || !seed.found("fsid").equals(datastore.ceph().fsid())) {
                    plan.refuse("ceph.nameTaken", name);
                }
                return Optional.of(datastore);
            }
        }
        return Optional.empty();
    }

    private String network(CephHost seed, Api.Host firstHost, CephPlan plan) throws IOException {
        if (seed.isMember()) {
            if (!network.isEmpty() && !networkOf(network).equals(seed.found("network"))) {
                plan.refuse("ceph.otherNetwork", seed.found("network"));
            }
            return seed.found("network");
        }
        if (!network.isEmpty()) {
            return networkOf(network);
        }
        String management = InetAddress.getByName(firstHost.address().replaceFirst("^([^:]+):\\d+$", "$1"))
                .getHostAddress();
        String own = seed.addressIn(management);
        return own.isEmpty() ? management : networkOf(own);
    }

    /** 10.0.2.7/24 gives 10.0.2.0/24. */
    private static String networkOf(String address) throws IOException {
        String[] parts = address.split("/", -1);
        ByteBuffer bits = ByteBuffer.wrap(InetAddress.ofLiteral(parts[0]).getAddress());
        bits.putInt(0, bits.getInt(0) & (-1 << (Integer.SIZE - Integer.parseInt(parts[1]))));
        return InetAddress.getByAddress(bits.array()).getHostAddress() + "/" + parts[1];
    }

    private void addDatastore(Session session, CephCluster ceph, String clusterId) throws IOException {
        if (ceph.stretched()) {
            // The pool goes first. The second call below waits until it serves again.
            ceph.seed().call("make_pool");
            ceph.seed().call("stretch", CephStretch.TIEBREAKER);
        }
        String key = ceph.seed().ask("key", "make_pool");
        Api.NewDatastore.Ceph pool = new Api.NewDatastore.Ceph()
                .monitors(ceph.addresses())
                .pool("holdfast")
                .username("holdfast")
                .key(key);
        session.api()
                .post(
                        "/datastores",
                        new Api.NewDatastore()
                                .name(name)
                                .cluster(clusterId)
                                .ceph(pool)
                                .json());
    }
}
