package io.holdfast.cli.ceph;

import io.holdfast.cli.client.RootShell;
import io.holdfast.cli.command.Session;
import io.holdfast.cli.output.Progress;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Changes every key that a monitor's store holds, but the pool's. It can be repeated. docs/decisions/ceph.md gives the
 * reasons for its order.
 */
record DaemonKeys(Session session, CephCluster ceph) {
    private static final List<String> KINDS = List.of("mgr", "osd");

    /** Nobody holds a key of the last kind. The monitors make those, and each lets its holder add a daemon. */
    private static final String SHARED = "client\\.(holdfast-agent|crash|bootstrap-.*)";

    private static final String KNOWN = SHARED + "|client\\.admin|mon\\.|client\\." + PoolKey.USERS;

    /** The machines that have keys, and can't be given new ones now; null: there are none. */
    @Nullable
    String away() throws IOException {
        return away(machines());
    }

    private @Nullable String away(Map<String, CephHost> machines) throws IOException {
        Set<String> away = new TreeSet<>(CephCluster.monitors(ceph.monitorMap()).keySet());
        away.addAll(CephShrink.hostsWithDisks(ceph));
        away.removeAll(machines.keySet());
        return away.isEmpty() ? null : String.join(", ", away);
    }

    private Map<String, CephHost> machines() throws IOException {
        Map<String, String> monitors = CephCluster.monitors(ceph.monitorMap());
        for (String name : monitors.keySet()) {
            ceph.lookIfAlive(name);
        }
        Map<String, CephHost> machines = new LinkedHashMap<>(ceph.hosts());
        if (CephWitness.shell(ceph).orElse(null) instanceof RootShell shell) {
            addIfReached(machines, CephWitness.NAME, shell);
        }
        if (ceph.stretched() && monitors.get(CephStretch.TIEBREAKER) instanceof String address) {
            addIfReached(machines, CephStretch.TIEBREAKER, RootShell.at(ceph.environment(), address));
        }
        return machines;
    }

    private void addIfReached(Map<String, CephHost> machines, String name, RootShell shell) throws IOException {
        if (shell.holds("true")
                && CephHost.look(name, "", "", shell, List.of()) instanceof CephHost machine
                && ceph.owns(machine)) {
            machines.put(name, machine);
        }
    }

    void change(Progress.Step step) throws IOException {
        Map<String, CephHost> machines = machines();
        if (away(machines) instanceof String away) {
            throw new IOException(session.words().of("ceph.keys.away", away, ceph.name()));
        }
        List<CephRestart> daemons = daemons();
        for (CephRestart each : daemons) {
            each.call("fetch_keys"); // An interruption may have left one with a key that Ceph refuses.
        }
        if (!CephRestart.allUp(ceph.osdMap())) {
            throw notWhole();
        }

        step.detail("client.admin");
        changeAdministrator(List.copyOf(machines.values()));
        step.detail("ceph-mon");
        changeMonitors(CephCluster.monitors(ceph.monitorMap()).keySet().stream()
                .flatMap(name -> machines.values().stream()
                        .filter(machine -> machine.name().equals(name)))
                .toList());
        for (CephRestart each : daemons) {
            if (!each.awaitSpare(session, ceph, step)) {
                throw notWhole();
            }
            step.detail(each.host().name() + ": ceph-" + each.kind());
            each.call("change_keys");
        }
        List<String> users = ceph.users();
        for (String user : users) {
            if (user.matches(SHARED)) {
                ceph.seed().call("set_key", user);
            }
        }
        for (CephHost machine : machines.values()) {
            machine.call("fetch_shared_keys");
        }

        List<String> others = new ArrayList<>(users);
        others.removeIf(user -> user.matches(KNOWN));
        for (CephRestart each : daemons) {
            List.of(each.names().split(" ", -1)).forEach(name -> others.remove(each.kind() + "." + name));
        }
        if (!others.isEmpty()) {
            step.done(session.words().of("ceph.keys.others", String.join(", ", others)));
        }
    }

    private IOException notWhole() {
        return new IOException(session.words().of("ceph.keys.notWhole", ceph.name()));
    }

    private List<CephRestart> daemons() throws IOException {
        List<CephRestart> daemons = new ArrayList<>();
        for (CephHost host : ceph.hosts().values()) {
            host.call("own_daemons").forEach((kind, names) -> {
                if (KINDS.contains(kind) && !names.isEmpty()) {
                    daemons.add(new CephRestart(host, kind, names));
                }
            });
        }
        daemons.sort(Comparator.comparing(each -> KINDS.indexOf(each.kind())));
        return daemons;
    }

    private void changeAdministrator(List<CephHost> machines) throws IOException {
        String key = ceph.seed().ask("key", "new_key");
        for (CephHost machine : machines) {
            machine.call("stage_admin_key", key);
        }
        ceph.seed().call("switch_admin_key");
        for (CephHost machine : machines) {
            machine.call("finish_admin_key");
        }
    }

    /** No restart waits for a quorum: the first ones have none until they are the majority. */
    private void changeMonitors(List<CephHost> monitors) throws IOException {
        String key = ceph.seed().ask("key", "new_key");
        for (CephHost monitor : monitors) {
            monitor.call("stage_monitor_key", monitor.name(), key);
        }
        // Only somebody's import puts it among the users. There it would outrank the monitors' files at a login.
        if (ceph.users().contains("mon.")) {
            ceph.seed().call("set_key", "mon.", key);
        }
        for (String function : List.of("restart_monitor", "await_quorum")) {
            for (CephHost monitor : monitors) {
                monitor.call(function, monitor.name());
            }
        }
    }
}
