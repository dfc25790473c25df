package io.holdfast.agent.vm.live;

import io.holdfast.agent.qemu.VmLocks;
import io.holdfast.agent.result.Results;
import io.holdfast.agent.system.Program;
import io.holdfast.agent.vm.DomainXml;
import io.holdfast.agent.vm.Hypervisor;
import io.holdfast.agent.vm.LocalRun;
import io.holdfast.agent.vm.VmCommands;
import io.holdfast.agent.xml.Dom;
import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.CommandResult;
import io.holdfast.protocol.agent.Outcome;
import io.holdfast.protocol.agent.PlugDevice;
import io.holdfast.protocol.agent.UnplugDevice;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import javax.xml.transform.TransformerException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.w3c.dom.Element;

/**
 * Gives the network adapter of a running guest another network or link. Libvirt makes every change, so its definition
 * stays the truth for a live migration, for the keeper of taps, and for its own restart.
 */
final class Adapters {
    private static final Logger LOG = LoggerFactory.getLogger(Adapters.class);
    private static final Path INTERFACES = Path.of("/sys/class/net");

    /** Linux looks at a link once a second. A guest that has seen it down asks for an address anew. */
    private static final long LINK_DOWN_MILLIS = 1200;

    private static final long LOOK_MILLIS = 1000;
    private static final long IP_SECONDS = 5;

    private final VmCommands.Parts parts;
    private final Devices devices;

    /** By VM and MAC address: who waits for a guest that was asked to let go of the adapter, and has not yet. */
    private final Map<String, Thread> waiting = new ConcurrentHashMap<>();

    Adapters(VmCommands.Parts parts, Devices devices) {
        this.parts = parts;
        this.devices = devices;
    }

    /** Does only what is missing, so it may be repeated. */
    CommandResult change(Command command) {
        PlugDevice asked = command.getChangeNic();
        String id = command.getOperationId();
        LocalRun run = devices.steady(asked.getVmId(), asked.getRun()).orElse(null);
        if (run == null) {
            return Devices.notHere(command, asked.getRun());
        }
        String network = asked.getNic().getNetwork();
        String bridge = parts.environment().get().bridges().getOrDefault(network, "");
        try {
            Element adapter =
                    Devices.adapter(devices.live(run), asked.getNic().getMac()).orElse(null);
            if (adapter == null) {
                waiting.remove(key(run.vmId(), asked.getNic().getMac()));
                return devices.plug(id, asked);
            }
            if (attribute(adapter, "source", "bridge").equals(bridge)) {
                update(run, linked(adapter, !asked.getNic().getDisconnected()));
                return Results.done(id);
            }
            return bridge.isEmpty() || !Files.exists(INTERFACES.resolve(bridge))
                    ? Results.refused(id, "no-network", "the host lacks the bridge of network " + network)
                    : move(command, run, adapter, bridge);
        } catch (Hypervisor.Failure | IOException | TransformerException | IllegalArgumentException e) {
            return Results.failed(id, String.valueOf(e.getMessage()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Results.failed(id, "the agent is being stopped");
        } finally {
            parts.localRuns().devicesChanged();
        }
    }

    private CommandResult move(Command command, LocalRun run, Element former, String bridge)
            throws Hypervisor.Failure, IOException, TransformerException, InterruptedException {
        raiseMtu(attribute(former, "target", "dev"), bridge);
        Element cut = linked(former, false);
        Element moved = joined(cut, bridge);
        update(run, cut);
        try {
            update(run, moved);
        } catch (Hypervisor.Failure refused) {
            if (refused.outcomeUnknown()) {
                throw refused;
            }
            if (ofPortGroup(former) || ofPortGroup(moved)) {
                return replace(command, run, former);
            }
            update(run, linked(former, connected(former)));
            return Results.refused(command.getOperationId(), "not-changed", String.valueOf(refused.getMessage()));
        }
        if (!command.getChangeNic().getNic().getDisconnected()) {
            Thread.sleep(LINK_DOWN_MILLIS);
            update(run, linked(present(run, former), true));
        }
        return Results.done(command.getOperationId());
    }

    /** An older libvirt moves no tap to or from Open vSwitch. The guest then gets the same adapter anew. */
    private CommandResult replace(Command command, LocalRun run, Element former)
            throws Hypervisor.Failure, TransformerException {
        PlugDevice asked = command.getChangeNic();
        String id = command.getOperationId();
        UnplugDevice.Builder unplug =
                UnplugDevice.newBuilder().setVmId(run.vmId()).setRun(run.run()).setNic(asked.getNic());
        if (devices.unplug(command.toBuilder().setUnplugDevice(unplug).build()).getOutcome() != Outcome.DONE) {
            awaitLateRemoval(run, former);
            update(run, linked(former, connected(former)));
            return Results.refused(
                    id,
                    "not-changed",
                    "this host's libvirt must remove the adapter and add it anew, and the guest doesn't let go of it;"
                            + " try again when the guest has booted, or stop the VM first");
        }
        forget(unplug.build());
        CommandResult added = devices.plug(id, asked);
        if (added.getOutcome() == Outcome.REFUSED) {
            putBack(run, former);
        }
        return added;
    }

    /** A request to let go can't be taken back. A guest that follows it late must not lose its adapter. */
    private void awaitLateRemoval(LocalRun run, Element former) {
        String key = key(run.vmId(), attribute(former, "mac", "address"));
        Thread waiter = Thread.ofPlatform().daemon().name("late-adapter").unstarted(() -> {
            try {
                Element last = former;
                while (Thread.currentThread().equals(waiting.get(key)) && lives(run)) {
                    last = look(run, key, last);
                    Thread.sleep(LOOK_MILLIS);
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } finally {
                waiting.remove(key, Thread.currentThread());
            }
        });
        waiting.put(key, waiter);
        waiter.start();
    }

    /** Gives the adapter as it was last seen: its link may change while the guest holds on to it. */
    private Element look(LocalRun run, String key, Element last) {
        try (VmLocks.Held _ = parts.localRuns().locks().hold(VmLocks.Kind.DEVICES, run.vmId())) {
            if (!waiting.containsKey(key)
                    || devices.steady(run.vmId(), run.run()).isEmpty()) {
                return last;
            }
            try {
                Element now = Devices.adapter(devices.live(run), attribute(last, "mac", "address"))
                        .orElse(null);
                if (now != null) {
                    return now;
                }
                putBack(run, last);
                waiting.remove(key);
                parts.localRuns().devicesChanged();
            } catch (Hypervisor.Failure | TransformerException | IllegalArgumentException e) {
                LOG.warn("VM {}: its network adapter is looked for again: {}", run.name(), e.getMessage());
            }
            return last;
        }
    }

    /** Somebody wants this adapter gone. */
    void forget(UnplugDevice unplug) {
        waiting.remove(key(unplug.getVmId(), unplug.getNic().getMac()));
    }

    private static String key(String vmId, String mac) {
        return vmId + "/" + mac;
    }

    private boolean lives(LocalRun run) {
        return parts.localRuns()
                .find(run.vmId())
                .filter(now -> now.run() == run.run())
                .isPresent();
    }

    private void putBack(LocalRun run, Element former) throws Hypervisor.Failure, TransformerException {
        parts.hypervisor().plug(run.uuid(), Dom.text(without(without(former, "target"), "alias")));
        LOG.info("VM {} has its network adapter back", run.name());
    }

    private Element present(LocalRun run, Element former) throws Hypervisor.Failure, IOException {
        return Devices.adapter(devices.live(run), attribute(former, "mac", "address"))
                .orElseThrow(() -> new IOException("the guest has let go of the adapter meanwhile"));
    }

    private void update(LocalRun run, Element adapter) throws Hypervisor.Failure, TransformerException {
        parts.hypervisor().changeDevice(run.uuid(), Dom.text(adapter), false);
    }

    /** A bridge takes the smallest MTU of its ports, so a small tap would cut off the large frames of all others. */
    private static void raiseMtu(String tap, String bridge) throws IOException, InterruptedException {
        int wanted = mtu(bridge);
        if (mtu(tap) < wanted) {
            Program.Ended ended = Program.of("ip", "link", "set", "dev", tap, "mtu", String.valueOf(wanted))
                    .mergeErrors()
                    .ask(IP_SECONDS);
            if (ended.failed()) {
                throw new IOException(tap + " does not take the MTU " + wanted + ": " + ended.said());
            }
        }
    }

    private static int mtu(String name) throws IOException {
        return Integer.parseInt(
                Files.readString(INTERFACES.resolve(name).resolve("mtu")).strip());
    }

    private static boolean connected(Element adapter) {
        return !attribute(adapter, "link", "state").equals("down");
    }

    private static boolean ofPortGroup(Element adapter) {
        return !Dom.elements(adapter, "virtualport").isEmpty();
    }

    private static Element linked(Element adapter, boolean connected) {
        Element copy = without(adapter, "link");
        add(copy, "link").setAttribute("state", connected ? "up" : "down");
        return copy;
    }

    private static Element joined(Element adapter, String bridge) {
        boolean portGroup = bridge.startsWith(DomainXml.PORT_GROUP_PREFIX);
        Element copy = without(portGroup ? adapter : without(adapter, "virtualport"), "source");
        add(copy, "source").setAttribute("bridge", bridge);
        if (portGroup && !ofPortGroup(copy)) {
            add(copy, "virtualport").setAttribute("type", "openvswitch");
        }
        return copy;
    }

    private static Element without(Element adapter, String child) {
        Element copy = (Element) adapter.cloneNode(true);
        Dom.elements(copy, child).forEach(copy::removeChild);
        return copy;
    }

    private static Element add(Element adapter, String child) {
        return (Element) adapter.appendChild(adapter.getOwnerDocument().createElement(child));
    }

    private static String attribute(Element adapter, String child, String name) {
        List<Element> found = Dom.elements(adapter, child);
        return found.isEmpty() ? "" : found.getFirst().getAttribute(name);
    }
}
