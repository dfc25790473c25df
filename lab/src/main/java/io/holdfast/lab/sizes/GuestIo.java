package io.holdfast.lab.sizes;

import io.holdfast.cli.output.Terminal;
import io.holdfast.lab.machines.Machine;
import io.holdfast.lab.system.LabPaths;
import io.holdfast.lab.system.Shell;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The same disk requests in a new VM of Holdfast and in a plain QEMU that is tuned by hand, in turns. */
final class GuestIo implements SizesCase {
    private static final long DISK_BYTES = 16 * SizesLab.MEBIBYTE;
    private static final double LIMIT = 1.05;

    /** Short turns give both the same share of the machine's other work. */
    private static final int TURNS = 10;

    private static final String TURN = "io 2000";

    @Override
    public String name() {
        return "guest-io";
    }

    @Override
    public Result measure(int trials, Terminal terminal) throws IOException {
        SizesLab lab = new SizesLab(1, terminal);
        for (String name : List.of("own.raw", "plain.raw")) {
            Shell.run("dd", "if=/dev/zero", "of=" + lab.file(name), "bs=" + DISK_BYTES, "count=1", "conv=fsync");
        }
        Path console = LabPaths.INSIDE.root().resolve("plain.serial");
        Path log = LabPaths.INSIDE.log().resolve("plain-console.log");
        boolean kvm = lab.api().get("/hosts/host1").path("accelerator").asText().equalsIgnoreCase("kvm");
        // There it is the same QEMU.
        Machine host = lab.lab().host("host1").machine().orElseThrow();
        Process qemu = Shell.start(
                LabPaths.INSIDE.log().resolve("plain.log"),
                host.inside(plain(kvm, lab.file("plain.raw"), console, log)));
        List<Long> ownMillis = new ArrayList<>();
        List<Long> plainMillis = new ArrayList<>();
        try (SizesGuest own = lab.start("own.raw", DISK_BYTES, Map.of(), Map.of());
                SizesGuest plain = SizesGuest.afterBoot(console, log)) {
            List<SizesGuest> both = List.of(own, plain);
            both.forEach(guest -> guest.ask(TURN));
            for (int trial = 1; trial <= trials; trial++) {
                long[] micros = new long[2];
                for (int turn = 0; turn < 2 * TURNS; turn++) {
                    // Each goes first in every second pair.
                    int who = (turn + 1) / 2 % 2;
                    micros[who] += both.get(who).ask(TURN);
                }
                ownMillis.add(micros[0] / 1000);
                plainMillis.add(micros[1] / 1000);
                terminal.line(name() + " " + trial + " of " + trials + ": Holdfast " + ownMillis.getLast()
                        + " ms, plain QEMU " + plainMillis.getLast() + " ms");
            }
        } finally {
            qemu.destroyForcibly();
        }
        double ratio = (double) SizesLab.median(ownMillis) / SizesLab.median(plainMillis);
        String verdict = String.format(Locale.ROOT, "%.3f times the plain QEMU's median; limit %.2f", ratio, LIMIT);
        return new Result(ownMillis, ratio <= LIMIT, verdict, Map.of("plainMillis", plainMillis, "ratio", ratio));
    }

    /** It has no device but the disk and the console. @param kvm as the agent has found it */
    private static List<String> plain(boolean kvm, Path disk, Path console, Path log) {
        String words = "qemu-system-x86_64 -nodefaults -display none -machine q35 -m 128 -accel "
                + (kvm ? "kvm" : "tcg,tb-size=64")
                + " -object iothread,id=io -device virtio-scsi-pci,iothread=io -device scsi-hd,drive=disk"
                + " -serial chardev:console";
        List<String> command = new ArrayList<>(List.of(words.split(" ")));
        command.addAll(List.of("-drive", "if=none,id=disk,format=raw,cache=none,aio=native,file=" + disk));
        command.addAll(List.of("-chardev", "socket,id=console,server=on,wait=off,path=" + console + ",logfile=" + log));
        command.addAll(List.of(
                "-kernel",
                SizesLab.kernel().toString(),
                "-initrd",
                SizesLab.initrd().toString()));
        command.addAll(List.of("-append", SizesGuest.COMMAND_LINE));
        return command;
    }
}
