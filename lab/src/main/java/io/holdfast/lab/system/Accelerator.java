package io.holdfast.lab.system;

import io.holdfast.protocol.host.Kvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/** What runs the lab's own VMs. For the guests of a host, its agent decides by the same test. */
public enum Accelerator {
    KVM,
    TCG;

    public static Accelerator here() {
        return of(Path.of("/"));
    }

    /** @param root of the machine's files */
    static Accelerator of(Path root) {
        return Kvm.usable(root) ? KVM : TCG;
    }

    /** For a VM that must have KVM itself. Emulation always offers that, and KVM only if it may nest. */
    public static Accelerator forKvmHosts(Path root) {
        boolean nests = Stream.of("kvm_intel", "kvm_amd")
                .anyMatch(module -> isOn(root.resolve("sys/module/" + module + "/parameters/nested")));
        return nests ? of(root) : TCG;
    }

    private static boolean isOn(Path parameter) {
        try {
            return Set.of("Y", "1").contains(Files.readString(parameter).strip());
        } catch (IOException notLoaded) {
            return false;
        }
    }

    /** As QEMU calls it. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
