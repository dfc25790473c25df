package io.holdfast.agent.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.agent.lease.LeaseObserver.Observation;
import io.holdfast.agent.lease.LeaseObserver.Subject;
import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.LeaseObservation;
import io.holdfast.protocol.agent.LeaseProfile;
import io.holdfast.protocol.agent.ProbePeer;
import io.holdfast.protocol.agent.Report;
import io.holdfast.protocol.agent.Welcome;
import io.holdfast.protocol.lease.HostSlot;
import io.holdfast.protocol.lease.PlaneView;
import io.holdfast.protocol.lease.SlotRun;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Host 0 of 250, each with 20 virtual machines. */
class SlotReportsTest {
    private final Welcome.Builder welcome = Welcome.newBuilder()
            .setWitnesses(3)
            .setLease(LeaseProfile.newBuilder().setRenewMillis(500));
    private final SlotReports slots = new SlotReports(welcome::build, _ -> {});

    private static List<Observation> seen(IntPredicate still) {
        List<SlotRun> runs = IntStream.range(0, 20)
                .mapToObj(vm -> new SlotRun("vm" + vm, 1, false))
                .toList();
        return IntStream.range(1, 250)
                .mapToObj(slot -> new Observation(
                        new Subject("h" + slot, slot),
                        still.test(slot) ? 750_000_000 : 500_000_000,
                        Optional.of(new HostSlot("h" + slot, 1, 1, PlaneView.OK, PlaneView.OK, 0, true, runs)),
                        true))
                .toList();
    }

    private List<LeaseObservation> report(Map<String, List<Observation>> seen) {
        Report.Builder report = Report.newBuilder();
        slots.addTo(report, seen);
        return report.getObservationsList();
    }

    @Test
    void aHealthyClusterCostsThreeSlotsWithoutRuns() {
        assertThat(report(Map.of("a", seen(_ -> false))))
                .allMatch(each -> each.getRunsLeftOut() && each.getVmsCount() == 0)
                .extracting(LeaseObservation::getHostId)
                .containsExactly("h1", "h84", "h167");
    }

    @Test
    void unreadHostsKeepTheirPlacesAndNoHostIsReportedByOneDatastoreAlone() {
        welcome.setWitnessesSuffice(true);
        IntStream.range(0, 250)
                .forEach(slot -> welcome.addPeersBuilder().setHostId("h" + slot).setLeaseSlot(slot));
        List<Observation> all = seen(slot -> slot == 9);
        Map<String, List<Observation>> few = Map.of(
                "a",
                        Stream.of(1, 2, 3, 9, 84, 167)
                                .map(slot -> all.get(slot - 1))
                                .toList(),
                "b", Stream.of(1, 2, 3, 84, 167).map(slot -> all.get(slot - 1)).toList());
        assertThat(report(few)).extracting(LeaseObservation::getHostId).containsOnly("h1", "h84", "h167");
        assertThat(Stream.generate(() -> report(few)).limit(50).flatMap(List::stream))
                .filteredOn(each -> each.getVmsCount() > 0)
                .extracting(LeaseObservation::getHostId)
                .containsOnly("h1", "h2", "h3", "h84", "h167");
    }

    @Test
    void aManagerThatNamesNoWitnessesGetsEverything() {
        welcome.clearWitnesses();
        assertThat(report(Map.of("a", seen(_ -> false))))
                .hasSize(249)
                .allMatch(each -> !each.getRunsLeftOut() && each.getVmsCount() == 20);
    }

    @Test
    void aLeaseThatStandsStillComesWithTheOtherLeasesOfItsHostAndWithItsNextRenewal() {
        assertThat(report(Map.of("a", seen(slot -> slot == 9), "b", seen(_ -> false))))
                .filteredOn(each -> each.getHostId().equals("h9"))
                .hasSize(2);
        assertThat(report(Map.of("a", seen(_ -> false))))
                .anyMatch(each -> each.getHostId().equals("h9"));
    }

    @Test
    void whenAllStandStillOnlyWitnessesAndProbersSendRuns() {
        slots.heard(Command.newBuilder()
                .setProbePeer(ProbePeer.newBuilder().setHostId("h9"))
                .build());
        assertThat(report(Map.of("a", seen(_ -> true))))
                .hasSize(249)
                .filteredOn(each -> each.getVmsCount() > 0)
                .extracting(LeaseObservation::getHostId)
                .containsExactly("h1", "h9", "h84", "h167");
    }
}
