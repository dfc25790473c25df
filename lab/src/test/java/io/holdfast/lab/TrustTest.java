package io.holdfast.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.cli.output.Progress;
import io.holdfast.cli.output.Terminal;
import io.holdfast.lab.machines.LabHost;
import io.holdfast.lab.machines.Network;
import io.holdfast.lab.system.Waiting;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** What people and machines do on ordinary days: settings change, disks fill up, daemons hang. */
@ExtendWith(SharedLab.class)
final class TrustTest {
    private static final long LIMIT_MILLIS = 90_000;

    @AfterEach
    void neverTwoWriters() {
        profile(LabOptions.DEFAULT_PROFILE);
        assertThat(SharedLab.lab().check().twoWriters()).isEmpty();
        assertThat(SharedLab.lab().check().lostWrites()).isEmpty();
    }

    @Test
    void hostThatIsCutOffKeepsItsVmsWhenTheProfileIsShortened() throws InterruptedException {
        LabHost host = SharedLab.busiest();
        List<String> there = SharedLab.cluster().vmsOn(host.name());
        List<Integer> boots = SharedLab.boots();
        profile("array");
        // Else its sign of life would keep its guests, whatever its lease says.
        SharedLab.lab().apply(SharedLab.call(Fault.BMC_DEAD, host));
        awaitRenewals();
        host.pull(Network.MANAGEMENT);
        profile(LabOptions.DEFAULT_PROFILE);

        host.pull(Network.STORAGE);
        Thread.sleep(Duration.ofSeconds(18)); // Longer than the default expiry, and than the patience.
        host.insert(Network.STORAGE);

        awaitRenewals();
        host.insert(Network.MANAGEMENT);
        awaitWriting();
        assertThat(SharedLab.cluster().vmsOn(host.name())).isEqualTo(there);
        assertThat(SharedLab.boots()).isEqualTo(boots);
    }

    @Test
    void hostWithOnlyItsStorageLeftObeysTheSignedCommandsInItsMailbox() {
        LabHost host = SharedLab.busiest();
        host.pull(Network.MANAGEMENT, Network.BUSINESS);
        Waiting.until(
                () -> SharedLab.cluster().vmsOn(host.name()).isEmpty()
                        && SharedLab.cluster().vmNames().stream()
                                .allMatch(vm -> host.qemu(vm).isEmpty()),
                200,
                LIMIT_MILLIS,
                () -> "VMs stay on " + host.name());
        awaitWriting();
        assertThat(host.poweredOn()).isTrue();
    }

    @Test
    void vmThatDiesOnAHostWithAFullStateDirectoryComesBackElsewhere() {
        LabHost host = SharedLab.busiest();
        host.run(
                "sh",
                "-c",
                "mount -t tmpfs -o size=4k full /var/lib/holdfast && head -c 4096 /dev/zero >/var/lib/holdfast/filler");
        try {
            Expect.restartedElsewhere(SharedLab.after(SharedLab.call(Fault.QEMU_KILL, host)), LIMIT_MILLIS);
        } finally {
            host.run("umount", "--lazy", "/var/lib/holdfast");
        }
    }

    @Test
    void readOnlyStateDirectoryRaisesAnAlarmAndCostsNoVm() {
        LabHost host = SharedLab.busiest();
        List<Integer> boots = SharedLab.boots();
        host.run("mount", "--bind", "-o", "ro", "/var/lib/holdfast", "/var/lib/holdfast");
        try {
            Waiting.until(
                    () -> SharedLab.lab().client().get("/alarms").toString().contains("alarm-disk-read-only"),
                    500,
                    LIMIT_MILLIS,
                    () -> "no alarm tells of the read-only disk of " + host.name());
            awaitWriting();
            assertThat(SharedLab.boots()).isEqualTo(boots);
        } finally {
            host.run("umount", "--lazy", "/var/lib/holdfast");
        }
    }

    @Test
    void vmWhoseStartMeetsAHungLibvirtdComesBack() {
        LabHost host = SharedLab.busiest();
        int boots = allBoots();
        host.signal(host.libvirtd(), "libvirtd", "STOP");
        SharedLab.lab().apply(SharedLab.call(Fault.QEMU_KILL, host));
        Waiting.until(() -> allBoots() > boots, 1000, 2 * LIMIT_MILLIS, () -> "the VM stays down");
        awaitWriting();
        assertThat(allBoots()).as("no other guest has booted").isEqualTo(boots + 1);
    }

    @Test
    void vmThatDiesWhileTheAgentHangsComesBackElsewhereAndTheOthersRunOn() {
        LabHost host = SharedLab.busiest();
        int boots = allBoots();

        SharedLab.lab().apply(SharedLab.call(Fault.AGENT_STOP, host));
        SharedLab.lab().apply(SharedLab.call(Fault.QEMU_KILL, host));

        Waiting.until(() -> allBoots() > boots, 500, 55_000, () -> "the VM stays down");
        SharedLab.lab().apply(SharedLab.call(Fault.AGENT_KILL, host));
        awaitWriting();
        assertThat(allBoots()).as("no other guest has booted").isEqualTo(boots + 1);
    }

    private static int allBoots() {
        return SharedLab.boots().stream().mapToInt(Integer::intValue).sum();
    }

    private static void profile(String name) {
        SharedLab.lab().client().patch("/clusters/" + Cluster.CLUSTER, Map.of("lease", Map.of("profile", name)));
    }

    /** Until every host has written its slot three times more. */
    private static void awaitRenewals() {
        for (int round = 0; round < 3; round++) {
            List<Integer> before = slots();
            Waiting.until(
                    () -> Collections.disjoint(before, slots()), 100, LIMIT_MILLIS, () -> "a lease is not renewed");
        }
    }

    /** A hash of each host's slot; docs/development/architecture.md has the offsets. */
    private static List<Integer> slots() {
        try (InputStream area = Files.newInputStream(SharedLab.lab().storage().leaseArea())) {
            area.skipNBytes(65_536);
            List<Integer> result = new ArrayList<>();
            while (result.size() < SharedLab.lab().hosts().size()) {
                result.add(Arrays.hashCode(area.readNBytes(4096)));
            }
            return result;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void awaitWriting() {
        try (Progress progress = new Progress(Terminal.plain(System.out))) {
            Progress.Step step = progress.begin("all guests write");
            SharedLab.cluster().awaitWriting(step, SharedLab.lab().clock());
            step.done();
        }
    }
}
