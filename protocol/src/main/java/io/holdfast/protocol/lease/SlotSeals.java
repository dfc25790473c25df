package io.holdfast.protocol.lease;

import com.google.protobuf.ByteString;
import io.holdfast.protocol.agent.LeaseObservation;
import io.holdfast.protocol.agent.LeaseObservationOrBuilder;
import io.holdfast.protocol.agent.SlotKey;
import io.holdfast.protocol.agent.SlotSeal;
import io.holdfast.protocol.agent.SlotVm;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.List;
import java.util.function.Predicate;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Seals a lease slot with HMAC-SHA-256, cut to 128 bits (RFC 4868). A seal covers what an observer passes on to the
 * manager. There are two codes, because an observer may leave the runs out.
 */
public final class SlotSeals {
    static final int CODE_BYTES = 16;
    private static final String ALGORITHM = "HmacSHA256";

    private SlotSeals() {}

    /** The seal that this content must bear. */
    public static SlotSeal of(SlotKey key, LeaseObservationOrBuilder slot) {
        Mac mac = mac(key);
        return SlotSeal.newBuilder()
                .setKeyNumber(key.getNumber())
                .setWithoutRuns(code(mac, withoutRuns(slot)))
                .setWithRuns(code(mac, withRuns(slot)))
                .build();
    }

    private static StringBuilder withoutRuns(LeaseObservationOrBuilder slot) {
        StringBuilder text = new StringBuilder();
        for (Object field : List.of(
                slot.getDatastoreId(),
                slot.getHostId(),
                slot.getGeneration(),
                slot.getSequence(),
                slot.getManagementValue(),
                slot.getBusinessValue(),
                slot.getMailboxAcknowledged())) {
            text.append(field).append('\n');
        }
        return text;
    }

    private static StringBuilder withRuns(LeaseObservationOrBuilder slot) {
        StringBuilder text = withoutRuns(slot).append("runs");
        for (SlotVm vm : slot.getVmsList()) {
            text.append('\n')
                    .append(vm.getVmId().length())
                    .append(' ')
                    .append(vm.getVmId())
                    .append(' ')
                    .append(vm.getRun())
                    .append(' ')
                    .append(vm.getEnded());
        }
        return text;
    }

    /** Whether {@link #holds} says the same of both. It compares all that a seal covers, and is far cheaper. */
    public static boolean alike(LeaseObservation one, LeaseObservation other) {
        return one.getSequence() == other.getSequence()
                && one.getGeneration() == other.getGeneration()
                && one.getManagementValue() == other.getManagementValue()
                && one.getBusinessValue() == other.getBusinessValue()
                && one.getMailboxAcknowledged() == other.getMailboxAcknowledged()
                && one.getRunsLeftOut() == other.getRunsLeftOut()
                && one.getDatastoreId().equals(other.getDatastoreId())
                && one.getHostId().equals(other.getHostId())
                && one.getSeal().equals(other.getSeal())
                && one.getVmsList().equals(other.getVmsList());
    }

    /** Whether the owner of this key has written what was seen. */
    public static boolean holds(SlotKey key, LeaseObservation seen) {
        return holds(mac(key), seen);
    }

    /** The same for many slots, with a key that is set up once. Any thread may use it. */
    public static Predicate<LeaseObservation> checker(SlotKey key) {
        Mac mac = mac(key);
        return seen -> {
            synchronized (mac) {
                return holds(mac, seen);
            }
        };
    }

    private static boolean holds(Mac mac, LeaseObservation seen) {
        boolean bare = seen.getRunsLeftOut() && seen.getVmsCount() == 0;
        ByteString due = code(mac, bare ? withoutRuns(seen) : withRuns(seen));
        ByteString borne =
                bare ? seen.getSeal().getWithoutRuns() : seen.getSeal().getWithRuns();
        return MessageDigest.isEqual(due.toByteArray(), borne.toByteArray());
    }

    private static ByteString code(Mac mac, StringBuilder text) {
        return ByteString.copyFrom(mac.doFinal(text.toString().getBytes(StandardCharsets.UTF_8)), 0, CODE_BYTES);
    }

    private static Mac mac(SlotKey key) {
        try {
            Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(new SecretKeySpec(key.getSecret().toByteArray(), ALGORITHM));
            return mac;
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException(ALGORITHM + " is missing in this Java runtime", impossible);
        }
    }
}
