package io.holdfast.agent.link;

import static io.holdfast.protocol.agent.DeviceObstacle.OBSTACLE_IN_USE;

import io.holdfast.agent.passthrough.Device;
import io.holdfast.agent.vm.LocalRun;
import io.holdfast.agent.vm.LocalRuns;
import io.holdfast.protocol.agent.HostDevice;
import io.holdfast.protocol.agent.HostDevices;
import io.holdfast.protocol.agent.Report;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells the manager this host's PCI and USB devices, and the runs that have them. No report waits for sysfs. */
public final class DeviceLook {
    private static final Logger LOG = LoggerFactory.getLogger(DeviceLook.class);
    private static final long PERIOD_NANOS = 5_000_000_000L;
    /** So hundreds of virtual functions cost no larger share of a core than a few. */
    private static final long NANOS_PER_DEVICE = 100_000_000;

    private final Path sys;
    private final LocalRuns runs;
    private final LongSupplier nanos;
    private final Executor reader;
    private final AtomicBoolean reading = new AtomicBoolean(true);
    private volatile @Nullable List<HostDevice> seen;
    private volatile long dueNanos;
    private boolean failed;

    public DeviceLook(Path sys, LocalRuns runs, LongSupplier nanos, Executor reader) {
        this.sys = sys;
        this.runs = runs;
        this.nanos = nanos;
        this.reader = reader;
        reader.execute(this::read);
    }

    public void addTo(Report.Builder report) {
        if (nanos.getAsLong() - dueNanos >= 0 && reading.compareAndSet(false, true)) {
            reader.execute(this::read);
        }
        List<HostDevice> devices = seen;
        if (devices == null) {
            return;
        }
        Map<String, LocalRun> holders = runs.deviceHolders();
        HostDevices.Builder all = HostDevices.newBuilder();
        for (HostDevice device : devices) {
            LocalRun run = holders.get(device.getAddress());
            all.addDevices(
                    run == null
                            ? device
                            : held(device).setVmId(run.vmId()).setRun(run.run()).build());
        }
        report.setDevices(all);
    }

    /** The program that uses it is the run's QEMU. */
    private static HostDevice.Builder held(HostDevice device) {
        return device.getObstacle() == OBSTACLE_IN_USE
                ? device.toBuilder().clearObstacle().clearObstacleDetail()
                : device.toBuilder();
    }

    private void read() {
        List<HostDevice> now = new ArrayList<>();
        try {
            // The list outlasts these runs.
            Set<String> given = runs.deviceHolders().keySet();
            for (Device device : Device.all(sys)) {
                HostDevice facts = device.facts();
                now.add(given.contains(facts.getAddress()) ? held(facts).build() : facts);
            }
            seen = now;
            failed = false;
        } catch (IOException | RuntimeException e) {
            // One look may meet a device that is being removed. After two, the manager's alarm names the labels.
            if (failed && !List.of().equals(seen)) {
                LOG.warn("the host's devices can't be read, so no VM gets one", e);
                seen = List.of();
            }
            failed = true;
        }
        dueNanos = nanos.getAsLong() + PERIOD_NANOS + now.size() * NANOS_PER_DEVICE;
        reading.set(false);
    }
}
