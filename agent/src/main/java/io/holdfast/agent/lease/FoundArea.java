package io.holdfast.agent.lease;

import io.holdfast.protocol.lease.Decoded;
import io.holdfast.protocol.lease.HostSlot;
import io.holdfast.protocol.lease.LeaseAreaLayout;
import io.holdfast.protocol.lease.LeaseHeader;
import io.holdfast.protocol.lease.OwnershipRecord;
import io.holdfast.protocol.lease.PlaneView;
import java.io.IOException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Header and slots of a place that may be anybody's lease area, as one read has found them. */
public final class FoundArea {
    private static final int SECTOR = LeaseAreaLayout.SECTOR_BYTES;
    private static final int MEBIBYTE = 1 << 20;
    /** The sequence of a slot that an import has ended. A keeper begins with 1. */
    private static final long ENDED = 0;

    private final LeaseArea area;
    private final byte[] header;
    private final Map<Integer, HostSlot> slots = new TreeMap<>();
    private final byte[] pulse;

    /** @param ignored the slots of these hosts count as not there */
    public FoundArea(LeaseArea area, Predicate<String> ignored) throws IOException {
        this.area = area;
        header = area.read(LeaseAreaLayout.HEADER_OFFSET, SECTOR);
        MessageDigest digest = sha256();
        digest.update(header);
        byte[] all = DefinitionsArea.read(area, LeaseAreaLayout.slotOffset(0), LeaseAreaLayout.SLOTS * SECTOR);
        for (int number = 0; number < LeaseAreaLayout.SLOTS; number++) {
            byte[] sector = Arrays.copyOfRange(all, number * SECTOR, (number + 1) * SECTOR);
            switch (HostSlot.decode(sector)) {
                case Decoded.Present<HostSlot>(HostSlot slot) -> {
                    // The new hosts take the slots that an import has ended, and that is no sign of the former ones.
                    if (slot.sequence() != ENDED && !ignored.test(slot.hostId())) {
                        slots.put(number, slot);
                        digest.update(sector);
                    }
                }
                // A later version may write slots that this one can't read.
                case Decoded.Unreadable<HostSlot> _ -> digest.update(sector);
                case Decoded.Empty<HostSlot> _ -> {}
            }
        }
        pulse = digest.digest();
    }

    private static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("every Java has SHA-256", impossible);
        }
    }

    /** Empty: there is none, or it is damaged. */
    public Optional<LeaseHeader> header() {
        return LeaseHeader.decode(header) instanceof Decoded.Present<LeaseHeader>(LeaseHeader found)
                ? Optional.of(found)
                : Optional.empty();
    }

    /** The ids of the hosts that have written a slot. */
    public List<String> hosts() {
        return slots.values().stream().map(HostSlot::hostId).toList();
    }

    /** Differs after each renewal. */
    public byte[] pulse() {
        return pulse.clone();
    }

    /** Also without its header: a lease that is held never reads that, so its VMs would run on. */
    public boolean holdfast() throws IOException {
        return header().isPresent() || !slots.isEmpty() || new DefinitionsArea(area).present();
    }

    /** All of it is zeros. Software RAID and Btrfs leave only the first sectors so. */
    public boolean blank() throws IOException {
        byte[] zeros = new byte[MEBIBYTE];
        for (long at = 0; at < LeaseAreaLayout.AREA_BYTES; at += MEBIBYTE) {
            if (!Arrays.equals(DefinitionsArea.read(area, at, MEBIBYTE), zeros)) {
                return false;
            }
        }
        return true;
    }

    /** The highest run that a slot lists as alive, by the VM's id. */
    public Map<String, Long> livingRuns() {
        Map<String, Long> runs = new HashMap<>();
        slots.values().stream()
                .flatMap(slot -> slot.runs().stream())
                .filter(run -> !run.ended())
                .forEach(run -> runs.merge(run.vmId(), run.run(), Math::max));
        return runs;
    }

    /** The highest run that an ownership record shows, by the VM's id. */
    public Map<String, Long> runs() throws IOException {
        int size = LeaseAreaLayout.OWNERSHIP_BYTES;
        byte[] all = DefinitionsArea.read(
                area, LeaseAreaLayout.ownershipOffset(0), LeaseAreaLayout.OWNERSHIP_RECORDS * size);
        Map<String, Long> runs = new HashMap<>();
        for (int at = 0; at < all.length; at += size) {
            if (OwnershipRecord.decode(Arrays.copyOfRange(all, at, at + size))
                    instanceof Decoded.Present<OwnershipRecord>(OwnershipRecord owner)) {
                runs.merge(owner.vmId(), owner.run(), Math::max);
            }
        }
        return runs;
    }

    /**
     * Gives the area to another cluster. A former host that comes back begins no lease under the new header, and gives
     * up the one that it has when it sees a later generation in its slot.
     *
     * @param stays hosts of the new cluster, whose slots are their own affair
     */
    public void handOver(LeaseHeader next, Predicate<String> stays) throws IOException {
        write(LeaseAreaLayout.HEADER_OFFSET, next.encode());
        for (Map.Entry<Integer, HostSlot> each : slots.entrySet()) {
            HostSlot slot = each.getValue();
            if (stays.test(slot.hostId())) {
                continue;
            }
            HostSlot ended = new HostSlot(
                    slot.hostId(), slot.generation() + 1, ENDED, PlaneView.FAULT, PlaneView.FAULT, 0, true, List.of());
            write(LeaseAreaLayout.slotOffset(each.getKey()), ended.encode());
            // The next host of this slot would take the former manager's letter for a forgery.
            write(LeaseAreaLayout.mailboxOffset(each.getKey()), new byte[SECTOR]);
            write(LeaseAreaLayout.claimOffset(each.getKey()), new byte[LeaseAreaLayout.CLAIM_BYTES]);
            write(LeaseAreaLayout.promiseOffset(each.getKey()), new byte[LeaseAreaLayout.PROMISE_BYTES]);
        }
    }

    private void write(long offset, byte[] data) throws IOException {
        area.write(offset, data, LeaseArea.Durability.FLUSHED);
    }
}
