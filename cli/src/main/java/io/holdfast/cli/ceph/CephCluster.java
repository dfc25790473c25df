package io.holdfast.cli.ceph;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.cli.client.Environment;
import io.holdfast.cli.client.Json;
import io.holdfast.cli.client.RootShell;
import io.holdfast.cli.command.Session;
import io.holdfast.cli.output.Progress;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The Ceph cluster that Holdfast builds for one datastore. All its state is in Ceph and on its hosts. */
final class CephCluster {
    /** Also the number of monitors. */
    static final int REPLICAS = 3;

    /** What Ceph, systemd and a file system all accept as a name. */
    static final String NAME = "[A-Za-z0-9][A-Za-z0-9_.-]{0,62}";

    private final Session session;
    private final Environment environment;
    private final CephPlan plan;
    private final String name;
    private final Map<String, CephHost> hosts = new LinkedHashMap<>();
    private boolean stretched;
    private boolean onOneHost;
    private boolean losesMachine;

    CephCluster(Session session, Environment environment, CephPlan plan, String name) {
        this.session = session;
        this.environment = environment;
        this.plan = plan;
        this.name = name;
    }

    String name() {
        return name;
    }

    Environment environment() {
        return environment;
    }

    /** It is in stretch mode, or is being built so. */
    boolean stretched() {
        return stretched;
    }

    void stretch() {
        stretched = true;
    }

    /** One host has all its disks. */
    boolean onOneHost() {
        return onOneHost && hosts.size() == 1;
    }

    /** Comes before the step by which a machine leaves, so that no interruption lets its keys stay valid. */
    void planLoss(String machine) {
        losesMachine = true;
        plan.add(_ -> seed().call("want_keys", CephKeys.ALL), "ceph.step.loss", machine);
    }

    boolean losesMachine() {
        return losesMachine;
    }

    /** Everybody who has a key, such as {@code client.admin}. */
    List<String> users() throws IOException {
        return List.of(seed().ask("users", "users").split(" ", -1));
    }

    /** The hosts that were looked at, by name. */
    Map<String, CephHost> hosts() {
        return hosts;
    }

    /** The host that talks to the monitors for all others. */
    CephHost seed() {
        return hosts.values().stream()
                .filter(CephHost::isMember)
                .findFirst()
                .orElseGet(() -> hosts.values().iterator().next());
    }

    /** Looks at a host, and refuses it if it belongs to another Ceph cluster. */
    CephHost look(Api.Host view, List<String> disks) throws IOException {
        CephHost host =
                CephHost.look(view.name(), view.site(), view.rack(), RootShell.at(environment, view.address()), disks);
        hosts.put(host.name(), host);
        refuseForeign(host);
        return host;
    }

    boolean owns(CephHost host) {
        return host.found("member").equals(name + " " + host.name())
                && host.found("fsid").equals(seed().found("fsid"));
    }

    void refuseForeign(CephHost host) {
        if (host.found("member").equals(name + " " + CephWitness.NAME) && !owns(host)) {
            plan.refuse("ceph.hostIsWitness", host.name(), name);
        } else if (!host.found("member").isEmpty() && !owns(host)) {
            plan.refuse("ceph.foreign", host.name());
        }
    }

    /** Looks at the datastore's living storage hosts, and refuses a datastore that they did not build. */
    void lookAtMembers(Api.Datastore datastore) throws IOException {
        for (String member : new TreeSet<>(datastore.cephStatus().osds().stream()
                .map(Api.CephStatus.OsdsItem::host)
                .toList())) {
            lookIfAlive(member);
        }
        if (hosts.isEmpty() || !seed().found("fsid").equals(datastore.ceph().fsid())) {
            plan.refuse("ceph.notBuilt", name);
        } else {
            stretched = CephStretch.enabled(monitorMap());
            onOneHost = CephShape.isSmall(datastore) && datastore.cephStatus().replicas() == CephShape.PER_HOST;
        }
    }

    void lookIfAlive(String host) throws IOException {
        if (host.isEmpty() || hosts.containsKey(host)) {
            return;
        }
        for (Api.Host view : session.api()
                .read(ApiClient.query("/hosts", Map.of("search", host)), Api.ListHostsAnswer::new)
                .items()) {
            if (view.name().equals(host)
                    && Set.of("ok", "returning", "storage-lost", "uplink-lost").contains(view.state())
                    && !look(view, List.of()).isMember()) {
                hosts.remove(host); // It was installed anew.
            }
        }
    }

    /** Ceph's map of its monitors. */
    JsonNode monitorMap() throws IOException {
        return Json.parse(seed().ask("monitors", "monitors"));
    }

    /** Ceph's map of its OSDs. */
    JsonNode osdMap() throws IOException {
        return Json.parse(seed().ask("map", "osd_map"));
    }

    /** The entry of the OSD whose label is on this disk; a missing node: this Ceph has none. */
    JsonNode osdOn(CephHost host, String disk) throws IOException {
        String uuid = host.found(disk + "#uuid");
        if (seed().isMember() && uuid.contains("-")) {
            for (JsonNode osd : osdMap().path("osds")) {
                if (Json.string(osd, "uuid").equals(uuid)) {
                    return osd;
                }
            }
        }
        return MissingNode.getInstance();
    }

    /** The IP address of each monitor, by its host. */
    static Map<String, String> monitors(JsonNode map) {
        Map<String, String> monitors = new TreeMap<>();
        map.path("mons")
                .forEach(monitor -> monitors.put(
                        Json.string(monitor, "name"),
                        Json.string(monitor, "addr").replaceFirst(":.*", "")));
        return monitors;
    }

    void enrol(CephHost host, String address, String network) throws IOException {
        JsonNode map = monitorMap();
        host.call(
                "enrol",
                name,
                host.name(),
                address,
                network,
                Json.string(map, "fsid"),
                String.join(",", monitors(map).values()),
                seed().ask("key", "admin_key"));
    }

    void planMonitors() {
        if (stretched) {
            plan.add(step -> CephStretch.completeMonitors(this, step), "ceph.step.siteMonitors");
        } else {
            plan.add(this::completeMonitors, "ceph.step.monitors");
        }
    }

    /** Starts monitors until three hosts have one. */
    private void completeMonitors(Progress.Step step) throws IOException {
        Set<String> named = new TreeSet<>(monitors(monitorMap()).keySet());
        if (!hosts.containsKey(CephWitness.NAME)) {
            named.remove(CephWitness.NAME);
        }
        for (CephHost host : hosts.values()) {
            if (named.contains(host.name()) || named.size() < REPLICAS) {
                step.detail(host.name());
                host.call("add_monitor", host.name());
                host.call("equip_agent");
                named.add(host.name());
            }
        }
        tellMonitors();
    }

    /** Tells every host the addresses of the monitors. */
    void tellMonitors() throws IOException {
        String addresses = String.join(",", monitors(monitorMap()).values());
        for (CephHost host : hosts.values()) {
            host.call("set_monitors", addresses);
        }
    }

    /** The monitors as a request about the datastore names them. */
    List<String> addresses() throws IOException {
        return monitors(monitorMap()).values().stream()
                .map(address -> address + ":3300")
                .toList();
    }

    /** Tells the manager if the monitors have changed. */
    void updateDatastore(Api.Datastore datastore, Progress.Step step) throws IOException {
        List<String> addresses = addresses();
        if (!addresses.equals(datastore.ceph().monitors())) {
            Api.DatastoreChange body =
                    new Api.DatastoreChange().ceph(new Api.DatastoreChange.Ceph().monitors(addresses));
            session.api().patch(ApiClient.path("datastores", name), body.json());
            step.done(session.words().of("ceph.monitorsChanged"));
        }
    }
}
