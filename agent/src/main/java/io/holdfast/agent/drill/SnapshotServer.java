package io.holdfast.agent.drill;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.holdfast.agent.backup.DirtyBitmaps;
import io.holdfast.agent.encryption.Encryption;
import io.holdfast.agent.storage.DiskTools;
import io.holdfast.agent.storage.QemuUser;
import io.holdfast.agent.storage.VolumeStore;
import io.holdfast.agent.storage.drivers.DrillDisks;
import io.holdfast.agent.system.Program;
import io.holdfast.agent.vm.VmCommands;
import io.holdfast.protocol.agent.Disk;
import io.holdfast.protocol.disk.KeyIds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A qemu-nbd that serves the snapshot under one disk, read only. It ends with the thread that has started it. */
final class SnapshotServer {
    private static final long LIMIT_NANOS = TimeUnit.SECONDS.toNanos(30);

    private static final long GRACE_SECONDS = 10;

    private final VmCommands.Parts parts;
    private final Disk disk;
    private final String name;
    private final Path socket;
    private @Nullable Process process;

    /** @param qemuFolder the only place where AppArmor lets this QEMU, and no other, reach a socket */
    SnapshotServer(VmCommands.Parts parts, Disk disk, Path qemuFolder) {
        this.parts = parts;
        this.disk = disk;
        // Without the key's id: the names of sockets and nodes must be short.
        name = "drill-" + String.valueOf(DrillDisks.overlay(disk).getFileName()).replaceFirst("\\..*", "");
        socket = qemuFolder.resolve(name + ".sock");
    }

    boolean runs() {
        return process != null && process.isAlive();
    }

    /** Starts it anew, and returns when it listens. QEMU connects again by itself. */
    void start() throws IOException, InterruptedException {
        stop();
        // At its end, the former one removes whatever socket has its name.
        if (process != null && !process.waitFor(GRACE_SECONDS, TimeUnit.SECONDS)) {
            process.destroyForcibly();
        }
        Path ready = Path.of(DrillDisks.overlay(disk) + ".pid");
        Path log = Path.of(DrillDisks.overlay(disk) + ".log");
        Files.deleteIfExists(ready);
        Files.deleteIfExists(socket);
        Process server = program(ready).mergeErrors().outputTo(log).start();
        process = server;
        for (long begun = System.nanoTime(); !Files.exists(ready); ) {
            if (server.waitFor(20, TimeUnit.MILLISECONDS)) {
                throw new IOException(Files.readString(log).strip());
            }
            if (System.nanoTime() - begun > LIMIT_NANOS) {
                stop();
                throw new IOException("the datastore of disk " + disk.getDiskId() + " does not answer");
            }
        }
        // QEMU can write to this folder, so no link is followed.
        Files.setAttribute(socket, "unix:uid", QemuUser.ofThisHost().uid(), LinkOption.NOFOLLOW_LINKS);
    }

    private Program program(Path ready) throws IOException {
        VolumeStore.Source source = DrillDisks.snapshot(
                disk, parts.drivers(), parts.environment().get().datastores());
        JsonObject image = JsonParser.parseString(source.image().substring("json:".length()))
                .getAsJsonObject();
        List<String> command = new ArrayList<>(List.of(
                "qemu-nbd",
                "--read-only",
                "--persistent",
                "--shared=2",
                "--cache=none",
                "--socket=" + socket,
                "--pid-file=" + ready));
        if (source.driver().abilities().qcow2()) {
            // It must neither meet the receiver's lock, nor leave one behind when this host dies.
            image.getAsJsonObject("file").addProperty("locking", "off");
            image.add("backing", null);
            command.add("--load-snapshot=snapshot.name=" + disk.getSnapshot().getTag());
        }
        command.add("json:" + image);
        return DiskTools.withLogins(Program.endingWithAgent("TERM", command), List.of(source.driver()));
    }

    /** Makes it the backing disk of the overlay, in a QEMU whose guest has not run yet. */
    void attach(String uuid) throws IOException {
        DirtyBitmaps qemu = DirtyBitmaps.ofReplication(parts.hypervisor(), uuid);
        Path overlay = DrillDisks.overlay(disk);
        Map<String, String> byDriver = new HashMap<>();
        for (JsonElement each :
                qemu.ask("query-named-block-nodes", Map.of("flat", true)).getAsJsonArray()) {
            JsonObject node = each.getAsJsonObject();
            if ((node.get("file").getAsString() + '"').contains(overlay + "\"")) {
                byDriver.put(
                        node.get("drv").getAsString(), node.get("node-name").getAsString());
            }
        }
        if (!(byDriver.get("qcow2") instanceof String format && byDriver.get("file") instanceof String file)) {
            throw new IOException("QEMU has not opened " + overlay);
        }

        Map<String, String> server = Map.of("type", "unix", "path", socket.toString());
        qemu.ask("blockdev-add", Map.of("driver", "nbd", "node-name", name, "read-only", true, "server", server));
        Map<String, Object> options =
                new HashMap<>(Map.of("driver", "qcow2", "node-name", format, "file", file, "backing", name));
        // A crash ends the copy anyway, so its flushes need not hold up the host's disk.
        options.put("cache", Map.of("direct", true, "no-flush", true));
        options.put("read-only", disk.getReadOnly());
        options.put("discard", "unmap");
        if (Encryption.of(disk.getVolume())) {
            // QEMU wants each option again, but keeps the key that it has, and looks for no secret.
            options.put("encrypt", Map.of("format", "luks", "key-secret", KeyIds.of(disk.getVolume())));
        }
        qemu.ask("blockdev-reopen", Map.of("options", List.of(options)));
    }

    /**
     * Never waits: the process may hang on its datastore. It is asked first, because Ceph keeps a killed client as a
     * watcher, for which the replica's next snapshot waits.
     */
    void stop() {
        if (process != null) {
            process.destroy();
            CompletableFuture.delayedExecutor(GRACE_SECONDS, TimeUnit.SECONDS).execute(process::destroyForcibly);
        }
    }
}
