package io.holdfast.agent.vm.live;

import io.holdfast.agent.passthrough.GivenDevice;
import io.holdfast.agent.qemu.VmLocks;
import io.holdfast.agent.result.Results;
import io.holdfast.agent.system.HostFacts;
import io.holdfast.agent.vm.Hypervisor;
import io.holdfast.agent.vm.LocalRun;
import io.holdfast.agent.vm.VmCommands;
import io.holdfast.agent.vm.tuning.IoXml;
import io.holdfast.agent.vm.tuning.LiveShape;
import io.holdfast.agent.xml.Dom;
import io.holdfast.agent.xml.Xml;
import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.CommandResult;
import io.holdfast.protocol.agent.IoLimits;
import io.holdfast.protocol.agent.TuneVm;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.w3c.dom.Document;
import org.w3c.dom.Element;

/**
 * Gives a guest that runs more cores and memory, and other limits. It does only what is missing, so it may be repeated.
 */
public final class LiveTuning {
    private static final Logger LOG = LoggerFactory.getLogger(LiveTuning.class);

    /** Limits are for each second; 0: none. */
    public interface Knobs {
        void addCore(String uuid, int id) throws Hypervisor.Failure;

        void limitDisk(String uuid, String target, long operations, long bytes) throws Hypervisor.Failure;

        void limitCard(String uuid, String mac, long kilobytes) throws Hypervisor.Failure;

        /** Sets the CPU weight of its control group. */
        void weigh(String uuid, int weight) throws Hypervisor.Failure;
    }

    private final VmCommands.Parts parts;
    private final Devices devices;
    private final Knobs knobs;
    private final CpuWeights weights;

    public LiveTuning(VmCommands.Parts parts, Knobs knobs, Path runDirectory) throws IOException {
        this.parts = parts;
        this.knobs = knobs;
        devices = new Devices(parts);
        weights = new CpuWeights(
                parts.localRuns(),
                run -> parts.leases().frozen(run.vmId(), run.run()),
                knobs::weigh,
                HostFacts.cpuCores(),
                runDirectory.resolve("cpu"));
    }

    public CpuWeights weights() {
        return weights;
    }

    public CommandResult carryOut(Command command) {
        TuneVm asked = command.getTuneVm();
        String id = command.getOperationId();
        AtomicBoolean underWay = new AtomicBoolean(true);
        try (VmLocks.Held _ = parts.localRuns().locks().hold(VmLocks.Kind.DEVICES, asked.getVmId())) {
            Optional<LocalRun> run = devices.steady(asked.getVmId(), asked.getRun());
            if (run.isEmpty()) {
                return Devices.notHere(command, asked.getRun());
            }
            try {
                return tune(id, run.get(), asked, underWay);
            } catch (Hypervisor.Failure e) {
                // Never REFUSED: the manager would forget the room of a part that the guest has got.
                LOG.warn("VM {} run {} isn't tuned: {}", asked.getVmId(), asked.getRun(), e.getMessage());
                return Results.failed(id, String.valueOf(e.getMessage()));
            } finally {
                underWay.set(false);
                parts.localRuns().devicesChanged();
            }
        }
    }

    private CommandResult tune(String id, LocalRun run, TuneVm asked, AtomicBoolean underWay)
            throws Hypervisor.Failure {
        Document live = devices.live(run);
        LiveShape shape = new LiveShape(live);
        List<Integer> cores;
        List<Xml> modules;
        try {
            cores = shape.missingCores(asked.getCpuCores());
            modules = shape.missingMemory(asked.getMemoryBytes());
        } catch (IllegalArgumentException e) {
            return noRoom(id, String.valueOf(e.getMessage()));
        }
        if (!modules.isEmpty()
                && shape.hasHugePages()
                && !parts.hugePages().take(run.vmId(), asked.getMemoryBytes() - shape.memoryBytes(), underWay::get)) {
            return noRoom(id, "the host can't get more huge pages");
        }
        for (Xml module : modules) {
            parts.hypervisor().plug(run.uuid(), module.toString());
        }
        for (int core : cores) {
            knobs.addCore(run.uuid(), core);
        }
        limit(run.uuid(), live.getDocumentElement(), asked.getLimits());
        LOG.info("VM {} run {} has got {} cores and {} modules", run.vmId(), run.run(), cores.size(), modules.size());
        return Results.done(id);
    }

    private static CommandResult noRoom(String id, String why) {
        return Results.refused(id, "cannot-grow", why + "; stop the VM, and start it again");
    }

    private void limit(String uuid, Element domain, IoLimits limits) throws Hypervisor.Failure {
        for (Element disk : Dom.elements(domain, "disk")) {
            if (disk.getAttribute("device").equals("disk") && !IoXml.diskHas(disk, limits)) {
                String target = Dom.elements(disk, "target").getFirst().getAttribute("dev");
                knobs.limitDisk(uuid, target, limits.getDiskIops(), limits.getDiskBytesPerSecond());
            }
        }
        for (Element card : Dom.elements(domain, "interface")) {
            if (!GivenDevice.is(card) && !IoXml.cardHas(card, limits)) {
                String mac = Dom.elements(card, "mac").getFirst().getAttribute("address");
                knobs.limitCard(uuid, mac, IoXml.kilobytes(limits));
            }
        }
    }
}
