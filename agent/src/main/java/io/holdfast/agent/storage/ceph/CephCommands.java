package io.holdfast.agent.storage.ceph;

import io.holdfast.agent.result.Results;
import io.holdfast.agent.storage.directory.Spool;
import io.holdfast.protocol.agent.CephPool;
import io.holdfast.protocol.agent.CephRequest;
import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.CommandResult;
import io.holdfast.protocol.agent.Datastore;
import io.holdfast.protocol.agent.Welcome;
import java.io.File;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The manager's requests about Ceph, and the way back for a host that was locked out. Only that host removes its entry,
 * and only while none of its VMs could write there. So a late request can't undo a newer lock-out.
 */
public final class CephCommands implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(CephCommands.class);
    private static final int ANSWER_SECONDS = 4;
    private static final long LOOK_MILLIS = 2000;

    private final String hostId;
    private final Supplier<Welcome> welcome;
    private final Predicate<String> vmsAlive;
    private final Predicate<String> wantsLease;
    private final StorageHost storageHost = new StorageHost();
    private final TwoHostWatch twoHosts = new TwoHostWatch();
    private final LocalDisks localDisks = new LocalDisks();
    private final List<File> abandonedUploads = new ArrayList<>(Spool.waiting());

    /**
     * @param vmsAlive a VM with a disk on this datastore lives here, or may live
     * @param wantsLease the leader has taken this machine for the host, and it holds no lease on this datastore
     */
    public CephCommands(
            String hostId, Supplier<Welcome> welcome, Predicate<String> vmsAlive, Predicate<String> wantsLease) {
        this.hostId = hostId;
        this.welcome = welcome;
        this.vmsAlive = vmsAlive;
        this.wantsLease = wantsLease;
    }

    public CommandResult carryOut(Command command) {
        CephRequest asked = command.getCeph();
        if (asked.hasDeadHostName() || asked.hasSurvey() || asked.hasWithdraw()) {
            return storageHost.carryOut(command.getOperationId(), asked);
        }
        if (asked.hasDisks() || asked.hasHoldOsd() || asked.hasReleaseOsd() || asked.hasCanStop()) {
            return localDisks.carryOut(command.getOperationId(), asked);
        }
        CephPool pool = asked.getDatastore().getCeph();
        Set<String> hosts = new TreeSet<>(Set.of(hostId));
        welcome.get().getPeersList().forEach(peer -> hosts.add(peer.getHostId()));
        CommandResult.Builder done = Results.done(command.getOperationId()).toBuilder();
        try (Rados rados = Rados.connect(pool, ANSWER_SECONDS)) {
            switch (asked.getKindCase()) {
                case STATUS -> done.setCephStatus(CephState.read(rados, hosts));
                case LOCK_OUT_HOST_ID ->
                    done.setMessage("Ceph blocklist "
                            + String.join(", ", Blocklist.lockOut(rados, asked.getLockOutHostId(), hosts)));
                case ENDED_MEMBER -> MemberClients.evictEnded(rados, asked.getEndedMember());
                case LET_IN -> letIn(rados, pool);
                default -> throw new IOException("this agent doesn't know the request; upgrade it");
            }
            return done.build();
        } catch (IOException e) {
            return Results.failed(command.getOperationId(), String.valueOf(e.getMessage()));
        }
    }

    private synchronized void letIn(Rados rados, CephPool pool) throws IOException {
        if (!Blocklist.listsThisHost(rados)) {
            return;
        }
        // The entry counts for every pool of its Ceph cluster.
        for (Datastore datastore : welcome.get().getDatastoresList()) {
            if (datastore.getCeph().getFsid().equals(pool.getFsid()) && vmsAlive.test(datastore.getDatastoreId())) {
                throw new IOException("a VM that was locked out still lives on this host");
            }
        }
        Blocklist.removeThisHost(rados);
        LOG.info("this host is off the blocklist of Ceph cluster {}", pool.getFsid());
    }

    /** A locked-out host can't begin the new lease generation for which the manager waits, so it looks by itself. */
    @Override
    public void run() {
        try {
            while (true) {
                Thread.sleep(LOOK_MILLIS);
                storageHost.rejoinIfForgotten(System.nanoTime());
                twoHosts.lookIfDue(System.nanoTime());
                if (welcome.get().getDatastoresList().stream().anyMatch(Datastore::hasCeph)) {
                    abandonedUploads.removeIf(upload -> upload.delete() || !upload.exists());
                }
                welcome.get().getDatastoresList().stream()
                        .filter(datastore -> datastore.hasCeph() && wantsLease.test(datastore.getDatastoreId()))
                        .forEach(datastore -> tryToReturn(datastore.getCeph()));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void tryToReturn(CephPool pool) {
        try (Rados rados = Rados.connect(pool, ANSWER_SECONDS)) {
            letIn(rados, pool);
        } catch (IOException | RuntimeException e) {
            // The missing lease is the alarm.
            LOG.debug("pool {}: {}", pool.getPool(), e.getMessage());
        }
    }
}
