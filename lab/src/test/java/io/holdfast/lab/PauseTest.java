package io.holdfast.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.lab.machines.Network;
import io.holdfast.lab.pauses.Outage;
import io.holdfast.lab.pauses.PauseTrial;
import io.holdfast.lab.pauses.PausedLab;
import io.holdfast.lab.system.ProcessTable;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The short cases of {@code lab bench pauses}: with default settings, a pause ends no guest. */
@ExtendWith(SharedLab.class)
final class PauseTest {
    private static final long PAUSE_MILLIS = 10_000;

    private final PausedLab cluster = new PausedLab(SharedLab.session());

    @Test
    void guestsWaitForStorageThatIsAwayAndAreNotParked() {
        assertThat(parkedDuringAPauseOf(Network.STORAGE)).isEmpty();
    }

    @Test
    void guestsAreParkedWhileBothNetworksAreAwayAndWokenAfterwards() {
        assertThat(parkedDuringAPauseOf(Network.STORAGE, Network.MANAGEMENT))
                .containsExactlyInAnyOrderElementsOf(SharedLab.cluster().vmNames());
    }

    private List<String> parkedDuringAPauseOf(Network... networks) {
        List<String> parked = new ArrayList<>();
        PauseTrial.Result result = new PauseTrial(cluster)
                .run(
                        () -> Outage.ofSwitches(cluster.lab(), List.of(networks)),
                        PAUSE_MILLIS,
                        () -> parked.addAll(frozen()));

        assertThat(result.writesMeanwhile()).as("writes during the pause").hasValue(0);
        assertThat(result.harmless()).as(result.harm()).isTrue();
        return parked;
    }

    private List<String> frozen() {
        return SharedLab.cluster().vmNames().stream()
                .filter(vm -> cluster.lab().hosts().stream()
                        .flatMap(host -> host.qemu(vm).stream())
                        .anyMatch(qemu -> ProcessTable.frozen(qemu.pid())))
                .toList();
    }
}
