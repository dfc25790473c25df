package io.holdfast.protocol.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.protocol.agent.LeaseObservation;
import io.holdfast.protocol.agent.SlotVm;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class ParkedMarksTest {
    private static String id(int number) {
        return new UUID(0, number).toString();
    }

    @Test
    void aFullSlotShowsWhichRunIsParked() {
        List<SlotRun> runs = new ArrayList<>();
        for (int number = 1; number < ParkedMarks.SLOT_ENTRIES; number++) {
            runs.add(new SlotRun(id(number), 4, false));
        }
        runs.add(new SlotRun(id(7), ParkedMarks.of(id(7), 4).getRun(), true));

        byte[] sector = new HostSlot(id(0), 2, 1, PlaneView.FAULT, PlaneView.OK, 0, true, runs).encode();
        List<SlotVm> seen = ((Decoded.Present<HostSlot>) HostSlot.decode(sector))
                .value()
                .addTo(LeaseObservation.newBuilder())
                .getVmsList();

        assertThat(seen).hasSize(ParkedMarks.SLOT_ENTRIES);
        assertThat(seen.stream().filter(vm -> ParkedMarks.marked(vm, seen)).map(SlotVm::getVmId))
                .containsExactly(id(7));
    }

    @Test
    void theMarksOfAParkedAndOfAKilledRunAreToldApart() {
        SlotVm living = SlotVm.newBuilder().setVmId("vm1").setRun(4).build();
        List<SlotVm> parked = List.of(ParkedMarks.of("vm1", 4), living);
        List<SlotVm> killed = List.of(KilledMarks.of("vm1", 4), living);

        assertThat(HandOverMarks.isMark(killed.getFirst())).isTrue();
        assertThat(KilledMarks.marked(living, killed)).isTrue();
        assertThat(KilledMarks.marked(living, parked)).isFalse();
        assertThat(ParkedMarks.marked(living, killed)).isFalse();
    }

    @Test
    void theMarkOfARunThatHasDiedSinceIsNoHandOver() {
        SlotVm mark = ParkedMarks.of("vm1", 4);
        SlotVm end = SlotVm.newBuilder().setVmId("vm1").setRun(4).setEnded(true).build();

        assertThat(HandOverMarks.isMark(mark)).isTrue();
        assertThat(HandOverMarks.marked(end, List.of(mark, end))).isFalse();
        assertThat(ParkedMarks.marked(end, List.of(mark, end))).isFalse();
    }
}
