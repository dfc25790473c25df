package io.holdfast.agent.storage.nfs;

import io.holdfast.protocol.agent.Datastore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides whether this host parks its guests on NFS. A cancellation hits every reader of a mount, and the leader counts
 * one grace for all shared paths of a host. So one answer holds for all of them.
 */
public final class NfsParking {
    private static final Logger LOG = LoggerFactory.getLogger(NfsParking.class);
    private static final long PERIOD_NANOS = 2_000_000_000L;

    private final Path installedQemu;
    private final Executor worker;
    private final ShortReads shortReads = new ShortReads();
    private final AtomicBoolean looking = new AtomicBoolean();
    private volatile boolean possible;
    private volatile long dueNanos;
    private volatile String logged = "";

    /** @param before the answer of the former agent of this boot, which may have left guests to be parked */
    public NfsParking(Path installedQemu, Executor worker, boolean before) {
        this.installedQemu = installedQemu;
        this.worker = worker;
        possible = before;
    }

    /** Gives the latest answer, and never waits. */
    public boolean possible(List<Datastore> datastores, List<Integer> qemus, boolean keeperCancels, long nowNanos) {
        if (datastores.stream().noneMatch(Export::is)) {
            possible = false;
        } else if (nowNanos >= dueNanos && looking.compareAndSet(false, true)) {
            dueNanos = nowNanos + PERIOD_NANOS;
            worker.execute(() -> look(datastores, qemus, keeperCancels));
        }
        return possible;
    }

    private void look(List<Datastore> datastores, List<Integer> qemus, boolean keeperCancels) {
        try {
            require(datastores, qemus, keeperCancels);
            possible = true;
            log("guests on NFS are parked when they lose a lease");
        } catch (IOException e) {
            possible = false;
            log("guests on NFS can't be parked: " + e.getMessage());
        } finally {
            looking.set(false);
        }
    }

    private void require(List<Datastore> datastores, List<Integer> qemus, boolean keeperCancels) throws IOException {
        if (!keeperCancels) {
            throw new IOException(
                    "the lease keeper is an older one, or lacks CAP_SYS_ADMIN, or the kernel lacks CONFIG_INET_DIAG_DESTROY");
        }
        Export.of(datastores);
        if (!shortReads.repeatedBy(installedQemu)) {
            throw new IOException(installedQemu + " is too old; install the current QEMU of Debian 13");
        }
        for (int pid : qemus) {
            Path program = Path.of("/proc/" + pid + "/exe");
            try {
                if (Files.readSymbolicLink(program).toString().contains("/qemu-system-")
                        && !shortReads.repeatedBy(program)) {
                    throw new IOException("process " + pid + " is an older QEMU; migrate its VM, or stop and start it");
                }
            } catch (NoSuchFileException ended) {
                // It reads nothing any more.
            }
        }
    }

    private void log(String state) {
        if (!state.equals(logged)) {
            logged = state;
            LOG.info("{}", state);
        }
    }
}
