package io.holdfast.lab.planes;

import com.fasterxml.jackson.databind.JsonNode;
import io.holdfast.api.Api;
import io.holdfast.cli.output.Progress;
import io.holdfast.cli.output.Terminal;
import io.holdfast.lab.Cluster;
import io.holdfast.lab.Lab;
import io.holdfast.lab.Session;
import io.holdfast.lab.evidence.DiskJournal;
import io.holdfast.lab.machines.LabHost;
import io.holdfast.lab.machines.Network;
import io.holdfast.lab.system.Waiting;
import java.io.OutputStream;
import java.io.PrintStream;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;

/**
 * Pulls the cables of one row of the policy table from the busiest host, and sees whether the default action follows.
 */
public final class PolicyTrial {
    /** Management, storage and business plane. */
    public static final List<String> ROWS = List.of(
            "ok-ok-ok",
            "ok-ok-fault",
            "ok-fault-ok",
            "ok-fault-fault",
            "fault-ok-ok",
            "fault-ok-fault",
            "fault-fault-ok",
            "fault-fault-fault");

    private static final List<Network> PLANES = List.of(Network.MANAGEMENT, Network.STORAGE, Network.BUSINESS);

    /** Longer than a lease's expiry and the patience: a host wrongly taken for dead has lost its VMs by then. */
    private static final long QUIET_MILLIS = 18_000;

    private static final long LIMIT_MILLIS = 120_000;

    private final Lab lab;
    private final Cluster cluster;

    public PolicyTrial(Session session) {
        lab = session.lab();
        cluster = session.cluster();
    }

    PlanesBench.Outcome run(String row) {
        String[] states = row.split("-", -1);
        Network[] cables = PLANES.stream()
                .filter(plane -> states[PLANES.indexOf(plane)].equals("fault"))
                .toArray(Network[]::new);
        String expected = row.endsWith("ok-ok") ? "kept" : row.equals("ok-ok-fault") ? "moved live" : "restarted";
        LabHost host = Collections.max(
                lab.hosts(),
                Comparator.comparingInt(one -> cluster.vmsOn(one.name()).size()));
        List<String> vms = cluster.vmsOn(host.name());
        int boots = boots();
        longestPauseMillis(vms);
        Instant began = Instant.now();
        long cut = cables.length == 0 ? lab.clock() : host.pull(cables);
        if (expected.equals("kept")) {
            Waiting.pause(QUIET_MILLIS);
        } else {
            Waiting.until(
                    () -> vms.stream().allMatch(vm -> runsElsewhere(vm, host)),
                    100,
                    LIMIT_MILLIS,
                    () -> row + ": " + vms + " have not left " + host.name());
        }
        long millis = TimeUnit.NANOSECONDS.toMillis(lab.clock() - cut);
        boolean stayed = cluster.vmsOn(host.name()).containsAll(vms);
        restore();
        boolean untouched = stayed
                && cluster.vmNames().stream()
                        .allMatch(vm -> lab.qemus().startsAfter(vm, cut).isEmpty());
        int booted = boots() - boots;
        String done = untouched ? "kept" : booted == 0 ? "moved live" : "restarted";
        boolean paused = booted == 0 && !lab.options().ceph();
        return new PlanesBench.Outcome(
                done,
                proofs(began),
                untouched ? 0 : millis,
                paused ? longestPauseMillis(vms) : 0,
                done.equals(expected) && booted <= vms.size());
    }

    /** Since the last call. */
    private long longestPauseMillis(List<String> vms) {
        return TimeUnit.NANOSECONDS.toMillis(vms.stream()
                .mapToLong(vm -> lab.journal(vm).takeLongestPauseNanos())
                .max()
                .orElse(0));
    }

    private boolean runsElsewhere(String vm, LabHost host) {
        Api.Vm now = lab.client().vm(vm);
        return now.state().equals("running") && !now.host().name().equals(host.name());
    }

    private int boots() {
        return lab.journals().stream()
                .mapToInt(journal -> journal.boots().size())
                .sum();
    }

    private Set<String> proofs(Instant since) {
        Set<String> kinds = new TreeSet<>();
        for (JsonNode failover : lab.client().items("/failovers?limit=5")) {
            // A failover begins with the last report before the fault.
            if (Instant.parse(failover.path("startedAt").asText()).isAfter(since.minusSeconds(1))) {
                failover.path("vms").forEach(vm -> vm.path("proofs").forEach(proof -> kinds.add(proof.asText())));
            }
        }
        return kinds;
    }

    /** Puts all cables in, and waits until every host is well and every guest writes. */
    public void restore() {
        lab.restore();
        try (Progress quiet = new Progress(Terminal.plain(new PrintStream(OutputStream.nullOutputStream())))) {
            Progress.Step step = quiet.begin("back");
            cluster.awaitHosts(step);
            cluster.awaitLeases(step);
            cluster.liftHolds();
            // Records from before the repair must not count as new ones.
            lab.journals().forEach(DiskJournal::refresh);
            cluster.awaitWriting(step, lab.clock());
        }
    }
}
