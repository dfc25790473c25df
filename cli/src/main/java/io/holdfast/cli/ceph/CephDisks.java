package io.holdfast.cli.ceph;

import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.cli.client.Json;
import io.holdfast.cli.command.Holdfast;
import io.holdfast.cli.command.Session;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import picocli.CommandLine.Option;

/** The hosts and disks that a person gives to Ceph: the options, their checks, and the steps that add them. */
final class CephDisks {
    @Option(names = "--hosts", split = ",", paramLabel = "HOST", description = "Hosts that give disks")
    List<String> hosts = new ArrayList<>();

    @Option(
            names = "--disk",
            paramLabel = "[HOST:]DEVICE",
            description = "An empty disk of every named host, or of one; repeat it for more disks")
    List<String> disks = new ArrayList<>();

    /** The manager's view of each named host. */
    List<Api.Host> views(Holdfast root, Session session) {
        if (hosts.isEmpty() || disks.isEmpty()) {
            throw root.wrong("ceph.whichHosts");
        }
        for (String disk : disks) {
            if (!disk.matches("([^/]+:)?/dev/[!-~]+")
                    || !(disk.startsWith("/") || hosts.contains(disk.substring(0, disk.indexOf(":/"))))) {
                throw root.wrong("ceph.hostDiskForm", disk);
            }
        }
        List<Api.Host> views = new ArrayList<>();
        for (String host : hosts.stream().distinct().toList()) {
            Api.Host view = session.api().read(ApiClient.path("hosts", host), Api.Host::new);
            if (!host.matches(CephCluster.NAME) || host.equals("default") || !host.equals(view.name())) {
                throw root.wrong("ceph.hostNameForm", host);
            }
            if (of(host).isEmpty()) {
                throw root.wrong("ceph.hostWithoutDisk", host);
            }
            views.add(view);
        }
        return views;
    }

    private List<String> of(String host) {
        return disks.stream()
                .filter(disk -> disk.startsWith("/") || disk.startsWith(host + ":/"))
                .map(disk -> disk.substring(disk.indexOf('/')))
                .distinct()
                .toList();
    }

    /** Looks at each host, and refuses everything that is unfit. */
    void check(List<Api.Host> views, String clusterId, CephCluster ceph, CephPlan plan) throws IOException {
        for (Api.Host view : views) {
            CephHost host = ceph.look(view, of(view.name()));
            if (!view.cluster().id().equals(clusterId)) {
                plan.refuse("ceph.otherCluster", host.name());
            }
            checkRelease(ceph, plan, host);
            for (String disk : host.disks()) {
                if (!Set.of("empty", "ours").contains(host.found(disk))
                        && orphan(ceph, host, disk).isEmpty()) {
                    plan.refuse("ceph.disk." + host.found(disk), host.name(), disk);
                }
            }
        }
    }

    /** The number of the OSD on a disk that has outlived its host's system. While it is up, this disk is a clone. */
    private static Optional<String> orphan(CephCluster ceph, CephHost host, String disk) throws IOException {
        return host.found(disk).equals("data")
                ? Optional.of(ceph.osdOn(host, disk))
                        .filter(osd -> osd.path("up").asInt(1) == 0)
                        .map(osd -> Json.string(osd, "osd"))
                : Optional.empty();
    }

    static void checkRelease(CephCluster ceph, CephPlan plan, CephHost host) {
        String release = ceph.seed().found("release");
        if (host.found("release").isEmpty()) {
            plan.refuse("ceph.packages", host.name());
        } else if (!release.isEmpty() && !host.found("release").equals(release)) {
            plan.refuse(
                    "ceph.release",
                    host.name(),
                    host.found("release"),
                    ceph.seed().name(),
                    release);
        }
    }

    /** Adds the steps that bring the hosts into the cluster, which has a monitor by then. */
    static void planHosts(CephCluster ceph, CephPlan plan, String network) throws IOException {
        Set<String> taken = new TreeSet<>();
        for (CephHost host : ceph.hosts().values()) {
            String address = host.addressIn(network).replaceFirst("/.*", "");
            if (address.isEmpty() || !taken.add(address)) {
                plan.refuse("ceph.noAddress", host.name(), network);
            } else if (!host.equals(ceph.seed())
                    && !(host.isMember()
                            && host.found("admin").equals(ceph.seed().found("admin")))) {
                plan.add(_ -> ceph.enrol(host, address, network), "ceph.step.enrol", host.name(), address);
            }
        }
        ceph.planMonitors();
    }

    static void planDisks(CephCluster ceph, CephPlan plan) throws IOException {
        if (ceph.stretched()) {
            CephStretch.planPlaces(ceph, plan);
        }
        for (CephHost host : ceph.hosts().values()) {
            for (String disk : host.disks()) {
                if (orphan(ceph, host, disk).orElse(null) instanceof String osd) {
                    plan.add(
                            _ -> host.call("adopt_disk", osd, disk, host.found(disk + "#uuid")),
                            "ceph.step.adopt",
                            host.name(),
                            disk,
                            osd);
                    continue;
                }
                plan.add(
                        _ -> host.call("add_disk", disk),
                        host.found(disk).equals("ours") ? "ceph.step.keep" : "ceph.step.format",
                        host.name(),
                        disk,
                        host.found(disk + "#model"));
            }
        }
    }
}
