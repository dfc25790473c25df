package io.holdfast.agent.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.protocol.agent.FilterRule;
import io.holdfast.protocol.agent.GuestAddress;
import io.holdfast.protocol.agent.PortGroupConfig;
import java.util.List;
import org.junit.jupiter.api.Test;

class PortFilterTest {
    private static final String ORIGINAL = "11111111-1111-4111-8abc-0123456789ab";

    private static String flows(String uuid) {
        PortGroupConfig group = PortGroupConfig.newBuilder()
                .setAntiSpoofing(true)
                .addAddresses(GuestAddress.newBuilder().setVmId(ORIGINAL).setCidr("192.0.2.7"))
                .addRules(FilterRule.newBuilder()
                        .setVmId(ORIGINAL)
                        .setInbound(true)
                        .setProtocol("any"))
                .build();
        return PortFilter.flows(group, "1", List.of(new PortFilter.Guest("2", "52:54:00:00:00:01", uuid, 1, null)));
    }

    @Test
    void restoredVmHasTheFilterOfItsOriginalBeforeTheSwitchIsChanged() {
        assertThat(flows("22222222-2222-4222-8abc-0123456789ab"))
                .isEqualTo(flows(ORIGINAL))
                .contains("192.0.2.7", "ct_state");
        assertThat(flows("11111111-1111-4111-8abc-0123456789ac")).doesNotContain("192.0.2.7", "ct_state");
    }

    @Test
    void filterThatCameWithAGuestHoldsInAPortGroupThatDoesNotFilterYet() {
        PortGroupConfig newer = PortGroupConfig.newBuilder()
                .addAddresses(GuestAddress.newBuilder().setVmId(ORIGINAL).setCidr("192.0.2.7"))
                .build();
        PortFilter.Guest guest = new PortFilter.Guest("2", "52:54:00:00:00:01", ORIGINAL, 1, newer);

        assertThat(PortFilter.flows(PortGroupConfig.getDefaultInstance(), "1", List.of(guest)))
                .contains("192.0.2.7")
                .doesNotContain("NORMAL");
    }
}
