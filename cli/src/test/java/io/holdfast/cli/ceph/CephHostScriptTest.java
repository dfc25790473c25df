package io.holdfast.cli.ceph;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the steps of ceph-host.sh ask of a played Ceph. {@code BuiltCephTest} shows what a real one makes of it. */
class CephHostScriptTest {
    /** Ceph has nine disks, and this host's monitor and disk are made already. */
    private static final String HOST = """
            . src/main/resources/io/holdfast/cli/ceph/ceph-host.sh
            lib=$0 mark=$0/member crash_key=$0/crash.keyring
            mkdir -p "$lib/mon/ceph-h1"
            echo fast h1 >"$mark"
            for step in alone start uuid_on folder_of install_disk_finder install_noout \
                chown install sync systemctl; do
              eval "$step() { :; }"
            done
            disk_state() { echo ours; }
            ceph() {
              case $* in
                'osd ls') seq 9 ;;
                'osd pool ls') echo holdfast ;;
                'auth get '*) return 1 ;;
                *) echo "ceph $*" ;;
              esac
            }
            """;

    @TempDir
    Path folder;

    private String run(String step) throws Exception {
        Process shell = new ProcessBuilder("sh", "-c", HOST + step, folder.toString())
                .redirectErrorStream(true)
                .start();
        String said = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(shell.waitFor()).as(said).isZero();
        return said;
    }

    @ParameterizedTest
    @ValueSource(strings = {"run_monitor h1", "add_disk disk"})
    void aHostWithADaemonGetsTheKeyThatReportsCrashes(String step) throws Exception {
        run(step);

        assertThat(folder.resolve("crash.keyring")).content().contains("client.crash mon profile crash");
    }

    @Test
    void theNinthDiskGivesThePoolItsPlacementGroups() throws Exception {
        assertThat(run("add_disk disk")).contains("ceph osd pool set holdfast bulk true");
    }
}
