package io.holdfast.agent.usage;

import io.holdfast.agent.link.ManagerLink;
import io.holdfast.agent.rule.GuestLatency;
import io.holdfast.agent.state.WelcomeMemory;
import io.holdfast.agent.vm.LocalRun;
import io.holdfast.agent.vm.LocalRuns;
import io.holdfast.protocol.agent.AgentMessage;
import io.holdfast.protocol.agent.DiskUsage;
import io.holdfast.protocol.agent.GuestFacts;
import io.holdfast.protocol.agent.Usage;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends every manager a sample, as often as the leader has asked. It has a thread of its own and holds no lock while it
 * measures, so a failure here costs only samples.
 */
public final class UsageSampler implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(UsageSampler.class);
    private static final int SHORTEST_PAUSE_MILLIS = 1000;

    private final LocalRuns runs;
    private final UsageMeter meter;
    private final WelcomeMemory welcomes;
    private final List<ManagerLink> links;
    private final Consumer<List<GuestLatency.Guest>> latencies;
    private final Supplier<Map<String, GuestFacts>> guests;

    /**
     * @param links a list that changes by itself
     * @param latencies gets the guests' waits of each sample
     */
    public UsageSampler(
            LocalRuns runs,
            String libvirtUri,
            WelcomeMemory welcomes,
            List<ManagerLink> links,
            Consumer<List<GuestLatency.Guest>> latencies,
            Supplier<Map<String, GuestFacts>> guests) {
        this.latencies = latencies;
        this.runs = runs;
        this.welcomes = welcomes;
        this.links = links;
        this.guests = guests;
        meter = new UsageMeter(runs, libvirtUri);
    }

    @Override
    public void run() {
        try {
            long tookMillis = 0;
            while (true) {
                int interval = welcomes.last().getUsageIntervalMillis();
                Thread.sleep(Math.max(SHORTEST_PAUSE_MILLIS, interval - tookMillis));
                long begun = System.nanoTime();
                if (interval > 0) {
                    sample();
                }
                // Rounded up: a sample that comes late would leave a minute of the chart empty.
                tookMillis = (System.nanoTime() - begun) / 1_000_000 + interval / 100;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void sample() {
        try {
            meter.measure().ifPresent(sample -> {
                latencies.accept(waits(runs.unlimited(), sample.getVmsMap()));
                AgentMessage message = AgentMessage.newBuilder()
                        .setUsage(sample.putAllGuests(guests.get()))
                        .build();
                links.forEach(link -> link.report(message));
            });
        } catch (IOException | RuntimeException e) {
            LOG.warn("a sample of the performance history is lost: {}", e.toString());
        }
    }

    /** A guest's figures are those of all its disks together. So one on several datastores is left out. */
    private static List<GuestLatency.Guest> waits(Collection<LocalRun> all, Map<String, Usage> vms) {
        return all.stream()
                .filter(run -> run.pid() != 0 && run.datastores().size() == 1)
                .map(run -> {
                    DiskUsage disk = vms.getOrDefault(run.vmId(), Usage.getDefaultInstance())
                            .getDisk();
                    return new GuestLatency.Guest(
                            run.datastores().iterator().next(),
                            disk.getOperationsPerSecond(),
                            disk.getWaitMillisPerSecond());
                })
                .toList();
    }
}
