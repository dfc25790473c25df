package io.holdfast.lab.setups;

import io.holdfast.lab.evidence.JournalCheck;
import io.holdfast.lab.installation.DebianServer;
import io.holdfast.lab.system.LabException;
import io.holdfast.lab.system.Waiting;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Breaks the leading server of a {@link ReferenceCluster}, watches all guests, and mends the cluster. */
final class SetupTrial {
    private static final long SILENCE_MILLIS = 12_000;

    /** A reset or a restart that a silence has caused may come this long after its end. */
    private static final long AFTERMATH_MILLIS = 20_000;

    private static final int PAUSES = 20;
    private static final long PAUSE_MILLIS = 3_000;
    private static final long BETWEEN_PAUSES_MILLIS = 12_000;

    enum Case {
        OFF,
        POWER_LOSS,
        HANG,
        SILENT_12S,
        HANG_SIGN,
        PAUSES_3S,
        LATE_WRITE;

        static final List<Case> USUAL = List.of(OFF, POWER_LOSS, HANG, SILENT_12S);

        static Case named(String word) {
            return Arrays.stream(values())
                    .filter(one -> one.word().equals(word))
                    .findFirst()
                    .orElseThrow(() -> new LabException("there is no case '" + word
                            + "'; choose off, power-loss, hang, silent-12s, hang-sign, pauses-3s or late-write"));
        }

        String word() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }

        /** Whether the fault itself ends the server and its guest. */
        boolean fatal() {
            return this != SILENT_12S && this != PAUSES_3S;
        }
    }

    private final ReferenceCluster cluster;
    private final SetupGuests guests;
    private final DebianServer victim;
    private final LateWrite lateWrite;

    /** Since then no leader has changed, and no host has returned. */
    private long calmSince;

    /** A journal shows its damage again after each later trial. */
    private final Set<String> counted = new HashSet<>();

    SetupTrial(ReferenceCluster cluster, SetupGuests guests) {
        this.cluster = cluster;
        this.guests = guests;
        victim = cluster.first();
        lateWrite = new LateWrite(cluster, guests, victim);
    }

    /** Returns when the first server leads again, and each server has its guest. */
    void prepare(Case fault) {
        if (fault == Case.HANG_SIGN) {
            victim.connectBmc();
        } else if (fault == Case.LATE_WRITE) {
            lateWrite.prepare();
        }
        if (!cluster.leader().equals(victim.name())) {
            restoreCluster();
        }
        guests.bringHome();
        cluster.await(
                () -> cluster.client()
                                .get("/hosts/" + victim.name())
                                .at("/power/signOfLife")
                                .asBoolean()
                        == (fault == Case.HANG_SIGN),
                "the manager is wrong about the sign of life of " + victim.name());
        // A new leader, and a host that has just returned, lengthen the wait for the next silent host by this time.
        Waiting.pause(Math.max(0, calmSince + cluster.storageWaitMillis() - SetupGuests.now()));
    }

    /** Comes before the first trial, and ends each. The lead goes back first, while the hypervisor still boots. */
    void restoreCluster() {
        cluster.makeLead(victim);
        cluster.awaitWell();
        calmSince = SetupGuests.now();
    }

    /** Plays one trial, and adds it to the figures. */
    void play(Case fault, long delayMillis, SetupFigures figures) {
        requireVictimLeads();
        Waiting.pause(delayMillis);
        int resets = resets(fault);
        Instant wallClock = Instant.now();
        long began = SetupGuests.now();
        strike(fault);
        guests.awaitWrites();
        cluster.await(
                () -> cluster.client().vms().stream().allMatch(vm -> vm.state().equals("running")),
                "the manager does not see all guests run");
        GuestTimeline own = guests.timeline(victim);
        own.bootsAfter(began).stream().findFirst().ifPresent(first -> {
            figures.startMillis.add(own.startBefore(first) - began);
            figures.firstWriteMillis.add(first.at() - began);
            startCommand(wallClock).ifPresent(figures.startCommandMillis::add);
        });
        figures.otherGuestsPauseMillis.add(
                others().map(home -> guests.timeline(home).longestGapAfter(began) - SetupGuests.SLEEP_MILLIS)
                        .reduce(0L, Math::max));
        if (fault == Case.HANG_SIGN) {
            victim.bmc().clearTimer();
        }
        // An old writer may come back with its server, so the counts wait for that.
        cluster.servers().forEach(DebianServer::restorePower);
        restoreCluster();
        if (fault == Case.LATE_WRITE) {
            lateWrite.finish();
        }
        guests.awaitWrites();
        figures.hostsReset += resets(fault) - resets;
        figures.guestsEnded -= fault.fatal() ? 1 : 0;
        cluster.hypervisors().forEach(home -> count(home, began, figures));
    }

    private void requireVictimLeads() {
        LabException.require(
                cluster.leader().equals(victim.name()), victim.name() + " has lost the lead without a fault");
        if (cluster.setup() == Setup.CEPH) {
            String monitors = victim.type("ceph mon stat");
            LabException.require(
                    monitors.contains("leader 0 " + victim.name()),
                    victim.name() + " has not the leading monitor: " + monitors);
        }
    }

    private void strike(Case fault) {
        switch (fault) {
            case OFF -> victim.powerCut();
            case POWER_LOSS -> victim.powerLoss();
            case HANG, HANG_SIGN -> victim.hang();
            case PAUSES_3S -> pauseAgainAndAgain();
            case LATE_WRITE -> lateWrite.strike();
            case SILENT_12S -> {
                victim.silence(SILENCE_MILLIS, cluster.setup().leaseNetworks());
                Waiting.pause(AFTERMATH_MILLIS);
            }
        }
    }

    /** An OSD stops itself when it has been marked down six times in ten minutes. */
    private void pauseAgainAndAgain() {
        List<String> before = osds();
        for (int pause = 0; pause < PAUSES; pause++) {
            victim.silence(PAUSE_MILLIS, cluster.setup().leaseNetworks());
            Waiting.pause(BETWEEN_PAUSES_MILLIS);
        }
        Waiting.pause(AFTERMATH_MILLIS);
        LabException.require(osds().equals(before), "an OSD has stopped; their processes were " + before);
    }

    private List<String> osds() {
        return cluster.setup().hasCeph()
                ? cluster.hypervisors().stream()
                        .map(server -> server.type("pidof ceph-osd").strip())
                        .toList()
                : List.of();
    }

    private void count(DebianServer home, long began, SetupFigures figures) {
        GuestTimeline timeline = guests.timeline(home);
        JournalCheck journal = guests.check(home);
        LabException.require(
                journal.records() > 0, "the copy of the disk of " + SetupGuests.vm(home) + " has no journal");
        figures.guestsEnded += timeline.bootsAfter(began).size();
        figures.twoWriters += uncounted(journal.interleaved()) + uncounted(timeline.overlappingBoots());
        figures.lostWrites += uncounted(journal.lost());
    }

    private int uncounted(List<String> findings) {
        int before = counted.size();
        counted.addAll(findings);
        return counted.size() - before;
    }

    private Stream<DebianServer> others() {
        return cluster.servers().stream().filter(server -> server != victim);
    }

    private int resets(Case fault) {
        return (fault.fatal() ? others() : cluster.servers().stream())
                .mapToInt(DebianServer::resets)
                .sum();
    }

    /** From the fault until the manager stored the start command, by its record of the failover. */
    private Optional<Long> startCommand(Instant fault) {
        return cluster.client().items("/failovers").stream()
                .flatMap(failover -> failover.path("vms").valueStream())
                .filter(vm -> vm.at("/vm/name").asText().equals(SetupGuests.vm(victim)))
                .flatMap(vm -> vm.path("steps").valueStream())
                .filter(step -> step.path("stage").asText().equals("starting"))
                .map(step -> Duration.between(
                                fault, Instant.parse(step.path("at").asText()))
                        .toMillis())
                .filter(millis -> millis > 0)
                .reduce(Math::min);
    }
}
