package io.holdfast.agent.datastore;

import com.google.protobuf.ByteString;
import io.holdfast.agent.lease.DatastoreLease;
import io.holdfast.agent.lease.LeaseArea;
import io.holdfast.agent.lease.LeaseAreas;
import io.holdfast.agent.lease.Leases;
import io.holdfast.agent.result.Results;
import io.holdfast.agent.storage.StorageDriver;
import io.holdfast.agent.storage.drivers.Drivers;
import io.holdfast.agent.storage.san.VolumeGroups;
import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.CommandResult;
import io.holdfast.protocol.agent.Datastore;
import io.holdfast.protocol.agent.LeaseProfile;
import io.holdfast.protocol.agent.Peer;
import io.holdfast.protocol.agent.ProbeDatastore;
import io.holdfast.protocol.agent.StorageAnswer;
import io.holdfast.protocol.agent.Welcome;
import io.holdfast.protocol.agent.WriteMailbox;
import io.holdfast.protocol.lease.LeaseAreaLayout;
import io.holdfast.protocol.lease.LeaseHeader;
import io.holdfast.protocol.lease.MailboxRecord;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.Supplier;

/** Commands about lease areas: prove that a datastore is shared, lay it out, write another host's mailbox. */
public final class DatastoreCommands {
    private static final int LONGEST_TOKEN = 1024;

    private final Leases leases;
    private final LeaseAreas areas;
    private final Drivers drivers;
    private final Supplier<Welcome> welcome;
    private final StorageCommands storage;

    public DatastoreCommands(
            String hostId, Leases leases, LeaseAreas areas, Drivers drivers, Supplier<Welcome> welcome) {
        this.leases = leases;
        this.areas = areas;
        this.drivers = drivers;
        this.welcome = welcome;
        storage = new StorageCommands(hostId, areas, drivers, welcome, id -> leases.storageHeld(id));
    }

    /** See {@link StorageCommands}. */
    public CommandResult storage(Command command) {
        return storage.carryOut(command);
    }

    /**
     * Writes the token into the probe sector, or reads it; lays out the lease area before when asked and when it's
     * blank.
     */
    public CommandResult probe(Command command) {
        ProbeDatastore probe = command.getProbeDatastore();
        LeaseProfile profile = welcome.get().getLease();
        try (LeaseArea area = areas.open(probe.getDatastore(), Leases.times(profile))) {
            StorageDriver driver = drivers.leased(probe.getDatastore());
            driver.reach();
            // A datastore in use gets an alarm instead, and its settings can still be changed.
            if (welcome.get().getDatastoresList().stream()
                    .noneMatch(known ->
                            known.getDatastoreId().equals(probe.getDatastore().getDatastoreId())
                                    && Drivers.of(known).directory().equals(driver.directory()))) {
                driver.requireFit();
            }
            if (probe.getInitialise()) {
                Optional<String> refusal = layOut(area, probe.getDatastore(), profile);
                if (refusal.isPresent()) {
                    return Results.refused(command.getOperationId(), "lease-area-foreign", refusal.get());
                }
            }
            if (probe.getWriteToken().isEmpty()) {
                return Results.done(command.getOperationId()).toBuilder()
                        .setToken(readToken(area))
                        .build();
            }
            writeToken(area, probe.getWriteToken());
            return Results.done(command.getOperationId());
        } catch (IOException | IllegalArgumentException e) {
            return Results.failed(
                    command.getOperationId(),
                    "datastore " + probe.getDatastore().getDatastoreId() + ": " + e.getMessage());
        }
    }

    /** Says how this host reaches the LUN of a SAN. */
    public static CommandResult inspectLun(Command command) {
        try {
            return Results.done(command.getOperationId()).toBuilder()
                    .setLun(VolumeGroups.inspect(command.getInspectLun()))
                    .build();
        } catch (IOException e) {
            return Results.failed(command.getOperationId(), String.valueOf(e.getMessage()));
        }
    }

    /** Locks a host out of a SAN, or tells which hosts could be. */
    public CommandResult reservation(Command command) {
        try {
            return drivers.groups()
                    .reservations(command.getReservation().getDatastore())
                    .answer(command.getReservation(), Results.done(command.getOperationId()).toBuilder())
                    .build();
        } catch (IOException e) {
            return Results.failed(command.getOperationId(), String.valueOf(e.getMessage()));
        }
    }

    /** Gives the reason if the storage is not blank; then nothing is written. */
    private Optional<String> layOut(LeaseArea area, Datastore datastore, LeaseProfile profile) throws IOException {
        String cluster = welcome.get().getClusterId();
        StorageAnswer found = storage.look(area, datastore);
        if (found.getContent() == StorageAnswer.Content.FOREIGN) {
            return Optional.of(found.getForeign() + "; use another LUN or path");
        }
        if (found.getContent() == StorageAnswer.Content.HOLDFAST) {
            return found.getClusterId().equals(cluster)
                            && found.getDatastoreId().equals(datastore.getDatastoreId())
                    ? Optional.empty()
                    : Optional.of("it holds a datastore of Holdfast already; use another LUN or path, or import it");
        }
        return drivers.leased(datastore)
                .layOut(() -> area.write(
                        LeaseAreaLayout.HEADER_OFFSET,
                        header(cluster, datastore.getDatastoreId(), profile).encode(),
                        LeaseArea.Durability.FLUSHED));
    }

    static LeaseHeader header(String cluster, String datastore, LeaseProfile p) {
        return new LeaseHeader(
                cluster,
                datastore,
                p.getRenewMillis(),
                p.getLossMillis(),
                p.getKillMillis(),
                p.getWatchdogMillis(),
                p.getInFlightMillis(),
                p.getExpiryMillis(),
                p.getClockRateErrorPpm());
    }

    private static void writeToken(LeaseArea area, ByteString token) throws IOException {
        if (token.size() > LONGEST_TOKEN) {
            throw new IOException("the token has " + token.size() + " bytes, at most " + LONGEST_TOKEN + " fit");
        }
        ByteBuffer sector = ByteBuffer.allocate(LeaseAreaLayout.SECTOR_BYTES);
        sector.putInt(token.size()).put(token.asReadOnlyByteBuffer());
        area.write(LeaseAreaLayout.PROBE_OFFSET, sector.array(), LeaseArea.Durability.FLUSHED);
    }

    private static ByteString readToken(LeaseArea area) throws IOException {
        ByteBuffer sector = ByteBuffer.wrap(area.read(LeaseAreaLayout.PROBE_OFFSET, LeaseAreaLayout.SECTOR_BYTES));
        int size = sector.getInt();
        return size < 0 || size > LONGEST_TOKEN ? ByteString.EMPTY : ByteString.copyFrom(sector, size);
    }

    /** Writes a command of the manager into the mailbox of another host. */
    public CommandResult writeMailbox(Command command) {
        WriteMailbox letter = command.hasWriteWakeLetter() ? command.getWriteWakeLetter() : command.getWriteMailbox();
        String id = command.getOperationId();
        Optional<DatastoreLease> lease = leases.find(letter.getDatastoreId());
        Optional<Integer> slot = welcome.get().getPeersList().stream()
                .filter(peer -> peer.getHostId().equals(letter.getHostId()))
                .map(Peer::getLeaseSlot)
                .findFirst();
        if (lease.isEmpty() || slot.isEmpty()) {
            return Results.refused(
                    id,
                    "unknown-mailbox",
                    "asked to write the mailbox of host " + letter.getHostId() + " on datastore "
                            + letter.getDatastoreId()
                            + ", one of which this host doesn't know; it will with the next Welcome");
        }
        MailboxRecord mailbox = MailboxRecord.of(command.getEpoch(), letter);
        try {
            lease.get().use(area -> {
                area.write(LeaseAreaLayout.mailboxOffset(slot.get()), mailbox.encode(), LeaseArea.Durability.FLUSHED);
                return true;
            });
            return Results.done(id);
        } catch (IOException e) {
            return Results.failed(id, "mailbox of host " + letter.getHostId() + ": " + e.getMessage());
        }
    }
}
