package io.holdfast.manager.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.core.health.LeaseStatus;
import io.holdfast.core.inventory.DatastoreId;
import io.holdfast.protocol.agent.LeaseGeneration;
import io.holdfast.protocol.agent.ManagerMessage;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SpareGenerationsTest {
    @Test
    void aFormerAgentGetsTheLeaseOfAReadOnlyDiskButNeverThatOfAWritableOne() {
        ManagerMessage.Builder message = ManagerMessage.newBuilder();
        var start = message.getCommandBuilder().getStartVmBuilder();
        start.addDisksBuilder().setDatastoreId("own");
        start.addDisksBuilder().setDatastoreId("iso").setReadOnly(true);
        List<LeaseStatus> held = Stream.of("own", "iso", "other")
                .map(name -> new LeaseStatus(new DatastoreId(name), 7, 1, 0, true, "", 5))
                .toList();

        assertThat(SpareGenerations.add(message.build(), held)
                        .getCommand()
                        .getStartVm()
                        .getGenerationsList())
                .containsExactly(LeaseGeneration.newBuilder()
                        .setDatastoreId("iso")
                        .setGeneration(7)
                        .setSpare(true)
                        .build());
    }
}
