package io.holdfast.supervisor.node;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/**
 * A service that is a systemd unit. Options of a start are handed over in {@code RUN/NAME.env} as
 * {@code HOLDFAST_OPTIONS}; the unit's drop-in reads it.
 */
final class UnitControl implements ServiceControl {

    private static final Duration TIME_LIMIT = Duration.ofSeconds(20);

    private static final Pattern ALIVE =
            Pattern.compile("(?m)^(ActiveState=(active|activating|deactivating|reloading)|Job=[1-9]\\d*)$");

    private final String unit;
    private final Path environment;

    UnitControl(String name, String unit, Path run) {
        this.unit = unit;
        this.environment = run.resolve(name + ".env");
    }

    @Override
    public boolean alive() {
        try {
            Programs.Result said =
                    Programs.run(Duration.ofSeconds(2), List.of("systemctl", "show", "-p", "ActiveState,Job", unit));
            // A systemd that does not answer may still run the unit.
            return said.code() == 0 ? alive(said.output()) : Files.isDirectory(Path.of("/run/systemd/system"));
        } catch (IOException e) {
            return true; // Unknown: better not start a second one.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return true;
        }
    }

    /** By the unit's control group: asking systemd would take long on just the machine that is overloaded. */
    @Override
    public boolean stopped() {
        String name = unit.endsWith(".service") ? unit : unit + ".service";
        try {
            return Files.readAllLines(Path.of("/sys/fs/cgroup/system.slice", name, "cgroup.procs")).stream()
                    .anyMatch(id -> ProcessIds.stopped(Long.parseLong(id)));
        } catch (IOException e) {
            return false;
        }
    }

    /** A start that still waits in systemd's queue leaves the unit "inactive", with a job. */
    static boolean alive(String properties) {
        return ALIVE.matcher(properties).find();
    }

    @Override
    public void end() throws IOException, InterruptedException {
        Programs.run(TIME_LIMIT, List.of("systemctl", "kill", "--kill-who=all", "--signal=SIGKILL", unit));
        Programs.check(TIME_LIMIT, List.of("systemctl", "stop", unit));
    }

    @Override
    public void endAlone() throws IOException, InterruptedException {
        Programs.run(TIME_LIMIT, List.of("systemctl", "kill", "--kill-who=main", "--signal=SIGKILL", unit));
    }

    @Override
    public void ask(Duration grace) throws IOException, InterruptedException {
        Programs.run(TIME_LIMIT, List.of("systemctl", "kill", "--kill-who=main", "--signal=SIGTERM", unit));
        long deadline = System.nanoTime() + grace.toNanos();
        while (alive() && System.nanoTime() - deadline < 0) {
            TimeUnit.MILLISECONDS.sleep(50);
        }
    }

    @Override
    public void reload() throws IOException, InterruptedException {
        Programs.check(TIME_LIMIT, List.of("systemctl", "try-reload-or-restart", unit));
    }

    @Override
    public void start(List<String> options) throws IOException, InterruptedException {
        Files.writeString(
                environment, "HOLDFAST_OPTIONS=" + String.join(" ", options) + "\n", StandardCharsets.US_ASCII);
        Programs.run(TIME_LIMIT, List.of("systemctl", "reset-failed", unit));
        Programs.check(TIME_LIMIT, List.of("systemctl", "start", "--no-block", unit));
    }
}
