package io.holdfast.agent.vm.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.agent.xml.Dom;
import org.junit.jupiter.api.Test;

class SavedComputerTest {
    private static final String ARM =
            "<domain type='qemu'><os><type arch='aarch64'/></os><cpu><model>cortex-a72</model></cpu></domain>";

    @Test
    void anArmGuestResumesOnlyOnAnEqualCpu() throws Exception {
        assertThat(SavedComputer.withCpu(ARM, SavedComputer.cpu(Dom.parse(ARM))))
                .isEqualTo(ARM);
        assertThatThrownBy(() -> SavedComputer.withCpu(ARM, "emulated neoverse-n1"))
                .hasMessageContaining("this host's is emulated cortex-a72");
    }
}
