package io.holdfast.core.readiness;

import io.holdfast.core.inventory.Cluster;
import io.holdfast.core.inventory.ClusterSettings;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.settings.LeaseProfile;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Compares the times in which bonds, paths and pools get over a fault with the times that HA gives them. Only what is
 * wrong or slow gets a line. A pause as long as its limit is too long: the last renewal was a little earlier than the
 * fault.
 */
public final class PatienceCheck {
    private static final int LEASES_PER_CEPH_OBJECT = 16;
    private static final int NAMES = 3;

    private PatienceCheck() {}

    /** The lines about one host. */
    public static List<Check> ofHost(Cluster cluster, HostId host, List<Pause> pauses) {
        List<Check> lines = new ArrayList<>();
        for (Pause pause : pauses) {
            switch (pause) {
                case Pause.Bond bond -> bond(cluster, host, bond).ifPresent(lines::add);
                case Pause.SanPath path -> path(cluster, host, path).ifPresent(lines::add);
            }
        }
        return lines;
    }

    private static Optional<Check> bond(Cluster cluster, HostId host, Pause.Bond bond) {
        if (bond.millis() == Pause.Bond.NEVER) {
            return Optional.of(line(host, Finding.BOND_UNWATCHED, bond.name()));
        }
        if (bond.millis() < cluster.settings().patienceMillis()) {
            return Optional.empty();
        }
        String seconds = seconds(bond.millis());
        String patience = seconds(cluster.settings().patienceMillis());
        return Optional.of(
                switch (bond.option()) {
                    case "" -> line(host, Finding.BOND_FASTEST, bond.name(), seconds, patience);
                    case "lacp_rate" -> line(host, Finding.BOND_SLOW_LACP, bond.name(), seconds, patience);
                    default -> line(host, Finding.BOND_SLOW, bond.name(), seconds, patience, bond.option());
                });
    }

    /** Nothing is at risk, because the lease follows the pause. But a failover takes longer. */
    private static Optional<Check> path(Cluster cluster, HostId host, Pause.SanPath path) {
        LeaseProfile usual = cluster.settings().lease();
        LeaseProfile own = usual.withPathPause(path.millis());
        if (own.equals(usual)) {
            return Optional.empty();
        }
        List<String> arguments = List.of(path.datastore(), seconds(path.millis()), seconds(own.expiryMillis()));
        return Optional.of(new Check(Topic.PATIENCE, host, Mark.OK, Finding.PATH_LENGTHENS_LEASE, arguments));
    }

    /**
     * The line about a Ceph pool. Hosts whose leases share one object pause together, and HA ends no guest for that.
     */
    public static Optional<Check> ofPool(Cluster cluster, Collection<Host> hosts, String datastore, long millis) {
        return hosts.stream().anyMatch(host -> host.leaseSlot() >= LEASES_PER_CEPH_OBJECT)
                ? longerWaits(cluster, millis)
                        .map(command -> line(null, Finding.POOL_SLOW, datastore, seconds(millis), command))
                : Optional.empty();
    }

    /**
     * The command after which HA outlasts this pause of the storage; empty: it does now. A host that the manager hears
     * gets twice the storage wait, and one that it does not hear gets the patience.
     */
    private static Optional<String> longerWaits(Cluster cluster, long millis) {
        ClusterSettings settings = cluster.settings();
        long wanted = millis + LeaseProfile.RESUME_MILLIS;
        String options = "";
        if (millis >= settings.patienceMillis()) {
            options += " --patience-millis " + Math.min(wanted, ClusterSettings.MOST_PATIENCE_MILLIS);
        }
        if (millis >= 2L * settings.storageWaitMillis()) {
            options += " --storage-wait-millis " + Math.ceilDiv(wanted, 2);
        }
        return options.isEmpty() ? Optional.empty() : Optional.of(command(cluster, options));
    }

    /** The line about VMs whose own patience does not count, because the cluster's is shorter. */
    public static Optional<Check> ofVms(Cluster cluster, Collection<Vm> vms) {
        int patience = cluster.settings().patienceMillis();
        List<String> names = vms.stream()
                .filter(vm -> vm.ha().patienceMillis() > patience)
                .map(Vm::name)
                .sorted()
                .toList();
        if (names.isEmpty()) {
            return Optional.empty();
        }
        String some =
                names.size() > NAMES ? String.join(", ", names.subList(0, NAMES)) + ", …" : String.join(", ", names);
        return Optional.of(line(null, Finding.VM_PATIENCE_CUT, some, seconds(patience), names.getFirst()));
    }

    private static String command(Cluster cluster, String options) {
        return "holdfast cluster set " + cluster.name() + options;
    }

    private static String seconds(long millis) {
        return Long.toString((millis + 500) / 1000);
    }

    private static Check line(@Nullable HostId host, Finding finding, String... arguments) {
        return new Check(Topic.PATIENCE, host, Mark.WARNING, finding, List.of(arguments));
    }
}
