package io.holdfast.agent.storage.san;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.agent.lease.FileLeaseArea;
import io.holdfast.agent.lease.LeaseArea;
import io.holdfast.protocol.lease.GroupClaim;
import io.holdfast.protocol.lease.LeaseAreaLayout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real LVM on a loop device. Devices for volumes need a device mapper: see {@code lab bench storage}. */
class VolumeGroupTest {
    /** Several times the played expiry. A slow machine only makes the wait prove less. */
    private static final Duration A_WHILE = Duration.ofMillis(700);

    private GroupKills group;

    @BeforeEach
    void blankLun(@TempDir Path folder) throws IOException {
        group = new GroupKills(folder, 15);
    }

    @AfterEach
    void detach() throws IOException {
        group.close();
    }

    @Test
    void theMetadataStaysWholeWhenAHostDiesInTheMiddleOfAChange() throws IOException {
        assertThat(group.host(0).lvm.layOut()).isEmpty();
        for (int kill = 0; kill < 4; kill++) {
            assertThat(group.kill()).endsWith("made");
        }
        assertThat(group.host(1).lvm.layOut())
                .hasValueSatisfying(why -> assertThat(why).contains("LVM2_member"));
    }

    @Test
    void aLunWithDataOfNoKnownKindIsLeftAlone() throws IOException {
        byte[] data = new byte[512];
        data[7] = 1;
        try (FileLeaseArea lun = new FileLeaseArea(group.device())) {
            lun.write(20 << 20, data, LeaseArea.Durability.FLUSHED);
            assertThat(group.host(0).lvm.layOut())
                    .hasValueSatisfying(why -> assertThat(why).contains("bears data"));
            assertThat(lun.read(0, 4096)).containsOnly(0);
        }
    }

    @Test
    void aClaimCountsWhileItsHostLivesAndAlsoAfterExpiryWithoutAWatchdog() throws Exception {
        GroupKills.Host first = group.host(0);
        Lvm second = group.host(1).lvm;
        assertThat(second.layOut()).isEmpty();
        claim(first);
        CompletableFuture<Boolean> change = GroupKills.begin(second, "v.one");
        Thread.sleep(A_WHILE);
        assertThat(group.host(1).began).as("beside a living host").isNotDone();

        first.watchdog = false;
        claim(first);
        first.die();
        Thread.sleep(A_WHILE);
        assertThat(group.host(1).began).as("without a proof").isNotDone();

        first.known = false;
        assertThat(change.get()).as("after the host's removal").isTrue();
        assertThat(second.sizes()).containsOnlyKeys("v.one");
    }

    @Test
    void anExpiredClaimCountsAgainWhenItsHostRenewsInTheSameGeneration() throws Exception {
        GroupKills.Host first = group.host(0);
        assertThat(first.lvm.layOut()).isEmpty();
        GroupLock lock = new GroupLock(group.host(1));
        claim(first);
        first.die();
        lock.look();
        Thread.sleep(A_WHILE);
        lock.look();

        first.renewAgain();
        CompletableFuture<Boolean> change = GroupKills.begin(() -> lock.change(List.of("true")));
        Thread.sleep(A_WHILE);
        assertThat(change).isNotDone();

        first.die();
        assertThat(change.get()).isTrue();
    }

    @Test
    void aChangeGivesUpBesideAClaimThatStays() throws IOException {
        claim(group.host(0));
        assertThatThrownBy(() -> new GroupLock(group.host(1), 0).change(List.of("true")))
                .hasMessageContaining("can't be changed now");
    }

    @Test
    void theTimeBehindThisHostsOwnChangesCostsNoPatience(@TempDir Path folder) throws Exception {
        Duration patience = Duration.ofSeconds(4);
        GroupLock lock = new GroupLock(group.host(1), patience.toNanos());
        Path go = folder.resolve("go");
        CompletableFuture<Boolean> first = GroupKills.begin(
                () -> lock.change(List.of("sh", "-c", "until [ -e $0 ]; do sleep 0.1; done", go.toString())));
        group.host(1).began.join();
        CompletableFuture<Boolean> second = GroupKills.begin(() -> lock.change(List.of("true")));
        claim(group.host(0));
        Thread.sleep(patience.plus(A_WHILE));

        Files.createFile(go);
        assertThat(first.get()).isTrue();
        Thread.sleep(A_WHILE);
        group.host(0).die();
        assertThat(second.get()).isTrue();
    }

    @Test
    void aClaimThatTookTooLongRunsNothing(@TempDir Path folder) throws IOException {
        assertThat(group.host(0).lvm.layOut()).isEmpty();
        group.host(0).trustNanos = 0;
        Path mark = folder.resolve("ran");
        assertThatThrownBy(() -> new GroupLock(group.host(0)).change(List.of("touch", mark.toString())))
                .hasMessageContaining("paused meanwhile");
        assertThat(mark).doesNotExist();
    }

    @Test
    void theClaimOfAHostWithoutAWatchdogEndsWhenTheArrayHasLockedItOut() throws Exception {
        GroupKills.Host first = group.host(0);
        Lvm second = group.host(1).lvm;
        assertThat(second.layOut()).isEmpty();
        first.watchdog = false;
        claim(first);
        first.die();
        first.lockedOutGeneration = 2;
        CompletableFuture<Boolean> change = GroupKills.begin(second, "v.one");
        Thread.sleep(A_WHILE);
        assertThat(group.host(1).began).as("a lock-out of another generation").isNotDone();

        first.lockedOutGeneration = 1;
        assertThat(change.get()).isTrue();
    }

    @Test
    void aDeviceIsDiscardedInStepsWhateverItBears() throws IOException {
        Path device = group.device();
        assertThat(group.host(0).lvm.layOut()).isEmpty();
        long last = VolumeGroup.deviceBytes(device) - 512;
        byte[] data = new byte[512];
        data[7] = 1;
        try (FileLeaseArea lun = new FileLeaseArea(device)) {
            lun.write(last, data, LeaseArea.Durability.FLUSHED);
            assertThat(Discards.takenBy(device)).isTrue();
            Discards discards = new Discards();

            assertThat(discards.step(device)).isFalse();
            assertThat(lun.read(0, 4096)).containsOnly(0);
            assertThat(lun.read(last, 512)).isEqualTo(data);

            int steps = 2;
            while (!discards.step(device)) {
                steps++;
            }
            assertThat(steps).as("one for each GiB").isEqualTo(8);
            assertThat(lun.read(last, 512)).containsOnly(0);
        }
    }

    private static void claim(GroupKills.Host host) throws IOException {
        GroupClaim claim = Objects.requireNonNull(host.claim());
        host.use(area -> {
            area.write(LeaseAreaLayout.claimOffset(host.slot()), claim.encode(), LeaseArea.Durability.FLUSHED);
            return true;
        });
    }
}
