package io.holdfast.agent.passthrough;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.holdfast.protocol.agent.Hardware;
import io.holdfast.protocol.agent.HostDevice;
import io.holdfast.protocol.agent.StartVm;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The real OVMF, with QEMU's test device in the place of a GPU. */
class PciWindowTest {
    @TempDir
    Path folder;

    @Test
    void smallCardsAndSeaBiosKeepTheirMachine() {
        assertThat(window(true, 1, 16).xml().toString()).isEmpty();
        assertThat(window(false, 2, 128).xml().toString()).isEmpty();
    }

    @Test
    void theFirmwaresOwnWindowIsTooSmall() throws Exception {
        assertThat(placedCards("Icelake-Server", 1, 64, List.of())).isZero();
    }

    @ParameterizedTest
    @CsvSource({"Icelake-Server, 1, 64", "EPYC-Milan, 2, 128"})
    void eachLargeCardGetsAnAddress(String model, int cards, long gibibytes) throws Exception {
        PciWindow window = window(true, cards, gibibytes);
        String cpu = model + ",phys-bits=" + Math.max(40, window.addressBits());
        assertThat(placedCards(cpu, cards, gibibytes, window.qemuArguments())).isEqualTo(cards);
    }

    private static PciWindow window(boolean uefi, int cards, long gibibytes) {
        Device card =
                new Device(HostDevice.getDefaultInstance(), List.of(), List.of(), "", (gibibytes << 30) + (32 << 20));
        return PciWindow.of(
                StartVm.newBuilder()
                        .setMemoryBytes(256 << 20)
                        .setHardware(Hardware.newBuilder().setUefi(uefi))
                        .build(),
                Collections.nCopies(cards, new GivenDevice(card, "", 0)));
    }

    private long placedCards(String cpu, int cards, long gibibytes, List<String> more) throws Exception {
        Path serial = Files.createFile(folder.resolve("serial"));
        Path variables = Files.copy(Path.of("/usr/share/OVMF/OVMF_VARS_4M.fd"), folder.resolve("variables"));
        List<String> words = new ArrayList<>(
                List.of("qemu-system-x86_64 -nodefaults -display none -M q35 -m 256 -monitor stdio".split(" ")));
        words.addAll(List.of("-cpu", cpu, "-serial", "file:" + serial));
        words.addAll(List.of("-drive", "if=pflash,format=raw,readonly=on,file=/usr/share/OVMF/OVMF_CODE_4M.fd"));
        words.addAll(List.of("-drive", "if=pflash,format=raw,file=" + variables));
        words.addAll(more);
        for (int card = 1; card <= cards; card++) {
            String function = "pci-testdev,multifunction=on,bus=port" + card;
            words.addAll(List.of("-device", "pcie-root-port,id=port" + card + ",chassis=" + card));
            words.addAll(List.of("-device", function + ",addr=0.0,membar=" + gibibytes + "G"));
            words.addAll(List.of("-device", function + ",addr=0.1,membar=32M"));
        }
        Process qemu = new ProcessBuilder(words)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        try {
            await("the firmware looks for a disk")
                    .atMost(Duration.ofMinutes(3))
                    .failFast(() -> !qemu.isAlive())
                    .until(() -> Files.readString(serial, StandardCharsets.ISO_8859_1)
                            .contains("BdsDxe"));
            qemu.outputWriter().append("info pci\nquit\n").flush();
            return Pattern.compile("prefetchable memory range \\[(\\w+), (\\w+)]")
                    .matcher(new String(qemu.getInputStream().readAllBytes(), StandardCharsets.UTF_8).replace("0x", ""))
                    .results()
                    .filter(range -> new BigInteger(range.group(2), 16)
                                    .subtract(new BigInteger(range.group(1), 16))
                                    .compareTo(BigInteger.valueOf(gibibytes << 30))
                            > 0)
                    .count();
        } finally {
            qemu.destroyForcibly().waitFor();
        }
    }
}
