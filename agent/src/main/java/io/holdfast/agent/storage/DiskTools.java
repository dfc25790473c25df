package io.holdfast.agent.storage;

import io.holdfast.agent.encryption.Encryption;
import io.holdfast.agent.qemu.Image;
import io.holdfast.agent.system.MemoryFolders;
import io.holdfast.agent.system.MultipathDevice;
import io.holdfast.agent.system.Program;
import io.holdfast.protocol.agent.DiskContent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs qemu-img and other short tools on disks, under a time limit and with the logins that they need. */
public final class DiskTools {
    private static final Logger LOG = LoggerFactory.getLogger(DiskTools.class);
    private static final long LIMIT_SECONDS = 10;
    /** Work that grows with a disk has no time limit. It is given up when it stands still for so long. */
    private static final Duration STANDSTILL = Duration.ofMinutes(10);

    private static final int SECTOR = 512;
    private static final Pattern REQUIRED = Pattern.compile("(?m)^required size: ([0-9]+)$");
    private static final Pattern FORMAT = Pattern.compile("(?m)^file format: (\\S+)$");
    private static final Pattern SIZE = Pattern.compile("(?m)^virtual size: .*\\((\\d+) bytes\\)$");
    private static final Pattern OTHER_FILE = Pattern.compile("(?m)^(?:backing file|\\s+data file): (.+)$");

    private DiskTools() {}

    /** Runs a tool, and gives what it says. Throws that when it fails. */
    public static String run(List<String> command) throws IOException, InterruptedException {
        return run(command, LIMIT_SECONDS);
    }

    /** The same with another time limit. */
    public static String run(List<String> command, long limitSeconds) throws IOException, InterruptedException {
        return run(command, limitSeconds, UnknownDriver.NONE);
    }

    /** The same with the login of a datastore. */
    public static String run(List<String> command, long limitSeconds, StorageDriver driver)
            throws IOException, InterruptedException {
        try {
            Program.Ended ended = withLogins(Program.of(command), List.of(driver))
                    .untranslated()
                    .capture(tool -> Program.await(tool, limitSeconds));
            if (ended.failed()) {
                throw new IOException(ended.said().strip());
            }
            return ended.said().strip();
        } catch (Program.TooLate e) {
            throw new NoAnswerException(limitSeconds, e);
        }
    }

    private static final class NoAnswerException extends IOException {
        NoAnswerException(long limitSeconds, Throwable cause) {
            super("the storage doesn't answer within " + limitSeconds + " s", cause);
        }
    }

    /** Runs short tools that change nothing. */
    public interface Query<T> {
        T ask() throws IOException, InterruptedException;
    }

    /**
     * Repeats a query while the storage does not answer it, for as long as {@link #work} would wait. The last step of a
     * long copy must outlast the same pauses as the copy, such as the 90 s for which a restarted NFS server gives no
     * lock.
     */
    public static <T> T patiently(Query<T> query) throws IOException, InterruptedException {
        return patiently(query, STANDSTILL);
    }

    static <T> T patiently(Query<T> query, Duration patience) throws IOException, InterruptedException {
        long begun = System.nanoTime();
        while (true) {
            try {
                return query.ask();
            } catch (NoAnswerException silent) {
                if (System.nanoTime() - begun >= patience.toNanos()) {
                    throw new IOException("the storage has not answered for " + patience.toSeconds() + " s", silent);
                }
            }
        }
    }

    /** Runs a tool whose work grows with the disk, for as long as it gets on. */
    public static String work(List<String> command, StorageDriver driver) throws IOException, InterruptedException {
        return work(command, driver, STANDSTILL);
    }

    static String work(List<String> command, StorageDriver driver, Duration standstill)
            throws IOException, InterruptedException {
        Program.Ended ended = withLogins(Program.of(command), List.of(driver))
                .untranslated()
                .capture(tool -> follow(tool, standstill));
        if (ended.failed()) {
            throw new IOException(ended.said().strip());
        }
        return ended.said().strip();
    }

    private static void follow(Process tool, Duration standstill) throws IOException, InterruptedException {
        try {
            for (String before = done(tool); !tool.waitFor(standstill); ) {
                String now = done(tool);
                if (now.equals(before)) {
                    throw new IOException("the storage has not answered for " + standstill.toSeconds() + " s");
                }
                before = now;
            }
        } finally {
            tool.destroyForcibly();
        }
    }

    /** What a process has read and written. The kernel counts no socket there, so its time counts too. */
    private static String done(Process tool) {
        return MultipathDevice.attribute(Path.of("/proc/" + tool.pid() + "/io"))
                + tool.info().totalCpuDuration();
    }

    /** What a guest would see of an image, in bytes. */
    public static long virtualBytes(Image image) throws IOException, InterruptedException {
        return Long.parseLong(found(SIZE, work(List.of("qemu-img", "info", image.argument()), UnknownDriver.NONE)));
    }

    /** The same beside the guests that write to it. */
    public static long unlockedBytes(Image image, StorageDriver driver) throws IOException, InterruptedException {
        return Long.parseLong(found(
                SIZE, run(List.of("qemu-img", "info", "--force-share", image.argument()), LIMIT_SECONDS, driver)));
    }

    /**
     * Gives a tool of QEMU the keys of its images, and the logins of these datastores, of which at most one is an iSCSI
     * target.
     */
    public static Program withLogins(Program tool, List<StorageDriver> drivers) {
        // Options follow the tool's first argument, which for qemu-img is the command.
        int at = Math.max(0, Math.max(tool.indexOf("qemu-img"), tool.indexOf("qemu-nbd"))) + 2;
        Encryption.giveKeys(tool, at);
        Set<String> given = new HashSet<>();
        for (StorageDriver driver : drivers) {
            driver.login().filter(login -> given.add(login.toolId())).ifPresent(login -> login.giveTo(tool, at));
        }
        return tool;
    }

    /** What qemu-img has said. Throws that when it has failed. */
    public static String answer(Program.Ended qemuImg) throws IOException {
        String said = qemuImg.said();
        if (qemuImg.failed()) {
            throw new IOException("qemu-img: " + (said.isBlank() ? "it was killed" : said.strip()));
        }
        return said;
    }

    /** The bytes of a QCOW2 of this size and content; empty: unknown. A guest may be writing to the source. */
    public static OptionalLong measure(VolumeStore.Source source, long sizeBytes) throws InterruptedException {
        // A second login with this host's name could end that of the guest.
        if (!source.driver().abilities().secondLogin()) {
            return OptionalLong.empty();
        }
        String clusters = "cluster_size=" + Qcow2.clusterBytes(sizeBytes);
        List<String> command =
                source.between(List.of("qemu-img", "measure", "--force-share", "-O", "qcow2", "-o", clusters));
        try {
            Matcher said = REQUIRED.matcher(work(command, source.driver()));
            return said.find() ? OptionalLong.of(Long.parseLong(said.group(1))) : OptionalLong.empty();
        } catch (IOException e) {
            LOG.warn("the source of a copy can't be measured: {}", e.toString());
            return OptionalLong.empty();
        }
    }

    /** See {@link StorageDriver#content}. */
    static DiskContent content(String volume, Image node, boolean boots, StorageDriver driver)
            throws IOException, InterruptedException {
        String said = run(List.of("qemu-img", "info", node.probed().argument()), LIMIT_SECONDS, driver);
        String found = found(FORMAT, said);
        String format = Encryption.of(volume) && found.equals("luks") ? "raw" : found;
        DiskContent.Builder content = DiskContent.newBuilder()
                .setFormat(format)
                .setSizeBytes(Long.parseLong(found(SIZE, said)))
                .setOtherFile(found(OTHER_FILE, said));
        if (boots && content.getOtherFile().isEmpty()) {
            content.setBootRecord(bootRecord(Encryption.image(node.as(format), volume), driver));
        }
        return content.build();
    }

    private static String found(Pattern pattern, String text) {
        Matcher matcher = pattern.matcher(text);
        return matcher.find() ? matcher.group(1) : pattern == SIZE ? "0" : "";
    }

    public static boolean bootRecord(Image image, StorageDriver driver) throws IOException, InterruptedException {
        Path sector = Files.createTempFile(MemoryFolders.TEMPORARY, "holdfast-sector", "");
        try {
            run(
                    List.of(
                            "qemu-img",
                            "dd",
                            "-O",
                            "raw",
                            "bs=" + SECTOR,
                            "count=1",
                            "if=" + image.argument(),
                            "of=" + sector),
                    LIMIT_SECONDS,
                    driver);
            byte[] bytes = Files.readAllBytes(sector);
            return bytes.length >= SECTOR && bytes[SECTOR - 2] == 0x55 && bytes[SECTOR - 1] == (byte) 0xAA;
        } finally {
            Files.deleteIfExists(sector);
        }
    }
}
