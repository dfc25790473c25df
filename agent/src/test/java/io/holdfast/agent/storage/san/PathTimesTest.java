package io.holdfast.agent.storage.san;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A host with Debian's times, and one iSCSI session. The lab's SAN has the real kernel. */
class PathTimesTest implements PathTimes.Host {
    private static final String OWN = "3600a0b80001";
    private static final String RECOVERY = "sys/class/iscsi_session/session7/recovery_tmo";
    private static final String CONNECTION = "sys/class/iscsi_connection/connection7:0/";

    @TempDir
    Path root;

    private final List<String> changes = new ArrayList<>();
    private final Set<String> queueing = new HashSet<>();
    private final Set<String> open = new HashSet<>(Set.of(OWN));
    private boolean multipathdAnswers = true;

    @Override
    public String run(String... command) throws IOException {
        if (command[0].equals("multipathd") && !multipathdAnswers) {
            throw new IOException("timeout");
        }
        String last = command[command.length - 1];
        return switch (command[1]) {
            case "info" -> open.contains(last) ? "  1\n" : "  0\n";
            default -> {
                changes.add(String.join(" ", command));
                yield "";
            }
        };
    }

    @Override
    public String table(String name) {
        return (queueing.contains(name) ? "1 queue_if_no_path" : "0") + " 0 1 1";
    }

    @Override
    public void setPings(long transport, int session, int seconds) {
        changes.add("pings " + Long.toUnsignedString(transport) + " " + session + " " + seconds);
    }

    @BeforeEach
    void debianDefaults() throws IOException {
        Files.createDirectories(root.resolve("etc/multipath"));
        write(RECOVERY, "5");
        write(CONNECTION + "recv_tmo", "5");
        write(CONNECTION + "ping_tmo", "5");
        write("sys/class/scsi_host/host2/proc_name", "iscsi_tcp");
        write("sys/class/iscsi_transport/tcp/handle", "18446744072646193216");
        lun(1, OWN);
    }

    private void write(String file, String text) throws IOException {
        Files.createDirectories(root.resolve(file).getParent());
        Files.writeString(root.resolve(file), text + "\n");
    }

    private void lun(int number, String wwid) throws IOException {
        Path device = root.resolve("sys/devices/platform/host2/session7/target2:0:0/2:0:0:" + number);
        Path disk = Files.createDirectories(device.resolve("block/sd" + number));
        Files.createSymbolicLink(disk.resolve("device"), device);
        String map = "sys/block/dm-" + number;
        write(map + "/dm/uuid", "mpath-" + wwid);
        write(map + "/dm/name", wwid);
        Files.createSymbolicLink(
                Files.createDirectories(root.resolve(map + "/slaves")).resolve("sd"), disk);
        Files.createSymbolicLink(
                Files.createDirectories(disk.resolve("holders")).resolve("dm"), root.resolve(map));
    }

    private String recoveryAfterLook() throws IOException {
        new PathTimes(root, this).shorten(root.resolve("sys/block/dm-1"), List.of(OWN));
        return Files.readString(root.resolve(RECOVERY)).strip();
    }

    @Test
    void debiansTimesAreShortenedAndTheLunStopsQueueing() throws IOException {
        queueing.add(OWN);
        assertThat(recoveryAfterLook()).isEqualTo("1");
        assertThat(changes)
                .containsExactly("dmsetup message " + OWN + " 0 fail_if_no_path", "pings 18446744072646193216 7 1");
    }

    @Test
    void aSessionIsLeftAloneWhileAnotherLunInUseWouldFailSooner() throws IOException {
        lun(2, "3600other");
        open.add("3600other");
        assertThat(recoveryAfterLook()).isEqualTo("5");
        assertThat(changes).isEmpty();

        queueing.add("3600other");
        assertThat(recoveryAfterLook()).isEqualTo("1");
        assertThat(changes).containsExactly("pings 18446744072646193216 7 1");
    }

    @Test
    void aLunThatNobodyUsesHoldsNothingUp() throws IOException {
        lun(2, "3600other");
        assertThat(recoveryAfterLook()).isEqualTo("1");
    }

    @Test
    void pingsThatAreOffAreNotMadeToLookOn() throws IOException {
        write(CONNECTION + "recv_tmo", "0");
        assertThat(recoveryAfterLook()).isEqualTo("1");
        assertThat(changes).isEmpty();
    }

    @Test
    void multipathdHearsOfEachChangeOnceAlsoAfterItHasFailed() throws IOException {
        Path file = root.resolve("etc/multipath/conf.d/holdfast.conf");
        PathTimes times = new PathTimes(root, this);
        times.configure(List.of());
        multipathdAnswers = false;
        assertThatThrownBy(() -> times.configure(List.of("3600A0B80001"))).hasMessage("timeout");
        multipathdAnswers = true;
        times.configure(List.of(OWN));
        times.configure(List.of(OWN));
        assertThat(file).content().contains("wwid " + OWN + "\n    no_path_retry fail");
        assertThat(changes).containsExactly("multipathd reconfigure");

        times.configure(List.of());
        assertThat(file).doesNotExist();
        assertThat(changes).hasSize(2);
    }
}
