package io.holdfast.core.decision.readiness;

import io.holdfast.core.State;
import io.holdfast.core.health.Hello;
import io.holdfast.core.health.HostHealth;
import io.holdfast.core.health.Report;
import io.holdfast.core.inventory.AdminState;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.readiness.ManagerFacts;
import io.holdfast.core.settings.HaMode;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** When a host may be measured, and when it may be reset for that. */
public final class QualifyRules {
    public enum Obstacle {
        NOT_IN_MAINTENANCE,
        NOT_EMPTY,
        SILENT,
        UNQUIET,
        ONLY_MANAGER,
        LEADS_HERE,
        PAIR_NOT_WHOLE,
        ARBITER_HERE,
        SERVES_STORAGE
    }

    /** @param subject the name of the VM or the datastore that is in the way; else empty */
    public record Objection(Obstacle obstacle, String subject) {}

    /**
     * What is known of the management nodes.
     *
     * @param leaderHere one of the host's {@link #addresses} is of the leader's machine
     * @param pair null: there is one management node
     * @param arbiterPlacedHere a manager has put the arbiter on the host
     * @param arbiterAddress of an arbiter that is at its home; null: there is none
     */
    public record Managers(
            boolean leaderHere,
            ManagerFacts.@Nullable Pair pair,
            boolean arbiterPlacedHere,
            @Nullable String arbiterAddress) {}

    private QualifyRules() {}

    public static Optional<Objection> againstMeasuring(State state, Host host) {
        HostHealth health = health(state, host);
        if (host.admin() != AdminState.MAINTENANCE) {
            return because(Obstacle.NOT_IN_MAINTENANCE);
        }
        if (!state.liveOn(host.id()).isEmpty()) {
            VmId id = state.liveOn(host.id()).first();
            return Optional.of(
                    new Objection(Obstacle.NOT_EMPTY, state.vms().get(id) instanceof Vm vm ? vm.name() : id.value()));
        }
        if (!health.reporting()) {
            return because(Obstacle.SILENT);
        }

        boolean unquiet = state.cluster().settings().haMode() == HaMode.FREEZE || ReserveCheck.failoverUnderWay(state);
        return unquiet ? because(Obstacle.UNQUIET) : Optional.empty();
    }

    /**
     * Whether managers, arbiter and the storage of any cluster need the host. Ceph is not judged here.
     *
     * @param resolved the addresses of each of the {@link #servers}
     */
    public static Optional<Objection> againstReset(
            State state, Host host, Managers managers, Collection<State> clusters, Map<String, Set<String>> resolved) {
        ManagerFacts.Pair pair = managers.pair();
        if (managers.leaderHere()) {
            return because(pair == null ? Obstacle.ONLY_MANAGER : Obstacle.LEADS_HERE);
        }
        if (pair != null && !pair.equals(new ManagerFacts.Pair(true, true))) {
            return because(Obstacle.PAIR_NOT_WHOLE);
        }
        Set<String> addresses = addresses(state, host);
        if (health(state, host).report() instanceof Report report) {
            addresses.addAll(report.hardware().addresses());
        }
        if (managers.arbiterPlacedHere()
                || (managers.arbiterAddress() instanceof String arbiter && addresses.contains(withoutPort(arbiter)))) {
            return because(Obstacle.ARBITER_HERE);
        }
        return clusters.stream()
                .flatMap(cluster -> cluster.datastores().values().stream())
                .filter(datastore -> addresses.contains(server(datastore))
                        || server(datastore).equals(host.name())
                        || !Collections.disjoint(addresses, resolved.getOrDefault(server(datastore), Set.of())))
                .findFirst()
                .map(datastore -> new Objection(Obstacle.SERVES_STORAGE, datastore.name()));
    }

    /** The names or addresses by which datastores name their servers. */
    public static Set<String> servers(Collection<State> clusters) {
        return clusters.stream()
                .flatMap(cluster -> cluster.datastores().values().stream())
                .map(QualifyRules::server)
                .filter(server -> !server.isEmpty())
                .collect(Collectors.toSet());
    }

    /** The addresses of the host in the management network, without ports. */
    public static Set<String> addresses(State state, Host host) {
        Set<String> addresses = new HashSet<>();
        addresses.add(withoutPort(host.managementAddress()));
        if (health(state, host).hello() instanceof Hello hello
                && !hello.address().isEmpty()) {
            addresses.add(withoutPort(hello.address()));
        }
        return addresses;
    }

    private static Optional<Objection> because(Obstacle obstacle) {
        return Optional.of(new Objection(obstacle, ""));
    }

    private static HostHealth health(State state, Host host) {
        return Objects.requireNonNullElseGet(state.health().get(host.id()), () -> HostHealth.unknown(host.id(), 0));
    }

    private static String server(Datastore datastore) {
        return switch (datastore.location()) {
            case Datastore.Location.Iscsi iscsi -> withoutPort(iscsi.portal());
            case Datastore.Location.SharedPath path -> path.nfs() instanceof Datastore.Nfs nfs ? nfs.server() : "";
            case Datastore.Location.San _, Datastore.Location.Ceph _ -> "";
        };
    }

    private static String withoutPort(String address) {
        return address.replaceFirst("^([^:]*|\\[.*]):\\d+$", "$1");
    }
}
