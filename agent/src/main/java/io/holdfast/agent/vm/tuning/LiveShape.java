package io.holdfast.agent.vm.tuning;

import static io.holdfast.agent.xml.Xml.element;

import io.holdfast.agent.xml.Dom;
import io.holdfast.agent.xml.Xml;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.w3c.dom.Document;
import org.w3c.dom.Element;

/**
 * The cores and the memory of a guest that runs, and what it lacks of a larger size. Libvirt tells all sizes in KiB.
 */
public final class LiveShape {
    /** Of the domain's placement. It outlasts a host that has no huge pages. */
    public static final String WISH = "hugePages";

    /** Of the domain's placement: it was started without the limits of its cards. */
    static final String LIMIT_DROPPED = "networkLimitDropped";

    /** Linux takes added memory in blocks of this size. */
    private static final long STEP_BYTES = 128L << 20;

    private static final int KIBIBYTE = 1024;

    private final Element domain;

    public LiveShape(Document live) {
        domain = live.getDocumentElement();
    }

    boolean wishesHugePages() {
        return marked(WISH);
    }

    private boolean marked(String mark) {
        return all("holdfast:placement").stream().anyMatch(placement -> placement.hasAttribute(mark));
    }

    public boolean withoutNetworkLimit() {
        return marked(LIMIT_DROPPED) && all("bandwidth").isEmpty();
    }

    public boolean hasHugePages() {
        return !all("hugepages").isEmpty();
    }

    public boolean withoutHugePages() {
        return wishesHugePages() && !hasHugePages();
    }

    public boolean hasDiskLimit() {
        return !all("iotune").isEmpty();
    }

    boolean fast() {
        return all("memballoon").stream()
                .anyMatch(balloon -> balloon.getAttribute("model").equals("virtio"));
    }

    int cores() {
        String current = all("vcpu").getFirst().getAttribute("current");
        return current.isEmpty() ? mostCores() : Integer.parseInt(current);
    }

    private int mostCores() {
        return (int) number(all("vcpu").getFirst());
    }

    /** With what was added. */
    public long memoryBytes() {
        return number(all("memory").getFirst()) * KIBIBYTE;
    }

    /**
     * The ids of the cores that it lacks.
     *
     * @throws IllegalArgumentException it has no room for them
     */
    public List<Integer> missingCores(int wanted) {
        if (wanted > mostCores()) {
            throw new IllegalArgumentException("the VM was started with room for " + mostCores() + " cores");
        }
        List<Integer> on = all("vcpus").isEmpty()
                ? IntStream.range(0, cores()).boxed().toList()
                : all("vcpu").stream()
                        .filter(core -> core.getAttribute("enabled").equals("yes"))
                        .map(core -> Integer.valueOf(core.getAttribute("id")))
                        .toList();
        int nodes = domain.getAttribute("type").equals("kvm")
                ? Math.max(1, all("cell").size())
                : 1;
        return Shape.inTurns(mostCores(), nodes).stream()
                .filter(id -> !on.contains(id))
                .limit(Math.max(0, wanted - on.size()))
                .toList();
    }

    /**
     * The modules that it lacks. They even its nodes out.
     *
     * @throws IllegalArgumentException it has no room for them
     */
    public List<Xml> missingMemory(long wantedBytes) {
        long missing = wantedBytes - memoryBytes();
        if (missing <= 0) {
            return List.of();
        }
        long most = all("maxMemory").isEmpty()
                ? memoryBytes()
                : number(all("maxMemory").getFirst()) * KIBIBYTE;
        if (wantedBytes > most) {
            throw new IllegalArgumentException("the VM was started with room for " + (most >> 20) + " MiB");
        }
        if (missing % STEP_BYTES != 0) {
            throw new IllegalArgumentException("memory is added in steps of " + (STEP_BYTES >> 20) + " MiB");
        }
        int slots = Shape.MEMORY_SLOTS - modules().size();
        if (slots <= 0) {
            throw new IllegalArgumentException("all " + Shape.MEMORY_SLOTS + " memory slots of the VM are in use");
        }
        long[] has = nodeBytes();
        long[] gets = new long[has.length];
        long portion = slots < has.length ? missing : STEP_BYTES;
        for (long given = 0; given < missing; given += portion) {
            int smallest = 0;
            for (int node = 1; node < has.length; node++) {
                smallest = has[node] + gets[node] < has[smallest] + gets[smallest] ? node : smallest;
            }
            gets[smallest] += portion;
        }
        List<Xml> result = new ArrayList<>();
        for (int node = 0; node < gets.length; node++) {
            if (gets[node] > 0) {
                result.add(module(node, gets[node]));
            }
        }
        return result;
    }

    private static Xml module(int node, long bytes) {
        Xml target = element("target")
                .add(
                        element("size").with("unit", "b").text(bytes),
                        element("node").text(node));
        return element("memory").with("model", "dimm").add(target);
    }

    private long[] nodeBytes() {
        long[] kibibytes = all("cell").stream()
                .mapToLong(cell -> Long.parseLong(cell.getAttribute("memory")))
                .toArray();
        for (Element module : modules()) {
            int node = (int) number(Dom.elements(module, "node").getFirst());
            kibibytes[node] += number(Dom.elements(module, "size").getFirst());
        }
        return Arrays.stream(kibibytes).map(one -> one * KIBIBYTE).toArray();
    }

    private List<Element> modules() {
        return all("memory").stream().filter(one -> one.hasAttribute("model")).toList();
    }

    private List<Element> all(String name) {
        return Dom.elements(domain, name);
    }

    static long number(Element element) {
        return Long.parseLong(element.getTextContent().strip());
    }
}
