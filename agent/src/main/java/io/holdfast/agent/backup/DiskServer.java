package io.holdfast.agent.backup;

import io.holdfast.agent.qemu.Image;
import io.holdfast.agent.replication.blocks.NbdClient;
import io.holdfast.agent.system.Program;
import io.holdfast.agent.vm.StorageLogin;
import io.holdfast.protocol.agent.Datastore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A qemu-nbd that serves a disk to one client, and ends with that client. */
record DiskServer(Process process, NbdClient disk) implements AutoCloseable {
    static final String PID_FILE = "nbd.pid";
    /** Past the cache: a flood of dirty pages would hold up the leases on the same storage. */
    private static final String DIRECT = "--cache=none";

    /**
     * Takes no lock that could keep the VM from starting. The manager gives the backup up when the VM starts.
     *
     * @param image as {@link DiskInspection#image} gives it
     */
    static DiskServer reading(Job job, Image image, Datastore datastore) throws IOException, InterruptedException {
        Image shared = image.with("force-share", true);
        return start(
                job,
                datastore,
                DIRECT,
                "--read-only",
                (shared.isQcow2() ? shared.withoutBacking() : shared).argument());
    }

    static DiskServer writing(Job job, Image image, Datastore datastore) throws IOException, InterruptedException {
        return start(job, datastore, DIRECT, "--discard=unmap", "--detect-zeroes=unmap", image.argument());
    }

    /** For a file that may lie on the host's own file system, which need not take direct writes. */
    static DiskServer writingThrough(Job job, Image image, Datastore datastore)
            throws IOException, InterruptedException {
        return start(job, datastore, "--cache=writethrough", image.argument());
    }

    private static DiskServer start(Job job, Datastore datastore, String... arguments)
            throws IOException, InterruptedException {
        Path socket = job.folder().resolve("nbd");
        List<String> command = new ArrayList<>(List.of("qemu-nbd"));
        command.addAll(List.of(arguments));
        return new DiskServer(
                listen(job, datastore, socket, command),
                NbdClient.ofDisk(socket, "").sharing(datastore.getDatastoreId()));
    }

    /** Runs a qemu-nbd, and returns when it listens. */
    static Process listen(Job job, Datastore datastore, Path socket, List<String> program)
            throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(program);
        command.addAll(
                List.of("--socket=" + socket, "--pid-file=" + job.folder().resolve(PID_FILE)));
        return listen(job, StorageLogin.tool(Program.of(command), datastore));
    }

    /** The same for any server that writes {@link #PID_FILE} in the job's folder when it listens. */
    static Process listen(Job job, Program server) throws IOException, InterruptedException {
        Path ready = job.folder().resolve(PID_FILE);
        Path log = job.folder().resolve("nbd.log");
        Files.deleteIfExists(ready);
        Process process = job.own(server.mergeErrors().outputTo(log).start());
        while (!Files.exists(ready)) {
            if (process.waitFor(20, TimeUnit.MILLISECONDS)) {
                throw new IOException(
                        "the disk can't be opened: " + Files.readString(log).strip());
            }
        }
        return process;
    }

    @Override
    public void close() throws IOException {
        disk.close();
        process.onExit().join();
    }
}
