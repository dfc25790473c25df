package io.holdfast.cli.setup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WatchdogChoiceTest {
    @TempDir
    private Path root = Path.of("");

    private FakeServer plug(int number, String identity, int leastSeconds) {
        String device = "/sys/class/watchdog/watchdog" + number;
        return new FakeServer(root)
                .file("/dev/watchdog", "")
                .file(device + "/identity", identity + "\n")
                .file(device + "/min_timeout", leastSeconds + "\n");
    }

    @Test
    void hardwareThatResetsInTimeIsChosenWhateverItsNumber() {
        plug(0, "iamt_wdt", 0);
        plug(1, "wdat_wdt", 30);
        plug(2, "Software Watchdog", 1);
        plug(3, "bell", 1).file("/sys/class/watchdog/watchdog3/options", "0x8580\n");
        Server server = plug(4, "iTCO_wdt", 0).server();

        String chosen = WatchdogChoice.of(server).ready();

        assertThat(WatchdogChoice.setting(chosen)).isEqualTo("watchdog.identity=iTCO_wdt\n");
    }

    @Test
    void besideAWatchdogThatOnlyAlarmsDriversAreTriedUntilOneBringsAFitDevice() throws IOException {
        FakeServer files = plug(0, "iamt_wdt", 120).file("/proc/cpuinfo", "vendor_id : GenuineIntel");
        Server server = new Server(root, (input, command) -> {
            if (command.getLast().contains("modprobe -q softdog")) {
                plug(1, "Software Watchdog", 1);
            }
            return files.server().run(command);
        });

        assertThat(WatchdogChoice.of(server).prepare(server, new Changes(server)))
                .isEqualTo("Software Watchdog");
        assertThat(String.join("\n", files.typed()))
                .contains("modprobe -qr iTCO_wdt", "ExecStartPre=-/sbin/modprobe softdog")
                .doesNotContain("modprobe -qr softdog");
    }

    @Test
    void nobodyIsToldOfAWatchdogThatIsNotThere() throws IOException {
        Server server = plug(0, "iamt_wdt", 120).server();

        assertThat(WatchdogChoice.of(server).prepare(server, new Changes(server)))
                .isEmpty();
    }

    @Test
    void aDriverWithoutAnIdentityKeepsTheDefaultPath() {
        Server server = new FakeServer(root).file("/dev/watchdog", "").server();

        assertThat(WatchdogChoice.of(server).ready()).isEqualTo("/dev/watchdog");
        assertThat(WatchdogChoice.setting("/dev/watchdog")).isEmpty();
    }
}
