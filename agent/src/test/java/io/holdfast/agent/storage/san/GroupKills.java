package io.holdfast.agent.storage.san;

import io.holdfast.agent.lease.DatastoreLease;
import io.holdfast.agent.lease.FileLeaseArea;
import io.holdfast.agent.lease.LeaseArea;
import io.holdfast.protocol.lease.GroupClaim;
import io.holdfast.protocol.lease.HostSlot;
import io.holdfast.protocol.lease.LeaseAreaLayout;
import io.holdfast.protocol.lease.PlaneView;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Two hosts change one real volume group, and one of them dies in the middle. LVM, the claims and the device (a loop
 * device) are real. The leases are played, with short times: a living host renews whenever somebody looks, so the
 * machine's speed decides nothing. {@code lab bench storage} starts this file from its source, hence no test library.
 */
public final class GroupKills implements AutoCloseable {
    private static final long EXTENT = 4L << 20;
    private static final int EXPIRY_MILLIS = 100;
    private static final int MOST_VOLUMES = 12;

    private final Path file;
    private final Path device;
    private final FileLeaseArea area;
    private final List<Host> hosts;
    private final Random random;
    private Map<String, Long> volumes = new TreeMap<>();
    private volatile long commandNanos = 50_000_000;
    private int names;
    /** Two LVM processes have lived at once. */
    private volatile boolean overlapped;

    /** A blank LUN in this folder. */
    GroupKills(Path folder, long seed) throws IOException {
        file = Files.createTempFile(folder, "lun", "");
        try (RandomAccessFile lun = new RandomAccessFile(file.toFile(), "rw")) {
            lun.setLength(8L << 30);
        }
        Process losetup = new ProcessBuilder("losetup", "--find", "--show", file.toString())
                .redirectErrorStream(true)
                .start();
        String said = new String(losetup.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
        if (losetup.onExit().join().exitValue() != 0) {
            throw new IOException(said);
        }
        device = Path.of(said);
        area = new FileLeaseArea("the LUN", () -> device, FileLeaseArea.SAN_OFFSET);
        hosts = List.of(new Host(0), new Host(1));
        random = new Random(seed);
    }

    /** {@code KILLS SEED}: prints for each how long the other host's change took, and what became of the dead one's. */
    public static void main(String[] arguments) throws IOException {
        long seed = Long.parseLong(arguments[1]);
        try (GroupKills group = new GroupKills(Path.of("/var/tmp"), seed)) {
            if (group.host(0).lvm.layOut().isPresent()) {
                throw new IOException("the LUN is not blank");
            }
            for (int kill = 0; kill < Integer.parseInt(arguments[0]); kill++) {
                System.out.println(group.kill());
            }
        }
    }

    Host host(int slot) {
        return hosts.get(slot);
    }

    Path device() {
        return device;
    }

    /** One host, with an agent that starts anew at each boot. */
    final class Host implements GroupLock.Host {
        private final int slot;
        volatile Lvm lvm;
        volatile boolean watchdog = true;
        volatile boolean known = true;
        volatile long lockedOutGeneration;
        volatile long trustNanos = Long.MAX_VALUE;
        volatile CompletableFuture<Process> began = new CompletableFuture<>();
        private volatile @Nullable Process process;
        private volatile boolean alive = true;
        private volatile long generation = 1;
        private long sequence;

        Host(int slot) {
            this.slot = slot;
            lvm = new Lvm("holdfast.kills", () -> device, new GroupLock(this));
        }

        void die() {
            synchronized (area) {
                alive = false;
                Process last = process;
                if (last != null) {
                    last.toHandle().destroyForcibly();
                    var unused = last.onExit().join();
                }
            }
        }

        /** Grants have carried its generation through the silence. */
        void renewAgain() {
            alive = true;
        }

        void boot() {
            synchronized (area) {
                generation++;
                lvm = new Lvm("holdfast.kills", () -> device, new GroupLock(this));
                alive = true;
            }
        }

        @Override
        public int slot() {
            return slot;
        }

        @Override
        public @Nullable GroupClaim claim() {
            return alive ? new GroupClaim("host" + slot, generation, EXPIRY_MILLIS, watchdog) : null;
        }

        @Override
        public long expiryNanos() {
            return TimeUnit.MILLISECONDS.toNanos(EXPIRY_MILLIS);
        }

        @Override
        public long trustNanos() {
            return trustNanos;
        }

        @Override
        public long inFlightNanos() {
            return 1_000_000;
        }

        @Override
        public boolean knows(String hostId) {
            return hosts.stream().anyMatch(host -> hostId.equals("host" + host.slot) && host.known);
        }

        @Override
        public boolean isLockedOut(int other, long of) {
            return hosts.get(other).lockedOutGeneration == of;
        }

        @Override
        public void guard(Process started) {
            process = started;
            overlapped |= hosts.get(1 - slot).guardsAny();
            began.complete(started);
        }

        @Override
        public boolean guardsAny() {
            Process last = process;
            return last != null && last.isAlive();
        }

        @Override
        public <T> T use(DatastoreLease.Use<T> use) throws IOException {
            synchronized (area) {
                if (!alive) {
                    throw new IOException("the host is dead");
                }
                for (Host host : hosts) {
                    host.renew();
                }
                return use.with(area);
            }
        }

        private void renew() throws IOException {
            if (alive) {
                HostSlot lease = new HostSlot(
                        "host" + slot, generation, ++sequence, PlaneView.OK, PlaneView.OK, 0, true, List.of());
                area.write(LeaseAreaLayout.slotOffset(slot), lease.encode(), LeaseArea.Durability.ACKNOWLEDGED);
            }
        }
    }

    interface Change {
        void make() throws IOException;
    }

    /** Completes with true when the change has succeeded. */
    static CompletableFuture<Boolean> begin(Lvm lvm, String volume) {
        return begin(() -> lvm.create(volume, EXTENT));
    }

    static CompletableFuture<Boolean> begin(Change change) {
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        change.make();
                        return true;
                    } catch (IOException e) {
                        return false;
                    }
                },
                work -> Thread.ofPlatform().daemon().start(work));
    }

    /** One death. Throws unless the metadata is whole, with the survivor's change and all or nothing of the other. */
    String kill() throws IOException {
        Host victim = hosts.get(random.nextInt(2));
        Host survivor = hosts.get(1 - victim.slot);
        Map<String, Long> made = new TreeMap<>(volumes);
        Change doomed = change(victim.lvm, made);
        victim.began = new CompletableFuture<>();
        survivor.began = new CompletableFuture<>();
        CompletableFuture<Boolean> dying = begin(doomed);
        Process process = victim.began.orTimeout(1, TimeUnit.MINUTES).join();

        String own = "v." + names++;
        long begun = System.nanoTime();
        CompletableFuture<Boolean> living = begin(survivor.lvm, own);
        var timed = survivor.began.thenAccept(started -> {
            long start = System.nanoTime();
            var unused = started.onExit().thenRun(() -> commandNanos = System.nanoTime() - start);
        });
        // An instant after the command's end is no death in the middle, and is not counted.
        LockSupport.parkNanos(random.nextLong(commandNanos));
        victim.die();
        boolean killed = process.exitValue() != 0;
        boolean acknowledged = dying.join();
        boolean staysDead = random.nextBoolean();
        if (!staysDead) {
            victim.boot();
        }
        require(living.join(), "the survivor's change has failed");
        long millis = (System.nanoTime() - begun) / 1_000_000;
        timed.join();
        if (staysDead) {
            victim.boot();
        }

        survivor.lvm.check();
        Map<String, Long> found = survivor.lvm.sizes();
        Map<String, Long> others = new TreeMap<>(found);
        require(!overlapped, "two hosts have run LVM at once");
        require(others.remove(own) != null, "the survivor's volume is lost");
        boolean landed = others.equals(made);
        require(landed || (!acknowledged && others.equals(volumes)), volumes + " has become " + others);
        volumes = found;
        return killed ? millis + (landed ? " made" : " not-made") : kill();
    }

    /** A change of any kind, which is also applied to {@code after}. */
    private Change change(Lvm lvm, Map<String, Long> after) {
        String fresh = "v." + names++;
        int kind = after.isEmpty() ? 0 : random.nextInt(after.size() > MOST_VOLUMES ? 6 : 4);
        if (kind == 0) {
            after.put(fresh, EXTENT);
            return () -> lvm.create(fresh, EXTENT);
        }
        String old = List.copyOf(after.keySet()).get(random.nextInt(after.size()));
        long size = after.getOrDefault(old, 0L);
        if (kind == 1) {
            after.put(old, size + EXTENT);
            return () -> lvm.extend(old, size + EXTENT);
        }
        after.remove(old);
        if (kind == 2) {
            after.put(fresh, size);
            return () -> lvm.rename(old, fresh);
        }
        return () -> lvm.remove(old);
    }

    private static void require(boolean holds, String otherwise) throws IOException {
        if (!holds) {
            throw new IOException(otherwise);
        }
    }

    @Override
    public void close() throws IOException {
        area.close();
        var unused = new ProcessBuilder("losetup", "--detach", device.toString())
                .start()
                .onExit()
                .join();
        Files.delete(file);
    }
}
