package io.holdfast.agent.vm.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.agent.vm.DiskSlot;
import io.holdfast.agent.xml.Dom;
import io.holdfast.protocol.agent.GuestDevices.DiskBus;
import io.holdfast.protocol.agent.PlugDevice;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DevicesTest {
    @Test
    void aDiskWhoseSlotIsTakenGetsTheNextFreeOneBeyondTheAlphabet() throws Exception {
        String domain = IntStream.range(0, 40)
                .mapToObj(index -> "<target dev='" + new DiskSlot(DiskBus.VIRTIO_BLK, index).target() + "'/>")
                .collect(Collectors.joining("", "<domain>", "</domain>"));

        assertThat(Devices.freeSlot(Dom.parse(domain), PlugDevice.getDefaultInstance()))
                .isEqualTo(new DiskSlot(DiskBus.VIRTIO_BLK, 40));
    }
}
