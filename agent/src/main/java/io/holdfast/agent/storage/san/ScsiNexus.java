package io.holdfast.agent.storage.san;

import io.holdfast.agent.lease.FileLeaseArea;
import io.holdfast.agent.storage.iscsi.IscsiSession;
import io.holdfast.agent.system.MultipathDevice;
import io.holdfast.agent.system.ScsiDevice;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A real path. The commands are those of SPC-3 (6.10 to 6.12) and SBC-3.
 *
 * @param disk its folder in /sys
 */
record ScsiNexus(ScsiDevice device, Path disk) implements Nexus {
    private static final int SECTOR = 512;
    private static final byte READ_10 = 0x28;
    private static final byte WRITE_10 = 0x2a;
    private static final byte FORCE_UNIT_ACCESS = 0x08;

    private static final byte MODE_SENSE_10 = 0x5a;
    private static final int MODE_HEADER_BYTES = 8;
    private static final short MODE_BYTES = 255;
    private static final byte CONTROL_PAGE = 0x0a;
    /** The bit TAS, in the sixth byte of the control page. */
    private static final int TASK_ABORTED_STATUS = 0x40;

    private static final byte RESERVE_IN = 0x5e;
    private static final int READ_KEYS = 0;
    private static final int READ_RESERVATION = 1;
    private static final int REPORT_CAPABILITIES = 2;
    /** Room for eight paths of each of 250 hosts. */
    private static final int KEYS_BYTES = 16 << 10;

    private static final byte RESERVE_OUT = 0x5f;
    private static final int RESERVE = 1;
    private static final int PREEMPT = 4;
    private static final int PREEMPT_AND_ABORT = 5;
    private static final int REGISTER_AND_IGNORE = 6;
    private static final int PARAMETER_BYTES = 24;

    /** Work with the paths to one LUN. */
    interface Use<T> {
        T with(List<? extends Nexus> paths) throws IOException;
    }

    /** Opens each path of the LUN's multipath device that can be opened, also those that multipathd has failed. */
    static <T> T use(String wwid, Use<T> use) throws IOException {
        Path members = Path.of("/sys/block")
                .resolve(MultipathDevice.of(wwid).getFileName())
                .resolve("slaves");
        List<ScsiNexus> paths = new ArrayList<>();
        try (Stream<Path> listed = Files.list(members)) {
            for (Path member : listed.sorted().toList()) {
                open(member, paths);
            }
            return use.with(paths);
        } finally {
            paths.forEach(path -> path.device.close());
        }
    }

    private static void open(Path member, List<ScsiNexus> paths) {
        ScsiDevice device;
        try {
            device = new ScsiDevice(Path.of("/dev").resolve(member.getFileName()));
        } catch (IOException dead) {
            return;
        }
        // Until it was open, its name could have gone to another disk.
        if (Files.exists(member)) {
            paths.add(new ScsiNexus(device, member));
        } else {
            device.close();
        }
    }

    @Override
    public Abilities abilities() throws IOException {
        ByteBuffer answer = in(REPORT_CAPABILITIES, 8);
        boolean typesListed = (answer.get(3) & 0x80) != 0;
        return new Abilities(!typesListed || (answer.get(4) & 0x20) != 0, (answer.get(2) & 1) != 0);
    }

    @Override
    public Keys keys() throws IOException {
        ByteBuffer answer = in(READ_KEYS, KEYS_BYTES);
        int counter = answer.getInt();
        int length = answer.getInt();
        if (length < 0 || length > answer.remaining()) {
            throw new IOException("the LUN has more registrations than can be read");
        }
        Set<Long> keys = new HashSet<>();
        for (int n = 0; n < length / Long.BYTES; n++) {
            keys.add(answer.getLong());
        }
        return new Keys(counter, keys);
    }

    @Override
    public Held reservation() throws IOException {
        ByteBuffer answer = in(READ_RESERVATION, 24);
        return answer.getInt(4) == 0 ? Held.NONE : new Held(answer.get(21) & 0x0f, answer.getLong(8));
    }

    @Override
    public void register(long key, boolean durable) throws IOException {
        out(REGISTER_AND_IGNORE, UNRESERVED, 0, key, durable);
    }

    @Override
    public void reserve(long key) throws IOException {
        out(RESERVE, REGISTRANTS_ONLY, key, 0, false);
    }

    @Override
    public void preempt(long key, long victim, boolean abort) throws IOException {
        out(abort ? PREEMPT_AND_ABORT : PREEMPT, REGISTRANTS_ONLY, key, victim, false);
    }

    @Override
    public boolean tellsOfAborts() throws IOException {
        ByteBuffer command = ByteBuffer.allocate(10).put(MODE_SENSE_10).put(2, CONTROL_PAGE);
        ByteBuffer answer =
                ByteBuffer.wrap(device.fetch(command.putShort(7, MODE_BYTES).array(), MODE_BYTES));
        int page = MODE_HEADER_BYTES + answer.getChar(6);
        return page + 5 < MODE_BYTES
                && (answer.get(page) & 0x3f) == CONTROL_PAGE
                && (answer.get(page + 5) & TASK_ABORTED_STATUS) != 0;
    }

    @Override
    public void prepareReset() throws IOException {
        logIn().close();
    }

    /** By a session of its own: the kernel would stop all I/O of the path until the array has answered. */
    @Override
    public void reset() throws IOException {
        try (IscsiSession session = logIn()) {
            session.resetUnit();
        }
    }

    private IscsiSession logIn() throws IOException {
        return IscsiLogin.of(disk.resolve("device").toRealPath(), Path.of("/sys/class"))
                .open();
    }

    @Override
    public byte[] read(long offset) throws IOException {
        return device.fetch(transfer(READ_10, (byte) 0, offset), SECTOR);
    }

    @Override
    public void write(long offset, byte[] sector) throws IOException {
        try {
            device.send(transfer(WRITE_10, FORCE_UNIT_ACCESS, offset), sector);
        } catch (ScsiDevice.Refused refused) {
            if (refused.conflict()) {
                throw refused;
            }
            // A LUN without a write cache need not know the flag.
            device.send(transfer(WRITE_10, (byte) 0, offset), sector);
        }
    }

    private static byte[] transfer(byte code, byte flags, long offset) {
        return ByteBuffer.allocate(10)
                .put(code)
                .put(flags)
                .putInt(Math.toIntExact((FileLeaseArea.SAN_OFFSET + offset) / SECTOR))
                .putShort(7, (short) 1)
                .array();
    }

    private ByteBuffer in(int action, int length) throws IOException {
        ByteBuffer command = ByteBuffer.allocate(10).put(RESERVE_IN).put((byte) action);
        return ByteBuffer.wrap(device.fetch(command.putShort(7, (short) length).array(), length));
    }

    private void out(int action, int type, long key, long other, boolean durable) throws IOException {
        ByteBuffer command =
                ByteBuffer.allocate(10).put(RESERVE_OUT).put((byte) action).put((byte) type);
        ByteBuffer parameters =
                ByteBuffer.allocate(PARAMETER_BYTES).putLong(key).putLong(other);
        device.send(
                command.putInt(5, PARAMETER_BYTES).array(),
                parameters.put(20, (byte) (durable ? 1 : 0)).array());
    }
}
