package io.holdfast.protocol.file;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Which process a holder of the leadership row is. A manager writes it for the supervisor of its node.
 *
 * @param birth boot, pid namespace and start time: a pid alone is used again, and a disk may be a copy
 */
public record HolderNote(String holder, long pid, String birth) {
    /** Its name in the manager's folder. */
    public static final String FILE = "holder";

    private static final Pattern TEXT = Pattern.compile("(.+/.+)\n(\\d{1,10})\n(.+)\n");

    /** Counted from behind the name in /proc/PID/stat, which may hold blanks. */
    private static final int START_FIELD = 19;

    /** @throws NoSuchFileException there is no such process */
    public static HolderNote of(String holder, long pid) throws IOException {
        return new HolderNote(holder, pid, boot() + start(pid));
    }

    /** Empty when there is none, or a broken one. */
    public static Optional<HolderNote> read(Path file) throws IOException {
        return DurableFile.read(file)
                .map(bytes -> TEXT.matcher(new String(bytes, StandardCharsets.UTF_8)))
                .filter(Matcher::matches)
                .map(text -> new HolderNote(text.group(1), Long.parseLong(text.group(2)), text.group(3)));
    }

    public void write(Path file) throws IOException {
        DurableFile.replaceInMemory(file, (holder + "\n" + pid + "\n" + birth + "\n").getBytes(StandardCharsets.UTF_8));
    }

    /**
     * Whether the kernel shows this very process. A zombie counts, because its other threads may still run.
     *
     * @throws IOException it is unknown
     */
    public boolean exists() throws IOException {
        String boot = boot();
        try {
            return birth.equals(boot + start(pid));
        } catch (NoSuchFileException gone) {
            return false;
        }
    }

    /** What stands in the row for this holder after its end. It still names the node, for the history. */
    public String endedHolder() {
        return holder.substring(0, holder.lastIndexOf('/')) + "/ended";
    }

    private static String boot() throws IOException {
        return Files.readString(Path.of("/proc/sys/kernel/random/boot_id")).strip() + " "
                + Files.readSymbolicLink(Path.of("/proc/self/ns/pid")) + " ";
    }

    private static String start(long pid) throws IOException {
        String stat = Files.readString(Path.of("/proc/" + pid + "/stat"), StandardCharsets.ISO_8859_1);
        return stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1)[START_FIELD];
    }
}
