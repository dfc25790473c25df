package io.holdfast.core.inventory;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The CPU that guests get on the hosts of one vendor, so that they can migrate live to each. vSphere calls it an EVC
 * mode.
 *
 * @param model of libvirt; it gives the guest's CPU its name and family
 * @param features all that the hosts share, sorted; those of the model among them
 */
public record CpuBaseline(String vendor, String model, List<String> features) {
    /** As {@link Hardware#cpuModel}: the cluster's baseline for the host on which the VM starts. */
    public static final String AUTO = "auto";

    /** As {@link Hardware#cpuModel}: all that the host has on which the VM starts. */
    public static final String HOST_MODEL = "host-model";

    /** Libvirt's models, newest first. Where there is one without TSX it is taken: microcode takes TSX away. */
    private static final List<String> INTEL = List.of(
            "GraniteRapids",
            "SapphireRapids",
            "Icelake-Server-noTSX",
            "Cascadelake-Server-noTSX",
            "Skylake-Server-noTSX-IBRS",
            "Skylake-Client-noTSX-IBRS",
            "Broadwell-noTSX",
            "Haswell-noTSX",
            "IvyBridge",
            "SandyBridge",
            "Westmere",
            "Nehalem");

    /** Only these have the CPUID leaves that describe AMX. With another model, programs would read wrong tile sizes. */
    private static final Set<String> DESCRIBE_AMX = Set.of("GraniteRapids", "SapphireRapids");

    private static final List<String> AMD = List.of("EPYC-Genoa", "EPYC-Milan", "EPYC-Rome", "EPYC");

    /** Every host has it, also one that is itself a guest. */
    private static final String PLAINEST = "qemu64";

    /** The first follows from a guest's sockets. The second would tie it to its host's clock rate. */
    private static final Set<String> NEVER_SHARED = Set.of("ht", "invtsc");

    /** AMD's virtualization and its parts, which only a hypervisor uses. Intel's all begin with vmx. */
    private static final Set<String> SVM = Set.of(
            "svm",
            "npt",
            "lbrv",
            "svm-lock",
            "nrip-save",
            "tsc-scale",
            "vmcb-clean",
            "flushbyasid",
            "decodeassists",
            "pause-filter",
            "pfthreshold",
            "avic",
            "v-vmsave-vmload",
            "vgif",
            "vnmi",
            "svme-addr-chk");

    public CpuBaseline {
        features = List.copyOf(features);
    }

    /** The best that all these hosts have; null: there are none, or they share no model. */
    public static @Nullable CpuBaseline of(String vendor, Collection<HostCpu> hosts) {
        return hosts.isEmpty()
                ? null
                : best(vendor, models(vendor), hosts.iterator().next().features(), hosts);
    }

    /** This baseline without what the host lacks; null: it has none of the models. */
    public @Nullable CpuBaseline on(HostCpu host) {
        Stream<String> older = models(vendor).dropWhile(newer -> !newer.equals(model));
        return best(vendor, Stream.concat(Stream.of(model), older), features, List.of(host));
    }

    /** An AMD host can run old models of Intel, too. Its guests would then take their CPU for one of Intel. */
    private static Stream<String> models(String vendor) {
        Stream<String> own = switch (vendor) {
            case "Intel" -> INTEL.stream();
            case "AMD" -> AMD.stream();
            case "Hygon" -> Stream.of("Dhyana");
            default -> Stream.concat(AMD.stream(), INTEL.stream());
        };
        return Stream.concat(own, Stream.of(PLAINEST));
    }

    private static @Nullable CpuBaseline best(
            String vendor, Stream<String> models, List<String> features, Collection<HostCpu> hosts) {
        List<String> shared = features.stream()
                .filter(feature -> !NEVER_SHARED.contains(feature))
                .filter(feature -> hosts.stream().allMatch(host -> host.hasFeature(feature)))
                .toList();
        return models.filter(model -> hosts.stream().allMatch(host -> host.hasModel(model)))
                .findFirst()
                .map(model -> new CpuBaseline(vendor, model, shared))
                .orElse(null);
    }

    /** The features of it that this host lacks; or its model, if the host lacks only that. */
    public List<String> lackingOn(HostCpu host) {
        List<String> lacking = host.lacking(features);
        return lacking.isEmpty() && !host.hasModel(model) ? List.of(model) : lacking;
    }

    /** The features that it has and the other one has not. */
    public List<String> beyond(CpuBaseline other) {
        return features.stream()
                .filter(feature -> !other.features.contains(feature))
                .toList();
    }

    /** As a {@link Hardware#cpuModel}, with the features of a hypervisor only for a guest that is to be one. */
    public String asCpuModel(boolean nested) {
        return features.stream()
                .filter(feature -> nested || !(SVM.contains(feature) || feature.startsWith("vmx")))
                .filter(feature -> DESCRIBE_AMX.contains(model) || !feature.startsWith("amx-"))
                .map(feature -> ",+" + feature)
                .collect(Collectors.joining("", model, ""));
    }

    /** It names a model of libvirt. */
    public static boolean named(String cpuModel) {
        return !cpuModel.equals(AUTO) && !cpuModel.equals(HOST_MODEL);
    }

    /** It is written as {@link Hardware#cpuModel} says; whether a host has it is another question. */
    public static boolean wellFormed(String cpuModel) {
        return cpuModel.matches("[A-Za-z0-9_-]{1,64}(,\\+[a-z0-9._-]{1,32}){0,32}")
                && (named(nameOf(cpuModel)) || !named(cpuModel));
    }

    /** The model without the features besides. */
    public static String nameOf(String cpuModel) {
        return cpuModel.split(",", 2)[0];
    }

    /** The features besides the model. */
    public static List<String> featuresOf(String cpuModel) {
        return Stream.of(cpuModel.split(",\\+")).skip(1).toList();
    }
}
