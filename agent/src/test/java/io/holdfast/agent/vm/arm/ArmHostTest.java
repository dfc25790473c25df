package io.holdfast.agent.vm.arm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.holdfast.agent.state.FirmwareContent;
import io.holdfast.agent.state.FirmwareImage;
import io.holdfast.protocol.host.Kvm;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ArmHostTest {
    @TempDir
    Path root;

    private static String core(String maker, String part) {
        return """
                processor\t: 0
                Features\t: fp asimd aes
                CPU implementer\t: %s
                CPU architecture: 8
                CPU variant\t: 0x1
                CPU part\t: %s
                CPU revision\t: 0

                """.formatted(maker, part);
    }

    @Test
    void aCpuIsNamedByEachKindOfItsCores() throws IOException {
        ArmCpu server = ArmCpu.parse(core("0x48", "0xd01").repeat(128), "6.12.57+deb13-arm64");
        assertThat(server).isEqualTo(new ArmCpu("HiSilicon 0xd01 r1p0", List.of("aes", "asimd", "fp"), "6.12"));
        assertThat(server.saved()).isEqualTo("HiSilicon0xd01r1p0 host +aes +asimd +fp on Linux 6.12");
        assertThat(ArmCpu.parse(core("0x41", "0xd08") + core("0x99", "0x001"), "6.12")
                        .name())
                .isEqualTo("0x99 0x001 r1p0 + Arm 0xd08 r1p0");
        assertThatThrownBy(() -> ArmCpu.parse("flags : vmx", "6.12")).hasMessageContaining("no ARM64 CPU");
    }

    @Test
    void kvmNeedsOnlyItsDevice() throws IOException {
        Files.writeString(Files.createDirectory(root.resolve("proc")).resolve("cpuinfo"), core("0x41", "0xd0c"));
        assertThat(Kvm.usable(root)).isFalse();
        Files.createFile(Files.createDirectory(root.resolve("dev")).resolve("kvm"));
        assertThat(Kvm.usable(root)).isTrue();
    }

    @Test
    void aFullStoreOfVariablesFitsTheFirmwareVolumeBesideATpm() throws IOException {
        byte[] used = new byte[768 << 10];
        new Random(1).nextBytes(used);
        Path flash = Files.write(root.resolve("flash"), used);
        assertThat(ArmFlash.is(flash)).isFalse();
        assertThatThrownBy(() -> ArmFlash.firstVariables(flash)).hasMessageContaining("unknown layout");

        ByteBuffer.wrap(used).order(ByteOrder.LITTLE_ENDIAN).putLong(32, used.length);
        ArmFlash.extend(Files.write(flash, used));
        assertThat(ArmFlash.is(flash)).isTrue();
        assertThat(ArmFlash.is(Files.createSymbolicLink(root.resolve("link"), flash)))
                .isFalse();
        FirmwareImage.create(
                root.resolve("volume"),
                new FirmwareContent(
                        ByteString.copyFrom(ArmFlash.firstVariables(flash)), ByteString.copyFrom(used, 0, 200 << 10)));
        assertThat(FirmwareImage.newest(root.resolve("volume"))
                        .content()
                        .variables()
                        .toByteArray())
                .isEqualTo(used);
    }

    @Test
    void savedMemoryFitsOnlyItsKernelSeriesUnlessItNamesNone() throws IOException {
        String cpuinfo = core("0x48", "0xd01");
        String here = ArmCpu.parse(cpuinfo, "6.12.57+deb13-arm64").saved();
        assertThat(ArmCpu.fits(ArmCpu.parse(cpuinfo, "6.12.9").saved(), here)).isTrue();
        assertThat(ArmCpu.fits(ArmCpu.parse(cpuinfo, "6.1.0-30-arm64").saved(), here))
                .isFalse();
        assertThat(ArmCpu.fits("HiSilicon0xd01r1p0 host +aes +asimd +fp", here)).isTrue();
        assertThat(ArmCpu.fits("HiSilicon0xd01r1p0 host +aes +asimd", here)).isFalse();
    }
}
