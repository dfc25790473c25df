package io.holdfast.manager;

import com.google.protobuf.ByteString;
import io.holdfast.manager.frame.link.AgentLink;
import io.holdfast.manager.frame.link.AgentListener;
import io.holdfast.protocol.agent.CephStatus;
import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.CopyVolume;
import io.holdfast.protocol.agent.LunStatus;
import io.holdfast.protocol.agent.ManagerMessage;
import io.holdfast.protocol.agent.SnapshotWork;
import io.holdfast.protocol.agent.UsageSample;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Hosts in memory that outlive managers: each has an agent that follows the contract (leases, ownership by run,
 * refusals, ends that are reported until acknowledged), and a manager can be cut off and another attached, as when its
 * process is killed and started again.
 */
final class TwinAgents implements AutoCloseable {
    /** False: a live move stays under way for ever. */
    volatile boolean movesEnd;
    /** How far the hosts' wall clocks are from the true time; null: they do not tell their time. */
    volatile @Nullable Duration clocksWrongBy;
    /** So far the link says that it is behind. */
    volatile Duration unread = Duration.ZERO;
    /** No guest answers the probe of a service. */
    volatile boolean probesFail;

    /** Of each command that a guest agent runs. */
    volatile int guestExitCode;

    volatile boolean freezesFail;
    final TwinGuest guest = new TwinGuest();

    final Queue<List<String>> guestCommands = new ConcurrentLinkedQueue<>();

    /** False: the copy of a disk that moves under its guest stays at 40 %. */
    volatile boolean mirrorsCatchUp;

    /** Hosts can neither work on snapshots nor remove volumes. */
    volatile boolean storageFails;

    /** Hosts refuse the commands for which this holds. */
    volatile Predicate<Command> refuses = _ -> false;
    /** The reason code of those refusals. */
    volatile String refusalCode = "";
    /** These can't be sent, as when an agent has just been killed. */
    volatile Predicate<Command> unsendable = _ -> false;

    /** Hosts carry out the commands for which this holds, but say that they have failed. */
    volatile Predicate<Command> uncertain = _ -> false;

    /** Hosts work on the commands for which this holds, until {@link #finishSlowWork}. */
    volatile Predicate<Command> slow = _ -> false;

    /** Runs on the manager's thread that is about to send a message. */
    volatile Runnable beforeSending = () -> {};

    final List<Runnable> slowAnswers = new CopyOnWriteArrayList<>();

    /** Why no host can mount an NFS export; empty: they can. */
    volatile String mountFailure = "";

    /** Hosts report the latest commit of which they have heard. */
    volatile boolean tellsCommits;

    /** False: no guest heeds its power button. */
    volatile boolean guestsShutDown;

    volatile String accelerator = "KVM";

    /** Of the hosts that are added from now on. Empty: their agents are too old to tell. */
    volatile String architecture = "";

    volatile CephStatus ceph = CephStatus.getDefaultInstance();
    volatile ByteString supportReport = ByteString.EMPTY;
    volatile LunStatus lun = LunStatus.getDefaultInstance();

    private final Map<String, TwinHost> hosts = new LinkedHashMap<>();
    /** Volumes that hosts have made. */
    final Set<String> files = ConcurrentHashMap.newKeySet();

    final TwinTransfers transfers = new TwinTransfers(files, this::aside);
    final TwinDiskStreams streams = new TwinDiskStreams(files);
    final TwinRepository repository = new TwinRepository(files);
    final TwinFindings findings = new TwinFindings();
    final TwinStorage storage = new TwinStorage();

    /** The copies that hosts were asked to make. */
    final List<CopyVolume> copies = new CopyOnWriteArrayList<>();
    /** The overlays whose images a run has copied. */
    final List<String> filled = new CopyOnWriteArrayList<>();

    /** The files that were made as overlays of an image. */
    final List<String> overlays = new CopyOnWriteArrayList<>();
    /** The directories have reflinks. */
    volatile boolean sharesBlocks;

    /** What hosts have done with snapshots, and of how many disks. */
    final List<String> snapshots = new CopyOnWriteArrayList<>();

    /** What cloud-init would read, by file. */
    final Map<String, String> seeds = new ConcurrentHashMap<>();

    /** The ownership records, by datastore and VM. */
    final Map<String, TwinRuns.Owner> owners = new LinkedHashMap<>();

    private final List<String> starts = new ArrayList<>();
    private final Map<String, byte[]> probeSectors = new LinkedHashMap<>();
    private final ExecutorService network = Executors.newSingleThreadExecutor(
            Thread.ofPlatform().name("twin-agents").daemon().factory());
    private final Set<AgentListener> listeners = new LinkedHashSet<>();

    private final List<TwinAgents> otherSites = new CopyOnWriteArrayList<>();

    final TwinReplication replication;
    /** Of these hosts, and of every manager that is started for them. It is made last, for it calls them at once. */
    final TestClock clock;

    TwinAgents() {
        replication = new TwinReplication();
        clock = new TestClock(() -> {
            beat();
            otherSites.forEach(TwinAgents::beat);
        });
    }

    /** The hosts of a second site, with the clock of the first. */
    TwinAgents(TwinAgents first) {
        replication = first.replication;
        clock = first.clock;
        first.otherSites.add(this);
    }

    /** See {@link TestClock#advance}. */
    void advance(Duration time) {
        clock.advance(time);
    }

    /** See {@link TestClock#settle}. */
    void settle() {
        clock.settle();
    }

    /** Has a host do something on a thread of its own. */
    private void aside(Runnable work) {
        Thread.startVirtualThread(clock.tracked("a host", work));
    }

    /** Adds a host that will connect to every manager that gets attached. */
    synchronized TwinHost add(String hostId) {
        TwinHost host = new TwinHost(this, hostId);
        hosts.put(hostId, host);
        return host;
    }

    synchronized TwinHost host(String hostId) {
        return Objects.requireNonNull(hosts.get(hostId));
    }

    /** The link for a new manager; the former one hears and is heard no more. */
    AgentLink attach(AgentListener newListener) {
        detach();
        return join(newListener);
    }

    synchronized void finishSlowWork() {
        slow = _ -> false;
        slowAnswers.forEach(Runnable::run);
        slowAnswers.clear();
    }

    /** A host tells every manager what it uses. */
    synchronized void sample(TwinHost host, UsageSample sample) {
        listeners.forEach(listener -> listener.sampled(host.id(), sample));
    }

    /** The link for one more manager: agents report to all that there are. */
    AgentLink join(AgentListener newListener) {
        synchronized (this) {
            listeners.add(newListener);
        }
        return new AgentLink() {
            @Override
            public boolean send(String hostId, ManagerMessage message) {
                beforeSending.run();
                synchronized (TwinAgents.this) {
                    TwinHost host = hosts.get(hostId);
                    if (host == null
                            || !listeners.contains(newListener)
                            || !host.connected(newListener)
                            || unsendable.test(message.getCommand())) {
                        return false;
                    }
                    // The network is never the sender's own thread.
                    network.execute(clock.tracked("a message to a host", () -> receive(newListener, host, message)));
                    return true;
                }
            }

            @Override
            public void drop(String hostId) {
                lost(hostId);
            }

            @Override
            public long unreadNanos() {
                return unread.toNanos();
            }
        };
    }

    private synchronized void receive(AgentListener from, TwinHost host, ManagerMessage message) {
        if (listeners.contains(from) && host.connected(from)) {
            host.receive(message, from);
        }
    }

    /** The connection of this host to its present manager has broken. */
    synchronized void lost(String hostId) {
        TwinHost host = hosts.get(hostId);
        if (host != null) {
            host.connectionLost();
        }
    }

    /** The managers notice that the stream of this host is dead. */
    synchronized void hangUp(TwinHost host) {
        listeners.forEach(listener -> listener.disconnected(host.id()));
    }

    /** Cuts the present manager off: nothing reaches it, nothing of it arrives. */
    synchronized void detach() {
        listeners.clear();
        hosts.values().forEach(TwinHost::connectionLost);
    }

    /** Nothing of this manager arrives any more, and it hears nothing. */
    synchronized void leave(AgentListener former) {
        listeners.remove(former);
    }

    private synchronized void beat() {
        for (TwinHost host : List.copyOf(hosts.values())) {
            try {
                host.beat(List.copyOf(listeners), List.copyOf(hosts.values()));
            } catch (RuntimeException failure) {
                // It would stop the clock.
                failure.printStackTrace();
            }
        }
    }

    synchronized void snapshot(SnapshotWork work) {
        snapshots.add(work.getAction() + " of " + work.getDisksCount());
        streams.takeSnapshot(work);
    }

    synchronized void started(String host, String vm, long run) {
        starts.add(vm + " run " + run + " on " + host);
    }

    /** Every QEMU start that ever happened, as {@code vm run N on host}. */
    synchronized List<String> starts() {
        return List.copyOf(starts);
    }

    /** Hosts on which a process of this VM lives right now. */
    synchronized List<String> writers(String vm) {
        return hosts.values().stream()
                .filter(host -> host.runs(vm))
                .map(TwinHost::id)
                .toList();
    }

    synchronized void write(String datastore, byte[] token) {
        probeSectors.put(datastore, token);
    }

    synchronized byte[] read(String datastore) {
        return probeSectors.getOrDefault(datastore, new byte[0]);
    }

    @Override
    public void close() {
        clock.close();
        network.shutdownNow();
    }
}
