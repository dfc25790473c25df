package io.holdfast.lab.iso;

import io.holdfast.lab.machines.LabHost;
import io.holdfast.lab.system.Accelerator;
import io.holdfast.lab.system.LabException;
import io.holdfast.lab.system.Programs;
import io.holdfast.lab.system.Shell;
import io.holdfast.lab.system.Waiting;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A bare server with UEFI and Secure Boot. Its first disk has data, and its second is empty. Its network is QEMU's own,
 * from which nothing leads out; only its ssh is reached, on the loopback.
 */
final class IsoServer implements AutoCloseable {
    static final long LIMIT_MILLIS = 900_000;

    private static final String FIRMWARE = "/usr/share/OVMF/OVMF_%s_4M.ms.fd";

    private final Path folder;
    private final int number;
    private final int port = freePort();
    private Optional<Process> qemu = Optional.empty();

    /** @param folder has root's key, {@code key} */
    IsoServer(Path folder, int number) {
        this.folder = folder;
        this.number = number;
        Shell.run("cp", FIRMWARE.formatted("VARS"), file("vars").toString());
        Shell.run(
                "truncate", "-s", "40G", file("data").toString(), file("system").toString());
        // A journal that needs a replay, which even a read-only mount would write.
        Shell.run("mkfs.ext4", "-q", "-L", "ledgers", file("data").toString(), "64M");
        Shell.run("debugfs", "-w", "-R", "feature needs_recovery", file("data").toString());
    }

    private static int freePort() {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        } catch (IOException e) {
            throw new LabException("the loopback has no free port", e);
        }
    }

    Path file(String kind) {
        return folder.resolve("server" + number + "." + kind);
    }

    /** Changes with any write to that disk. */
    String fingerprint(String disk) {
        return Shell.run("stat", "--format", "%y %b", file(disk).toString());
    }

    /**
     * A reboot ends it.
     *
     * @param media the ISO and the answer file's volume, or none. The ISO comes first in the boot order
     */
    void powerOn(Path... media) {
        close();
        LabHost.write(file("console"), "");
        List<String> command = new ArrayList<>(List.of(("qemu-system-x86_64 -machine q35,smm=on -m 4G -smp 2 -no-reboot"
                        + " -nodefaults -display none -device VGA -device virtio-rng-pci -device qemu-xhci"
                        + " -global driver=cfi.pflash01,property=secure,value=on")
                .split(" ", -1)));
        command.addAll(List.of("-accel", Accelerator.here().word(), "-smbios", "type=1,serial=LAB" + number));
        // An emulated Linux is much faster with an old processor, and with programs that stay at their addresses. The
        // old processor also shows that the packages need nothing of the one that built them.
        command.addAll(List.of("-cpu", "qemu64,-svm,+ssse3,+sse4.1,+sse4.2,+popcnt,+aes,+pclmulqdq"));
        command.addAll(
                List.of("-smbios", "type=11,value=io.systemd.credential:sysctl.extra=kernel.randomize_va_space=0"));
        command.addAll(List.of("-serial", "file:" + file("console")));
        command.addAll(List.of("-drive", "if=pflash,format=raw,readonly=on,file=" + FIRMWARE.formatted("CODE")));
        command.addAll(List.of("-drive", "if=pflash,format=raw,file=" + file("vars")));
        drive(command, "data", file("data"), "virtio-blk-pci,serial=DATA" + number);
        drive(command, "system", file("system"), "virtio-blk-pci,bootindex=2,serial=SYSTEM" + number);
        if (media.length > 0) {
            command.addAll(List.of("-device", "virtio-scsi-pci"));
            drive(command, "iso,readonly=on", media[0], "scsi-cd,bootindex=1");
            drive(command, "answers,readonly=on", media[1], "usb-storage");
        }
        for (int adapter = 1; adapter <= 3; adapter++) {
            String ssh = ",net=10.77.1.0/24,hostfwd=tcp:127.0.0.1:%d-10.77.1.1%d:22".formatted(port, number);
            command.addAll(List.of("-netdev", "user,restrict=on,id=n" + adapter + (adapter == 1 ? ssh : "")));
            command.addAll(List.of("-device", "virtio-net-pci,romfile=,netdev=n" + adapter + ",mac=" + mac(adapter)));
        }
        command.addAll(0, List.of("setpriv", "--pdeathsig", "KILL"));
        qemu = Optional.of(Shell.start(file("qemu"), command));
    }

    String mac(int adapter) {
        return "52:54:00:77:0%d:0%d".formatted(number, adapter);
    }

    private static void drive(List<String> command, String id, Path file, String device) {
        command.addAll(List.of("-drive", "if=none,format=raw,cache=unsafe,id=" + id + ",file=" + file));
        command.addAll(List.of("-device", device + ",drive=" + id.replaceFirst(",.*", "")));
    }

    String console() {
        try {
            return new String(Files.readAllBytes(file("console")), StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            throw new LabException("the console of server" + number + " can't be read", e);
        }
    }

    /** Until the installer has ended, and demands these words of it. */
    void awaitInstaller(String words) {
        Waiting.until(
                () -> !running() || console().matches("(?s).*(No disk was changed|installation has failed).*"),
                1_000,
                LIMIT_MILLIS,
                () -> "the installer of server" + number + " does not end; see " + folder);
        LabException.require(
                console().contains(words), "server" + number + " does not say '" + words + "'; see " + folder);
    }

    private boolean running() {
        return qemu.filter(Process::isAlive).isPresent();
    }

    /** Repeats these lines until they succeed, and gives what they print. */
    String await(String lines) {
        StringBuilder said = new StringBuilder();
        Waiting.until(
                () -> {
                    LabException.require(running(), "server" + number + " has rebooted; see " + folder);
                    said.setLength(0);
                    try {
                        said.append(type(lines));
                        return true;
                    } catch (LabException notYet) {
                        said.append(notYet.getMessage());
                        return false;
                    }
                },
                10_000,
                LIMIT_MILLIS,
                () -> "server" + number + ": " + said + "\nSee " + folder);
        return said.toString();
    }

    String type(String lines) {
        List<String> command = new ArrayList<>(List.of(("ssh -F /dev/null -o LogLevel=ERROR -o BatchMode=yes"
                        + " -o StrictHostKeyChecking=no -o UserKnownHostsFile=/dev/null -o ConnectTimeout=20")
                .split(" ", -1)));
        command.addAll(List.of("-i", folder.resolve("key").toString(), "-p", String.valueOf(port), "root@127.0.0.1"));
        command.add(Programs.quoted(List.of("bash", "-ec", lines)));
        return Shell.patiently(command);
    }

    @Override
    public void close() {
        qemu.ifPresent(process -> process.destroyForcibly().onExit().join());
    }
}
