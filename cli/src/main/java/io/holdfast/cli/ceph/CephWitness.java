package io.holdfast.cli.ceph;

import io.holdfast.api.Api;
import io.holdfast.cli.client.RootShell;
import io.holdfast.cli.command.Holdfast;
import io.holdfast.cli.command.Session;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The small machine beside two storage hosts. It runs their third monitor, stores no data, and never leads. */
final class CephWitness {
    /** Of its monitor. */
    static final String NAME = "witness";

    @Option(
            names = "--witness",
            paramLabel = "ADDRESS",
            description = "For two hosts: the small machine that runs the third monitor, or that replaces it")
    String address = "";

    /** A host of a larger Ceph may have that name too. */
    static boolean isIn(CephCluster ceph) throws IOException {
        return !ceph.hosts().containsKey(NAME)
                && CephCluster.monitors(ceph.monitorMap()).containsKey(NAME);
    }

    /** Where root reaches it. Empty: this Ceph has none. */
    static Optional<RootShell> shell(CephCluster ceph) throws IOException {
        if (!isIn(ceph)) {
            return Optional.empty();
        }
        String noted = ceph.seed().call("witness_address").getOrDefault("witness", "");
        return Optional.of(RootShell.at(
                ceph.environment(),
                noted.isEmpty() ? CephCluster.monitors(ceph.monitorMap()).getOrDefault(NAME, "") : noted));
    }

    static CephHost look(RootShell shell) throws IOException {
        return CephHost.look(NAME, "", "", shell, List.of());
    }

    void checkOption(Holdfast root) {
        if (!address.isEmpty() && !address.matches(CephCreate.ADDRESS)) {
            throw root.wrong("witness.addressForm", address);
        }
    }

    /** It may stand in a network of its own, with a route to Ceph's. */
    void plan(Session session, CephCluster ceph, CephPlan plan, String network) throws IOException {
        if (address.isEmpty() || plan.refused()) {
            return;
        }
        CephHost machine = look(RootShell.at(ceph.environment(), address));
        String inNetwork = machine.addressIn(network).replaceFirst("/.*", "");
        String own = inNetwork.isEmpty() ? address : inNetwork;
        for (CephHost host : ceph.hosts().values()) {
            if (host.addressIn(network).startsWith(own + "/")) {
                plan.refuse("ceph.witnessIsHost", host.name());
                return;
            }
        }
        ceph.refuseForeign(machine);
        CephDisks.checkRelease(ceph, plan, machine);
        refuseGuest(session, machine, plan);
        if (ceph.seed().isMember() && isIn(ceph) && isNew(ceph, machine, own)) {
            ceph.planLoss(NAME);
        }
        plan.add(_ -> add(ceph, machine, own, network), "ceph.step.witness", own);
    }

    /** It would fail together with its host, and could not start without the pool. */
    private static void refuseGuest(Session session, CephHost machine, CephPlan plan) {
        List<String> adapters = List.of(machine.found("adapters").split(" ", -1));
        for (Api.Vm vm : session.api().read("/vms", Api.ListVmsAnswer::new).items()) {
            if (vm.nics().stream().anyMatch(nic -> adapters.stream().anyMatch(nic.mac()::equalsIgnoreCase))) {
                plan.refuse("ceph.witnessIsGuest", vm.name());
            }
        }
    }

    private static boolean isNew(CephCluster ceph, CephHost machine, String own) throws IOException {
        return !machine.isMember()
                || !own.equals(CephCluster.monitors(ceph.monitorMap()).get(NAME));
    }

    private void add(CephCluster ceph, CephHost machine, String own, String network) throws IOException {
        if (isNew(ceph, machine, own)) {
            drop(ceph);
            // A monitor that was removed never joins again.
            if (machine.isMember()) {
                machine.call("leave", NAME);
            }
        }
        ceph.enrol(machine, own, network);
        machine.call("run_monitor", NAME);
        ceph.seed().call("use_witness", address);
        ceph.tellMonitors();
        machine.call(
                "set_monitors",
                String.join(",", CephCluster.monitors(ceph.monitorMap()).values()));
    }

    /** One that can't be reached keeps its files, so the keys change afterwards. */
    static void drop(CephCluster ceph) throws IOException {
        if (shell(ceph).orElse(null) instanceof RootShell former) {
            ceph.seed().call("drop_witness");
            if (former.holds("true") && look(former) instanceof CephHost machine && ceph.owns(machine)) {
                machine.call("leave", NAME);
            }
            ceph.tellMonitors();
        }
    }
}
