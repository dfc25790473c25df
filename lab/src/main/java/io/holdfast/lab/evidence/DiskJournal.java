package io.holdfast.lab.evidence;

import io.holdfast.lab.system.Clock;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The journal on one VM's volume, read from the storage server's side while the guests write it. Notes when the first
 * record of each boot appeared.
 */
public final class DiskJournal {

    public static final Pattern ACKNOWLEDGED = Pattern.compile("ACK ([0-9a-f-]{36}) (\\d+)[\\r\\n]");

    private final String vm;
    private final Path volume;
    private final long begin;
    private final Map<String, Boot> boots = new LinkedHashMap<>();
    private final Runnable fetch;
    private long next;
    private long longestPauseNanos;
    private long lastGrownNanos;

    /**
     * A boot of the guest.
     *
     * @param firstSeenNanos CLOCK_BOOTTIME when its first record was seen on the volume; at most one look late
     * @param lastSeenNanos CLOCK_BOOTTIME when its latest record was seen there
     */
    public record Boot(String id, long run, long firstSeenNanos, long lastSeenNanos) {}

    public DiskJournal(String vm, Path volume) {
        this(vm, volume, 0);
    }

    /** @param begin where the journal begins on the volume, in bytes */
    public DiskJournal(String vm, Path volume, long begin) {
        this(vm, volume, begin, () -> {});
    }

    /** @param fetch brings the file up to date, where that is only a copy of the volume */
    public DiskJournal(String vm, Path volume, long begin, Runnable fetch) {
        this.fetch = fetch;
        this.vm = vm;
        this.volume = volume;
        this.begin = begin;
    }

    /** The VM's name. */
    public String vm() {
        return vm;
    }

    /** Reads what has been appended since the last look. */
    public synchronized void look() {
        try (RandomAccessFile image = new RandomAccessFile(volume.toFile(), "r")) {
            byte[] sector = new byte[JournalRecord.BYTES];
            while (begin + (next + 1) * JournalRecord.BYTES <= image.length()) {
                image.seek(begin + next * JournalRecord.BYTES);
                image.readFully(sector);
                Optional<JournalRecord> record = JournalRecord.decode(sector);
                if (record.isEmpty()) {
                    return;
                }
                note(record.get());
                next++;
            }
        } catch (IOException e) {
            throw new UncheckedIOException("the volume " + volume + " can't be read", e);
        }
    }

    /** Like {@link #look}, but also sees what a copy of the volume still lacks. */
    public void refresh() {
        fetch.run();
        look();
    }

    /** The longest time between two records since the last call. It means nothing for a copy of the volume. */
    public synchronized long takeLongestPauseNanos() {
        long longest = longestPauseNanos;
        longestPauseNanos = 0;
        return longest;
    }

    private void note(JournalRecord record) {
        long now = Clock.bootNanos();
        longestPauseNanos = Math.max(longestPauseNanos, now - lastGrownNanos);
        lastGrownNanos = now;
        boots.compute(
                record.boot(),
                (id, seen) -> new Boot(id, record.run(), seen == null ? now : seen.firstSeenNanos(), now));
    }

    /** How many records have been seen. */
    public synchronized long records() {
        return next;
    }

    /** The boots seen so far, oldest first. */
    public synchronized List<Boot> boots() {
        return List.copyOf(boots.values());
    }

    /** CLOCK_BOOTTIME when the latest record was seen; 0 before the first. */
    public synchronized long lastGrownNanos() {
        return lastGrownNanos;
    }

    /** Reads the whole journal again and checks it against what the guests acknowledged on their consoles. */
    public JournalCheck check(Path hosts) {
        // The consoles first: a record that is acknowledged later can't be missed on the disk.
        Map<String, Long> acknowledged = acknowledged(hosts);
        fetch.run();
        return JournalCheck.of(vm, read(), acknowledged);
    }

    private List<Optional<JournalRecord>> read() {
        List<Optional<JournalRecord>> records = new ArrayList<>();
        try (RandomAccessFile image = new RandomAccessFile(volume.toFile(), "r")) {
            byte[] sector = new byte[JournalRecord.BYTES];
            int empty = 0;
            image.seek(begin);
            // A hole of up to this many sectors is looked across: records behind it show that something is wrong.
            for (long slot = 0; empty < 256 && begin + (slot + 1) * JournalRecord.BYTES <= image.length(); slot++) {
                image.readFully(sector);
                Optional<JournalRecord> record = JournalRecord.decode(sector);
                empty = record.isPresent() ? 0 : empty + 1;
                records.add(record);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("the volume " + volume + " can't be read", e);
        }
        while (!records.isEmpty() && records.getLast().isEmpty()) {
            records.removeLast();
        }
        return records;
    }

    /** For each boot id the highest acknowledged sequence, out of the console logs of this VM on all hosts. */
    private Map<String, Long> acknowledged(Path hosts) {
        Map<String, Long> highest = new HashMap<>();
        for (Path log : consoleLogs(vm, hosts)) {
            try {
                Matcher matcher = ACKNOWLEDGED.matcher(Files.readString(log, StandardCharsets.ISO_8859_1));
                while (matcher.find()) {
                    highest.merge(matcher.group(1), Long.parseLong(matcher.group(2)), Math::max);
                }
            } catch (IOException e) {
                throw new UncheckedIOException("the console log " + log + " can't be read", e);
            }
        }
        return highest;
    }

    /** The files with what this VM has said on its consoles, on all hosts. */
    public static List<Path> consoleLogs(String vm, Path hosts) {
        List<Path> logs = new ArrayList<>();
        String name = Pattern.quote(vm) + QemuWatch.ID_ENDING + "-console\\.log.*";
        try (DirectoryStream<Path> folders = Files.newDirectoryStream(hosts, "host*")) {
            for (Path host : folders) {
                Path folder = host.resolve("libvirt/log/qemu");
                if (Files.isDirectory(folder)) {
                    try (DirectoryStream<Path> files = Files.newDirectoryStream(
                            folder, file -> String.valueOf(file.getFileName()).matches(name))) {
                        files.forEach(logs::add);
                    }
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException("the consoles below " + hosts + " can't be listed", e);
        }
        return logs;
    }

    /** Forgets all records and what was acknowledged, while the VM is stopped. */
    public synchronized void empty(Path hosts) {
        try (RandomAccessFile image = new RandomAccessFile(volume.toFile(), "rw")) {
            long length = image.length();
            image.setLength(begin);
            image.setLength(length);
            for (Path log : consoleLogs(vm, hosts)) {
                Files.delete(log);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("the journal of " + vm + " can't be emptied", e);
        }
        next = 0;
        boots.clear();
    }
}
