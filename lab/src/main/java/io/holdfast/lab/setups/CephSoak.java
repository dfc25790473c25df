package io.holdfast.lab.setups;

import io.holdfast.cli.output.Progress;
import io.holdfast.cli.output.Terminal;
import io.holdfast.lab.installation.DebianServer;
import io.holdfast.lab.system.LabException;
import io.holdfast.lab.system.StoryResult;
import io.holdfast.lab.walk.Kind;
import io.holdfast.lab.walk.Walk;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * {@code lab soak --setup ceph}: one long walk, with random faults between its steps. The second server gets no fault,
 * so its programs live long enough to show a leak. It leads, except just before a fault of the first server.
 */
public final class CephSoak extends SetupStory {
    /** The journal of a {@link SectorGuest} is full after four and a half hours. */
    private static final int MOST_HOURS = 4;

    /** Only then have the programs warmed up, so that growth means a leak. */
    private static final int HOURS_TO_JUDGE_GROWTH = 2;

    private static final int STEPS_BETWEEN_FAULTS = 8;
    private static final String SPARED = "server2";
    private static final Set<Kind> KINDS = EnumSet.complementOf(
            EnumSet.of(Kind.POWER_CUT, Kind.REMOUNT, Kind.NETWORKING, Kind.CLOCK, Kind.FIREWALL, Kind.PLAYBOOK));

    private final double hours;
    private final long seed;

    public CephSoak(Setup setup, double hours, long seed, @Nullable Path json, boolean keep) {
        LabException.require(setup == Setup.CEPH, "--setup " + setup.word() + ": only ceph can be soaked");
        LabException.require(hours <= MOST_HOURS, "--hours " + hours + ": a set-up takes " + MOST_HOURS + " at most");
        this.hours = hours;
        this.seed = seed;
        this.json = json;
        this.keep = keep;
    }

    @Override
    boolean restartsGuests() {
        return true;
    }

    @Override
    List<Map.Entry<String, Supplier<String>>> steps(ReferenceCluster cluster, SetupGuests guests) {
        SoakSite site = new SoakSite(cluster);
        return List.of(
                Map.entry("a second datastore, and a repository", site::equip),
                Map.entry("the soak", () -> new Run(site, guests).soak()));
    }

    private final class Run implements Walk.Course {
        private final SoakSite site;
        private final ReferenceCluster cluster;
        private final SetupGuests guests;
        private final Random random = new Random(seed);
        private final Footprints footprints = new Footprints();
        private final Map<String, Integer> faults = new TreeMap<>();
        private final long began = SetupGuests.now();

        /** How often each guest and each server has been seen to boot. */
        private final Map<String, Integer> boots = new HashMap<>();

        Run(SoakSite site, SetupGuests guests) {
            this.site = site;
            this.guests = guests;
            cluster = site.cluster();
        }

        String soak() {
            cluster.makeLead(cluster.server(SPARED));
            Walk.Report report;
            try (Progress progress = new Progress(Terminal.standard())) {
                report = new Walk(site, seed, KINDS).run(Integer.MAX_VALUE, true, this, progress, this::write);
            }
            LabException.require(report.violations().isEmpty(), "violations: " + report.violations());
            requireNoRestarts(Optional.empty());
            List<String> grown = hours < HOURS_TO_JUDGE_GROWTH ? List.of() : footprints.faults();
            LabException.require(grown.isEmpty(), "on " + SPARED + ", " + String.join("; ", grown));
            return report.steps() + " steps, and "
                    + faults.values().stream().mapToInt(Integer::intValue).sum() + " faults";
        }

        private void write(Walk.Report report) {
            footprints.add(seconds(), cluster.server(SPARED).answer(Footprints.SCRIPT));
            figures.putAll(Map.of(
                    "passed", false,
                    "seed", seed,
                    "seconds", seconds(),
                    "steps", report.steps(),
                    "faults", faults,
                    "violations", report.violations(),
                    "trends", footprints.trends(),
                    "samples", footprints.samples()));
            new StoryResult(json).write(figures);
        }

        private long seconds() {
            return (SetupGuests.now() - began) / 1000;
        }

        @Override
        public boolean goesOn() {
            return seconds() < hours * 3600;
        }

        @Override
        public Optional<Walk.Fault> after(int step) {
            if (step % STEPS_BETWEEN_FAULTS != 0) {
                return Optional.empty();
            }
            SoakFault fault = SoakFault.values()[random.nextInt(SoakFault.values().length)];
            boolean first = random.nextBoolean() || fault.needsManagementNode();
            boolean leads = random.nextInt(4) > 0 && first;
            DebianServer victim = first ? cluster.first() : cluster.server("server3");
            return Optional.of(new Walk.Fault(
                    fault.word() + " of " + victim.name() + (leads ? ", which leads" : ""),
                    Optional.of(victim.name()).filter(_ -> fault.fatal()),
                    () -> play(fault, victim, leads)));
        }

        private void play(SoakFault fault, DebianServer victim, boolean leads) {
            faults.merge(fault.word(), 1, Integer::sum);
            requireNoRestarts(Optional.empty());
            guests.bringHome();
            if (leads) {
                cluster.makeLead(victim);
            }
            String note = "before the fault at second " + seconds();
            cluster.client().patch("/vms/" + SetupGuests.vm(victim), Map.of("notes", note));
            long struck = SetupGuests.now();
            fault.strike(victim);
            if (fault.fatal()) {
                guests.awaitRestart(victim, struck);
                cluster.await(
                        () -> cluster.client().vms().stream()
                                .allMatch(vm -> vm.state().equals("stopped")
                                        || (vm.state().equals("running")
                                                && !vm.host().name().equals(victim.name()))),
                        "a VM is stranded beside healthy hosts");
                victim.restorePower();
            }
            cluster.awaitWell();
            guests.awaitWrites();
            cluster.makeLead(cluster.server(SPARED));
            LabException.require(
                    cluster.client().vm(SetupGuests.vm(victim)).notes().equals(note),
                    "the manager has lost an acknowledged note");
            requireNoRestarts(Optional.of(victim).filter(_ -> fault.fatal()));
        }

        /** Since the last call, only that server may have been reset, and only its guest may have booted anew. */
        private void requireNoRestarts(Optional<DebianServer> ended) {
            List<String> found = new ArrayList<>();
            for (DebianServer server : cluster.servers()) {
                String vm = SetupGuests.vm(server);
                boolean excused = ended.equals(Optional.of(server));
                if (!unchanged(vm, guests.timeline(server).bootsAfter(began).size()) && !excused) {
                    found.add(vm + " has booted anew, though nobody ended it");
                }
                if (!unchanged(server.name(), server.resets()) && !excused) {
                    found.add(server.name() + " was reset");
                }
            }
            LabException.require(found.isEmpty(), String.join("; ", found));
        }

        private boolean unchanged(String name, int count) {
            Integer before = boots.put(name, count);
            return count == (before == null ? 0 : before);
        }
    }
}
