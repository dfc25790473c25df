package io.holdfast.agent.uefi;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * The variables in a flash image of OVMF: a firmware volume that begins with EDK II's store of authenticated variables
 * (VariableFormat.h). The guest writes it, so no length in it is believed.
 */
final class UefiVariables {
    private static final UUID AUTHENTICATED = UUID.fromString("aaf32c78-947b-439a-a180-2e144ec37792");
    private static final int VOLUME_HEADER_LENGTH_AT = 48;
    private static final int STORE_SIZE_AT = 16;
    private static final int STORE_HEADER_BYTES = 28;

    private static final short START = 0x55aa;
    private static final int STATE_AT = 2;
    private static final int NAME_SIZE_AT = 36;
    private static final int DATA_SIZE_AT = 40;
    private static final int VENDOR_AT = 44;
    private static final int HEADER_BYTES = 60;
    private static final byte ADDED = 0x3f;
    /** It counts until its successor has been added. */
    private static final byte BEING_REPLACED = 0x3e;

    record Name(UUID vendor, String text) {}

    private final byte[] image;
    private final int first;
    private final int end;
    /** Each that counts, with its header and name. */
    private final Map<Name, byte[]> records = new LinkedHashMap<>();

    /** @throws IOException it is no such image, or a damaged one */
    UefiVariables(byte[] image) throws IOException {
        this.image = image;
        ByteBuffer in = little(image);
        try {
            int store = Short.toUnsignedInt(in.getShort(VOLUME_HEADER_LENGTH_AT));
            first = aligned(store + STORE_HEADER_BYTES);
            end = Math.addExact(store, in.getInt(store + STORE_SIZE_AT));
            if (!guid(in, store).equals(AUTHENTICATED) || end < first || end > image.length) {
                throw new IOException("these are no variables of OVMF");
            }
            int at = first;
            while (at + HEADER_BYTES <= end && in.getShort(at) == START) {
                at = aligned(read(in, at));
            }
        } catch (IndexOutOfBoundsException | ArithmeticException e) {
            throw new IOException("the UEFI variables are damaged", e);
        }
    }

    /** Gives the end of the record. */
    private int read(ByteBuffer in, int at) throws IOException {
        int nameBytes = in.getInt(at + NAME_SIZE_AT);
        int dataBytes = in.getInt(at + DATA_SIZE_AT);
        if (nameBytes < 0 || dataBytes < 0 || (long) at + HEADER_BYTES + nameBytes + dataBytes > end) {
            throw new IOException("a UEFI variable is only half written");
        }
        int next = at + HEADER_BYTES + nameBytes + dataBytes;
        // Byte by byte: names that are no valid UTF-16 must not become one.
        Name name = new Name(
                guid(in, at + VENDOR_AT), new String(image, at + HEADER_BYTES, nameBytes, StandardCharsets.ISO_8859_1));
        byte state = in.get(at + STATE_AT);
        if (state == ADDED || (state == BEING_REPLACED && !records.containsKey(name))) {
            byte[] record = Arrays.copyOfRange(image, at, next);
            record[STATE_AT] = ADDED;
            records.put(name, record);
        }
        return next;
    }

    static Name name(String vendor, String text) {
        byte[] stored = (text + "\0").getBytes(StandardCharsets.UTF_16LE);
        return new Name(UUID.fromString(vendor), new String(stored, StandardCharsets.ISO_8859_1));
    }

    Optional<byte[]> get(Name name) {
        return Optional.ofNullable(records.get(name))
                .map(record ->
                        Arrays.copyOfRange(record, HEADER_BYTES + name.text().length(), record.length));
    }

    /** Adds to a variable that exists. Its time stays, so a signed update that was valid before still is. */
    void append(Name name, byte[] more) {
        records.computeIfPresent(name, (_, record) -> {
            ByteBuffer longer =
                    little(new byte[record.length + more.length]).put(record).put(more);
            return longer.putInt(DATA_SIZE_AT, longer.getInt(DATA_SIZE_AT) + more.length)
                    .array();
        });
    }

    /** The image with these variables, and without the deleted ones. */
    byte[] image() throws IOException {
        byte[] out = image.clone();
        Arrays.fill(out, first, end, (byte) 0xff);
        int at = first;
        for (byte[] record : records.values()) {
            if (record.length > end - at) {
                throw new IOException("the store of UEFI variables is full");
            }
            System.arraycopy(record, 0, out, at, record.length);
            at = aligned(at + record.length);
        }
        return out;
    }

    static ByteBuffer little(byte[] bytes) {
        return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    }

    /** UEFI stores the first three fields of a GUID with their lowest byte first. */
    static UUID guid(ByteBuffer in, int at) {
        long high = (long) in.getInt(at) << 32
                | (long) Short.toUnsignedInt(in.getShort(at + 4)) << 16
                | Short.toUnsignedInt(in.getShort(at + 6));
        return new UUID(high, Long.reverseBytes(in.getLong(at + 8)));
    }

    static void putGuid(ByteBuffer out, UUID guid) {
        long high = guid.getMostSignificantBits();
        out.putInt((int) (high >>> 32)).putShort((short) (high >>> 16)).putShort((short) high);
        out.putLong(Long.reverseBytes(guid.getLeastSignificantBits()));
    }

    private static int aligned(int at) {
        return (at + 3) & ~3;
    }
}
