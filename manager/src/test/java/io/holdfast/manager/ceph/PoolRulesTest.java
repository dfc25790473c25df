package io.holdfast.manager.ceph;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.core.inventory.LeaseProfile;
import io.holdfast.core.text.Message;
import io.holdfast.protocol.agent.CephStatus;
import java.util.List;
import org.junit.jupiter.api.Test;

class PoolRulesTest {
    private static CephStatus.Builder usual() {
        return CephStatus.newBuilder()
                .setReplicas(3)
                .setMinReplicas(2)
                .setFailureDomain("host")
                .setPauseMillis(30_000);
    }

    private static List<Message> breaches(CephStatus.Builder status, LeaseProfile lease) {
        return PoolRules.breaches("fast", status.build(), lease).stream()
                .map(PoolRules.Breach::message)
                .toList();
    }

    @Test
    void defaultsOfCephNeedTheLongLease() {
        assertThat(breaches(usual(), LeaseProfile.ARRAY)).isEmpty();
        assertThat(breaches(usual(), LeaseProfile.STANDARD)).containsExactly(Message.ALARM_CEPH_PAUSE);
    }

    @Test
    void poolThatOneDeadHostWouldStopOrEndangerIsRefused() {
        for (var pool : List.of(
                usual().setReplicas(2),
                usual().setReplicas(0),
                usual().setMinReplicas(1),
                usual().setMinReplicas(3),
                usual().setFailureDomain("osd"))) {
            assertThat(breaches(pool, LeaseProfile.ARRAY)).containsExactly(Message.ALARM_CEPH_REPLICAS);
        }
    }

    @Test
    void hostsBehindOneAddressAreAnAlarm() {
        assertThat(breaches(usual().addSharedAddresses("10.0.0.1"), LeaseProfile.ARRAY))
                .containsExactly(Message.ALARM_CEPH_ADDRESS);
    }
}
