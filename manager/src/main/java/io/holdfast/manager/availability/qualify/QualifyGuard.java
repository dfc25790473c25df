package io.holdfast.manager.availability.qualify;

import io.holdfast.core.State;
import io.holdfast.core.arbiter.ArbiterPlacement;
import io.holdfast.core.decision.isolation.BmcIdentity;
import io.holdfast.core.decision.readiness.QualifyRules;
import io.holdfast.core.health.HostHealth;
import io.holdfast.core.health.Report;
import io.holdfast.core.inventory.Bmc;
import io.holdfast.core.inventory.Host;
import io.holdfast.manager.availability.readiness.ReadinessDesk;
import io.holdfast.manager.frame.Frame;
import io.holdfast.manager.frame.power.BmcAccess;
import io.holdfast.manager.infrastructure.hosts.StorageHostGuard;
import io.holdfast.manager.management.arbiter.ArbiterPlacer;
import io.holdfast.manager.storage.ceph.CephWatch;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Gathers what {@link QualifyRules} and the BMC must be asked. Each method refuses with a ProblemException. */
record QualifyGuard(Frame frame, ReadinessDesk readiness, ArbiterPlacer arbiter, CephWatch ceph) {
    /** Never waits. */
    void requireEmpty(State state, Host host) {
        QualifyRules.againstMeasuring(state, host).ifPresent(objection -> refuse(host, objection));
    }

    private static void refuse(Host host, QualifyRules.Objection objection) {
        throw switch (objection.obstacle()) {
            case NOT_IN_MAINTENANCE -> QualifyText.NOT_IN_MAINTENANCE.refusal(host.name());
            case NOT_EMPTY -> QualifyText.NOT_EMPTY.refusal(host.name(), objection.subject());
            case SILENT -> QualifyText.SILENT.refusal(host.name());
            case UNQUIET -> QualifyText.UNQUIET.refusal();
            case ONLY_MANAGER -> QualifyText.ONLY_MANAGER.refusal(host.name());
            case LEADS_HERE -> QualifyText.LEADS_HERE.refusal(host.name());
            case PAIR_NOT_WHOLE -> QualifyText.PAIR_NOT_WHOLE.refusal();
            case ARBITER_HERE -> QualifyText.ARBITER_HERE.refusal(host.name());
            case SERVES_STORAGE -> QualifyText.SERVES_STORAGE.refusal(host.name(), objection.subject());
        };
    }

    /** The time that it reports. */
    int requireWatchdog(State state, Host host) {
        if (state.health().get(host.id()) instanceof HostHealth health
                && health.report() instanceof Report report
                && report.watchdog().armed()) {
            return report.watchdog().timeoutMillis();
        }
        throw QualifyText.NO_WATCHDOG.refusal(host.name());
    }

    /** Managers, arbiter and storage can do without the host. Waits for Ceph and for DNS. */
    void requireSpare(State state, Host host) {
        var managers = new QualifyRules.Managers(
                QualifyRules.addresses(state, host).stream().anyMatch(QualifyGuard::ofThisMachine),
                readiness.facts(state).pair(),
                arbiter.placedOn(host.id()),
                arbiter.where()
                        .filter(ArbiterPlacement::atHome)
                        .map(ArbiterPlacement::address)
                        .orElse(null));
        List<State> clusters = frame.clusters().states();
        Map<String, Set<String>> resolved = QualifyRules.servers(clusters).stream()
                .collect(Collectors.toMap(server -> server, QualifyGuard::resolve));
        QualifyRules.againstReset(state, host, managers, clusters, resolved)
                .ifPresent(objection -> refuse(host, objection));
        StorageHostGuard.ask(ceph, state).check(state, host);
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

    /** A name that only the hosts know gives nothing. The host itself then sees its clients, and refuses. */
    private static Set<String> resolve(String server) {
        try {
            return Stream.of(InetAddress.getAllByName(server))
                    .map(InetAddress::getHostAddress)
                    .collect(Collectors.toSet());
        } catch (UnknownHostException unknown) {
            return Set.of();
        }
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
}
