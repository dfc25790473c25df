package io.holdfast.agent.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WatchdogDeviceTest {
    @TempDir
    Path devices;

    @Test
    void theDriverIsFoundByTheDevicesName() throws IOException {
        Files.writeString(Files.createDirectories(devices.resolve("watchdog0")).resolve("identity"), "iTCO_wdt\n");
        Files.writeString(
                Files.createDirectories(devices.resolve("watchdog1")).resolve("identity"), "Software Watchdog\n");
        assertThat(WatchdogDevice.identityIn(devices, "/dev/watchdog")).isEqualTo("iTCO_wdt");
        assertThat(WatchdogDevice.identityIn(devices, "/dev/watchdog1")).isEqualTo("Software Watchdog");
        assertThat(WatchdogDevice.identityIn(devices, "/run/lab/fifo")).isEmpty();
    }

    /** Like systemd's, in this process: the descriptor simply stays open. */
    private static final class Store implements DescriptorStore {
        private boolean present = true;
        private OptionalInt kept = OptionalInt.empty();

        @Override
        public OptionalInt inherited() {
            return kept;
        }

        @Override
        public boolean keep(int descriptor) {
            kept = present ? OptionalInt.of(descriptor) : kept;
            return present;
        }

        @Override
        public void release() {
            kept = OptionalInt.empty();
        }
    }

    private final Store store = new Store();
    private final AtomicInteger seconds = new AtomicInteger(60);
    private final AtomicInteger timesSet = new AtomicInteger();

    private Path plug(int number, String identity) throws IOException {
        Path told = Files.createDirectories(devices.resolve("sys/class/watchdog/watchdog" + number));
        Files.writeString(told.resolve("identity"), identity + "\n");
        return Files.createFile(Files.createDirectories(devices.resolve("dev")).resolve("watchdog" + number));
    }

    /** A driver that begins with a minute, and refuses times below its least one. */
    private WatchdogDevice withDriver(String path, String identity, int leastSeconds) {
        WatchdogDevice.Control driver = (file, request, value) -> {
            if (value >= leastSeconds) {
                seconds.set(value);
                timesSet.incrementAndGet();
            } else if (value > 0) {
                throw new LibC.NativeException("ioctl", LibC.EINVAL);
            }
            return seconds.get();
        };
        return new WatchdogDevice(path, identity, 0, new WatchdogDevice.Kernel(devices, driver, store));
    }

    private WatchdogDevice withDriver(String identity, int leastSeconds) throws IOException {
        return withDriver(plug(0, identity).toString(), "", leastSeconds);
    }

    @Test
    void anArmedWatchdogTakesTheTimeOfAnotherLeaseProfile() throws IOException {
        WatchdogDevice device = withDriver("HPE iLO2+ HW Watchdog Timer", 1);
        device.feed(6000);
        device.feed(3000);
        assertThat(device.timeoutMillis()).isEqualTo(3000);
        device.disarm();
    }

    @Test
    void aWatchdogThatRefusesTheTimeIsReportedWithItsOwn() throws IOException {
        WatchdogDevice device = withDriver("wdat_wdt", 30);
        device.feed(6000);
        assertThat(device.timeoutMillis()).isEqualTo(60_000);
        device.disarm();
    }

    @Test
    void intelsTimerIsAskedForHalfButNoLessThanItTakesAndCountsTwice() throws IOException {
        WatchdogDevice device = withDriver("iTCO_wdt", 3);
        device.feed(8000);
        assertThat(seconds).hasValue(4);
        assertThat(device.timeoutMillis()).isEqualTo(8000);
        device.feed(3000);
        assertThat(seconds).hasValue(3);
        assertThat(device.timeoutMillis()).isEqualTo(6000);
        device.disarm();
    }

    @ParameterizedTest
    @CsvSource({"arch_timer, 6", "sbsa-gwdt, 3", "2a440000.watchdog, 3"})
    void anArmServersTimerCountsTwiceWhenItHasAnInterrupt(String interrupt, int asked) throws IOException {
        Files.writeString(
                Files.createDirectories(devices.resolve("proc")).resolve("interrupts"),
                " 12: 0 GICv3 48 Level " + interrupt + "\n");
        WatchdogDevice device = withDriver("SBSA Generic Watchdog", 1);
        device.feed(6000);
        assertThat(seconds).hasValue(asked);
        assertThat(device.timeoutMillis()).isEqualTo(6000);
        device.disarm();
    }

    @Test
    void theNextKeeperTakesTheWatchdogOverWithoutFeedingIt() throws IOException {
        Path file = plug(0, "iTCO_wdt");
        withDriver(file.toString(), "", 3).feed(6000);

        WatchdogDevice next = withDriver(file.toString(), "", 3);

        assertThat(next.armed()).isTrue();
        assertThat(next.timeoutMillis()).isEqualTo(6000);
        assertThat(timesSet).as("setting the time feeds").hasValue(1);
        assertThat(file).hasContent(".");
        next.feed(6000);
        next.disarm();
        assertThat(file).as("written through the former descriptor").hasContent("..V");
        assertThat(store.inherited()).as("only the last close disarms").isEmpty();
    }

    @Test
    void withoutAStoreTheFeedAtTheKeepersDeathIsCounted() throws IOException {
        store.present = false;
        WatchdogDevice device = withDriver("Software Watchdog", 1);
        device.feed(3000);
        assertThat(seconds).hasValue(3);
        assertThat(device.timeoutMillis()).isEqualTo(6000);
        device.disarm();
    }

    @Test
    void theIdentityChoosesTheDeviceAndNoOtherStandsIn() throws IOException {
        Path alarmOnly = plug(0, "iamt_wdt");
        WatchdogDevice device = withDriver(WatchdogDevice.FIRST, "Software Watchdog", 1);
        device.feed(3000);
        assertThat(device.armed()).isFalse();

        Path software = plug(1, "Software Watchdog");
        device.feed(3000);

        assertThat(device.path()).isEqualTo(software.toString());
        assertThat(software).hasContent(".");
        assertThat(alarmOnly).isEmptyFile();
        device.disarm();
    }

    @Test
    void aPathOfItsOwnWinsOverTheIdentity() throws IOException {
        plug(0, "iTCO_wdt");
        Path named = plug(1, "Software Watchdog");
        WatchdogDevice device = withDriver(named.toString(), "iTCO_wdt", 1);
        device.feed(3000);
        assertThat(named).hasContent(".");
        device.disarm();
    }

    @Test
    void onlyADescriptorThatWasMeantForThisProcessIsInherited() {
        Map<String, String> passed = Map.of("LISTEN_PID", "7", "LISTEN_FDNAMES", "other:watchdog");
        assertThat(new DescriptorStore.Systemd("watchdog", passed, 7).inherited())
                .hasValue(4);
        assertThat(new DescriptorStore.Systemd("watchdog", passed, 8).inherited())
                .isEmpty();
        assertThat(new DescriptorStore.Systemd("watchdog", Map.of(), 7).keep(3)).isFalse();
    }
}
