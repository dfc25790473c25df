package io.holdfast.lab.setups;

import io.holdfast.lab.Lab;
import io.holdfast.lab.evidence.DiskJournal;
import io.holdfast.lab.evidence.JournalRecord;
import io.holdfast.lab.system.LabException;
import io.holdfast.lab.system.Shell;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Objects;

/** A guest of one boot sector that keeps a {@link DiskJournal} ({@code guest/journal-sector.s}). */
public final class SectorGuest {
    /** Behind the boot sector and the record with the name. */
    static final long JOURNAL_BEGIN = 2L * JournalRecord.BYTES;

    /** So many records does a guest write before it breaks. */
    private static final int BREAKS_AFTER = 3;

    private static final String ASSEMBLE = """
            as --32 $2 -o "$1.o" "$1"
            objcopy -O binary -j .text "$1.o" "$1"
            """;

    private SectorGuest() {}

    /**
     * Writes the guest to the beginning of a raw disk.
     *
     * @param breaks in its first boot, it does what KVM can't emulate
     */
    public static DiskJournal install(String vm, Path disk, boolean breaks) {
        try (RandomAccessFile image = new RandomAccessFile(disk.toFile(), "rw")) {
            image.write(assemble(breaks));
            image.write(new JournalRecord(vm, "0".repeat(36), 0, 0, 0, 0).encode());
            return new DiskJournal(vm, disk, JOURNAL_BEGIN);
        } catch (IOException e) {
            throw new LabException("the guest can't be written to " + disk + ": " + e.getMessage(), e);
        }
    }

    private static byte[] assemble(boolean breaks) throws IOException {
        Path file = Files.createTempFile("holdfast-sector", "");
        try (InputStream source = Lab.class.getResourceAsStream("guest/journal-sector.s")) {
            Files.copy(Objects.requireNonNull(source), file, StandardCopyOption.REPLACE_EXISTING);
            Shell.run(
                    "sh", "-ec", ASSEMBLE, "sh", file.toString(), breaks ? "--defsym BREAK_AFTER=" + BREAKS_AFTER : "");
            return Files.readAllBytes(file);
        } finally {
            Files.deleteIfExists(file);
            Files.deleteIfExists(Path.of(file + ".o"));
        }
    }
}
