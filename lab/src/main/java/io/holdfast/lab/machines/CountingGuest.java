package io.holdfast.lab.machines;

import io.holdfast.lab.system.LabException;
import io.holdfast.lab.system.Shell;
import io.holdfast.lab.system.Waiting;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/**
 * A guest of one sector, for hosts that are emulated themselves. It reads the count in its second sector once, and then
 * writes the next one nine times a second. The lab reads that sector in the storage server's own file. A count that
 * falls shows a lost write, or a second writer.
 *
 * <p>The third sector orders it to fill so many clusters of its disk: it copies the second sector to the start of each.
 */
public final class CountingGuest {
    public static final int DISK_BYTES = 64 << 20;

    private static final int SECTOR = 512;
    private static final int CLUSTER = 64 << 10;
    private static final long MARK = 0x48_46_43_4f_55_4e_54_21L;
    private static final long LIMIT_MILLIS = 180_000;
    private static final int FILLED_AT = 12;
    private static final String CODE = "31c08ed88ec08ed0bc007cfb" // ds = es = ss = 0; sp = 0x7c00; sti
            + "b442e83900" // ah = read; call count
            + "66ff060880" // next: inc dword [0x8008]
            + "b443e82f00" // ah = write; call count
            + "b442bb0200bf0082e82b00" // ah = read; ebx = 2; di = 0x8200; call disk
            + "668b1e0c80663b1e00827314" // ebx = [0x800c]; if ebx >= [0x8200] goto rest
            + "4366c1e307b443bf0080e81200" // ebx = (ebx + 1) * 128; ah = write; di = 0x8000; call disk
            + "66ff060c80ebcb" // inc dword [0x800c]; jmp next
            + "f4f4ebc7" // rest: hlt; hlt; jmp next
            + "6631db43bf0080" // count: ebx = 1; di = 0x8000
            + "666a0066531e576a016a1089e6" // disk: push a packet for one sector, number ebx, at di; si = sp
            + "b000b280cd1383c410c3"; // al = 0; dl = 0x80; int 0x13; drop the packet; ret

    /** What a system reads before it writes. */
    public static final int BOOT_MEBIBYTES = 128;

    private static final String BOOT = "31c08ed88ed0bc007cfb66bb00080000" // ds = ss = 0; sp = 0x7c00; sti; ebx = 2048
            + "666a0066536800106a006a406a1089e6" // more: push a packet for 64 sectors, number ebx, at 0x10000; si = sp
            + "b442b280cd1383c410" // ah = read; dl = 0x80; int 0x13; drop the packet
            + "6683c3406681fb0008040072da"; // ebx += 64; if ebx < 2048 + 128 MiB goto more

    private final Path lun;
    private final long offset;
    private final AtomicInteger falls = new AtomicInteger();

    private CountingGuest(Path lun, long offset) {
        this.lun = lun;
        this.offset = offset;
    }

    /** Makes its disk in this folder, as a QCOW2. */
    public static Path disk(Path folder) throws IOException {
        return disk(folder, 0, "");
    }

    /** The same for a guest that fills so many clusters at once, and writes this marker into each. */
    public static Path disk(Path folder, int clusters, String marker) throws IOException {
        ByteBuffer first = ByteBuffer.wrap(firstCluster(CODE))
                .order(ByteOrder.LITTLE_ENDIAN)
                .put(SECTOR + FILLED_AT + Integer.BYTES, marker.getBytes(StandardCharsets.US_ASCII))
                .putInt(2 * SECTOR, clusters);
        Path raw = Files.write(folder.resolve("counter.raw"), first.array());
        Path disk = folder.resolve("counter.qcow2");
        Shell.run("qemu-img", "convert", "-f", "raw", "-O", "qcow2", raw.toString(), disk.toString());
        Shell.run("qemu-img", "resize", "-q", disk.toString(), String.valueOf(DISK_BYTES));
        return disk;
    }

    /** The same guest as a raw image of 1 MiB. */
    public static byte[] rawImage() {
        return Arrays.copyOf(firstCluster(CODE), 1 << 20);
    }

    /** The beginning of a disk whose guest first reads {@link #BOOT_MEBIBYTES}, in pieces of 32 KiB. */
    public static byte[] afterBoot() {
        return firstCluster(BOOT + CODE);
    }

    private static byte[] firstCluster(String code) {
        return ByteBuffer.allocate(CLUSTER)
                .order(ByteOrder.LITTLE_ENDIAN)
                .put(HexFormat.of().parseHex(code))
                .putShort(SECTOR - 2, (short) 0xaa55)
                .putLong(SECTOR, MARK)
                .array();
    }

    /** The count in a raw disk. @throws LabException a cluster that the guest had filled by then is lost */
    public static int countIn(Path raw) {
        ByteBuffer counts = read(raw, SECTOR);
        for (int before = 0; before < counts.getInt(FILLED_AT); before++) {
            ByteBuffer copy = read(raw, (before + 1L) * CLUSTER);
            if (copy.getLong(0) != MARK || copy.getInt(FILLED_AT) != before) {
                throw new LabException("the write to cluster " + (before + 1) + " is lost in " + raw);
            }
        }
        return counts.getInt(Long.BYTES);
    }

    /** Waits until a count on this LUN moves. Copies and snapshots have counts too, which stand still. */
    public static CountingGuest writingTo(Path lun, CountingGuest... known) {
        List<Long> taken = Stream.of(known).map(guest -> guest.offset).toList();
        Map<Long, Integer> first = new HashMap<>();
        for (long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(LIMIT_MILLIS);
                System.nanoTime() < end;
                Waiting.pause(500)) {
            for (long at = SECTOR; at < lun.toFile().length(); at += CLUSTER) {
                ByteBuffer sector = read(lun, at);
                int count = sector.getInt(Long.BYTES);
                if (sector.getLong(0) == MARK
                        && !taken.contains(at)
                        && first.computeIfAbsent(at, _ -> count) != count) {
                    return new CountingGuest(lun, at);
                }
            }
        }
        throw new LabException("the guest does not write to " + lun);
    }

    public int count() {
        return read(lun, offset).getInt(Long.BYTES);
    }

    /** How many clusters of 64 KiB it has filled. */
    public int filled() {
        return read(lun, offset).getInt(FILLED_AT);
    }

    /** Orders it to fill so many clusters more, as far as its disk goes. Gives how many it will have filled then. */
    public int fill(int more) {
        int all = Math.min(filled() + more, DISK_BYTES / CLUSTER - 1);
        try (FileChannel channel = FileChannel.open(lun, StandardOpenOption.WRITE)) {
            ByteBuffer order = ByteBuffer.allocate(Integer.BYTES).order(ByteOrder.LITTLE_ENDIAN);
            channel.write(order.putInt(0, all), offset + SECTOR);
            return all;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** How often the count has fallen in {@link #longestPause}, or since {@link #watch}. */
    public int falls() {
        return falls.get();
    }

    /** Looks for falls of the count from now until the lab ends. */
    public void watch() {
        Thread.ofPlatform().daemon().name("count").start(() -> {
            for (int before = count(); true; Waiting.pause(10)) {
                int now = count();
                falls.addAndGet(now < before ? 1 : 0);
                before = now;
            }
        });
    }

    /** The longest time without a write, in milliseconds: during the action, and until the first write after it. */
    public long longestPause(Runnable action) {
        CompletableFuture<Void> work = CompletableFuture.runAsync(action, Thread::startVirtualThread);
        long last = System.nanoTime();
        long longest = 0;
        int count = count();
        for (boolean over = false; !over && !work.isCompletedExceptionally(); Waiting.pause(10)) {
            boolean done = work.isDone();
            longest = Math.max(longest, TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - last));
            int now = count();
            if (now != count) {
                falls.addAndGet(now < count ? 1 : 0);
                count = now;
                last = System.nanoTime();
                over = done;
            } else if (longest > LIMIT_MILLIS) {
                throw new LabException("the guest writes no more");
            }
        }
        work.join();
        return longest;
    }

    private static ByteBuffer read(Path file, long at) {
        ByteBuffer bytes = ByteBuffer.allocate(2 * Long.BYTES).order(ByteOrder.LITTLE_ENDIAN);
        try (FileChannel channel = FileChannel.open(file)) {
            channel.read(bytes, at);
            return bytes;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
