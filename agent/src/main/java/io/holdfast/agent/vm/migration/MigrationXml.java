package io.holdfast.agent.vm.migration;

import io.holdfast.agent.system.QemuProcess;
import io.holdfast.agent.system.QemuProcess.Placement;
import io.holdfast.agent.vm.ConsoleLogs;
import io.holdfast.agent.vm.DomainNames;
import io.holdfast.agent.vm.DomainXml;
import io.holdfast.agent.vm.LocalRun;
import io.holdfast.agent.vm.StorageLogin;
import io.holdfast.agent.vm.tuning.Shape;
import io.holdfast.agent.xml.Dom;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.transform.TransformerException;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.xml.sax.SAXException;

/**
 * The definition of a run at the host that it moves to: the live one of the source with all that names the host
 * changed, and with the present logins.
 */
public final class MigrationXml {
    /**
     * What a domain needs of the host that it moves to.
     *
     * @param initiator iSCSI name of the host
     * @param emulator path of QEMU there
     * @param bridges bridge of each network by name
     * @param datastores whose leases guard the run there; empty: the same as here
     */
    public record Destination(
            String hostId,
            String initiator,
            String emulator,
            Map<String, String> bridges,
            List<String> datastores,
            boolean hugePages,
            String vmName) {
        public Destination {
            datastores = List.copyOf(datastores);
            bridges = Map.copyOf(bridges);
        }
    }

    private MigrationXml() {}

    /**
     * @param networks name of each network by its bridge on this host
     * @throws IllegalArgumentException naming what the destination lacks
     */
    static String of(
            String live,
            LocalRun localRun,
            long run,
            Destination destination,
            Map<String, String> networks,
            DomainXml.Environment environment) {
        try {
            Document document = Dom.parse(live);
            Placement placement = new Placement(
                    destination.hostId(),
                    localRun.vmId(),
                    run,
                    (destination.datastores().isEmpty() ? localRun.datastores() : destination.datastores())
                            .stream().sorted().toList());
            for (Element entry : Dom.elements(document.getDocumentElement(), "entry")) {
                if (entry.getAttribute("name").equals(QemuProcess.PLACEMENT_ENTRY)) {
                    entry.setTextContent(placement.text());
                }
            }
            Dom.elements(document.getDocumentElement(), "holdfast:placement")
                    .forEach(e -> e.setAttribute("run", Long.toString(run)));
            Dom.elements(document.getDocumentElement(), "iqn")
                    .forEach(e -> e.setAttribute("name", destination.initiator()));
            Dom.elements(document.getDocumentElement(), "emulator")
                    .forEach(e -> e.setTextContent(destination.emulator()));
            for (Element line : Dom.elements(document.getDocumentElement(), "cmdline")) {
                line.setTextContent(line.getTextContent().replaceAll("\\bholdfast\\.run=\\d+", "holdfast.run=" + run));
            }
            for (Element adapter : Dom.elements(document.getDocumentElement(), "interface")) {
                if (Dom.elements(adapter, "source").stream()
                        .anyMatch(source -> environment.filtered().contains(source.getAttribute("bridge")))) {
                    nameTap(adapter, localRun.vmId(), run);
                }
            }
            for (Element source : Dom.elements(document.getDocumentElement(), "source")) {
                if (source.hasAttribute("bridge")) {
                    source.setAttribute("bridge", bridge(source.getAttribute("bridge"), destination, networks));
                }
            }
            // Two domains of a host can't write one log.
            String domain = DomainNames.domain(localRun.name(), localRun.uuid());
            boolean encrypted =
                    !Dom.elements(document.getDocumentElement(), "encryption").isEmpty();
            for (Element log : Dom.elements(document.getDocumentElement(), "log")) {
                boolean inMemory = encrypted && ConsoleLogs.inMemory(log.getAttribute("file"));
                log.setAttribute("file", ConsoleLogs.of(domain, inMemory).toString());
            }
            // The target weighs the guest among its own. Libvirt would refuse it on a host that can't.
            Dom.elements(document.getDocumentElement(), "cputune")
                    .forEach(e -> e.getParentNode().removeChild(e));
            // The target confines the guest as it does its own. Libvirt would refuse the label of a driver that it
            // lacks.
            Dom.elements(document.getDocumentElement(), "seclabel").stream()
                    .filter(label -> label.getAttribute("type").equals("dynamic")
                            && !label.getAttribute("model").equals("dac"))
                    .forEach(e -> e.getParentNode().removeChild(e));
            Shape.movedTo(document, destination.hugePages());
            StorageLogin.renew(
                    document.getDocumentElement(), environment.datastores().values());
            return Dom.text(document);
        } catch (ParserConfigurationException | SAXException | IOException | TransformerException e) {
            throw new IllegalArgumentException("libvirt's definition of the VM can't be read: " + e.getMessage(), e);
        }
    }

    /** The destination has prepared its filter for this name. */
    private static void nameTap(Element adapter, String vmId, long run) {
        Dom.elements(adapter, "target").forEach(adapter::removeChild);
        Element target = adapter.getOwnerDocument().createElement("target");
        String mac = Dom.elements(adapter, "mac").getFirst().getAttribute("address");
        target.setAttribute("dev", DomainXml.tap(vmId, run, mac));
        adapter.appendChild(target);
    }

    private static String bridge(String here, Destination destination, Map<String, String> networks) {
        String network = networks.get(here);
        String there = network == null ? null : destination.bridges().get(network);
        if (there == null) {
            throw new IllegalArgumentException("the VM is on bridge " + here + " (network " + network + "), which host "
                    + destination.hostId() + " doesn't have; attach that host to the network");
        }
        return there;
    }
}
