package io.holdfast.agent.vm.tuning;

import static io.holdfast.agent.xml.Xml.element;

import io.holdfast.agent.vm.arm.Virt;
import io.holdfast.agent.xml.Dom;
import io.holdfast.agent.xml.Xml;
import io.holdfast.protocol.agent.StartVm;
import io.holdfast.protocol.agent.Tuning;
import java.util.List;
import java.util.stream.IntStream;
import org.w3c.dom.Document;
import org.w3c.dom.Element;

/** The cores and the memory of a domain at its start, with its nodes and its room to grow. */
public final class Shape {
    /** So often QEMU asks the guest for its memory figures. */
    private static final int STATS_SECONDS = 10;

    /** Each is a region of memory to vhost, which takes 64 of them. */
    static final int MEMORY_SLOTS = 32;

    /** More need an IOMMU in the guest. */
    private static final int MOST_CORES = 255;

    private static final long GIBIBYTE = 1L << 30;
    private static final long TEBIBYTE = 1L << 40;

    /** QEMU's 40 address bits also cover a GiB for each slot, the PCI devices, and on AMD a hole below 1 TiB. */
    private static final long MOST_BYTES_IN_40_BITS = 900 * GIBIBYTE;

    private final Tuning tuning;
    private final boolean windows;
    /** QEMU then works the address bits out by itself. */
    private final boolean arm;

    /** Whether the cores' APIC ids may have gaps. QEMU's emulated APIC sends no interrupt beyond one. */
    private final boolean gaps;

    /**
     * Libvirt refuses to migrate a socket with several cores between QEMU before 10 and from 10 on. The machine version
     * decides, not this host's QEMU: it says whether an older one can run the VM, and it is the same at every start.
     */
    private final boolean socketForEachCore;

    private final int cores;
    private final int mostCores;
    private final int nodes;
    private final long bytes;

    private final int leastAddressBits;

    /** @throws IllegalArgumentException the nodes can't have equal parts, or there are too many cores */
    public Shape(StartVm start, boolean kvm) {
        this(start, kvm, 0);
    }

    /** @param leastAddressBits what its passthrough devices need */
    public Shape(StartVm start, boolean kvm, int leastAddressBits) {
        this.leastAddressBits = leastAddressBits;
        gaps = kvm;
        arm = Virt.is(start.getHardware());
        tuning = start.getHardware().getTuning();
        windows = start.getHardware().getDevices().getWindows();
        cores = Math.max(1, start.getCpuCores());
        mostCores = Math.max(cores, tuning.getMaxCpuCores());
        nodes = Math.max(1, tuning.getNumaNodes());
        bytes = start.getMemoryBytes();
        socketForEachCore =
                kvm && !windows && !start.getLayout().getMachineVersion().matches("\\d{2,}\\..*");
        if (mostCores > MOST_CORES) {
            throw new IllegalArgumentException("a VM can have at most " + MOST_CORES + " cores, and this one has "
                    + mostCores + "; give it fewer");
        }
        if (mostCores % nodes != 0 || (nodes > 1 && bytes < nodes * HugePages.PAGE_BYTES)) {
            throw new IllegalArgumentException(mostCores + " cores and " + bytes + " bytes can't be shared among "
                    + nodes + " NUMA nodes; change the VM's size or its nodes");
        }
    }

    private boolean memoryGrows() {
        return tuning.getMaxMemoryBytes() > bytes;
    }

    /** @param hugePages the host has taken them for this run */
    public Xml memory(boolean hugePages) {
        Xml most = element("maxMemory")
                .with("slots", MEMORY_SLOTS)
                .with("unit", "b")
                .text(tuning.getMaxMemoryBytes());
        Xml page = element("page").with("size", HugePages.PAGE_BYTES).with("unit", "b");
        return Xml.all(
                most.onlyIf(memoryGrows()),
                element("memory").with("unit", "b").text(bytes),
                element("memoryBacking").add(element("hugepages").add(page)).onlyIf(hugePages));
    }

    /** Libvirt alone would fill the first node, and leave the others without a core. */
    public Xml cores() {
        Xml count = element("vcpu").withIf(mostCores > cores, "current", cores).text(mostCores);
        if (nodes == 1 || mostCores == cores || !gaps) {
            return count;
        }
        List<Integer> on = inTurns(mostCores, nodes).subList(0, cores);
        Xml each = Xml.each(
                numbers(mostCores),
                id -> element("vcpu")
                        .with("id", id)
                        .with("enabled", on.contains(id) ? "yes" : "no")
                        .with("hotpluggable", id == 0 ? "no" : "yes"));
        return Xml.all(count, element("vcpus").add(each));
    }

    /** The ids of all cores in the order in which a guest gets them: one of each node in turn. */
    static List<Integer> inTurns(int cores, int nodes) {
        return IntStream.range(0, cores)
                .mapToObj(turn -> turn % nodes * (cores / nodes) + turn / nodes)
                .toList();
    }

    /** What belongs into the element {@code cpu}. */
    public Xml ofCpu() {
        // The ids of a socket begin at a power of two.
        boolean sockets = gaps || nodes == 1 || Integer.bitCount(mostCores / nodes) == 1;
        // Libvirt makes a socket of each core. Windows 11 uses at most two sockets, and its Setup counts the cores.
        Xml topology = element("topology")
                .with("sockets", nodes)
                .with("cores", mostCores / nodes)
                .with("threads", 1)
                .onlyIf(sockets && !socketForEachCore && (windows || tuning.getFast() || nodes > 1));
        // Libvirt adds memory only to a node.
        Xml numa = element("numa").add(Xml.each(numbers(nodes), this::node)).onlyIf(nodes > 1 || memoryGrows());
        return Xml.all(topology, addressBits().onlyIf(!arm), numa);
    }

    private Xml node(int id) {
        int each = mostCores / nodes;
        long share = bytes / HugePages.PAGE_BYTES / nodes * HugePages.PAGE_BYTES;
        return element("cell")
                .with("id", id)
                .with("cpus", id * each + "-" + ((id + 1) * each - 1))
                .with("memory", id == 0 ? bytes - (nodes - 1) * share : share)
                .with("unit", "b");
    }

    /** A number, not the host's own: the guest keeps it when it moves. On AMD, such memory begins above 1 TiB. */
    private Xml addressBits() {
        long most = Math.max(bytes, tuning.getMaxMemoryBytes());
        long top = TEBIBYTE + most + (TEBIBYTE - MOST_BYTES_IN_40_BITS);
        boolean tuned = tuning.getFast() || tuning.getHugePages() || nodes > 1 || memoryGrows();
        return element("maxphysaddr")
                .with("mode", "emulate")
                .with("bits", Math.max(leastAddressBits, Long.SIZE - Long.numberOfLeadingZeros(top)))
                .onlyIf(leastAddressBits > 0 || (tuned && most > MOST_BYTES_IN_40_BITS));
    }

    /**
     * Nobody inflates it. A reported huge page would go back to the host, which may have none when the guest needs it
     * again. So a VM that wishes for huge pages never reports, wherever it moves.
     */
    public Xml balloon() {
        return element("memballoon")
                .with("model", tuning.getFast() ? "virtio" : "none")
                .withIf(tuning.getFast() && !tuning.getHugePages(), "freePageReporting", "on")
                .add(element("stats").with("period", STATS_SECONDS).onlyIf(tuning.getFast()));
    }

    /** Gives a guest that moves the pages that its target has for it. The guest sees no difference. */
    public static void movedTo(Document definition, boolean hugePages) {
        Element domain = definition.getDocumentElement();
        Dom.elements(domain, "memoryBacking").forEach(domain::removeChild);
        if (hugePages && new LiveShape(definition).wishesHugePages()) {
            Element page = definition.createElement("page");
            page.setAttribute("size", String.valueOf(HugePages.PAGE_BYTES));
            page.setAttribute("unit", "b");
            domain.appendChild(definition.createElement("memoryBacking"))
                    .appendChild(definition.createElement("hugepages"))
                    .appendChild(page);
        }
    }

    private static List<Integer> numbers(int count) {
        return IntStream.range(0, count).boxed().toList();
    }
}
