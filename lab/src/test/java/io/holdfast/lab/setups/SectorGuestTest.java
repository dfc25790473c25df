package io.holdfast.lab.setups;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.lab.evidence.DiskJournal;
import io.holdfast.lab.evidence.JournalCheck;
import io.holdfast.lab.evidence.JournalRecord;
import io.holdfast.lab.machines.StorageServer;
import io.holdfast.lab.system.Shell;
import io.holdfast.lab.system.Waiting;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The story on KVM believes this guest's journal, so a harmed one must show. */
class SectorGuestTest {
    @TempDir
    Path hosts;

    @Test
    void secondBootGoesOnWithTheJournalAndALostWriteShows() throws Exception {
        Path disk = hosts.resolve("disk");
        resize(disk, StorageServer.VOLUME_BYTES);
        DiskJournal journal = SectorGuest.install("vm", disk, false);

        boot(disk, journal);
        boot(disk, journal);

        JournalCheck check = journal.check(hosts);
        assertThat(check.clean()).as(check.toString()).isTrue();
        assertThat(check.boots()).isEqualTo(2);

        resize(disk, (long) check.records() * JournalRecord.BYTES);
        assertThat(journal.check(hosts).lost()).isNotEmpty();
    }

    private void boot(Path disk, DiskJournal journal) throws IOException, InterruptedException {
        Path console =
                Files.createDirectories(hosts.resolve("host1/libvirt/log/qemu")).resolve("vm-console.log");
        List<String> command = new ArrayList<>(
                List.of("qemu-system-x86_64 -nodefaults -display none -m 16 -serial chardev:console".split(" ")));
        command.addAll(List.of("-chardev", "file,id=console,append=on,path=" + console));
        command.addAll(List.of("-drive", "if=virtio,format=raw,file=" + disk));
        journal.look();
        long before = journal.records();
        Process qemu = Shell.start(hosts.resolve("qemu.log"), command);
        try {
            Waiting.until(
                    () -> {
                        journal.look();
                        return journal.records() >= before + 3;
                    },
                    50,
                    60_000,
                    () -> "the guest does not write");
        } finally {
            qemu.destroyForcibly().waitFor();
        }
    }

    private static void resize(Path disk, long bytes) throws IOException {
        try (RandomAccessFile image = new RandomAccessFile(disk.toFile(), "rw")) {
            image.setLength(bytes);
        }
    }
}
