package io.holdfast.agent.storage.san;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.protocol.agent.LunPath;
import io.holdfast.protocol.agent.LunStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Fibre Channel in a made-up /sys. The real one of iSCSI is read in {@code lab bench storage}. */
class LunPathsTest {
    @Test
    void aPathWhoseDeviceIsRemovedStaysListedAsDown(@TempDir Path sys) throws IOException {
        port(sys, 1, "8:16", "5");
        port(sys, 2, "8:32", "off");
        String status = "0 524288 multipath 2 0 0 0 1 1 A 0 2 0 8:16 A 0 8:32 A 1";
        LunStatus lun = LunPaths.read(status, sys).build();
        assertThat(lun.getPathsList()).containsExactly(path(1, true), path(2, true));
        assertThat(lun.getPauseMillis()).isEqualTo(30_000);

        LunPaths paths = new LunPaths();
        paths.see(lun.getPathsList());
        paths.see(LunPaths.read(status.replace("8:32 A", "8:32 F"), sys).getPathsList());
        assertThat(paths.last()).containsExactly(path(1, true), path(2, false));
        paths.see(List.of(path(1, true)));
        assertThat(paths.last()).containsExactly(path(1, true), path(2, false));
    }

    @Test
    void aLostCommandWaitsForItsTimeOutAndTheErrorHandler(@TempDir Path sys) throws IOException {
        port(sys, 1, "8:16", "1");
        Files.writeString(sys.resolve("dev/block/8:16/device/timeout"), "30\n");
        Path deadline =
                Files.createDirectories(sys.resolve("class/scsi_host/host1")).resolve("eh_deadline");
        Files.writeString(deadline, "off\n");
        assertThat(LunPaths.read("8:16 A 0", sys).getPauseMillis()).isEqualTo(30_000);
        Files.writeString(deadline, "5\n");
        assertThat(LunPaths.read("8:16 A 0", sys).getPauseMillis()).isEqualTo(35_000);

        Path sas = Files.createDirectories(sys.resolve("devices/host2/port-2:0/end_device-2:0/target2:0:0/2:0:0:1"));
        Files.writeString(sas.resolve("timeout"), "20\n");
        Files.createSymbolicLink(
                Files.createDirectories(sys.resolve("dev/block/8:32")).resolve("device"), sas);
        assertThat(LunPaths.read("8:32 A 0", sys).getPauseMillis()).isEqualTo(20_000);
    }

    @Test
    void thePauseIsThatOfTheSlowestPathAndStaysKnownWhileNoneWorks(@TempDir Path sys) throws IOException {
        port(sys, 1, "8:16", "20");
        port(sys, 2, "8:32", "5");
        LunPaths paths = new LunPaths();
        paths.see("8:16 A 0 8:32 A 0", sys);
        assertThat(paths.pauseMillis()).isEqualTo(20_000);
        paths.see("8:16 F 0 8:32 F 0", sys);
        assertThat(paths.pauseMillis()).isEqualTo(20_000);
        Files.writeString(sys.resolve("class/fc_remote_ports/rport-1:0-0/fast_io_fail_tmo"), "1\n");
        paths.see("8:16 A 0 8:32 A 0", sys);
        assertThat(paths.pauseMillis()).isEqualTo(5000);
    }

    @Test
    void aRedirectedLoginEndsWhereTheArrayHasSentItAndStaysOnePath(@TempDir Path sys) throws IOException {
        session(sys, 1, "10.0.0.11");
        session(sys, 2, "10.0.0.12");
        String status = "8:1 A 0 8:2 A 0";
        assertThat(LunPaths.read(status, sys).getPathsList())
                .extracting(LunPath::getTo)
                .containsExactly("10.0.0.11", "10.0.0.12");

        LunPaths paths = new LunPaths();
        paths.see(status, sys);
        Path address = sys.resolve("class/iscsi_connection/connection2:0/address");
        Files.delete(address);
        paths.see("8:1 A 0 8:2 F 0", sys);
        assertThat(paths.last())
                .extracting(path -> path.getTo() + path.getUp())
                .containsExactly("10.0.0.11true", "10.0.0.12false");
        Files.writeString(address, "10.0.0.13\n");
        paths.see(status, sys);
        assertThat(paths.last())
                .extracting(path -> path.getTo() + path.getUp())
                .containsExactly("10.0.0.11true", "10.0.0.13true");
    }

    private static void session(Path sys, int number, String portal) throws IOException {
        Path scsi = Files.createDirectories(sys.resolve("devices/host" + number + "/session" + number + "/lun"));
        Files.createSymbolicLink(
                Files.createDirectories(sys.resolve("dev/block/8:" + number)).resolve("device"), scsi);
        Path adapter = Files.createDirectories(sys.resolve("class/iscsi_host/host" + number));
        Files.writeString(adapter.resolve("ipaddress"), "10.0.0." + number + "\n");
        Path connection = Files.createDirectories(sys.resolve("class/iscsi_connection/connection" + number + ":0"));
        Files.writeString(connection.resolve("persistent_address"), "10.0.0.10\n");
        Files.writeString(connection.resolve("address"), portal + "\n");
    }

    private static LunPath path(int number, boolean up) {
        return LunPath.newBuilder()
                .setFrom("0x100" + number)
                .setTo("0x500" + number)
                .setUp(up)
                .build();
    }

    private static void port(Path sys, int number, String device, String fastFailure) throws IOException {
        String remote = "rport-" + number + ":0-0";
        Path scsi = Files.createDirectories(sys.resolve("devices/host" + number + "/" + remote + "/target/lun"));
        Files.createSymbolicLink(
                Files.createDirectories(sys.resolve("dev/block/" + device)).resolve("device"), scsi);
        Path adapter = Files.createDirectories(sys.resolve("class/fc_host/host" + number));
        Files.writeString(adapter.resolve("fabric_name"), "0x100" + number + "\n");
        Path port = Files.createDirectories(sys.resolve("class/fc_remote_ports/" + remote));
        Files.writeString(port.resolve("port_name"), "0x500" + number + "\n");
        Files.writeString(port.resolve("fast_io_fail_tmo"), fastFailure + "\n");
        Files.writeString(port.resolve("dev_loss_tmo"), "30\n");
    }
}
