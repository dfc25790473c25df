package io.holdfast.lab.setups;

import io.holdfast.lab.evidence.DiskJournal;
import io.holdfast.lab.evidence.QemuWatch;
import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;

/** Follows libvirt's logs and the guests' consoles on some hosts, and keeps a {@link GuestTimeline} for each VM. */
final class LibvirtLogs {
    /** Libvirt logs this just before it starts QEMU. */
    private static final String STARTING = ": starting up libvirt version";

    private final List<Path> folders;
    private final Map<File, Long> offsets = new HashMap<>();
    private final Map<String, GuestTimeline> timelines = new ConcurrentHashMap<>();

    LibvirtLogs(List<Path> folders) {
        this.folders = folders;
    }

    GuestTimeline of(String vm) {
        return timelines.computeIfAbsent(vm, _ -> new GuestTimeline());
    }

    /** Takes the lines that are new. They get this instant. */
    void look(long now) {
        for (Path folder : folders) {
            for (File log : Objects.requireNonNullElse(folder.toFile().listFiles(), new File[0])) {
                if (log.getName().endsWith(".log") && log.length() != offsets.getOrDefault(log, 0L)) {
                    String lines = newLines(log);
                    GuestTimeline timeline = of(QemuWatch.vm(log.getName().replaceFirst("(-console)?\\.log$", "")));
                    if (lines.contains(STARTING)) {
                        timeline.started(now);
                    }
                    for (Matcher write = DiskJournal.ACKNOWLEDGED.matcher(lines); write.find(); ) {
                        timeline.wrote(write.group(1), now);
                    }
                }
            }
        }
    }

    private String newLines(File log) {
        try (RandomAccessFile file = new RandomAccessFile(log, "r")) {
            long length = file.length();
            long known = offsets.getOrDefault(log, 0L);
            // Libvirt begins a full log anew.
            long offset = known > length ? 0 : known;
            byte[] bytes = new byte[Math.toIntExact(length - offset)];
            file.seek(offset);
            file.readFully(bytes);
            String text = new String(bytes, StandardCharsets.ISO_8859_1);
            String lines = text.substring(0, text.lastIndexOf('\n') + 1);
            offsets.put(log, offset + lines.length());
            return lines;
        } catch (IOException e) {
            throw new UncheckedIOException("the log " + log + " can't be read", e);
        }
    }
}
