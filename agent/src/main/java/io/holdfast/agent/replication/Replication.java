package io.holdfast.agent.replication;

import com.google.protobuf.ByteString;
import io.holdfast.agent.result.Results;
import io.holdfast.agent.tracking.ChangeTracking;
import io.holdfast.agent.vm.VmCommands;
import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.CommandResult;
import io.holdfast.protocol.agent.ReceiveReplica;
import io.holdfast.protocol.agent.ReceiverStatus;
import io.holdfast.protocol.agent.Receiving;
import io.holdfast.protocol.agent.Replicate;
import io.holdfast.protocol.agent.ReplicationStatus;
import io.holdfast.protocol.agent.Sending;
import io.holdfast.protocol.agent.SiteLink;
import io.holdfast.protocol.file.DurableFile;
import io.holdfast.protocol.replica.FromReplica;
import io.holdfast.protocol.replica.ToReplica;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** This host's part in replication. Without an order it has no thread and no port. */
public final class Replication {
    private static final Logger LOG = LoggerFactory.getLogger(Replication.class);

    private final VmCommands.Parts parts;
    private final VmCommands vms;
    private final ChangeTracking tracking;
    private final String address;
    private final Path file;
    private final Map<String, Sender> senders = new ConcurrentHashMap<>();
    private final Map<String, Receiver> receivers = new ConcurrentHashMap<>();
    private final Map<String, Bandwidth> bandwidths = new HashMap<>();
    /** By datastore. */
    private final Map<String, SpaceFloor> floors = new ConcurrentHashMap<>();

    private volatile List<SiteLink> links = List.of();
    private volatile List<Receiving> receivings = List.of();
    private ByteString followed = ByteString.EMPTY;
    private @Nullable ReplicaPort port;

    /** @param address at which it receives */
    public Replication(
            VmCommands.Parts parts, VmCommands vms, ChangeTracking tracking, String address, Path stateDirectory) {
        this.parts = parts;
        this.vms = vms;
        this.tracking = tracking;
        this.address = address;
        // The number is the version of its format.
        file = stateDirectory.resolve("replication-1");
        parts.localRuns().turns().beforeOtherWork(vmId -> {
            if (senders.get(vmId) instanceof Sender sender) {
                sender.giveWay();
            }
        });
    }

    /** Goes on with the order of the former agent. */
    public synchronized void resume() {
        try {
            Optional<byte[]> stored = DurableFile.read(file);
            if (stored.isPresent() && stored.get().length > 0) {
                follow(Replicate.parseFrom(stored.get()), true);
            }
        } catch (IOException e) {
            LOG.warn("{} is unreadable; the manager will send a new one", file);
        }
    }

    /** Takes an order, and tells how things stand. */
    public synchronized CommandResult replicate(Command command) {
        ReplicationStatus.Builder status = ReplicationStatus.newBuilder()
                .setKnowsRetention(true)
                .addAllSiteLeases(
                        parts.leases().sites().take(command.getReplicate().getSiteLeasesList()));
        Replicate order = command.getReplicate().toBuilder().clearSiteLeases().build();
        if (!order.toByteString().equals(followed)) {
            try {
                DurableFile.replacePrivate(file, order.toByteArray());
            } catch (IOException e) {
                LOG.warn("after a restart, replication will wait for the manager: {}", e.toString());
            }
            follow(order, false);
        }
        for (Sending sending : order.getSendingsList()) {
            Optional.ofNullable(senders.get(sending.getVmId()))
                    .map(Sender::status)
                    .ifPresent(status::addSenders);
        }
        Map<String, ReceiverStatus> ways = new HashMap<>();
        for (Receiver receiver : receivers.values()) {
            receiver.status().ifPresent(one -> {
                receiving(one.getVmId())
                        .ifPresent(allowed -> one.mergeFrom(ways.computeIfAbsent(allowed.getPeer(), this::way)));
                status.addReceivers(one);
            });
        }
        return Results.done(command.getOperationId()).toBuilder()
                .setReplication(status)
                .build();
    }

    private void follow(Replicate order, boolean inherited) {
        followed = order.toByteString();
        links = order.getLinksList();
        if (!receivings.equals(order.getReceivingsList())) {
            receivings = order.getReceivingsList();
            receivers.values().forEach(Receiver::wake);
        }
        if (receivings.isEmpty() && port != null) {
            port.close();
            port = null;
        }
        Map<String, Sender> unwanted = new HashMap<>(senders);
        for (Sending sending : order.getSendingsList()) {
            SiteLink link = link(sending.getPeer());
            Bandwidth bandwidth = bandwidths.computeIfAbsent(sending.getPeer(), _ -> new Bandwidth());
            bandwidth.limit(link.getBytesPerSecond());
            unwanted.remove(sending.getVmId());
            send(new Sender.Order(sending, link, bandwidth), inherited);
        }
        unwanted.values().forEach(Sender::withdraw);
    }

    private void send(Sender.Order order, boolean inherited) {
        String vmId = order.sending().getVmId();
        if (senders.get(vmId) instanceof Sender present && present.follow(order)) {
            return;
        }
        Sender sender = new Sender(parts, tracking, order, inherited);
        senders.put(vmId, sender);
        Thread.ofPlatform().daemon().name("replica-out").start(() -> {
            sender.run();
            senders.remove(vmId, sender);
        });
    }

    private SiteLink link(String peer) {
        return links.stream()
                .filter(link -> link.getPeer().equals(peer))
                .findFirst()
                .orElse(SiteLink.getDefaultInstance());
    }

    private Optional<Receiving> receiving(String vmId) {
        return receivings.stream().filter(each -> each.getVmId().equals(vmId)).findFirst();
    }

    /** Opens the port. Tells where this peer finds it, or why it does not. */
    private ReceiverStatus way(String peer) {
        ReceiverStatus.Builder way = ReceiverStatus.newBuilder();
        try {
            if (port == null) {
                port = new ReplicaPort(address, () -> links, this::serve);
            }
            String subnet = link(peer).getSubnet();
            way.setAddress(subnet.isEmpty() ? "" : ReplicaPort.addressIn(subnet))
                    .setPort(port.port());
        } catch (IOException | IllegalArgumentException e) {
            way.setProblem(Problem.of(e));
        }
        return way.build();
    }

    private void serve(SiteLine line, SiteLink caller) throws IOException {
        ToReplica first = ToReplica.parseFrom(line.message(line.frame()));
        String vmId = first.getOffer().getReplicaId();
        BooleanSupplier allowed = () -> receiving(vmId)
                .filter(order -> link(order.getPeer()).getPeerCertificate().equals(caller.getPeerCertificate()))
                .isPresent();
        String refusal = "that host does not receive this VM from this site";
        try {
            if (allowed.getAsBoolean() && receivers.get(vmId) instanceof Receiver receiver) {
                receiver.serve(line, first, allowed);
            }
        } catch (IOException | RuntimeException e) {
            refusal = Problem.of(e);
        }
        line.send(FromReplica.newBuilder().setRefusal(refusal).build());
    }

    /** Begins a run of a replica. One that settles has done so when this returns. */
    public CommandResult receive(Command command) {
        ReceiveReplica asked = command.getReceiveReplica();
        return vms.startReplica(command, run -> {
            Receiver receiver = new Receiver(parts, run, asked, () -> receiving(run.vmId()));
            if (asked.getWork().getSettle()) {
                receiver.live(floors);
                return;
            }
            receivers.put(run.vmId(), receiver);
            Thread.ofPlatform().daemon().name("replica").start(() -> {
                receiver.live(floors);
                receivers.remove(run.vmId(), receiver);
            });
        });
    }

    /** A revert may go on into the history of a former replica. */
    public CommandResult workOnDisks(Command command) {
        return vms.workOnDisks(command, new SnapshotRewind(parts));
    }
}
