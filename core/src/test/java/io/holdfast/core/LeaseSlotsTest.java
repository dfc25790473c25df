package io.holdfast.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.core.inventory.AdminState;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.inventory.HostId;
import java.util.List;
import org.junit.jupiter.api.Test;

class LeaseSlotsTest {
    @Test
    void hostsComeAndGoWithoutEndAndNoTwoShareASlot() {
        World world = new World(3);
        for (int round = 0; round < 300; round++) {
            HostId id = new HostId("new" + round);
            Host host = new Host(id, "new", "10.9.9.9", 0, 0, null, -1, List.of(), List.of(), AdminState.ENABLED);
            assertThat(world.request(new Request.AddHost(host))).isNull();
            assertThat(world.state.hosts().values())
                    .extracting(Host::leaseSlot)
                    .containsExactlyInAnyOrder(0, 1, 2, 3 + round % 247);
            assertThat(world.request(new Request.RemoveHost(id))).isNull();
        }
    }
}
