package io.holdfast.agent.vm.arm;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The CPU of an ARM64 host, which its guests see as it is.
 *
 * @param name maker, part and revision, such as "HiSilicon 0xd01 r1p0"; of each kind, if the cores differ
 * @param features sorted; Linux lists those that all cores have
 * @param kernelSeries such as 6.12. QEMU refuses a guest whose list of registers differs from that of this KVM
 */
public record ArmCpu(String name, List<String> features, String kernelSeries) {
    private static final String KERNEL = " on Linux ";

    /** Hosts and saved memory are compared by name, so a further entry would part old agents from new ones. */
    private static final Map<String, String> MAKERS = Map.of(
            "0x41",
            "Arm",
            "0x43",
            "Cavium",
            "0x46",
            "Fujitsu",
            "0x48",
            "HiSilicon",
            "0x4e",
            "NVIDIA",
            "0x70",
            "Phytium",
            "0xc0",
            "Ampere");

    public static ArmCpu ofHost() throws IOException {
        return parse(Files.readString(Path.of("/proc/cpuinfo")), System.getProperty("os.version"));
    }

    static ArmCpu parse(String cpuinfo, String kernelRelease) throws IOException {
        Set<String> kinds = new TreeSet<>();
        for (String core : cpuinfo.strip().split("\n\n")) {
            if (core.contains("CPU implementer")) {
                String maker = field(core, "CPU implementer");
                kinds.add(MAKERS.getOrDefault(maker, maker) + " " + field(core, "CPU part") + " r"
                        + Integer.decode(field(core, "CPU variant")) + "p" + field(core, "CPU revision"));
            }
        }
        if (kinds.isEmpty()) {
            throw new IOException("/proc/cpuinfo names no ARM64 CPU");
        }
        return new ArmCpu(
                String.join(" + ", kinds),
                Stream.of(field(cpuinfo, "Features").split(" ")).sorted().toList(),
                kernelRelease.replaceFirst("^(\\d+\\.\\d+).*", "$1"));
    }

    private static String field(String text, String key) throws IOException {
        return text.lines()
                .filter(line -> line.startsWith(key))
                .map(line -> line.substring(line.indexOf(':') + 1).strip())
                .findFirst()
                .orElseThrow(() -> new IOException("/proc/cpuinfo has no " + key));
    }

    /** As it is kept with saved memory. */
    public String saved() {
        return name.replace(" ", "") + " host +" + String.join(" +", features) + KERNEL + kernelSeries;
    }

    /** Whether memory that was saved on one CPU can be loaded on the other. Release 0.3.0 saved no kernel series. */
    public static boolean fits(String saved, String here) {
        return saved.equals(here) || here.startsWith(saved + KERNEL);
    }
}
