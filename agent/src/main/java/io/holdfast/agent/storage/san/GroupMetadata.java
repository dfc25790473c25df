package io.holdfast.agent.storage.san;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.TreeMap;

/**
 * What the metadata of a volume group says, in LVM's text format. LVM's own check of it takes time with the square of
 * the segments, in every command. So only changes go through LVM.
 *
 * @param volumes by their names
 */
record GroupMetadata(String group, Map<String, Volume> volumes, long capacityBytes, long freeBytes) {
    private static final long SECTOR = 512;
    private static final int VOLUME_DEPTH = 3;
    private static final int SEGMENT_DEPTH = 4;

    /** In sectors: a piece of a volume, and where it lies on the LUN. */
    record Segment(long start, long length, long onLun) {}

    /**
     * @param uuid as the device mapper has it
     * @param segments empty: somebody has made it more than plain pieces of the LUN, which only LVM can map
     */
    record Volume(String uuid, long bytes, List<Segment> segments) {
        /** The lines of the device mapper's table. */
        List<String> table(Path lun) {
            return segments.stream()
                    .map(piece -> piece.start + " " + piece.length + " linear " + lun + " " + piece.onLun)
                    .toList();
        }
    }

    static GroupMetadata parse(String text) throws IOException {
        try {
            Reader reader = new Reader();
            text.lines().forEach(line -> reader.take(line.strip()));
            return reader.result();
        } catch (NumberFormatException | NoSuchElementException e) {
            throw new IOException("LVM's metadata has a form that this agent does not know: " + e.getMessage(), e);
        }
    }

    /** LVM writes one value on a line, and the physical volumes before the logical ones. */
    private static final class Reader {
        private final List<String> sections = new ArrayList<>();
        private final Map<String, Volume> volumes = new TreeMap<>();
        private final List<Segment> segments = new ArrayList<>();
        private String group = "";
        private String groupId = "";
        private String volumeId = "";
        private int luns;
        private long extent;
        private long firstExtentAt;
        private long extents;
        private long usedExtents;
        private long start;
        private long count;
        private long sectors;
        private boolean striped;
        private int stripes;
        private long onLun;
        private boolean plain;

        void take(String line) {
            int equals = line.indexOf(" = ");
            if (equals > 0) {
                value(line.substring(0, equals), line.substring(equals + 3));
            } else if (line.endsWith(" {")) {
                begin(line.substring(0, line.length() - 2));
            } else if (line.equals("}")) {
                end();
            } else if (line.startsWith("\"pv") && inVolumes(SEGMENT_DEPTH)) {
                stripes++;
                onLun = firstExtentAt
                        + extent
                                * Long.parseLong(line.substring(line.indexOf(',') + 1)
                                        .replace(',', ' ')
                                        .strip());
            }
        }

        private boolean inVolumes(int depth) {
            return sections.size() == depth && sections.get(1).equals("logical_volumes");
        }

        private boolean inLun() {
            return sections.size() == VOLUME_DEPTH && sections.get(1).equals("physical_volumes");
        }

        private void begin(String section) {
            sections.add(section);
            if (sections.size() == 1) {
                group = section;
            } else if (inLun()) {
                luns++;
            } else if (inVolumes(VOLUME_DEPTH)) {
                segments.clear();
                sectors = 0;
                plain = luns == 1;
            }
            stripes = 0;
            striped = false;
        }

        private void value(String key, String value) {
            switch (key) {
                case "id" -> {
                    String id = value.replace("\"", "").replace("-", "");
                    groupId = sections.size() == 1 ? id : groupId;
                    volumeId = id;
                }
                case "extent_size" -> extent = Long.parseLong(value);
                case "pe_start" -> firstExtentAt = Long.parseLong(value);
                case "pe_count" -> extents += Long.parseLong(value);
                case "start_extent" -> start = Long.parseLong(value);
                case "extent_count" -> count = Long.parseLong(value);
                case "type" -> striped = value.equals("\"striped\"");
                default -> {}
            }
        }

        private void end() {
            if (inVolumes(SEGMENT_DEPTH)) {
                plain &= striped && stripes == 1 && start * extent == sectors;
                segments.add(new Segment(sectors, count * extent, onLun));
                sectors += count * extent;
                usedExtents += striped ? count : 0;
            } else if (inVolumes(VOLUME_DEPTH)) {
                volumes.put(
                        sections.getLast(),
                        new Volume(
                                "LVM-" + groupId + volumeId,
                                sectors * SECTOR,
                                plain ? List.copyOf(segments) : List.of()));
            }
            sections.removeLast();
        }

        GroupMetadata result() throws IOException {
            if (!sections.isEmpty() || extent <= 0 || firstExtentAt <= 0) {
                throw new IOException("LVM's metadata names no volume group");
            }
            long bytes = extent * SECTOR;
            return new GroupMetadata(
                    group, Collections.unmodifiableMap(volumes), extents * bytes, (extents - usedExtents) * bytes);
        }
    }
}
