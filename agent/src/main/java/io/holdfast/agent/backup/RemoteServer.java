package io.holdfast.agent.backup;

import io.holdfast.agent.system.Program;
import io.holdfast.protocol.agent.RemoteDisk;
import io.holdfast.protocol.file.DurableFile;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/**
 * Serves a disk of vSphere over NBD, read only (docs/decisions/vsphere-import.md). It is a process of its own, so that
 * the guest outlives the agent.
 */
final class RemoteServer {
    private static final int READERS = 8;
    private static final String DISK_FILE = "remote";
    private static final String PROBLEM_FILE = "problem";

    private final Path folder;
    private final RemoteBlocks blocks;
    private volatile boolean fails;

    private RemoteServer(Path folder, RemoteBlocks blocks) {
        this.folder = folder;
        this.blocks = blocks;
    }

    /** @param folder of a job or a served disk, two levels below the agent's folder in memory */
    static RemoteSession session(Path folder, RemoteDisk disk) {
        return new RemoteSession(Objects.requireNonNull(folder.getParent()).resolveSibling("vsphere-sessions"), disk);
    }

    /**
     * Starts the server. Its files lie in the job's folder.
     *
     * @return the bytes of the disk
     */
    static long start(Job job, Path socket, RemoteDisk disk) throws IOException, InterruptedException {
        if (!disk.getWithdrawn().isEmpty()) {
            throw new IOException(disk.getWithdrawn());
        }
        Path folder = job.folder();
        long sizeBytes = new RemoteFile(disk, session(folder, disk)).sizeBytes();
        Files.write(folder.resolve(DISK_FILE), disk.toByteArray());
        Files.deleteIfExists(folder.resolve(PROBLEM_FILE));
        Program server = Program.of(
                "setsid",
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xms24m",
                "-Xmx80m",
                "-XX:+UseSerialGC",
                "-XX:-UsePerfData",
                "-XX:+ExitOnOutOfMemoryError",
                "-Dhttp.maxConnections=" + READERS,
                RemoteServer.class.getName(),
                folder.toString(),
                socket.toString(),
                String.valueOf(sizeBytes));
        // The agent finds it again by its command line, of which Java shows only the beginning.
        DiskServer.listen(
                job,
                server.noInput()
                        .onlyEnvironment(
                                Map.of("CLASSPATH", System.getProperty("java.class.path"), "MALLOC_ARENA_MAX", "1")));
        return sizeBytes;
    }

    /** Proves that this host can read the file. The manager has just signed in with this login. */
    static void probe(Job job, RemoteDisk file) throws IOException, InterruptedException {
        try {
            session(job.folder(), file).hear();
            start(job, job.folder().resolve("nbd"), file);
        } finally {
            job.stopProcesses();
        }
    }

    /** Why the last read of the server in this folder has failed; empty: it has not. */
    static String problem(Path folder) throws IOException {
        try {
            return Files.readString(folder.resolve(PROBLEM_FILE));
        } catch (NoSuchFileException none) {
            return "";
        }
    }

    /** Takes the folder, the socket, and the bytes of the disk. */
    public static void main(String[] arguments) throws IOException {
        Path folder = Path.of(arguments[0]);
        long sizeBytes = Long.parseLong(arguments[2]);
        RemoteDisk disk = RemoteDisk.parseFrom(Files.readAllBytes(folder.resolve(DISK_FILE)));
        RemoteBlocks blocks = new RemoteBlocks(new RemoteFile(disk, session(folder, disk)), sizeBytes);
        RemoteServer server = new RemoteServer(folder, blocks);
        ExecutorService readers = Executors.newFixedThreadPool(READERS);
        try (ServerSocketChannel listener = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            listener.bind(UnixDomainSocketAddress.of(arguments[1]));
            var _ = Executors.newSingleThreadScheduledExecutor()
                    .scheduleWithFixedDelay(blocks::sweep, 1, 1, TimeUnit.SECONDS);
            DurableFile.replaceInMemory(
                    folder.resolve(DiskServer.PID_FILE),
                    String.valueOf(ProcessHandle.current().pid()).getBytes(StandardCharsets.US_ASCII));
            while (true) {
                NbdSource client = new NbdSource(listener.accept(), sizeBytes, server::read);
                Thread.ofPlatform().name("nbd-client").start(() -> client.serve(readers));
            }
        } catch (IOException failed) {
            // Its other threads would keep a server alive that takes no client.
            System.err.println(failed);
            System.exit(1);
        }
    }

    private List<ByteBuffer> read(long offset, int bytes) throws IOException, InterruptedException {
        try {
            List<ByteBuffer> pieces = blocks.read(offset, bytes);
            if (fails) {
                fails = false;
                Files.deleteIfExists(folder.resolve(PROBLEM_FILE));
            }
            return pieces;
        } catch (IOException failed) {
            Files.writeString(folder.resolve(PROBLEM_FILE), String.valueOf(failed.getMessage()));
            fails = true;
            throw failed;
        }
    }
}
