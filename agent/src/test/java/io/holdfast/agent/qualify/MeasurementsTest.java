package io.holdfast.agent.qualify;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.agent.vm.Admission.Refusal;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MeasurementsTest {
    @Test
    void aHostThatServesStorageIsNotResetButItsClientIs(@TempDir Path net) throws Exception {
        Files.writeString(net.resolve("tcp"), """
                  sl  local_address rem_address   st tx_queue rx_queue
                   0: 00000000:0801 00000000:0000 0A 00000000:00000000
                   1: 0B014D0A:9C40 01024D0A:0CBC 01 00000000:00000000
                """);
        Measurements.requireNoStorageClient(net);

        String address = "000000FD000000000000000001000000";
        Files.writeString(net.resolve("tcp6"), "   0: %1$s:0801 %1$s:0320 01 00000000:00000000".formatted(address));
        assertThatThrownBy(() -> Measurements.requireNoStorageClient(net))
                .isInstanceOf(Refusal.class)
                .hasMessageContaining("NFS");
    }
}
