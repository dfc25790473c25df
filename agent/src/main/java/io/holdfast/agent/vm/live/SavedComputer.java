package io.holdfast.agent.vm.live;

import io.holdfast.agent.vm.arm.ArmCpu;
import io.holdfast.agent.vm.arm.Virt;
import io.holdfast.agent.vm.tuning.LiveShape;
import io.holdfast.agent.xml.Dom;
import io.holdfast.protocol.agent.SaveMemory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.transform.TransformerException;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.xml.sax.SAXException;

/**
 * Saved memory fits only the computer that it ran on. A start builds that from the VM's record, but for the CPU, which
 * depends on the host and the day. So the CPU is kept as words: host, model, and {@code +feature} or {@code -feature}.
 * No XML is kept, because a start must not obey what anybody could have written on a datastore.
 */
final class SavedComputer {
    private static final String VENDOR = "vendor=";

    /** Among the words if the guest has a generation id. Memory of a guest without that device can't take it on. */
    private static final String GENERATION_ID = "genid";

    /** Libvirt rounds a guest's memory up. */
    private static final long ROUNDING_BYTES = 8L << 20;

    private SavedComputer() {}

    /** @throws IllegalArgumentException a start would not build this computer again */
    static void requireRepeatable(Document live, SaveMemory asked) {
        Element domain = live.getDocumentElement();
        // With several nodes, a start under KVM adds vCPUs just as a hot-add does.
        boolean inTurns = Dom.elements(domain, "cell").size() > 1
                && domain.getAttribute("type").equals("kvm");
        boolean vcpus = Dom.elements(domain, "vcpu").stream()
                .anyMatch(vcpu -> vcpu.getAttribute("enabled").equals("yes")
                        && vcpu.getAttribute("hotpluggable").equals("yes"));
        boolean modules = Dom.elements(domain, "memory").stream().anyMatch(memory -> memory.hasAttribute("model"));
        if (modules || (vcpus && !inTurns)) {
            throw new IllegalArgumentException("the guest has vCPUs or memory that were hot-added, and could not "
                    + "resume with them; shut the VM down and start it first");
        }
        // QEMU aborts if that controller has an open request.
        if (Dom.elements(domain, "controller").stream()
                .anyMatch(controller -> controller.getAttribute("model").equals("lsilogic"))) {
            throw new IllegalArgumentException("QEMU can't save the memory of a guest with the disk bus lsi; shut the "
                    + "VM down, or take a snapshot without memory");
        }
        Element count = Dom.elements(domain, "vcpu").getFirst();
        String cores = count.hasAttribute("current") ? count.getAttribute("current") : count.getTextContent();
        long disks = Dom.elements(domain, "disk").stream()
                .filter(disk -> disk.getAttribute("device").equals("disk"))
                .count();
        if (Integer.parseInt(cores) != asked.getCpuCores()
                || Math.abs(new LiveShape(live).memoryBytes() - asked.getMemoryBytes()) > ROUNDING_BYTES
                || disks != asked.getDisks()
                || Dom.elements(domain, "interface").size() != asked.getNics()) {
            throw new IllegalArgumentException("the guest's devices differ from the VM's settings; wait until the "
                    + "change is done, or shut the VM down and start it");
        }
    }

    /** Libvirt has put into the live definition what QEMU really gave the guest. */
    static String cpu(Document live) throws IOException {
        Element domain = live.getDocumentElement();
        if (Virt.is(domain) && domain.getAttribute("type").equals("kvm")) {
            return ArmCpu.ofHost().saved();
        }
        Element cpu = Dom.elements(domain, "cpu").stream().findFirst().orElse(live.createElement("cpu"));
        List<Element> model = Dom.elements(cpu, "model");
        if (model.isEmpty() || model.getFirst().getTextContent().isBlank()) {
            throw new IllegalArgumentException("libvirt doesn't name the guest's CPU, so no host could resume it");
        }
        List<String> words =
                new ArrayList<>(List.of(host(domain), model.getFirst().getTextContent()));
        Dom.elements(cpu, "vendor").forEach(vendor -> words.add(VENDOR + vendor.getTextContent()));
        for (Element feature : Dom.elements(cpu, "feature")) {
            boolean off = Set.of("disable", "forbid").contains(feature.getAttribute("policy"));
            words.add((off ? "-" : "+") + feature.getAttribute("name"));
        }
        if (!Dom.elements(domain, GENERATION_ID).isEmpty()) {
            words.add(GENERATION_ID);
        }
        return String.join(" ", words);
    }

    /** Under KVM a guest sees its host's vendor, whatever its model is. */
    private static String host(Element domain) throws IOException {
        if (!domain.getAttribute("type").equals("kvm")) {
            return "emulated";
        }
        try (Stream<String> lines = Files.lines(Path.of("/proc/cpuinfo"))) {
            return lines.filter(line -> line.startsWith("vendor_id"))
                    .map(line -> line.substring(line.indexOf(':') + 1).replace(" ", ""))
                    .findFirst()
                    .orElse("unknown");
        }
    }

    /**
     * A definition with the saved CPU. Libvirt fails its start unless the guest gets just those features.
     *
     * @throws IllegalArgumentException this host has another kind of CPU
     */
    static String withCpu(String xml, String saved) {
        try {
            Document definition = Dom.parse(xml);
            Element domain = definition.getDocumentElement();
            if (Virt.is(domain)) {
                // Such a guest can be given no other CPU than its host's.
                String here = cpu(definition);
                if (!ArmCpu.fits(saved, here)) {
                    throw new IllegalArgumentException(
                            "the memory was saved on the CPU " + saved + ", and this host's is " + here);
                }
                return xml;
            }
            List<String> words = List.of(saved.split(" "));
            if (words.size() < 2 || !words.getFirst().equals(host(domain))) {
                throw new IllegalArgumentException("the memory was saved on a CPU of the kind " + words.getFirst()
                        + ", and this host's is " + host(domain));
            }
            Element cpu = Dom.elements(domain, "cpu").stream().findFirst().orElseGet(() -> add(domain, "cpu"));
            Stream.of("model", "feature")
                    .flatMap(name -> Dom.elements(cpu, name).stream())
                    .toList()
                    .forEach(cpu::removeChild);
            cpu.setAttribute("mode", "custom");
            cpu.setAttribute("match", "exact");
            cpu.setAttribute("check", "full");
            Element model = add(cpu, "model");
            model.setAttribute("fallback", "forbid");
            model.setTextContent(words.get(1));
            words.stream().skip(2).filter(word -> !word.equals(GENERATION_ID)).forEach(word -> addWord(cpu, word));
            if (!words.contains(GENERATION_ID)) {
                Dom.elements(domain, GENERATION_ID).forEach(domain::removeChild);
            }
            return Dom.text(definition);
        } catch (ParserConfigurationException | SAXException | IOException | TransformerException e) {
            throw new IllegalArgumentException("the VM's definition can't be given its CPU: " + e.getMessage(), e);
        }
    }

    private static void addWord(Element cpu, String word) {
        if (word.startsWith(VENDOR)) {
            add(cpu, "vendor").setTextContent(word.substring(VENDOR.length()));
        } else {
            Element feature = add(cpu, "feature");
            feature.setAttribute("policy", word.startsWith("-") ? "disable" : "require");
            feature.setAttribute("name", word.replaceFirst("^[-+]", ""));
        }
    }

    private static Element add(Element parent, String name) {
        Element child = parent.getOwnerDocument().createElement(name);
        parent.appendChild(child);
        return child;
    }
}
