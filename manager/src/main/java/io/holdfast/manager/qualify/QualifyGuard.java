package io.holdfast.manager.qualify;

import io.holdfast.core.State;
import io.holdfast.core.arbiter.ArbiterPlacement;
import io.holdfast.core.decision.isolation.BmcIdentity;
import io.holdfast.core.decision.readiness.ReserveCheck;
import io.holdfast.core.health.Hello;
import io.holdfast.core.health.HostHealth;
import io.holdfast.core.health.Report;
import io.holdfast.core.inventory.AdminState;
import io.holdfast.core.inventory.Bmc;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.readiness.ManagerFacts;
import io.holdfast.core.settings.HaMode;
import io.holdfast.manager.arbiter.ArbiterPlacer;
import io.holdfast.manager.ceph.CephWatch;
import io.holdfast.manager.frame.Frame;
import io.holdfast.manager.hosts.StorageHostGuard;
import io.holdfast.manager.power.BmcAccess;
import io.holdfast.manager.readiness.ReadinessDesk;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/** When a host may be measured, and when it may be reset. Each method refuses with a ProblemException. */
record QualifyGuard(Frame frame, ReadinessDesk readiness, ArbiterPlacer arbiter, CephWatch ceph) {
    private static HostHealth health(State state, Host host) {
        return Objects.requireNonNullElseGet(state.health().get(host.id()), () -> HostHealth.unknown(host.id(), 0));
    }

    /** Never waits. */
    void requireEmpty(State state, Host host) {
        HostHealth health = health(state, host);
        if (host.admin() != AdminState.MAINTENANCE) {
            throw QualifyText.NOT_IN_MAINTENANCE.refusal(host.name());
        }
        if (!state.liveOn(host.id()).isEmpty()) {
            VmId id = state.liveOn(host.id()).first();
            throw QualifyText.NOT_EMPTY.refusal(
                    host.name(), state.vms().get(id) instanceof Vm vm ? vm.name() : id.value());
        }
        if (!health.reporting()) {
            throw QualifyText.SILENT.refusal(host.name());
        }
        if (!measures(health)) {
            throw QualifyText.OLD_AGENT.refusal(host.name());
        }
        if (state.cluster().settings().haMode() == HaMode.FREEZE || ReserveCheck.failoverUnderWay(state)) {
            throw QualifyText.UNQUIET.refusal();
        }
    }

    static boolean measures(HostHealth health) {
        return health.hello() instanceof Hello hello && hello.knowsTuning();
    }

    /** The time that it reports. */
    int requireWatchdog(State state, Host host) {
        if (health(state, host).report() instanceof Report report
                && report.watchdog().armed()) {
            return report.watchdog().timeoutMillis();
        }
        throw QualifyText.NO_WATCHDOG.refusal(host.name());
    }

    /** Managers, arbiter and storage can do without the host. Waits for Ceph. */
    void requireSpare(State state, Host host) {
        HostHealth health = health(state, host);
        Set<String> addresses = new HashSet<>(List.of(withoutPort(host.managementAddress())));
        if (health.hello() instanceof Hello hello && !hello.address().isEmpty()) {
            addresses.add(withoutPort(hello.address()));
        }
        ManagerFacts.Pair pair = readiness.facts(state).pair();
        if (addresses.stream().anyMatch(QualifyGuard::ofThisMachine)) {
            throw (pair == null ? QualifyText.ONLY_MANAGER : QualifyText.LEADS_HERE).refusal(host.name());
        }
        if (pair != null && !pair.equals(new ManagerFacts.Pair(true, true))) {
            throw QualifyText.PAIR_NOT_WHOLE.refusal();
        }
        if (health.report() instanceof Report report) {
            addresses.addAll(report.hardware().addresses());
        }
        if (arbiter.placedOn(host.id())
                || arbiter.where()
                        .filter(ArbiterPlacement::atHome)
                        .filter(place -> addresses.contains(withoutPort(place.address())))
                        .isPresent()) {
            throw QualifyText.ARBITER_HERE.refusal(host.name());
        }
        for (State each : frame.clusters().states()) {
            for (Datastore datastore : each.datastores().values()) {
                String server = server(datastore);
                if (addresses.contains(server) || server.equals(host.name())) {
                    throw QualifyText.SERVES_STORAGE.refusal(host.name(), datastore.name());
                }
            }
        }
        StorageHostGuard.ask(ceph, state).check(state, host);
    }

    private static String server(Datastore datastore) {
        return switch (datastore.location()) {
            case Datastore.Location.Iscsi iscsi -> withoutPort(iscsi.portal());
            case Datastore.Location.SharedPath path -> path.nfs() instanceof Datastore.Nfs nfs ? nfs.server() : "";
            case Datastore.Location.San _, Datastore.Location.Ceph _ -> "";
        };
    }

    /**
     * A wrong address would switch off a server with guests, so doubt is enough to refuse. An outlet can't tell whose
     * it is, so the access has none. Waits for the BMC.
     */
    BmcAccess requireOwnBmc(State state, Host host) {
        Bmc bmc = host.bmc();
        if (bmc != null
                && bmc.kind() != Bmc.Kind.PDU
                && !BmcIdentity.distrusted(state, frame.workers().now(), host.id())) {
            BmcAccess access = access(new Bmc(
                    bmc.kind(),
                    bmc.address(),
                    bmc.port(),
                    bmc.user(),
                    bmc.passwordReference(),
                    bmc.certificate(),
                    bmc.timeoutMillis(),
                    List.of()));
            String guid = frame.power().systemGuid(access).orElse("");
            if (BmcIdentity.onlyOf(frame.clusters().states(), frame.workers().now(), host.id(), guid)) {
                return access;
            }
        }
        throw QualifyText.FOREIGN_BMC.refusal(host.name());
    }

    BmcAccess access(Bmc bmc) {
        return BmcAccess.of(bmc, frame.ledger()::secret);
    }

    private static boolean ofThisMachine(String address) {
        try {
            InetAddress literal = InetAddress.ofLiteral(address);
            return literal.isLoopbackAddress() || NetworkInterface.getByInetAddress(literal) != null;
        } catch (IllegalArgumentException name) {
            return false;
        } catch (SocketException unknown) {
            return true;
        }
    }

    private static String withoutPort(String address) {
        return address.replaceFirst("^([^:]*|\\[.*]):\\d+$", "$1");
    }
}
