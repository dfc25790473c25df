package io.holdfast.agent.vm;

import io.holdfast.agent.vm.tuning.LiveShape;
import io.holdfast.agent.xml.Dom;
import io.holdfast.protocol.agent.GuestCpu;
import io.holdfast.protocol.agent.Layout;
import io.holdfast.protocol.agent.Report;
import io.holdfast.protocol.agent.VirtualMachine;
import io.holdfast.protocol.agent.VmState;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.xml.parsers.ParserConfigurationException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.w3c.dom.Document;
import org.xml.sax.SAXException;

/** Tells the manager which hardware each guest really has, and how long a paused one has stood still. */
final class GuestViews {
    private static final Logger LOG = LoggerFactory.getLogger(GuestViews.class);
    private static final long RETRY_MILLIS = 2000;

    private record Key(String vmId, long run) {}

    /** @param deviceChanges of the host, before libvirt was asked */
    private record Reading(Layout layout, boolean withoutHugePages, boolean withoutNetworkLimit, long deviceChanges) {}

    private final VmCommands.Parts parts;
    private final CpuModels models;
    /** A run keeps its CPU, so it is read once. */
    private final Map<Key, GuestCpu> cpus = new ConcurrentHashMap<>();

    private final Map<Key, Reading> readings = new ConcurrentHashMap<>();
    private final Map<Key, Long> pausedSince = new ConcurrentHashMap<>();
    private final AtomicBoolean asking = new AtomicBoolean();

    GuestViews(VmCommands.Parts parts, CpuModels models) {
        this.parts = parts;
        this.models = models;
    }

    /** Adds to the report's VMs. Never waits for libvirt. */
    void addTo(Report.Builder report) {
        long changes = parts.localRuns().deviceChanges();
        long now = System.nanoTime();
        Set<Key> reported = new HashSet<>();
        Set<Key> unread = new HashSet<>();
        Map<GuestCpu, Integer> positions = new LinkedHashMap<>();
        for (VirtualMachine.Builder vm : report.getVmsBuilderList()) {
            Key key = new Key(vm.getVmId(), vm.getRun());
            reported.add(key);
            Reading reading = readings.get(key);
            vm.setWithoutHugePages(reading != null && reading.withoutHugePages());
            vm.setWithoutNetworkLimit(reading != null && reading.withoutNetworkLimit());
            GuestCpu cpu = cpus.getOrDefault(key, GuestCpu.getDefaultInstance());
            vm.setCpu(positions.computeIfAbsent(cpu, _ -> positions.size()));
            if (reading != null && reading.deviceChanges() == changes) {
                vm.setLayout(reading.layout());
            }
            if ((!vm.hasLayout() || cpu.getModel().isEmpty())
                    && (vm.getState() == VmState.VM_RUNNING || vm.getState() == VmState.VM_PAUSED)) {
                unread.add(key);
            }
            if (vm.getState() == VmState.VM_PAUSED && !vm.getIoError()) {
                vm.setPausedMillis((now - pausedSince.computeIfAbsent(key, _ -> now)) / 1_000_000);
            } else {
                pausedSince.remove(key);
            }
        }
        report.addAllGuestCpus(positions.keySet());
        cpus.keySet().retainAll(reported);
        readings.keySet().retainAll(reported);
        pausedSince.keySet().retainAll(reported);
        if (!unread.isEmpty() && parts.hypervisor().connected() && asking.compareAndSet(false, true)) {
            Thread.ofPlatform().daemon().name("guest-views").start(() -> read(unread, changes));
        }
    }

    private void read(Set<Key> runs, long changes) {
        try {
            boolean all = true;
            Map<String, String> expanded = new HashMap<>();
            for (Key key : runs) {
                all &= read(key, changes, expanded);
            }
            Thread.sleep(all ? 0 : RETRY_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            asking.set(false);
        }
    }

    private boolean read(Key key, long changes, Map<String, String> expanded) {
        try {
            Document live = Dom.parse(parts.hypervisor().liveXml(DomainXml.uuid(key.vmId())));
            Layout layout = new LiveLayout(live)
                    .read(parts.environment().get().datastores().values());
            LiveShape shape = new LiveShape(live);
            parts.localRuns().diskLimit(key.vmId(), shape.hasDiskLimit());
            readings.put(key, new Reading(layout, shape.withoutHugePages(), shape.withoutNetworkLimit(), changes));
            if (!cpus.containsKey(key)) {
                cpus.put(key, models.ofGuest(live, expanded));
            }
            return true;
        } catch (Hypervisor.Failure | ParserConfigurationException | SAXException | IOException e) {
            LOG.debug("libvirt doesn't describe VM {}; it's asked again", key.vmId(), e);
            return false;
        }
    }
}
