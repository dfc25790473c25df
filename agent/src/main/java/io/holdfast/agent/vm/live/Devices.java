package io.holdfast.agent.vm.live;

import io.holdfast.agent.qemu.Qmp;
import io.holdfast.agent.qemu.VmLocks;
import io.holdfast.agent.result.Results;
import io.holdfast.agent.storage.SharedDiskXml;
import io.holdfast.agent.storage.Sharing;
import io.holdfast.agent.vm.DiskSlot;
import io.holdfast.agent.vm.DomainXml;
import io.holdfast.agent.vm.HaltedGuests;
import io.holdfast.agent.vm.Hypervisor;
import io.holdfast.agent.vm.LiveLayout;
import io.holdfast.agent.vm.LocalRun;
import io.holdfast.agent.vm.LocalRun.Phase;
import io.holdfast.agent.vm.LocalRun.Transfer;
import io.holdfast.agent.vm.OpenDisks;
import io.holdfast.agent.vm.StorageLogin;
import io.holdfast.agent.vm.VmCommands;
import io.holdfast.agent.vm.tuning.IoXml;
import io.holdfast.agent.vm.tuning.LiveShape;
import io.holdfast.agent.xml.Dom;
import io.holdfast.agent.xml.Xml;
import io.holdfast.protocol.agent.AskGuest;
import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.CommandResult;
import io.holdfast.protocol.agent.Disk;
import io.holdfast.protocol.agent.GuardRun;
import io.holdfast.protocol.agent.GuestDevices.DiskBus;
import io.holdfast.protocol.agent.Nic;
import io.holdfast.protocol.agent.PlugDevice;
import io.holdfast.protocol.agent.ResetVm;
import io.holdfast.protocol.agent.UnplugDevice;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.transform.TransformerException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.xml.sax.SAXException;

/**
 * What is done with running VMs. They get and lose disks and network interfaces. A disk counts as given back only when
 * QEMU has closed it: from then on another VM may write to it.
 */
public final class Devices {
    private static final Logger LOG = LoggerFactory.getLogger(Devices.class);
    /** A guest mostly lets go within a second; one that still boots, or uses the device, doesn't. */
    private static final long PATIENCE_NANOS = 8_000_000_000L;

    private static final long LOOK_MILLIS = 200;

    private final VmCommands.Parts parts;
    private final Adapters adapters;

    public Devices(VmCommands.Parts parts) {
        this.parts = parts;
        adapters = new Adapters(parts, this);
    }

    private VmLocks.Held lock(String vmId) {
        return parts.localRuns().locks().hold(VmLocks.Kind.DEVICES, vmId);
    }

    /** May take as long as a guest takes to let go of a device. */
    public CommandResult carryOut(Command command) {
        return switch (command.getKindCase()) {
            case PLUG_DEVICE -> {
                try (VmLocks.Held _ = lock(command.getPlugDevice().getVmId())) {
                    yield plug(command.getOperationId(), command.getPlugDevice());
                }
            }
            case UNPLUG_DEVICE -> {
                try (VmLocks.Held _ = lock(command.getUnplugDevice().getVmId())) {
                    adapters.forget(command.getUnplugDevice());
                    yield unplug(command);
                }
            }
            case CHANGE_NIC -> {
                try (VmLocks.Held _ = lock(command.getChangeNic().getVmId())) {
                    yield adapters.change(command);
                }
            }
            case GUARD_RUN -> {
                try (VmLocks.Held _ = lock(command.getGuardRun().getVmId())) {
                    yield guard(command);
                }
            }
            case RELEASE_LEASES -> {
                try (VmLocks.Held _ = lock(command.getReleaseLeases().getVmId())) {
                    yield new SpareLeases(parts, this).release(command);
                }
            }
            case RESET_VM -> reset(command);
            case ASK_GUEST -> askGuest(command);
            default -> throw new IllegalArgumentException("not about a VM that runs: " + command.getKindCase());
        };
    }

    private CommandResult guard(Command command) {
        GuardRun asked = command.getGuardRun();
        return steady(asked.getVmId(), asked.getRun())
                .map(run -> new AddedLease(parts, run, asked.getDisk().getDatastoreId())
                        .await(asked.getDisk(), command.getOperationId()))
                .orElseGet(() -> notHere(command, asked.getRun()));
    }

    /** Gives a run a device more. */
    CommandResult plug(String id, PlugDevice plug) {
        parts.localRuns().arrived(plug.getVmId(), plug.getDisk());
        Optional<LocalRun> found = steady(plug.getVmId(), plug.getRun());
        if (found.isEmpty()) {
            return notPlugged(id, "run " + plug.getRun() + " doesn't run steadily on this host");
        }
        LocalRun run = found.get();
        if (plug.hasDisk()
                && !plug.getDisk().getReadOnly()
                && !run.datastores().contains(plug.getDisk().getDatastoreId())) {
            return notPlugged(id, "no lease of the run covers that datastore");
        }
        if (Sharing.shared(plug.getDisk()) && !run.member()) {
            return notPlugged(id, "the VM was started without a shared disk; stop it, and add the first one then");
        }
        DomainXml.Environment environment = parts.environment().get();
        try {
            Document live = live(run);
            if (find(live, plug.getDisk(), plug.getNic(), plug.hasDisk(), environment)
                    .isPresent()) {
                return Results.done(id);
            }
            StorageLogin.tell(parts.hypervisor(), List.of(plug.getDisk().getDatastoreId()), environment.datastores());
            if (plug.hasDisk()) {
                StorageLogin.tellKey(parts.hypervisor(), plug.getDisk().getVolume(), run);
                parts.drivers().takeOver(run.vmId(), List.of(plug.getDisk()), environment.datastores());
                parts.drivers().open(List.of(plug.getDisk()), environment.datastores());
            }
            IoXml io = IoXml.plugged(new LiveShape(live), plug.getLimits());
            Xml device = plug.hasDisk()
                    ? DomainXml.disk(plug.getDisk(), freeSlot(live, plug), io, run.member(), environment)
                            .add(SharedDiskXml.plugged(plug.getDisk(), source(plug.getDisk(), environment)))
                    : DomainXml.nic(plug.getNic(), run.vmId(), run.run(), plug.getDevices(), io, environment);
            boolean onPci = !plug.hasDisk() || freeSlot(live, plug).bus() == DiskBus.VIRTIO_BLK;
            Xml address =
                    onPci ? new LiveLayout(live).freeAddress(plug.getSlot().getPci()) : Xml.NOTHING;
            parts.hypervisor().plug(run.uuid(), device.add(address).toString());
            parts.drivers()
                    .joined(
                            run.vmId(),
                            run.run(),
                            List.of(plug.getDisk()),
                            environment.datastores(),
                            run::processLives);
            LOG.info("VM {} run {} has got a device", run.vmId(), run.run());
            return Results.done(id);
        } catch (Hypervisor.Failure e) {
            return e.outcomeUnknown()
                    ? Results.failed(id, String.valueOf(e.getMessage()))
                    : notPlugged(id, SharedDiskXml.explained(plug.getDisk(), String.valueOf(e.getMessage())));
        } catch (IOException | IllegalArgumentException e) {
            return notPlugged(id, String.valueOf(e.getMessage()));
        } finally {
            parts.localRuns().devicesChanged();
        }
    }

    private static CommandResult notPlugged(String id, String why) {
        return Results.refused(id, "not-plugged", why);
    }

    /** Takes a device away, and waits until QEMU has let go of it. */
    CommandResult unplug(Command command) {
        UnplugDevice unplug = command.getUnplugDevice();
        String id = command.getOperationId();
        Optional<LocalRun> found = steady(unplug.getVmId(), unplug.getRun());
        if (found.isEmpty()) {
            return notHere(command, unplug.getRun());
        }
        LocalRun run = found.get();
        DomainXml.Environment environment = parts.environment().get();
        try {
            long deadline = System.nanoTime() + PATIENCE_NANOS;
            boolean asked = false;
            while (true) {
                Optional<Element> device =
                        find(live(run), unplug.getDisk(), unplug.getNic(), unplug.hasDisk(), environment);
                if (device.isEmpty() && closed(run, unplug, environment)) {
                    LOG.info("VM {} run {} has let go of a device", run.vmId(), run.run());
                    return Results.done(id);
                }
                if (device.isPresent() && !asked) {
                    parts.hypervisor().unplug(run.uuid(), Dom.text(device.get()));
                    asked = true;
                }
                if (System.nanoTime() > deadline) {
                    return Results.failed(
                            id, "the guest doesn't let go of it; stop using it inside the guest, and try again");
                }
                Thread.sleep(LOOK_MILLIS);
            }
        } catch (Hypervisor.Failure | IllegalArgumentException | TransformerException e) {
            return Results.failed(id, String.valueOf(e.getMessage()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Results.failed(id, "the agent is being stopped");
        } finally {
            parts.localRuns().devicesChanged();
        }
    }

    /** The reset button: also for a guest that hangs. */
    private CommandResult reset(Command command) {
        ResetVm reset = command.getResetVm();
        return steady(reset.getVmId(), reset.getRun())
                .map(run -> {
                    try {
                        HaltedGuests.reset(parts.hypervisor(), run);
                        return Results.done(command.getOperationId());
                    } catch (Hypervisor.Failure e) {
                        return Results.failed(command.getOperationId(), String.valueOf(e.getMessage()));
                    }
                })
                .orElseGet(() -> notHere(command, reset.getRun()));
    }

    /** What the guest is called, and where it is reached, by its own word. */
    private CommandResult askGuest(Command command) {
        AskGuest ask = command.getAskGuest();
        return steady(ask.getVmId(), ask.getRun())
                .map(run -> {
                    try {
                        return GuestAnswers.ask(parts.hypervisor(), run.uuid())
                                .map(facts -> Results.done(command.getOperationId()).toBuilder()
                                        .setGuest(facts)
                                        .build())
                                .orElseGet(() -> Results.failed(command.getOperationId(), "no guest agent answers"));
                    } catch (Hypervisor.Failure e) {
                        return Results.failed(command.getOperationId(), String.valueOf(e.getMessage()));
                    }
                })
                .orElseGet(() -> notHere(command, ask.getRun()));
    }

    static CommandResult notHere(Command command, long run) {
        return Results.refused(
                command.getOperationId(), "not-here", "run " + run + " doesn't run steadily on this host");
    }

    Optional<LocalRun> steady(String vmId, long run) {
        return parts.localRuns()
                .find(vmId)
                .filter(r -> r.run() == run
                        && r.lasting()
                        && r.transfer() == Transfer.NONE
                        && (r.phase() == Phase.RUNNING || r.phase() == Phase.PAUSED));
    }

    Document live(LocalRun run) throws Hypervisor.Failure {
        try {
            return Dom.parse(parts.hypervisor().liveXml(run.uuid()));
        } catch (ParserConfigurationException | SAXException | IOException e) {
            throw new IllegalArgumentException("libvirt's definition of the VM can't be read: " + e.getMessage(), e);
        }
    }

    /**
     * Libvirt forgets a disk before QEMU has closed it, and may have forgotten it on a former try: only QEMU's own list
     * says that it is free.
     */
    private boolean closed(LocalRun run, UnplugDevice unplug, DomainXml.Environment environment)
            throws Hypervisor.Failure {
        return !unplug.hasDisk()
                || OpenDisks.without(Qmp.of(parts.hypervisor(), run.uuid()), source(unplug.getDisk(), environment));
    }

    private static Optional<Element> find(
            Document live, Disk disk, Nic nic, boolean isDisk, DomainXml.Environment environment) {
        if (!isDisk) {
            return adapter(live, nic.getMac());
        }
        Element source = source(disk, environment);
        String key = OpenDisks.key(source);
        return Dom.elements(live.getDocumentElement(), "disk").stream()
                .filter(one -> has(one, "source", key, source.getAttribute(key)))
                .findFirst();
    }

    static Optional<Element> adapter(Document live, String mac) {
        return Dom.elements(live.getDocumentElement(), "interface").stream()
                .filter(one -> has(one, "mac", "address", mac))
                .findFirst();
    }

    /** Libvirt's names of a disk, such as vda and virtio-disk0. */
    public record DiskNames(String target, String alias) {}

    /** Finds a disk in a running VM, and throws when the VM does not have it. */
    public static DiskNames names(String liveXml, Disk disk, DomainXml.Environment environment) throws IOException {
        try {
            Element found = find(Dom.parse(liveXml), disk, Nic.getDefaultInstance(), true, environment)
                    .orElseThrow(() -> new IOException("the running VM does not have disk " + disk.getDiskId()));
            return new DiskNames(
                    Dom.elements(found, "target").getFirst().getAttribute("dev"),
                    Dom.elements(found, "alias").getFirst().getAttribute("name"));
        } catch (ParserConfigurationException | SAXException e) {
            throw new IOException("libvirt's description of the VM can't be read", e);
        }
    }

    /** Where a disk lies, as libvirt describes it. */
    static Element source(Disk disk, DomainXml.Environment environment) {
        try {
            Element wanted = Dom.parse(DomainXml.disk(disk, new DiskSlot(DiskBus.VIRTIO_SCSI, 0), environment)
                            .toString())
                    .getDocumentElement();
            return Dom.elements(wanted, "source").getFirst();
        } catch (ParserConfigurationException | SAXException | IOException e) {
            throw new IllegalArgumentException("the disk can't be described: " + e.getMessage(), e);
        }
    }

    private static boolean has(Element device, String child, String key, String value) {
        return Dom.elements(device, child).stream()
                .anyMatch(one -> one.getAttribute(key).equals(value));
    }

    /** The slot that the manager names, else the first free one. The manager limits the number of disks. */
    static DiskSlot freeSlot(Document live, PlugDevice plug) {
        Set<String> taken = Dom.elements(live.getDocumentElement(), "target").stream()
                .map(target -> target.getAttribute("dev"))
                .collect(Collectors.toSet());
        return IntStream.concat(
                        IntStream.of(Math.max(0, plug.getSlot().getUnit())), IntStream.rangeClosed(0, taken.size()))
                .mapToObj(index -> DiskSlot.plugged(plug.getDevices(), plug.getDisk(), index))
                .filter(slot -> !taken.contains(slot.target()))
                .findFirst()
                .orElseThrow();
    }
}
