package io.holdfast.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.api.Api;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A snapshot of a running VM outlives its host, and the VM goes back to it on another one. */
@ExtendWith(SharedLab.class)
final class SnapshotTest {
    private static final String VM = "keeper";

    private static void done(String... arguments) {
        Typed.Said said = Typed.cli(SharedLab.lab().manager().address(), arguments);
        assertThat(said.code())
                .as("holdfast %s: %s", List.of(arguments), said.all())
                .isZero();
    }

    private static Api.Vm vm() {
        return SharedLab.lab().client().vm(VM);
    }

    private static String host() {
        return vm().host().name();
    }

    private static void stop() {
        done("vm", "stop", VM, "--force");
        Waiting.until(() -> !vm().host().exists(), 200, 60_000, () -> VM + " does not stop");
    }

    /** As its guest would, by its own QEMU. With a flush, because a SCSI disk has a write cache. */
    private static void write(int pattern) {
        LabHost host = SharedLab.lab().host(host());
        host.run(
                "virsh",
                "qemu-monitor-command",
                host.domain(VM),
                "--hmp",
                "qemu-io -d scsi0-0-0-0 \"write -f -P " + pattern + " 0 1M\"");
    }

    @AfterEach
    void end() {
        stop();
        done("vm", "delete", VM);
        done("volume", "delete", VM + "-disk0");
        done("datastore", "remove", "folder");
    }

    @Test
    void snapshotOfARunningVmOutlivesItsHostAndTheVmGoesBackToIt() throws IOException {
        Path store = Files.createDirectories(LabPaths.INSIDE.root().resolve("folder"));
        done("datastore", "add", "folder", "--path", store.toString());
        done("vm", "create", VM, "--cpu", "1", "--memory", "64MiB", "--disk", "folder:1GiB", "--start");
        write(1);
        done("snapshot", "create", VM, "first");
        done("snapshot", "create", VM, "second");
        write(2);
        String first = host();
        SharedLab.lab().apply(new Fault.Call(Fault.POWER_CUT, Optional.of(first), Optional.empty()));
        Waiting.until(
                () -> {
                    // One answer: between two, it can go from running there to starting here.
                    Api.Vm now = vm();
                    return now.state().equals("running") && !now.host().name().equals(first);
                },
                200,
                60_000,
                () -> VM + " does not come back: " + vm());
        done("snapshot", "delete", VM, "second");
        stop();
        String disk = store.resolve(vm().disks().getFirst().volume()).toString();
        assertThat(held(disk, 2)).isTrue();
        done("snapshot", "revert", VM, "first");
        assertThat(held(disk, 1)).isTrue();
        done("vm", "start", VM);
        Waiting.until(() -> vm().state().equals("running"), 200, 60_000, () -> "it does not start");
    }

    private static String monitor(String command) {
        LabHost host = SharedLab.lab().host(host());
        return host.run("virsh", "qemu-monitor-command", host.domain(VM), "--hmp", command);
    }

    /** A register of the serial port, which a boot would clear. */
    private static void mark(String value) {
        monitor("o /b 0x3ff " + value);
    }

    @Test
    void guestGoesOnFromItsMemoryAfterASuspendAndAfterARevert() throws IOException {
        Path store = Files.createDirectories(LabPaths.INSIDE.root().resolve("memory"));
        done("datastore", "add", "folder", "--path", store.toString());
        done("vm", "create", VM, "--cpu", "1", "--memory", "64MiB", "--disk", "folder:1GiB", "--start");
        write(1);
        mark("0x51");
        done("snapshot", "create", VM, "warm", "--memory");
        write(2);
        mark("0x52");

        done("vm", "suspend", VM);
        assertThat(vm().suspended()).isTrue();
        assertThat(vm().host().exists()).isFalse();
        String disk = store.resolve(vm().disks().getFirst().volume()).toString();
        done("vm", "resume", VM);
        assertThat(monitor("i /b 0x3ff")).contains("0x52");
        stop();
        assertThat(held(disk, 2)).isTrue();

        done("snapshot", "revert", VM, "warm", "--restart");
        assertThat(monitor("i /b 0x3ff")).contains("0x51");
        stop();
        assertThat(held(disk, 1)).isTrue();
        done("vm", "start", VM);
        Waiting.until(() -> vm().state().equals("running"), 200, 60_000, () -> "it does not start");
        assertThat(monitor("i /b 0x3ff")).as("it has booted").doesNotContain("0x51");
    }

    private static boolean held(String disk, int pattern) {
        String said =
                Shell.feed("", List.of("qemu-io", "-r", "-f", "qcow2", "-c", "read -P " + pattern + " 0 1M", disk));
        return said.contains("read 1048576") && !said.contains("failed");
    }
}
