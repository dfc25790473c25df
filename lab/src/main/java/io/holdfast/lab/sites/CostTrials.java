package io.holdfast.lab.sites;

import static io.holdfast.lab.sites.SitesOracle.now;
import static io.holdfast.lab.system.LabException.require;

import io.holdfast.lab.machines.LabHost;
import io.holdfast.lab.system.ProcessTable;
import io.holdfast.lab.system.Waiting;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The cases of {@link SitesBench} that measure what replication costs the hosts' processors. */
record CostTrials(ReplicationLab lab, SitesFigures figures) {
    private static final int IDLE_VMS = 50;
    private static final long TENTH_OF_A_CORE = 100;
    private static final String JAVA = "io.holdfast.agent.";

    /** By so much do two measurements of the same disk differ. */
    private static final int NOISE_PERCENT = 25;

    /** The figure is the processor time in each second of the busiest agent, with the programs that it runs. */
    void idleVms() {
        lab.clear(figures);
        SitePlan plan = lab.plan(Stream.generate(() -> lab.guest(NumberedGuest.IDLE, 0))
                .limit(IDLE_VMS)
                .toList());
        plan.awaitPoint();
        Map<Long, Long> before = hosts().map(host -> host.agent().orElseThrow().pid())
                .collect(Collectors.toMap(pid -> pid, ProcessTable::processorMillis));
        long millis = lab.lasting(60, figures);
        Waiting.pause(millis);
        require(before.keySet().stream().allMatch(pid -> ProcessTable.entry(pid).isPresent()), "an agent has ended");
        long most = before.entrySet().stream()
                .mapToLong(agent -> ProcessTable.processorMillis(agent.getKey()) - agent.getValue())
                .max()
                .orElseThrow();
        figures.millis(most * 1000 / millis, TENTH_OF_A_CORE);
        figures.atMost(
                "ageMillis", plan.view(plan.standby()).path("ageMillis").asLong(Long.MAX_VALUE), SitePlan.RPO_MILLIS);
    }

    /**
     * The figure is the processor time that QEMU, its tools and libvirt spend on one point. Agents and keepers are
     * compared by their whole time: what they use idle falls for minutes after their start, by more than a point costs.
     */
    void largeDisk() {
        Cost small = ofAPoint(1L << 30);
        Cost large = ofAPoint(1L << 40);
        figures.note("smallMillis", small.millis());
        figures.note("smallSentBytes", small.bytes());
        figures.millis(large.millis(), small.millis() * (100 + NOISE_PERCENT) / 100);
        figures.note("smallJavaMillis", small.javaMillis());
        figures.atMost("javaMillis", large.javaMillis(), small.javaMillis() * (100 + NOISE_PERCENT) / 100);
        figures.atMost("sentBytes", large.bytes(), small.bytes() * (100 + NOISE_PERCENT) / 100);
    }

    private record Cost(long millis, long javaMillis, long bytes) {}

    /** What the hosts spend without replication is measured first, and taken off. */
    private Cost ofAPoint(long diskBytes) {
        lab.clear(figures);
        SiteGuest guest = lab.guest(NumberedGuest.SMALL, diskBytes);
        guest.awaitWriting();
        long millis = lab.lasting(40, figures);
        Waiting.pause(millis / 8);
        long before = nativeMillis();
        Waiting.pause(millis / 2);
        double idle = (nativeMillis() - before) * 2.0 / millis;

        SitePlan plan = lab.plan(List.of(guest));
        // The first points also pay for the replica's first snapshot.
        plan.awaitPoint();
        plan.awaitPoint();
        plan.awaitPoint();
        long begun = now();
        long bytes = SiteLinks.bytes();
        long java = processorMillis(JAVA);
        before = nativeMillis();
        int points = 0;
        for (; now() < begun + millis; points++) {
            String last = newest(plan);
            lab.sites().until(() -> !newest(plan).equals(last), () -> "no point follows");
        }
        Cost cost = new Cost(
                Math.round(nativeMillis() - before - idle * (now() - begun)) / points,
                (processorMillis(JAVA) - java) / points,
                (SiteLinks.bytes() - bytes) / points);
        plan.requireWritesUntil(guest.boot(), begun);
        return cost;
    }

    private static String newest(SitePlan plan) {
        return plan.view(plan.standby()).at("/vms/0/pointAt").asText();
    }

    private long nativeMillis() {
        return processorMillis("") - processorMillis(JAVA);
    }

    /** Of the hosts' processes whose command line has this text. */
    private long processorMillis(String text) {
        return hosts().flatMap(
                        host -> ProcessTable.find(host.machine().orElseThrow().pidNamespace(), text).stream())
                .mapToLong(process -> ProcessTable.processorMillis(process.pid()))
                .sum();
    }

    private Stream<LabHost> hosts() {
        return lab.sites().both().stream().flatMap(site -> ((BuiltSite) site).hosts().stream());
    }
}
