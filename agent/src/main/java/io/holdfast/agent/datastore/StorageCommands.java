package io.holdfast.agent.datastore;

import com.google.protobuf.ByteString;
import io.holdfast.agent.lease.DefinitionsArea;
import io.holdfast.agent.lease.FoundArea;
import io.holdfast.agent.lease.LeaseArea;
import io.holdfast.agent.lease.LeaseAreas;
import io.holdfast.agent.lease.Leases;
import io.holdfast.agent.result.Results;
import io.holdfast.agent.storage.drivers.Drivers;
import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.CommandResult;
import io.holdfast.protocol.agent.Datastore;
import io.holdfast.protocol.agent.StorageAnswer;
import io.holdfast.protocol.agent.StorageAnswer.Content;
import io.holdfast.protocol.agent.StorageRequest;
import io.holdfast.protocol.agent.Welcome;
import io.holdfast.protocol.lease.Decoded;
import io.holdfast.protocol.lease.LeaseAreaLayout;
import io.holdfast.protocol.lease.LeaseHeader;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Commands about a storage as a whole: what it holds, whose it is, and the definitions on it. They are the same for
 * every kind, because every kind has a lease area.
 *
 * @param held whether this host renews the lease of the datastore with this id
 */
record StorageCommands(
        String hostId, LeaseAreas areas, Drivers drivers, Supplier<Welcome> welcome, Predicate<String> held) {
    CommandResult carryOut(Command command) {
        StorageRequest asked = command.getStorage();
        Datastore datastore = asked.getDatastore();
        StorageAnswer.Builder answer = StorageAnswer.newBuilder();
        try (LeaseArea area = areas.open(datastore, Leases.times(welcome.get().getLease()))) {
            drivers.leased(datastore).reach();
            switch (asked.getKindCase()) {
                case LOOK -> answer.mergeFrom(look(area, datastore));
                case TAKE_BACK -> takeBack(area, datastore);
                case CLAIM -> answer.putAllRuns(claim(area, datastore, asked.getClaim()));
                case READ_DEFINITIONS -> answer.setDefinitions(ByteString.copyFrom(new DefinitionsArea(area).read()));
                case WRITE_DEFINITIONS -> write(area, datastore, asked.getWriteDefinitions());
                case LIST_VOLUMES ->
                    answer.addAllVolumes(
                            volumes(datastore, asked.getListVolumes().getNamesList()));
                case MEASURE_VOLUMES ->
                    answer.putAllUses(drivers.leased(datastore)
                            .volumes()
                            .measure(asked.getMeasureVolumes().getWithSnapshotsMap()));
                case KIND_NOT_SET -> throw new IOException("this agent doesn't know the request; upgrade it");
            }
            if (asked.getWithRuns() && answer.getContent() == Content.HOLDFAST) {
                FoundArea whole = new FoundArea(area, _ -> false);
                answer.putAllRuns(whole.runs()).putAllLivingRuns(whole.livingRuns());
            }
            return Results.done(command.getOperationId()).toBuilder()
                    .setStorage(answer)
                    .build();
        } catch (IOException | IllegalArgumentException e) {
            return Results.failed(command.getOperationId(), String.valueOf(e.getMessage()));
        }
    }

    /** Writes nothing. Whether Holdfast's storage is alive is told by the pulses of two looks. */
    StorageAnswer look(LeaseArea area, Datastore datastore) throws IOException {
        StorageAnswer.Builder answer = StorageAnswer.newBuilder();
        if (drivers.leased(datastore).lacksLeaseArea()) {
            return answer.setContent(Content.BLANK).build();
        }
        FoundArea found = found(area, datastore);
        if (found.holdfast()) {
            found.header()
                    .ifPresent(header -> answer.setClusterId(header.clusterId())
                            .setDatastoreId(header.datastoreId())
                            .setExpiryMillis(header.expiryMillis()));
            return answer.setContent(Content.HOLDFAST)
                    .addAllHosts(found.hosts())
                    .setPulse(ByteString.copyFrom(found.pulse()))
                    .build();
        }
        Optional<String> data = drivers.leased(datastore).foreignData(found);
        return answer.setContent(data.isPresent() ? Content.FOREIGN : Content.BLANK)
                .setForeign(data.orElse(""))
                .build();
    }

    private FoundArea found(LeaseArea area, Datastore datastore) throws IOException {
        Welcome now = welcome.get();
        boolean ours = now.getDatastoresList().stream()
                .anyMatch(known -> known.getDatastoreId().equals(datastore.getDatastoreId()));
        return new FoundArea(area, host -> ours && inCluster(now, host));
    }

    /** The peers do not include this host. */
    private boolean inCluster(Welcome welcome, String host) {
        return host.equals(hostId)
                || welcome.getPeersList().stream()
                        .anyMatch(peer -> peer.getHostId().equals(host));
    }

    /** Each add draws a new id. So what bears this one was blank before that add. */
    private void takeBack(LeaseArea area, Datastore datastore) throws IOException {
        if (drivers.leased(datastore).lacksLeaseArea()) {
            return;
        }
        FoundArea found = new FoundArea(area, _ -> false);
        if (found.header().filter(header -> isOwn(header, datastore)).isEmpty()
                || !found.hosts().isEmpty()
                || new DefinitionsArea(area).present()) {
            return;
        }
        drivers.leased(datastore).takeBack(area);
    }

    private boolean isOwn(LeaseHeader header, Datastore datastore) {
        return header.clusterId().equals(welcome.get().getClusterId())
                && header.datastoreId().equals(datastore.getDatastoreId());
    }

    private Map<String, Long> claim(LeaseArea area, Datastore datastore, ByteString pulse) throws IOException {
        Welcome now = welcome.get();
        FoundArea found = found(area, datastore);
        if (!found.holdfast() || !ByteString.copyFrom(found.pulse()).equals(pulse)) {
            throw new IOException("somebody has written a lease there just now");
        }
        found.handOver(
                DatastoreCommands.header(now.getClusterId(), datastore.getDatastoreId(), now.getLease()),
                host -> inCluster(now, host));
        return found.runs();
    }

    private void write(LeaseArea area, Datastore datastore, ByteString definitions) throws IOException {
        if (!held.test(datastore.getDatastoreId())) {
            throw new IOException("this host holds no lease on the datastore");
        }
        drivers.copies().refuse(datastore.getDatastoreId());
        byte[] sector = area.read(LeaseAreaLayout.HEADER_OFFSET, LeaseAreaLayout.SECTOR_BYTES);
        if (!(LeaseHeader.decode(sector) instanceof Decoded.Present<LeaseHeader>(LeaseHeader header))
                || !isOwn(header, datastore)) {
            throw new IOException("the header of the lease area is damaged, or names another cluster");
        }
        new DefinitionsArea(area).write(definitions.toByteArray());
    }

    private List<String> volumes(Datastore datastore, List<String> known) throws IOException {
        return drivers.leased(datastore).volumes().names(known).stream()
                .filter(name -> !name.startsWith(".holdfast-"))
                .sorted()
                .toList();
    }
}
