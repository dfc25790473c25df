package io.holdfast.lab.failover;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import io.holdfast.api.Api;
import io.holdfast.cli.output.Progress;
import io.holdfast.cli.output.Style;
import io.holdfast.cli.output.Table;
import io.holdfast.cli.output.Terminal;
import io.holdfast.lab.Cluster;
import io.holdfast.lab.Fault;
import io.holdfast.lab.Lab;
import io.holdfast.lab.LabOptions;
import io.holdfast.lab.Session;
import io.holdfast.lab.machines.LabHost;
import io.holdfast.lab.pauses.NfsCluster;
import io.holdfast.lab.system.LabException;
import io.holdfast.lab.system.ProcessTable;
import io.holdfast.lab.system.StoryResult;
import io.holdfast.lab.system.Waiting;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Measures failovers, each trial a fault to the host that runs most VMs. A trial counts with its slowest VM. The host
 * is on again after each trial; being empty then, it is where the next trial's VMs go.
 */
public final class FailoverBench {

    private static final long AGENT_BACK_LIMIT_MILLIS = 15_000;
    private static final long SWITCHED_ON_LIMIT_MILLIS = 60_000;

    private final LabOptions options;
    private final int trials;
    private final List<Case> cases;
    private final Terminal terminal;
    private final Map<Case, Figures> figures = new LinkedHashMap<>();
    private final Set<LabHost> fenced = new HashSet<>();

    /** What is measured. */
    public enum Case {
        /** The host is switched off; its BMC answers. */
        BMC(Fault.POWER_CUT),
        /** The host is frozen; its BMC says on, and the sign of life in it stops. */
        HANG(Fault.HANG),
        /** The same in a cluster that is set to switch a hung host off at once. */
        HANG_POWER_OFF(Fault.HANG),
        /** A hang with a BMC that shows no sign of life. */
        HANG_NO_SIGN(Fault.HANG),
        /** Host and BMC lose their power. */
        LEASE_ONLY(Fault.POWER_LOSS),
        /** Another name for that on Ceph, which can lock a host out. */
        LOCK_OUT(Fault.POWER_LOSS),
        /** Half of the hosts, rounded up, lose their power with their BMCs. */
        RACK(Fault.POWER_LOSS),
        /** Host and BMC lose their power, where a PDU feeds the host. */
        OUTLETS(Fault.POWER_LOSS),
        /** The host is switched off while a switch keeps the last writes of its guests. */
        LATE_WRITE(Fault.POWER_CUT),
        /** SIGKILL to the agent of a healthy host. */
        AGENT_KILLED(Fault.AGENT_KILL);

        private final Fault fault;

        Case(Fault fault) {
            this.fault = fault;
        }

        /** Those that are measured on this storage. */
        public static List<Case> on(LabOptions options) {
            return options.ceph()
                    ? List.of(LEASE_ONLY, LOCK_OUT, RACK)
                    : Arrays.stream(values()).filter(one -> one != LOCK_OUT).toList();
        }

        public String word() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }

        public static Case named(String word) {
            return Arrays.stream(values())
                    .filter(one -> one.word().equals(word))
                    .findFirst()
                    .orElseThrow(() -> new LabException("--cases " + word + ": there are: "
                            + Arrays.stream(values()).map(Case::word).collect(Collectors.joining(", "))));
        }
    }

    private static final class Figures {
        private final List<Long> cutToCommand = new ArrayList<>();
        private final List<Long> cutToStart = new ArrayList<>();
        private final List<Long> cutToGuest = new ArrayList<>();
        private final List<Long> agentBack = new ArrayList<>();
        private int trials;
        private int vmsNotBack;
        private int vmsStopped;
        private int twoWriters;
        private int lostWrites;
    }

    public FailoverBench(LabOptions options, int trials, List<Case> cases, Terminal terminal) {
        this.options = options;
        this.trials = trials;
        this.cases = cases;
        this.terminal = terminal;
    }

    /** @return 0 when in every trial all VMs came back, no disk had two writers and nothing acknowledged was lost */
    public int run(Optional<Path> json) {
        Session session = Session.begin(options, terminal);
        if (cases.contains(Case.OUTLETS)) {
            PduSimulator.feed(session.lab());
        }
        for (Case one : cases) {
            figures.put(one, new Figures());
            for (int trial = 1; trial <= trials; trial++) {
                terminal.line(one.word() + " " + trial + " of " + trials + ": " + trial(session, one));
                json.ifPresent(this::write);
            }
        }
        return verdict();
    }

    /** The same for {@code lease-only} on NFS, whose hosts need a kernel of their own. */
    public int runOnNfs(Optional<Path> json) throws IOException {
        Figures noted = new Figures();
        figures.put(Case.LEASE_ONLY, noted);
        try (NfsCluster cluster = NfsCluster.onVersion3(terminal)) {
            for (int trial = 1; trial <= trials; trial++) {
                cluster.mend();
                NfsFailover.Result result = new NfsFailover(cluster.first()).run();
                noted.trials++;
                noted.cutToCommand.add(result.startCommandMillis());
                noted.cutToStart.add(result.startMillis());
                noted.cutToGuest.add(result.guestMillis());
                noted.twoWriters = cluster.check().twoWriters().size();
                noted.lostWrites = cluster.check().lostWrites().size();
                terminal.line(Case.LEASE_ONLY.word() + " " + trial + " of " + trials + ": " + result.host() + ": start "
                        + seconds(Optional.of(result.startMillis())) + ", guest "
                        + seconds(Optional.of(result.guestMillis())) + " (" + result.proofs() + ")");
                json.ifPresent(this::write);
            }
        }
        return verdict();
    }

    private int verdict() {
        print();
        return figures.values().stream().allMatch(FailoverBench::well) ? 0 : 1;
    }

    private static boolean well(Figures case1) {
        return case1.vmsNotBack == 0 && case1.vmsStopped == 0 && case1.twoWriters == 0 && case1.lostWrites == 0;
    }

    private String trial(Session session, Case one) {
        Lab lab = session.lab();
        Cluster cluster = session.cluster();
        List<LabHost> hosts = cluster.busiest(one == Case.RACK ? (options.hosts() + 1) / 2 : 1);
        LabHost host = hosts.getFirst();
        boolean fences = one == Case.HANG_POWER_OFF && cluster.showsSigns();
        if (one.fault == Fault.HANG && cluster.showsSigns()) {
            cluster.signOfLife(host, one != Case.HANG_NO_SIGN);
        }
        lab.client().patch("/clusters/" + Cluster.CLUSTER, Map.of("powerOffOnHang", fences));
        if (fences && !fenced.isEmpty()) {
            // It counts the hosts that the trials before have had fenced.
            lab.client().post("/clusters/" + Cluster.CLUSTER + "/actions/release-brake", Map.of());
        }
        int boot = host.boot();
        TrialResult result = one == Case.LATE_WRITE
                ? new LateLunWrites(lab, cluster).run(host)
                : new Trial(lab, cluster, line -> {})
                        .run(hosts.stream().map(each -> call(one.fault, each)).toList(), () -> {}, () -> {
                            if (one.fault == Fault.HANG) {
                                staySilentAfterReset(lab, host);
                            }
                        });
        note(session, one, host, result);
        String power = fences ? "; " + awaitEndOfFence(lab, host, boot) : "";
        if (one != Case.AGENT_KILLED) {
            restore(session, one, hosts);
        }
        return describe(one, hosts.stream().map(LabHost::name).collect(Collectors.joining(", ")), result) + power;
    }

    private static Fault.Call call(Fault fault, LabHost host) {
        return new Fault.Call(fault, Optional.of(host.name()), Optional.empty());
    }

    /**
     * A server that its watchdog has reset spends minutes in its firmware. A lab host would report a new boot within
     * seconds, and that would be measured. So here the watchdog only ends the guests.
     */
    private void staySilentAfterReset(Lab lab, LabHost host) {
        host.watchdog().disarm();
        List<ProcessTable.Entry> guests = lab.journals().stream()
                .flatMap(journal -> host.qemu(journal.vm()).stream())
                .toList();
        Thread.ofVirtual().start(() -> {
            Waiting.pause(options.watchdogMillis());
            guests.stream()
                    .filter(qemu -> ProcessTable.entry(qemu.pid()).equals(Optional.of(qemu)))
                    .forEach(qemu -> ProcessTable.signal(qemu.pid(), "KILL"));
        });
    }

    /** The lab touches no power meanwhile. @throws LabException when Holdfast does not do what the manual says */
    private String awaitEndOfFence(Lab lab, LabHost host, int boot) {
        if (fenced.add(host)) {
            Waiting.until(
                    () -> host.boot() > boot,
                    100,
                    SWITCHED_ON_LIMIT_MILLIS,
                    () -> "Holdfast has not switched " + host.name() + (host.poweredOn() ? " off" : " on again"));
            return "Holdfast has switched it on again";
        }
        Waiting.until(
                () -> lab.client().get("/alarms").toString().contains("alarm-stays-off") && !host.poweredOn(),
                100,
                SWITCHED_ON_LIMIT_MILLIS,
                () -> host.name() + " was to be fenced a second time, and to stay off with an alarm");
        return "fenced twice, it has stayed off";
    }

    private void note(Session session, Case one, LabHost host, TrialResult result) {
        Figures noted = figures.computeIfAbsent(one, any -> new Figures());
        noted.trials++;
        noted.twoWriters = result.check().twoWriters().size();
        noted.lostWrites = result.check().lostWrites().size();
        noted.vmsNotBack += (int) result.vms().stream().filter(vm -> !vm.well()).count();
        noted.vmsStopped +=
                (int) result.spared().stream().filter(VmOutcome::restarted).count();
        if (one == Case.AGENT_KILLED) {
            noted.agentBack.add(agentBackMillis(session, host, result));
            return;
        }
        slowest(result.hit().stream().map(VmOutcome::cutToStartMillis).toList()).ifPresent(noted.cutToStart::add);
        slowest(result.hit().stream().map(VmOutcome::cutToGuestMillis).toList()).ifPresent(noted.cutToGuest::add);
    }

    private static Optional<Long> slowest(List<Optional<Long>> times) {
        return times.stream().flatMap(Optional::stream).max(Comparator.naturalOrder());
    }

    /** From the kill to the new agent's first report, by the manager's word. */
    private static long agentBackMillis(Session session, LabHost host, TrialResult result) {
        long limit = System.currentTimeMillis() + AGENT_BACK_LIMIT_MILLIS;
        while (System.currentTimeMillis() < limit) {
            Api.Host.Agent agent = session.lab().client().host(host.name()).agent();
            Instant since = instant(agent.since());
            if (agent.state().equals("connected") && since.toEpochMilli() >= result.cutWallMillis()) {
                return since.toEpochMilli() - result.cutWallMillis();
            }
            Waiting.pause(50);
        }
        return AGENT_BACK_LIMIT_MILLIS;
    }

    private static Instant instant(String text) {
        return text.isEmpty() || text.equals("null") ? Instant.EPOCH : Instant.parse(text);
    }

    private void restore(Session session, Case one, List<LabHost> hosts) {
        for (LabHost host : hosts) {
            host.endHang();
            session.lab().apply(call(Fault.POWER_ON, host));
            if (one == Case.OUTLETS) {
                session.lab().client().post("/hosts/" + host.name() + "/actions/power-on", Map.of());
            }
        }
        try (Progress quiet = new Progress(Terminal.plain(new PrintStream(OutputStream.nullOutputStream())))) {
            Progress.Step step = quiet.begin("back");
            session.cluster().awaitHosts(step);
            session.cluster().awaitLeases(step);
            session.cluster().liftHolds();
            // That counts as a host's return. A rack that was last heard before it looks like one that still boots.
            session.cluster().awaitLeases(step);
        }
    }

    private static String describe(Case one, String hosts, TrialResult result) {
        String wrong = result.allWell() ? "" : "  NOT WELL";
        if (one == Case.AGENT_KILLED) {
            return hosts + ", "
                    + result.spared().stream().filter(VmOutcome::restarted).count() + " VMs stopped" + wrong;
        }
        return hosts + " with " + result.hit().size() + " VMs: start "
                + seconds(slowest(
                        result.hit().stream().map(VmOutcome::cutToStartMillis).toList())) + ", guest "
                + seconds(slowest(
                        result.hit().stream().map(VmOutcome::cutToGuestMillis).toList())) + " ("
                + result.hit().stream()
                        .flatMap(vm -> vm.proofs().stream())
                        .distinct()
                        .collect(Collectors.joining(", ")) + ")" + wrong;
    }

    private static String seconds(Optional<Long> millis) {
        return millis.map(value -> String.format(Locale.ROOT, "%.2f s", value / 1000.0))
                .orElse("not seen");
    }

    private void print() {
        Table table = Table.of("CASE", "WHAT", ">MIN", ">MEDIAN", ">MAX", ">TRIALS");
        figures.forEach((one, noted) -> {
            if (one == Case.AGENT_KILLED) {
                row(table, one, "agent back", noted.agentBack);
            } else {
                row(table, one, "cut → QEMU start", noted.cutToStart);
                row(table, one, "cut → guest's first write", noted.cutToGuest);
            }
        });
        terminal.line("");
        table.print(terminal, "");
        terminal.line("");
        figures.forEach((one, noted) -> terminal.line(terminal.paint(
                well(noted) ? Style.GOOD : Style.BAD,
                one.word() + ": VMs not back " + noted.vmsNotBack + ", stopped without need " + noted.vmsStopped
                        + ", two writers " + noted.twoWriters + ", lost writes " + noted.lostWrites)));
    }

    private static void row(Table table, Case one, String what, List<Long> millis) {
        List<Long> sorted = millis.stream().sorted().toList();
        if (sorted.isEmpty()) {
            table.row(one.word(), what, "-", "-", "-", "0");
            return;
        }
        table.row(
                one.word(),
                what,
                seconds(Optional.of(sorted.getFirst())),
                seconds(Optional.of(StoryResult.median(sorted))),
                seconds(Optional.of(sorted.getLast())),
                String.valueOf(sorted.size()));
    }

    private void write(Path file) {
        Map<String, Object> all = new LinkedHashMap<>();
        figures.forEach((one, noted) -> {
            Map<String, Object> json = new LinkedHashMap<>();
            json.put("trials", noted.trials);
            if (!noted.cutToCommand.isEmpty()) {
                json.put("cutToStartCommandMillis", noted.cutToCommand);
            }
            json.put("cutToStartMillis", noted.cutToStart);
            json.put("cutToGuestMillis", noted.cutToGuest);
            if (one == Case.AGENT_KILLED) {
                json.put("agentBackMillis", noted.agentBack);
                json.put("vmsStopped", noted.vmsStopped);
            }
            json.put("twoWriters", noted.twoWriters);
            json.put("lostWrites", noted.lostWrites);
            all.put(one.word(), json);
        });
        try {
            Files.writeString(
                    file,
                    new ObjectMapper()
                                    .enable(SerializationFeature.INDENT_OUTPUT)
                                    .writeValueAsString(all) + "\n");
        } catch (IOException e) {
            throw new LabException("the file " + file + " can't be written: " + e.getMessage(), e);
        }
    }
}
