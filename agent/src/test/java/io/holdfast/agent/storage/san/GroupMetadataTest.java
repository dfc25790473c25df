package io.holdfast.agent.storage.san;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.agent.lease.FileLeaseArea;
import io.holdfast.agent.lease.LeaseArea;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the agent reads from the LUN, beside what real LVM says of it. */
class GroupMetadataTest {
    private static final long MIB = 1 << 20;
    private static final long GIB = 1 << 30;
    private static final String GROUP = "holdfast.kills";
    private static final String ROWS = " --noheadings --units b --nosuffix --separator , --options ";

    private static String lvm(Path device, String line) throws IOException {
        List<String> command = new ArrayList<>(List.of(("lvm " + line).split(" ", -1)));
        command.addAll(List.of("--nolocking", "--devices", device.toString(), "--config"));
        command.add("global/activation=0 backup/backup=0 backup/archive=0 devices/hints=\"none\"");
        return Tools.run(command);
    }

    private static List<String> rows(String said) {
        return said.lines()
                .map(String::strip)
                .filter(line -> line.matches("[^ ]+,[^ ]+"))
                .toList();
    }

    @Test
    void eachPieceOfAVolumeLiesWhereLvmSays(@TempDir Path folder) throws IOException {
        try (GroupKills group = new GroupKills(folder, 1)) {
            Lvm lvm = group.host(0).lvm;
            Lvm other = group.host(1).lvm;
            assertThat(lvm.layOut()).isEmpty();
            lvm.create("v.one", 8 * MIB);
            lvm.create("v.two", 4 * MIB);
            assertThat(other.metadata()).isSameAs(other.metadata());
            lvm.extend("v.one", 20 * MIB);

            List<String> expected = new ArrayList<>();
            String fields =
                    "lv_name,vg_uuid,lv_uuid,seg_start,seg_size,pvseg_start,pe_start,vg_size,vg_free,vg_mda_size";
            for (String row : rows(lvm.read("pvs --segments" + ROWS + fields))) {
                String[] said = row.replace("-", "").split(",", -1);
                long[] n = Stream.of(said).skip(3).mapToLong(Long::parseLong).toArray();
                if (!said[0].isEmpty()) {
                    expected.add("%s LVM-%s%s %d %d linear /lun %d"
                            .formatted(
                                    said[0], said[1], said[2], n[0] / 512, n[1] / 512, (n[3] + n[2] * 4 * MIB) / 512));
                }
                assertThat(other.room()).isEqualTo(new Lvm.Room(n[4], n[5]));
                assertThat(n[6]).as("the area ends just before the leases").isBetween(14 * MIB, 15 * MIB);
            }
            List<String> tables = new ArrayList<>();
            other.metadata()
                    .volumes()
                    .forEach((name, volume) -> volume.table(Path.of("/lun"))
                            .forEach(line -> tables.add(name + " " + volume.uuid() + " " + line)));
            assertThat(tables).hasSize(3).containsExactlyInAnyOrderElementsOf(expected);
        }
    }

    @Test
    void aTextThatWrapsAroundItsAreaIsReadAndADamagedOneIsNot(@TempDir Path folder) throws IOException {
        try (GroupKills group = new GroupKills(folder, 1)) {
            Path device = group.device();
            // So long that four texts are more than the area holds.
            String tags = IntStream.range(0, 9)
                    .mapToObj(tag -> "--addtag " + tag + "x".repeat(1000) + " ")
                    .collect(Collectors.joining());
            lvm(device, "vgcreate --metadatasize 32k --dataalignment 4k " + tags + GROUP + " " + device);
            MetadataArea area = new MetadataArea(GROUP, () -> device);
            for (int round = 1; round <= 4; round++) {
                lvm(device, (round == 1 ? "lvcreate -an -Zn -n v -L 4m " + GROUP : "lvextend -L +4m " + GROUP + "/v"));
                assertThat(area.read().volumes().values())
                        .extracting(GroupMetadata.Volume::bytes)
                        .containsExactly(round * 4 * MIB);
            }
            assertThat(area.percent()).isBetween(50, 75);
            assertThatThrownBy(() -> new MetadataArea("another", () -> device).read())
                    .hasMessageContaining("bears the");
            try (FileLeaseArea lun = new FileLeaseArea(device)) {
                byte[] text = lun.read(4096, 32 << 10);
                for (int at = 512; at < text.length; at += 100) {
                    text[at] ^= 1;
                }
                lun.write(4096, text, LeaseArea.Durability.FLUSHED);
            }
            assertThatThrownBy(() -> new MetadataArea(GROUP, () -> device).read())
                    .hasMessageContaining("no whole");
        }
    }

    @Test
    void aVolumeOfTerabytesIsFullAfterFewExtensionsAndTakesNoMoreThanItsDisk() {
        long size = 2048 * GIB;
        long has = 2 * VolumeGroup.headroom(size);
        int extensions = 0;
        for (; has < size; extensions++) {
            has = VolumeGroup.grown(has, has + 1, size, 100 * size);
        }
        assertThat(extensions).isLessThan(30);
        assertThat(has).isLessThanOrEqualTo(VolumeGroup.roomFor(size, 0) + VolumeGroup.headroom(size));
        assertThat(VolumeGroup.grown(1000 * GIB, 1000 * GIB, size, 16 * GIB))
                .as("scarce room is left to others")
                .isEqualTo(1002 * GIB);
    }
}
