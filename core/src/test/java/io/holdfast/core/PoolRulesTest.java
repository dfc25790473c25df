package io.holdfast.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.core.ceph.PoolFacts;
import io.holdfast.core.ceph.PoolRules;
import io.holdfast.core.ceph.StorageHosts;
import io.holdfast.core.inventory.AdminState;
import io.holdfast.core.inventory.DatastoreId;
import io.holdfast.core.settings.LeaseProfile;
import io.holdfast.core.text.Message;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class PoolRulesTest {
    private static PoolFacts pool(int replicas, int least, String domain, String... shared) {
        return new PoolFacts(replicas, least, domain, 30_000, List.of(shared), null);
    }

    private static List<Message> breaches(PoolFacts pool, LeaseProfile lease) {
        return PoolRules.breaches("fast", pool, lease.survivedPauseMillis()).stream()
                .map(PoolRules.Breach::message)
                .toList();
    }

    @Test
    void defaultsOfCephNeedTheLongLease() {
        assertThat(breaches(pool(3, 2, "host"), LeaseProfile.ARRAY)).isEmpty();
        assertThat(breaches(pool(3, 2, "host"), LeaseProfile.STANDARD)).containsExactly(Message.ALARM_CEPH_PAUSE);
    }

    @Test
    void poolThatOneDeadHostWouldStopOrEndangerIsRefused() {
        for (var pool : List.of(
                pool(2, 2, "host"), pool(0, 2, "host"), pool(3, 1, "host"), pool(3, 3, "host"), pool(3, 2, "osd"))) {
            assertThat(breaches(pool, LeaseProfile.ARRAY)).containsExactly(Message.ALARM_CEPH_REPLICAS);
        }
    }

    private static List<Message> small(int replicas, int least, int hosts, int disks, boolean witnessed) {
        return breaches(
                new PoolFacts(replicas, least, "osd", 0, List.of(), null, new PoolFacts.Small(hosts, disks, witnessed)),
                LeaseProfile.STANDARD);
    }

    @Test
    void oneOrTwoHostsKeepEachWriteOnTwoDisks() {
        assertThat(small(2, 2, 1, 2, false)).isEmpty();
        assertThat(small(4, 2, 2, 2, true)).isEmpty();
        assertThat(List.of(
                        small(2, 1, 1, 2, false),
                        small(4, 1, 2, 2, true),
                        small(4, 3, 2, 2, true),
                        small(2, 2, 2, 2, true),
                        small(4, 2, 2, 1, true),
                        small(4, 2, 2, 2, false),
                        small(6, 2, 3, 2, true)))
                .containsOnly(List.of(Message.ALARM_CEPH_SMALL));
    }

    @Test
    void theOnlyStorageHostLeavesOnlyWithoutGuestsOfItsPool() {
        World world = new World(2).withVms(1);
        DatastoreId pool = world.state.datastores().keySet().iterator().next();
        var used = new StorageHosts(Set.of(World.host(1)), true, null, pool);
        assertThat(used.canSpare(world.state, World.host(1))).isFalse();
        assertThat(used.canSpare(world.state, World.host(2))).isTrue();
        assertThat(used.canSpare(new World(1).withVms(1).state, World.host(1))).isTrue();
        assertThat(used.canSpare(new World(2).state, World.host(1))).isTrue();
    }

    @Test
    void hostsBehindOneAddressAreAnAlarm() {
        assertThat(breaches(pool(3, 2, "host", "10.0.0.1"), LeaseProfile.ARRAY))
                .containsExactly(Message.ALARM_CEPH_ADDRESS);
    }

    @Test
    void storageHostsLeaveOneAtATimeAndOnlyWithAllReplicas() {
        World world = new World(4).withVms(1);
        var whole = new StorageHosts(Set.of(World.host(1), World.host(2), World.host(3)), true, null, null);
        var degraded = new StorageHosts(whole.serving(), false, null, null);
        assertThat(degraded.canSpare(world.state, World.host(1))).isFalse();
        assertThat(degraded.canSpare(world.state, World.host(4))).isTrue();

        world.request(new Request.SetAdminState(World.host(4), AdminState.MAINTENANCE));
        world.request(new Request.SetAdminState(World.host(1), AdminState.MAINTENANCE));
        world.run(10_000);
        assertThat(whole.canSpare(world.state, World.host(1))).isTrue();
        assertThat(whole.canSpare(world.state, World.host(2))).isFalse();

        world.request(new Request.SetAdminState(World.host(1), AdminState.ENABLED));
        assertThat(whole.canSpare(world.state, World.host(2))).isTrue();
    }

    private static List<Message> stretched(int size, int least, int perSite, boolean siteLost) {
        return breaches(
                new PoolFacts(size, least, "host", 30_000, List.of(), new PoolFacts.Stretch(perSite, siteLost)),
                LeaseProfile.ARRAY);
    }

    @Test
    void aLostSiteIsNoWrongPool() {
        assertThat(List.of(stretched(4, 2, 2, false), stretched(4, 1, 2, true))).containsOnly(List.of());
        assertThat(List.of(
                        stretched(4, 1, 2, false),
                        stretched(4, 3, 2, false),
                        stretched(3, 2, 2, false),
                        stretched(4, 1, 0, true)))
                .containsOnly(List.of(Message.ALARM_CEPH_STRETCH));
    }
}
