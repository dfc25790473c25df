package io.holdfast.agent.usage;

import io.holdfast.agent.result.Results;
import io.holdfast.agent.vm.LocalRun;
import io.holdfast.agent.vm.LocalRuns;
import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.CommandResult;
import io.holdfast.protocol.agent.DiskUsage;
import io.holdfast.protocol.agent.Usage;
import io.holdfast.protocol.agent.UsageSample;
import java.io.IOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Measures what the host and its VMs have used since the last time that it was asked. */
public final class UsageMeter {
    private static final Logger LOG = LoggerFactory.getLogger(UsageMeter.class);
    private static final String VIRSH_LIMIT_SECONDS = "10";
    /** An average over a longer time would be drawn as one point of a live chart. */
    private static final double LIVE_SECONDS = 15;

    private final LocalRuns runs;
    private final DiskCounters disks;
    private @Nullable KernelCounters lastOfHost;
    private Map<String, Reading> lastOfVms = Map.of();
    private double seconds;

    private record Reading(long run, String uuid, KernelCounters kernel, DiskCounters.@Nullable Totals disk) {}

    public UsageMeter(LocalRuns runs, String libvirtUri) {
        this.runs = runs;
        disks = new DiskCounters(List.of("timeout", "--signal=KILL", VIRSH_LIMIT_SECONDS, "virsh", "-c", libvirtUri));
    }

    /** Answers the manager's question for a live chart. */
    public synchronized CommandResult live(Command command) {
        CommandResult.Builder result = Results.done(command.getOperationId()).toBuilder();
        try {
            measure().filter(_ -> seconds <= LIVE_SECONDS).ifPresent(result::setUsage);
            return result.build();
        } catch (IOException e) {
            return Results.failed(command.getOperationId(), "the host can't be measured: " + e.getMessage());
        }
    }

    /** Empty the first time. */
    synchronized Optional<UsageSample.Builder> measure() throws IOException {
        List<LocalRun> started = runs.all().stream()
                .filter(run -> run.pid() != 0 && !runs.isReplica(run))
                .toList();
        Map<String, KernelCounters.Traffic> interfaces = KernelCounters.interfaces();
        KernelCounters before = lastOfHost;
        KernelCounters now = KernelCounters.ofHost(interfaces);
        lastOfHost = now;
        Map<String, Usage> vms = usageOf(read(started, interfaces));
        if (before == null) {
            return Optional.empty();
        }
        seconds = now.secondsSince(before);
        Usage.Builder host = now.since(before);
        if (vms.isEmpty() || vms.values().stream().anyMatch(Usage::hasDisk)) {
            host.setDisk(sum(vms.values()));
        }
        return Optional.of(UsageSample.newBuilder().setHost(host).putAllVms(vms));
    }

    private Map<String, Reading> read(List<LocalRun> started, Map<String, KernelCounters.Traffic> interfaces) {
        Map<String, KernelCounters> kernel = new HashMap<>();
        for (LocalRun run : started) {
            try {
                kernel.put(run.vmId(), KernelCounters.ofQemu(run.pid(), interfaces));
            } catch (IOException ended) {
                LOG.debug("VM {} has ended while it was measured", run.name(), ended);
            }
        }
        // libvirt does one thing at a time with a guest, so guests that start, stop or move are left alone.
        Map<String, DiskCounters.Totals> totals = disks.read(started.stream()
                .filter(run -> run.phase() == LocalRun.Phase.RUNNING && run.transfer() == LocalRun.Transfer.NONE)
                .map(LocalRun::uuid)
                .toList());
        Map<String, Reading> readings = new HashMap<>();
        for (LocalRun run : started) {
            KernelCounters counters = kernel.get(run.vmId());
            if (counters != null) {
                readings.put(run.vmId(), new Reading(run.run(), run.uuid(), counters, totals.get(run.uuid())));
            }
        }
        return readings;
    }

    private Map<String, Usage> usageOf(Map<String, Reading> readings) {
        Map<String, Usage> vms = new HashMap<>();
        readings.forEach((vm, now) -> {
            Reading before = lastOfVms.get(vm);
            if (before != null && before.run() == now.run()) {
                Usage.Builder usage = now.kernel().since(before.kernel());
                if (now.disk() != null && before.disk() != null) {
                    now.disk()
                            .since(before.disk(), now.kernel().secondsSince(before.kernel()))
                            .ifPresent(usage::setDisk);
                }
                disks.memory(now.uuid()).ifPresent(usage::setGuestMemory);
                vms.put(vm, usage.build());
            }
        });
        lastOfVms = readings;
        return vms;
    }

    private static DiskUsage.Builder sum(Collection<Usage> vms) {
        DiskUsage.Builder sum = DiskUsage.newBuilder();
        for (Usage vm : vms) {
            DiskUsage disk = vm.getDisk();
            sum.setReadBytesPerSecond(sum.getReadBytesPerSecond() + disk.getReadBytesPerSecond())
                    .setWrittenBytesPerSecond(sum.getWrittenBytesPerSecond() + disk.getWrittenBytesPerSecond())
                    .setOperationsPerSecond(sum.getOperationsPerSecond() + disk.getOperationsPerSecond())
                    .setWaitMillisPerSecond(sum.getWaitMillisPerSecond() + disk.getWaitMillisPerSecond());
        }
        return sum;
    }
}
