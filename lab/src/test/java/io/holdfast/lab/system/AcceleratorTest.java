package io.holdfast.lab.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AcceleratorTest {
    @TempDir
    Path root;

    @Test
    void kvmNeedsBothTheDeviceAndTheCpu() throws IOException {
        file("proc/cpuinfo", "flags : fpu vmx\n");
        assertThat(Accelerator.of(root)).isEqualTo(Accelerator.TCG);

        file("dev/kvm", "");
        assertThat(Accelerator.of(root)).isEqualTo(Accelerator.KVM);

        file("proc/cpuinfo", "flags : fpu\n");
        file("sys/module/kvm_intel/parameters/nested", "Y\n");
        assertThat(Accelerator.of(root)).isEqualTo(Accelerator.TCG);
        assertThat(Accelerator.forKvmHosts(root)).isEqualTo(Accelerator.TCG);
    }

    @Test
    void hostsWithKvmAreEmulatedUnlessKvmMayNest() throws IOException {
        file("proc/cpuinfo", "flags : fpu svm\n");
        file("dev/kvm", "");
        assertThat(Accelerator.forKvmHosts(root)).isEqualTo(Accelerator.TCG);

        file("sys/module/kvm_amd/parameters/nested", "0\n");
        assertThat(Accelerator.forKvmHosts(root)).isEqualTo(Accelerator.TCG);

        file("sys/module/kvm_amd/parameters/nested", "1\n");
        assertThat(Accelerator.forKvmHosts(root)).isEqualTo(Accelerator.KVM);
    }

    private void file(String name, String content) throws IOException {
        Files.createDirectories(root.resolve(name).getParent());
        Files.writeString(root.resolve(name), content);
    }
}
