package io.holdfast.agent.storage.san;

import io.holdfast.agent.storage.drivers.Drivers;
import io.holdfast.agent.system.MultipathDevice;
import io.holdfast.protocol.agent.Datastore;
import io.holdfast.protocol.agent.Disk;
import io.holdfast.protocol.agent.SanLun;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The two halves of {@code lab bench sizes --cases san-start-many}, which compiles this file, hence no test library.
 * The volumes have grown in turns, 2 GiB at a time, so that no two pieces of one lie side by side.
 */
public final class SanStarts {
    private static final int VOLUMES = 1000;
    private static final int SEGMENTS = 12;
    private static final long EXTENTS = 512;
    private static final long EXTENT_SECTORS = 8192;
    private static final long FIRST_SECTOR = 33L << 11;
    private static final int DISKS = 40;
    /** As many as an agent has for starts. */
    private static final int WORKERS = 8;

    private static final Datastore SAN = Datastore.newBuilder()
            .setDatastoreId("many")
            .setSan(SanLun.newBuilder().setWwid("manylun01").setThin(true))
            .build();
    /** Nothing here changes the group under a claim. */
    private static final GroupLock.Host NO_LEASE = (GroupLock.Host) Proxy.newProxyInstance(
            SanStarts.class.getClassLoader(), new Class<?>[] {GroupLock.Host.class}, (_, method, _) -> {
                throw new UnsupportedOperationException(method.getName());
            });

    private SanStarts() {}

    /** {@code make DEVICE FILE} lets LVM write the group; {@code start TRIALS} needs the LUN's multipath device. */
    public static void main(String[] arguments) throws Exception {
        if (arguments[0].equals("make")) {
            make(Path.of(arguments[1]), Path.of(arguments[2]));
            return;
        }
        // It also loads the classes, as a running agent has.
        sameAsLvm();
        Tools.run(List.of("udevadm", "control", "--stop-exec-queue"));
        Path device = new VolumeGroups("machine", _ -> NO_LEASE).of(SAN).open(volume(VOLUMES - 1));
        System.out.println("while udev stands still " + VolumeGroup.deviceBytes(device));
        Tools.run(List.of("udevadm", "control", "--start-exec-queue"));
        Tools.run(List.of("dmsetup", "remove", "--retry", "holdfast.many-" + logical(VOLUMES - 1)));
        for (int trial = 1; trial <= Integer.parseInt(arguments[1]); trial++) {
            System.out.println("millis " + start(spread(trial)));
        }
        // Udev starts three programs for each device, and an emulated host is slow at that.
        Tools.run(List.of("udevadm", "control", "--exit"));
        Files.deleteIfExists(Path.of("/run/udev/control"));
        System.out.println("bare " + start(spread(0)));
    }

    private static List<Integer> spread(int first) {
        return IntStream.range(0, DISKS)
                .mapToObj(disk -> (first + disk * VOLUMES / DISKS) % VOLUMES)
                .toList();
    }

    /** What is written through the agent's device, also after it has grown while open, is read through LVM's. */
    private static void sameAsLvm() throws IOException {
        Datastore few = Datastore.newBuilder()
                .setDatastoreId("few")
                .setSan(SanLun.newBuilder().setWwid("fewlun01").setThin(true))
                .build();
        VolumeGroup group = new VolumeGroups("machine", _ -> NO_LEASE).of(few);
        Path lun = MultipathDevice.of("fewlun01");
        String name = String.valueOf(VolumeGroup.device(few, "disk").getFileName());
        if (group.layOut().isPresent()) {
            throw new IOException("the LUN is not blank");
        }
        change(lun, "lvcreate -an -Zn -L 4m -n " + name + " holdfast.few");
        change(lun, "lvcreate -an -Zn -L 4m -n between holdfast.few");
        byte[] data = new byte[12 << 20];
        new Random(1).nextBytes(data);
        Path device = group.open("disk");
        try (RandomAccessFile open = new RandomAccessFile(device.toFile(), "rw")) {
            open.write(data, 0, 4 << 20);
            change(lun, "lvextend -L 12m holdfast.few/" + name);
            group.catchUp();
            open.write(data, 4 << 20, 8 << 20);
            open.getFD().sync();
        }
        List<String> describe =
                List.of("sh", "-c", "dmsetup table $0; dmsetup info -c -o uuid,attr $0", "holdfast.few-" + name);
        String own = Tools.run(describe);
        Tools.run(List.of("dmsetup", "remove", "--retry", "holdfast.few-" + name));
        new Lvm("holdfast.few", () -> lun, new GroupLock(NO_LEASE)).activate(name);
        String ofLvm = Tools.run(describe);
        if (!own.equals(ofLvm) || !Arrays.equals(Files.readAllBytes(group.open("disk")), data)) {
            throw new IOException("LVM's device " + ofLvm + " or its content differs from the agent's " + own);
        }
    }

    private static void change(Path lun, String line) throws IOException {
        List<String> command =
                new ArrayList<>(List.of((line + " --nolocking --devices " + lun + " --config").split(" ")));
        command.add("global/system_id_source=\"lvmlocal\" local/system_id=\"holdfast\" global/activation=0"
                + " backup/backup=0 backup/archive=0 devices/hints=\"none\"");
        Tools.run(command);
    }

    private static String volume(int number) {
        return "disk-" + number + ".qcow2";
    }

    private static String logical(int number) {
        return String.valueOf(VolumeGroup.device(SAN, volume(number)).getFileName());
    }

    private static long firstExtent(int number, int segment) {
        return ((long) segment * VOLUMES + number) * EXTENTS;
    }

    private static void make(Path device, Path file) throws IOException {
        Lvm lvm = new Lvm("holdfast.many", () -> device, new GroupLock(NO_LEASE));
        if (lvm.layOut().isPresent()) {
            throw new IOException("the LUN is not blank");
        }
        lvm.read("vgcfgbackup --file " + file + " holdfast.many");
        StringBuilder text = new StringBuilder("logical_volumes {\n");
        for (int number = 0; number < VOLUMES; number++) {
            text.append(
                    "%s { id = \"%032d\" status = [\"READ\", \"WRITE\", \"VISIBLE\"] flags = [] segment_count = %d\n"
                            .formatted(logical(number), number, SEGMENTS));
            for (int segment = 0; segment < SEGMENTS; segment++) {
                text.append(("segment%d { start_extent = %d extent_count = %d type = \"striped\" stripe_count = 1"
                                + " stripes = [\"pv0\", %d] }\n")
                        .formatted(segment + 1, segment * EXTENTS, EXTENTS, firstExtent(number, segment)));
            }
            text.append("}\n");
        }
        String empty = Files.readString(file);
        Files.writeString(file, empty.substring(0, empty.lastIndexOf('}')) + text + "}\n}\n");
        change(device, "vgcfgrestore --yes --file " + file + " holdfast.many");
        long begun = System.nanoTime();
        lvm.read("lvs holdfast.many/" + logical(0));
        System.out.println("millis " + (System.nanoTime() - begun) / 1_000_000);
    }

    /** Each disk is a start of its own, and the metadata has not been read yet. Gives the time until all are active. */
    private static long start(List<Integer> numbers) throws Exception {
        Drivers drivers = new Drivers(new VolumeGroups("machine", _ -> NO_LEASE));
        List<Callable<Boolean>> starts = new ArrayList<>();
        for (int number : numbers) {
            Disk disk = Disk.newBuilder()
                    .setDatastoreId("many")
                    .setVolume(volume(number))
                    .build();
            starts.add(() -> {
                drivers.open(List.of(disk), Map.of("many", SAN));
                return true;
            });
        }
        long begun = System.nanoTime();
        try (ExecutorService workers = Executors.newFixedThreadPool(WORKERS)) {
            for (Future<Boolean> start : workers.invokeAll(starts)) {
                start.get();
            }
        }
        long millis = (System.nanoTime() - begun) / 1_000_000;
        verify(numbers);
        List<String> remove = new ArrayList<>(List.of("dmsetup", "remove", "--retry"));
        numbers.forEach(number -> remove.add("holdfast.many-" + logical(number)));
        Tools.run(remove);
        return millis;
    }

    /** The kernel maps each piece where {@link #make} has put it. */
    private static void verify(List<Integer> numbers) throws IOException {
        Set<String> table = Tools.run(List.of("dmsetup", "table"))
                .lines()
                .map(line -> line.replaceFirst(" linear \\S+", ""))
                .collect(Collectors.toSet());
        long sectors = EXTENTS * EXTENT_SECTORS;
        for (int number : numbers) {
            for (int segment = 0; segment < SEGMENTS; segment++) {
                String line = "holdfast.many-" + logical(number) + ": " + segment * sectors + " " + sectors + " "
                        + (FIRST_SECTOR + firstExtent(number, segment) * EXTENT_SECTORS);
                if (!table.contains(line)) {
                    throw new IOException("the kernel lacks " + line);
                }
            }
            if (VolumeGroup.deviceBytes(VolumeGroup.device(SAN, volume(number))) != SEGMENTS * sectors * 512) {
                throw new IOException(volume(number) + " has another size");
            }
        }
    }
}
