package io.holdfast.agent.storage.ceph;

import com.google.gson.JsonParseException;
import io.holdfast.agent.result.Results;
import io.holdfast.protocol.agent.CephMember;
import io.holdfast.protocol.agent.CephPool;
import io.holdfast.protocol.agent.CephRequest;
import io.holdfast.protocol.agent.CommandResult;
import io.holdfast.protocol.file.DurableFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What a host with a monitor does for a Ceph that Holdfast has built (docs/decisions/ceph.md). The names and files are
 * those of ceph-host.sh.
 */
final class StorageHost {
    private static final Logger LOG = LoggerFactory.getLogger(StorageHost.class);
    private static final String POOL = "holdfast";
    private static final Path MEMBER = Path.of("/etc/ceph/holdfast-member");
    private static final Path KEY = Path.of("/etc/ceph/holdfast-agent.key");

    /** Tells our flag from a person's, also after a boot. It holds the monitors' addresses. */
    private static final Path WITHDRAWN = Path.of("/etc/ceph/holdfast-withdrawn");

    private static final int ANSWER_SECONDS = 5;
    private static final int QUICK_MILLIS = 100;
    private static final long LOOK_MILLIS = 50;
    private static final long ELECTION_NANOS = 6_000_000_000L;
    private static final long ORDER_NANOS = 30_000_000_000L;

    private long orderedNanos = System.nanoTime();

    CommandResult carryOut(String operation, CephRequest asked) {
        CephPool pool = asked.getDatastore().getCeph();
        CommandResult refusal = Results.refused(
                operation, "no-monitor", "this host runs no monitor that Holdfast has built for that pool at one site");
        try {
            if (!pool.getPool().equals(POOL) || !isMember() || !monitor().exists()) {
                return refusal;
            }
            LocalMonitor monitor = monitor();
            LocalMonitor.Status status = monitor.status();
            if (!status.fsid().equals(pool.getFsid()) || status.stretched()) {
                return refusal;
            }
            CommandResult.Builder done = Results.done(operation).toBuilder();
            if (asked.hasSurvey()) {
                done.getCephStatusBuilder().setMember(survey(monitor, status));
            } else if (!Files.exists(KEY)) {
                return Results.refused(operation, "no-key", KEY + " is missing");
            } else if (asked.hasDeadHostName()) {
                done.setMessage("marked down: OSDs " + tellDead(monitor, status, asked.getDeadHostName()));
            } else if (asked.getWithdraw()) {
                withdraw(monitor, status);
            } else {
                rejoin();
            }
            return done.build();
        } catch (IOException | JsonParseException e) {
            return Results.failed(operation, String.valueOf(e.getMessage()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Results.failed(operation, "the agent is stopping");
        }
    }

    static boolean isMember() {
        return Files.exists(MEMBER);
    }

    static LocalMonitor monitor() throws IOException {
        return new LocalMonitor(Files.readString(MEMBER).strip().replaceFirst(".* ", ""));
    }

    private static CephMember survey(LocalMonitor monitor, LocalMonitor.Status status) {
        CephMember.Builder member = CephMember.newBuilder()
                .setName(monitor.name())
                .setWithdrawn(Files.exists(WITHDRAWN))
                .setKeyMissing(!Files.exists(KEY));
        status.addresses().forEach((name, address) -> {
            if (!name.equals(monitor.name()) && !MonitorPort.answers(address, MonitorPort.THOROUGH_MILLIS)) {
                member.addUnreached(name);
            }
        });
        return member.build();
    }

    private static Set<Integer> tellDead(LocalMonitor monitor, LocalMonitor.Status status, String dead)
            throws IOException, InterruptedException {
        if (status.addresses().get(dead) instanceof String address) {
            requireSilent(address);
        }
        // An election that is under way would only begin again.
        if (monitor.status().quorum().contains(dead)) {
            monitor.elect(true);
        }
        // A client that comes during the election may wait for seconds after it.
        long begun = System.nanoTime();
        while (monitor.status().quorum().isEmpty()) {
            if (System.nanoTime() - begun > ELECTION_NANOS) {
                throw new IOException("this host's monitor finds no quorum");
            }
            Thread.sleep(LOOK_MILLIS);
        }
        try (Rados rados =
                connect(List.of(Objects.requireNonNull(status.addresses().get(monitor.name()))))) {
            HostOsds osds = HostOsds.read(rados, dead);
            for (String address : Set.copyOf(osds.addresses().values())) {
                requireSilent(address);
            }
            osds.markDown(rados);
            return osds.addresses().keySet();
        }
    }

    /** The monitor leaves first: the others can't agree on a leader while it takes part. */
    private synchronized void withdraw(LocalMonitor monitor, LocalMonitor.Status status) throws IOException {
        orderedNanos = System.nanoTime();
        if (!Files.exists(WITHDRAWN)) {
            DurableFile.replace(WITHDRAWN, String.join("\n", status.addresses().values()));
            LOG.warn("this host leaves Ceph, because it does not reach another storage host");
        }
        monitor.elect(false);
        Map<String, String> others = new TreeMap<>(status.addresses());
        others.remove(monitor.name());
        try (Rados rados = connect(others.values())) {
            HostOsds osds = HostOsds.read(rados, monitor.name());
            if (!osds.addresses().isEmpty()) {
                osds.requireSpare();
                HostOsds.keepDown(rados, monitor.name(), true);
                osds.markDown(rados);
            }
        }
    }

    private synchronized void rejoin() throws IOException {
        if (!Files.exists(WITHDRAWN)) {
            return;
        }
        LocalMonitor monitor = monitor();
        try {
            if (monitor.exists() && monitor.status().quorum().isEmpty()) {
                monitor.elect(true);
            }
        } finally {
            // The OSDs are needed even if the monitor is broken.
            allowOsds(monitor.name());
        }
        Files.delete(WITHDRAWN);
        LOG.info("this host is back in Ceph");
    }

    private static void allowOsds(String host) throws IOException {
        try (Rados rados = connect(Files.readAllLines(WITHDRAWN))) {
            HostOsds.keepDown(rados, host, false);
        }
    }

    /** A pool must not lack a replica for ever because the manager has gone. */
    synchronized void rejoinIfForgotten(long nowNanos) {
        if (nowNanos - orderedNanos > ORDER_NANOS) {
            orderedNanos = nowNanos;
            try {
                rejoin();
            } catch (IOException | RuntimeException e) {
                LOG.warn("this host can't rejoin Ceph yet: {}", e.getMessage());
            }
        }
    }

    static Rados connect(Collection<String> addresses) throws IOException {
        CephPool.Builder pool = CephPool.newBuilder()
                .setPool(POOL)
                .setUser("holdfast-agent")
                .setKey(Files.readString(KEY).strip());
        addresses.forEach(address -> pool.addMonitors(address + ":" + MonitorPort.NUMBER));
        return Rados.connect(pool.build(), ANSWER_SECONDS);
    }

    private static void requireSilent(String address) throws IOException {
        if (MonitorPort.answers(address, QUICK_MILLIS)) {
            throw new IOException(address + " still answers on Ceph's network");
        }
    }
}
