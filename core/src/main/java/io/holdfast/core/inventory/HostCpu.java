package io.holdfast.core.inventory;

import java.util.Collections;
import java.util.List;

/**
 * What a host with KVM can give a guest, by libvirt's names.
 *
 * @param vendor such as Intel or AMD; empty: its agent is too old to tell
 * @param models those that it can run whole, sorted
 * @param features those that a live migration can take along, sorted
 * @param qemuVersion as libvirt counts: 7.2.1 is 7002001; 0: not told
 * @param kernelSeries such as 6.12; empty: not told, as on x86_64
 */
public record HostCpu(
        String vendor,
        List<String> models,
        List<String> features,
        int qemuVersion,
        int libvirtVersion,
        String kernelSeries) {
    private static final int MAJOR = 1_000_000;
    private static final int MINOR = 1000;

    public HostCpu {
        models = models.stream().sorted().distinct().toList();
        features = features.stream().sorted().distinct().toList();
    }

    /** It has this named model with all its features. */
    public boolean has(String cpuModel) {
        return hasModel(CpuBaseline.nameOf(cpuModel))
                && lacking(CpuBaseline.featuresOf(cpuModel)).isEmpty();
    }

    public boolean hasModel(String model) {
        return Collections.binarySearch(models, model) >= 0;
    }

    public boolean hasFeature(String feature) {
        return Collections.binarySearch(features, feature) >= 0;
    }

    /** Those of these features that it does not have. */
    public List<String> lacking(List<String> wanted) {
        return wanted.stream().filter(feature -> !hasFeature(feature)).toList();
    }

    /** A vendor that is not told may be any. */
    public boolean mayBeOf(String other) {
        return vendor.isEmpty() || other.isEmpty() || vendor.equals(other);
    }

    /** A series that is not told may be any. */
    public boolean mayHaveKernelOf(HostCpu other) {
        return kernelSeries.isEmpty() || other.kernelSeries.isEmpty() || kernelSeries.equals(other.kernelSeries);
    }

    /** From 10.0 on, QEMU tells libvirt of the feature {@code ht} in a socket with several cores. */
    public boolean showsHt() {
        return qemuVersion >= 10 * MAJOR;
    }

    /** Before 11.10, libvirt takes that for an extra feature of a guest that comes without it. Debian 13 does. */
    public boolean demandsHt() {
        return showsHt() && libvirtVersion < 11 * MAJOR + 10 * MINOR;
    }

    /** A version as people write it; empty: not told. */
    public static String text(int version) {
        return version == 0 ? "" : version / MAJOR + "." + version / MINOR % MINOR + "." + version % MINOR;
    }
}
