package io.holdfast.agent.vm;

import io.holdfast.agent.system.Architecture;
import io.holdfast.agent.vm.arm.ArmCpu;
import io.holdfast.agent.vm.arm.Virt;
import io.holdfast.agent.xml.Dom;
import io.holdfast.protocol.agent.CpuAbilities;
import io.holdfast.protocol.agent.GuestCpu;
import io.holdfast.protocol.agent.Hardware;
import io.holdfast.protocol.agent.StartVm;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.transform.TransformerException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.xml.sax.SAXException;

/** The CPU that this host can give a guest, by libvirt's domain capabilities, and the one that a guest has. */
final class CpuModels {
    private static final Logger LOG = LoggerFactory.getLogger(CpuModels.class);
    /** An update of QEMU or of the microcode changes them. */
    private static final long REFRESH_NANOS = 60_000_000_000L;

    /** No guest migrates to this host before it has told. */
    private static final long RETRY_NANOS = 5_000_000_000L;

    /** KVM offers this register of Intel on AMD, too. Windows does not expect it there, and can crash. */
    private static final String EMULATED_ON_AMD = "arch-capabilities";

    private static final String UNNAMED = "unnamed";

    private final VmCommands.Parts parts;
    private final AtomicBoolean asking = new AtomicBoolean();
    private volatile long askedNanos = System.nanoTime() - REFRESH_NANOS;
    private volatile @Nullable CpuAbilities known;

    CpuModels(VmCommands.Parts parts) {
        this.parts = parts;
    }

    /** Never waits for libvirt. Empty at first, and on a host that emulates: an emulated CPU is the same everywhere. */
    Optional<CpuAbilities> known() {
        if (!parts.hypervisor().connected()) {
            askedNanos = System.nanoTime() - REFRESH_NANOS; // It may come back in another version.
        } else if (System.nanoTime() - askedNanos >= (known == null ? RETRY_NANOS : REFRESH_NANOS)
                && parts.environment().get().kvm()
                && asking.compareAndSet(false, true)) {
            askedNanos = System.nanoTime();
            Thread.ofPlatform().daemon().name("cpu-models").start(() -> {
                try {
                    ask().ifPresent(answer -> known = answer);
                } finally {
                    asking.set(false);
                }
            });
        }
        return Optional.ofNullable(known);
    }

    /** This start with a CPU that this host has: a CPU model must not keep a VM down. */
    StartVm fitted(StartVm start) {
        Hardware hardware = start.getHardware();
        boolean matters = !hardware.getCpuModel().isEmpty()
                || (parts.environment().get().kvm()
                        && (hardware.getNestedVirtualization()
                                || hardware.getDevices().getWindows()));
        return matters
                ? Optional.ofNullable(known)
                        .or(this::ask)
                        .map(host -> fitted(start, host))
                        .orElse(start)
                : start;
    }

    static StartVm fitted(StartVm start, CpuAbilities host) {
        Hardware.Builder hardware = start.getHardware().toBuilder();
        Set<String> features = new LinkedHashSet<>(hardware.getCpuFeaturesList());
        if (!hardware.getCpuModel().isEmpty() && !host.getModelsList().contains(hardware.getCpuModel())) {
            LOG.warn(
                    "VM {} gets this host's own CPU model: the host lacks {}",
                    start.getVmName(),
                    hardware.getCpuModel());
            hardware.clearCpuModel();
            features.clear();
        }
        if (features.retainAll(host.getFeaturesList())) {
            LOG.warn("VM {} gets fewer CPU features than its model names: the host lacks some", start.getVmName());
        }
        if (hardware.getNestedVirtualization()) {
            HardwareXml.HYPERVISOR_FEATURES.stream()
                    .filter(host.getFeaturesList()::contains)
                    .forEach(features::add);
        }
        if (hardware.getDevices().getWindows() && Set.of("AMD", "Hygon").contains(host.getVendor())) {
            features.remove(EMULATED_ON_AMD);
            hardware.addHiddenCpuFeatures(EMULATED_ON_AMD);
        }
        return start.toBuilder()
                .setHardware(hardware.clearCpuFeatures().addAllCpuFeatures(features))
                .build();
    }

    private Optional<CpuAbilities> ask() {
        try {
            return Optional.of(read(parts.hypervisor(), parts.environment().get()));
        } catch (Hypervisor.Failure | IOException e) {
            LOG.warn("libvirt doesn't say which CPU models this host has: {}", e.getMessage());
            return Optional.empty();
        }
    }

    static CpuAbilities read(Hypervisor libvirt, DomainXml.Environment environment)
            throws Hypervisor.Failure, IOException {
        String type = environment.kvm() ? "kvm" : "qemu";
        Hypervisor.Versions versions = libvirt.versions();
        CpuAbilities.Builder result =
                CpuAbilities.newBuilder().setQemuVersion(versions.qemu()).setLibvirtVersion(versions.libvirt());
        if (Architecture.host() == Architecture.AARCH64) {
            ArmCpu own = ArmCpu.ofHost();
            return result.setVendor(own.name())
                    .addAllFeatures(own.features())
                    .setKernelSeries(own.kernelSeries())
                    .build();
        }
        Document all = parse(libvirt.capabilities(environment.emulator(), type));
        having(all.getDocumentElement(), "model", "usable", "yes").stream()
                .map(Element::getTextContent)
                .sorted()
                .forEach(result::addModels);
        for (Element own : having(all.getDocumentElement(), "mode", "name", "host-model")) {
            result.setVendor(text(own, "vendor"))
                    .addAllFeatures(features(libvirt, environment.emulator(), type, all.renameNode(own, null, "cpu")));
        }
        return result.build();
    }

    /**
     * The CPU of a guest that runs. Libvirt has put into its definition what QEMU really gave it.
     *
     * @param expanded the features of each CPU that has been asked for; guests are mostly alike
     */
    GuestCpu ofGuest(Document live, Map<String, String> expanded) throws Hypervisor.Failure, IOException {
        GuestCpu guest = ofGuest(parts.hypervisor(), live, expanded);
        // Under KVM a guest sees its host's vendor, whatever its model is.
        return known instanceof CpuAbilities host
                ? guest.toBuilder().setVendor(host.getVendor()).build()
                : guest;
    }

    static GuestCpu ofGuest(Hypervisor libvirt, Document live, Map<String, String> expanded)
            throws Hypervisor.Failure, IOException {
        Element domain = live.getDocumentElement();
        Element cpu = Dom.elements(domain, "cpu").stream().findFirst().orElse(live.createElement("cpu"));
        if (Virt.is(domain)) {
            return GuestCpu.newBuilder().setModel(UNNAMED).build();
        }
        String model = text(cpu, "model");
        GuestCpu.Builder result = GuestCpu.newBuilder()
                .setVendor(text(cpu, "vendor"))
                .setModel(model.isEmpty() ? UNNAMED : model)
                .setMultiCoreSockets(Dom.elements(cpu, "topology").stream()
                        .anyMatch(topology -> !topology.getAttribute("cores").equals("1")))
                .setHt(required(cpu).contains("ht"));
        if (model.isEmpty()) {
            return result.build();
        }
        Element bare = live.createElement("cpu");
        bare.appendChild(live.createElement("model")).setTextContent(model);
        Dom.elements(cpu, "feature").forEach(feature -> bare.appendChild(feature.cloneNode(true)));
        String key = write(bare);
        if (!expanded.containsKey(key)) {
            try {
                List<String> features = features(libvirt, text(domain, "emulator"), domain.getAttribute("type"), bare);
                expanded.put(key, String.join(" ", features));
            } catch (Hypervisor.Failure e) {
                if (e.outcomeUnknown() || !libvirt.connected()) {
                    throw e;
                }
                // A guest whose CPU stays unread would never migrate. Libvirt still checks each migration.
                LOG.warn("libvirt doesn't say which features the CPU {} has: {}", model, e.getMessage());
                expanded.put(key, "");
            }
        }
        return result.setFeatures(expanded.get(key)).build();
    }

    /** Those of the model and those besides, as far as this host offers them for a live migration. Sorted. */
    private static List<String> features(Hypervisor libvirt, String emulator, String type, Node cpu)
            throws Hypervisor.Failure, IOException {
        return required(parse(libvirt.expandCpu(emulator, type, write(cpu))).getDocumentElement());
    }

    private static List<String> required(Element cpu) {
        return having(cpu, "feature", "policy", "require").stream()
                .map(feature -> feature.getAttribute("name"))
                .sorted()
                .toList();
    }

    private static Document parse(String xml) throws IOException {
        try {
            return Dom.parse(xml);
        } catch (ParserConfigurationException | SAXException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private static String write(Node node) throws IOException {
        try {
            return Dom.text(node);
        } catch (TransformerException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private static String text(Element within, String name) {
        return Dom.elements(within, name).stream()
                .map(Element::getTextContent)
                .findFirst()
                .orElse("");
    }

    private static List<Element> having(Element within, String name, String attribute, String value) {
        return Dom.elements(within, name).stream()
                .filter(element -> element.getAttribute(attribute).equals(value))
                .toList();
    }
}
