package io.holdfast.agent.vm;

import io.holdfast.agent.qemu.Image;
import io.holdfast.agent.state.FirmwareContent;
import io.holdfast.agent.state.FirmwareImage;
import io.holdfast.agent.state.TpmStore;
import io.holdfast.agent.storage.DiskTools;
import io.holdfast.agent.storage.StorageDriver;
import io.holdfast.agent.storage.WriterGroup;
import io.holdfast.agent.storage.drivers.Drivers;
import io.holdfast.agent.system.MemoryFolders;
import io.holdfast.agent.system.Program;
import io.holdfast.protocol.agent.Datastore;
import io.holdfast.protocol.agent.Disk;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The volume with a VM's UEFI variables and TPM state, as qemu-img reads and writes it on any kind of datastore. It is
 * among the VM's disks, but its guest never sees it.
 *
 * @param image as qemu-img names it
 * @param datastore whose login opens it
 * @param name on that datastore; empty: it is only read
 */
public record FirmwareVolume(Image image, Datastore datastore, String name) {
    /** Its id among a VM's disks. */
    public static final String DISK_ID = "firmware";

    static final long LIMIT_SECONDS = 60;

    /** Hears of a process that is to write, before it does. Throws when it must not. */
    interface Guard {
        void admit(Process tool) throws IOException;
    }

    /** Works on a private file that is removed afterwards. */
    public interface FileWork<T> {
        T on(Path file) throws IOException, InterruptedException;
    }

    /** One that is only read. */
    public FirmwareVolume(Image image, Datastore datastore) {
        this(image, datastore, "");
    }

    /** Whether this disk is one. */
    public static boolean is(Disk disk) {
        return disk.getDiskId().equals(DISK_ID);
    }

    /** The one among these disks; empty: they have none. */
    public static Optional<Disk> among(List<Disk> disks) {
        return disks.stream().filter(FirmwareVolume::is).findFirst();
    }

    /** These disks without it. */
    public static List<Disk> guestDisks(List<Disk> disks) {
        return disks.stream().filter(disk -> !is(disk)).toList();
    }

    static FirmwareVolume of(Disk disk, Map<String, Datastore> datastores) {
        return new FirmwareVolume(
                DiskWork.image(disk, datastores),
                datastores.getOrDefault(disk.getDatastoreId(), Datastore.getDefaultInstance()),
                disk.getVolume());
    }

    /** Takes no lock, so that it never keeps a run from saving. */
    public FirmwareImage.Saved read() throws IOException {
        return withFile(raw -> {
            look(List.of("convert", "-U", "-T", "none", "-O", "raw", slice(0, FirmwareImage.BYTES), raw.toString()));
            return FirmwareImage.newest(raw);
        });
    }

    /** When this returns, the state survives a power loss. */
    void write(FirmwareImage.Position position, FirmwareContent content, Guard guard) throws IOException {
        byte[] slot = FirmwareImage.encode(position, content);
        withFile(raw -> {
            String source = Files.write(raw, slot).toString();
            String target = slice(position.offset(), slot.length);
            return change(
                    List.of("convert", "-n", "-S", "0", "-t", "directsync", "-f", "raw", "-O", "raw", source, target),
                    guard);
        });
    }

    /** Deletes the snapshot of this name, if there is one. */
    void deleteSnapshot(String tag, Guard guard) throws IOException {
        if (look(List.of("snapshot", "-U", "-l", image.argument())).contains(" " + tag + " ")) {
            change(List.of("snapshot", "-d", tag, image.argument()), guard);
        }
    }

    void takeSnapshot(String tag, Guard guard) throws IOException {
        change(List.of("snapshot", "-c", tag, image.argument()), guard);
    }

    private String slice(long offset, long size) {
        return image.slice(offset, size).argument();
    }

    /** A raw file on this host, as qemu-img names it. */
    public static Image rawImage(Path raw) {
        // The file lies in memory, which takes no direct reads before Linux 6.6.
        return Image.of("file", raw).as("raw").with("cache.direct", false);
    }

    /** The file holds a TPM's keys, so it lies in memory, in a folder that only root may enter. */
    public static <T> T withFile(FileWork<T> work) throws IOException {
        Path folder = Files.createTempDirectory(MemoryFolders.TEMPORARY, "holdfast-firmware");
        try {
            return work.on(folder.resolve("raw"));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the agent is being stopped");
        } finally {
            TpmStore.deleteTree(folder);
        }
    }

    private String look(List<String> arguments) throws IOException {
        return run(List.of(), arguments, _ -> {});
    }

    /** Root would pass a lock-out. A volume has no group yet after a move, or if its run is older than this agent. */
    private String change(List<String> arguments, Guard guard) throws IOException {
        StorageDriver driver = Drivers.of(datastore);
        if (driver.locksOutByGroup() && driver.writerGroup(name).isEmpty()) {
            WriterGroup.draw().take(Path.of(driver.sourceFolder(), name));
        }
        return run(driver.toolLauncher(name), arguments, guard);
    }

    /** The process waits for a line before it becomes qemu-img, and dies with the agent. */
    private String run(List<String> launcher, List<String> arguments, Guard guard) throws IOException {
        List<String> command = new ArrayList<>(List.of("sh", "-c", "read go && exec \"$@\"", "sh", "qemu-img"));
        command.addAll(arguments);
        Program gated =
                StorageLogin.tool(Program.endingWithAgent("KILL", command).insert(0, launcher), datastore);
        try {
            return DiskTools.answer(gated.untranslated().capture(tool -> {
                try (OutputStream go = tool.getOutputStream()) {
                    guard.admit(tool);
                    go.write('\n');
                    go.flush();
                    Program.await(tool, LIMIT_SECONDS);
                } finally {
                    tool.destroyForcibly();
                }
            }));
        } catch (Program.TooLate e) {
            throw new IOException("the datastore has not answered for " + LIMIT_SECONDS + " s", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the agent is being stopped");
        }
    }
}
