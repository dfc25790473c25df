package io.holdfast.agent.drill;

import io.holdfast.agent.backup.NbdSource;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves an {@link EarlierDisk} over NBD, one request at a time. */
final class HistoryServer implements SnapshotServer.Source {
    private static final Logger LOG = LoggerFactory.getLogger(HistoryServer.class);
    /** A request lies in the agent's small heap, and a host may serve many disks. */
    private static final int REQUEST_BYTES = 128 << 10;

    private final EarlierDisk disk;
    private final Path socket;
    private @Nullable Thread thread;

    HistoryServer(EarlierDisk disk, Path socket) {
        this.disk = disk;
        this.socket = socket;
    }

    @Override
    public boolean runs() {
        return disk.runs() && thread != null && thread.isAlive();
    }

    @Override
    public void start() throws IOException, InterruptedException {
        stop();
        disk.start();
        Files.deleteIfExists(socket);
        ServerSocketChannel listener = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
        try {
            listener.bind(UnixDomainSocketAddress.of(socket));
        } catch (IOException e) {
            listener.close();
            throw e;
        }
        thread = Thread.ofPlatform().daemon().name("drill-history").start(() -> serve(listener));
    }

    private void serve(ServerSocketChannel listener) {
        try (listener;
                EarlierDisk.Reader reader = disk.open()) {
            while (true) {
                new NbdSource(
                                listener.accept(),
                                reader.disk().sizeBytes(),
                                REQUEST_BYTES,
                                (offset, bytes) -> List.of(reader.read(offset, bytes)))
                        .serve(Runnable::run);
            }
        } catch (IOException ended) {
            LOG.debug("{} is served no more", socket, ended);
        }
    }

    /** An interrupt closes the channel on which its thread waits. */
    @Override
    public void stop() {
        if (thread != null) {
            thread.interrupt();
        }
        disk.stop();
    }
}
