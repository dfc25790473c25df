package io.holdfast.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.core.ceph.PoolDisk;
import io.holdfast.core.ceph.PoolDisks;
import io.holdfast.core.ceph.PoolRules;
import io.holdfast.core.text.Message;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class PoolDisksTest {
    /** Each word is a disk of 100 bytes: its host, then its use, "down" or "?". A "!" marks a held one. */
    private static PoolDisks pool(String words) {
        List<PoolDisk> disks = new ArrayList<>();
        for (String word : words.split(" ")) {
            String host = word.split(":")[0];
            String use = word.split(":")[1].replace("!", "");
            disks.add(new PoolDisk(
                    disks.size(),
                    host,
                    host.contains("/") ? host.split("/")[0] : "",
                    !use.equals("down"),
                    true,
                    word.endsWith("!"),
                    100,
                    use.matches("\\d+") ? Long.valueOf(use) : null,
                    PoolDisk.Health.UNKNOWN,
                    "S" + disks.size()));
        }
        return new PoolDisks("fast", disks, words.contains("/") ? 2 : 3);
    }

    private static List<Integer> held(String words) {
        return pool(words).toHold().stream().map(PoolDisk::id).toList();
    }

    private static List<Integer> heldWithTwoPerHost(String words) {
        return new PoolDisks("fast", pool(words).disks(), 2, true)
                .toHold().stream().map(PoolDisk::id).toList();
    }

    @Test
    void twoReplicasInAHostAreRebuiltOnlyOnItsThirdDisk() {
        assertThat(heldWithTwoPerHost("a:down a:70 b:70 b:70"))
                .as("nowhere to rebuild")
                .isEmpty();
        assertThat(heldWithTwoPerHost("a:down a:down b:70 b:70")).isEmpty();
        assertThat(heldWithTwoPerHost("a:down a:40 a:40 b:60 b:60")).isEmpty();
        assertThat(heldWithTwoPerHost("a:down a:60 a:60 b:20 b:20")).containsExactly(0);
    }

    @Test
    void aRebuildIsHeldOnlyIfItWouldFillOtherDisks() {
        assertThat(held("a:down a:52 b:52 b:52 c:52 c:52")).containsExactly(0);
        assertThat(held("a:down a:30 b:30 b:30 c:30 c:30")).isEmpty();
        assertThat(held("a:down a:52 b:52 b:52 c:52 c:52 d:52 d:52")).isEmpty();
        assertThat(held("a:down b:70 c:70 d:70")).containsExactly(0);
        assertThat(held("a:down b:83 c:83")).as("nowhere to rebuild").isEmpty();
        assertThat(held("e/a:down e/a:52 e/b:52 e/b:52 w/c:52 w/c:52 w/d:52 w/d:52"))
                .containsExactly(0);
    }

    @Test
    void aHoldEndsOnlyOnEvidence() {
        assertThat(pool("a:down! a:52 b:52 b:52 c:52 c:52").toRelease()).isEmpty();
        assertThat(pool("a:down! a:? b:? b:? c:? c:?").toRelease()).isEmpty();
        assertThat(pool("a:down! a:52 a:1 b:52 b:52 c:52 c:52").toRelease()).hasSize(1);
        assertThat(pool("a:1! a:52 b:52 b:52 c:52 c:52").toRelease()).hasSize(1);
    }

    @Test
    void theCheckWarnsBeforeADiskDies() {
        assertThat(pool("a:52 a:52 b:35 b:35 b:34 c:35 c:35 c:34").checks())
                .singleElement()
                .satisfies(line ->
                        assertThat(line.finding() + " " + line.arguments()).isEqualTo("CEPH_NO_ROOM [fast, a]"));
        assertThat(pool("a:? b:? c:?").checks()).isEmpty();
    }

    @Test
    void halfALostSiteRaisesAnAlarmAndAWholeOneDoesNot() {
        assertThat(pool("e/a:down e/b:down e/c:9 w/d:9 w/e:9").breaches())
                .singleElement()
                .satisfies(breach -> assertThat(breach.arguments()).containsExactly("fast", "e/a, e/b", "e/c"));
        assertThat(pool("e/a:down e/b:down e/c:down w/d:9 w/e:9").breaches()).isEmpty();
        assertThat(pool("e/a:down e/b:9 e/c:9 w/d:9 w/e:9").breaches()).isEmpty();
    }

    @Test
    void onlyOneHostCanBeInRepair() {
        assertThat(pool("a:down a:9 b:9 c:9").onlyDamagedHost()).contains("a");
        assertThat(pool("a:down a:9 b:down b:9 c:9").onlyDamagedHost()).isEmpty();
    }

    @Test
    void aFailingDiskIsAnAlarmUntilItIsTakenOut() {
        List<PoolDisk> disks = new ArrayList<>(pool("a:9 b:9 c:9").disks());
        PoolDisk failing = new PoolDisk(3, "a", "", true, true, false, 100, 9L, PoolDisk.Health.FAILING, "S3");
        disks.add(failing);
        assertThat(new PoolDisks("fast", disks, 3).breaches())
                .extracting(PoolRules.Breach::message)
                .containsExactly(Message.ALARM_CEPH_DISK_FAILING);
        disks.remove(failing);
        assertThat(new PoolDisks("fast", disks, 3).breaches()).isEmpty();
    }
}
