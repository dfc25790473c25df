package io.holdfast.agent.vm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.holdfast.agent.uefi.SecureBootKeys;
import io.holdfast.protocol.agent.Hardware;
import io.holdfast.protocol.agent.Machine;
import io.holdfast.protocol.agent.StartVm;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.cert.CertificateFactory;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Microsoft's certificates of 2023 in the variables of Debian's OVMF. */
class SecureBootKeysTest {
    private static final Hardware SECURE =
            Hardware.newBuilder().setMachine(Machine.Q35_SECURE_BOOT).build();
    private static final Map<String, String> SHA_1 = Map.of(
            "microsoft-kek-2k-ca-2023.crt", "459ab6fb5e284d272d5e3e6abc8ed663829d632b",
            "windows-uefi-ca-2023.crt", "45a0fa32604773c82433c3b7d59e7466b3ac0c67",
            "microsoft-uefi-ca-2023.crt", "b5eeb4a6706048073f0ed296e7f580a790b59eaa");

    @TempDir
    Path folder;

    private static byte[] debians() throws IOException {
        return Files.readAllBytes(FirmwareXml.template(SECURE));
    }

    private static byte[] certificate(String name) throws Exception {
        try (InputStream in = SecureBootKeys.class.getResourceAsStream(name)) {
            return CertificateFactory.getInstance("X.509")
                    .generateCertificate(in)
                    .getEncoded();
        }
    }

    private static String hex(byte[] bytes) {
        return HexFormat.of().formatHex(bytes);
    }

    @Test
    void certificatesHaveMicrosoftsThumbprints() throws Exception {
        for (var each : SHA_1.entrySet()) {
            assertThat(hex(MessageDigest.getInstance("SHA-1").digest(certificate(each.getKey()))))
                    .isEqualTo(each.getValue());
        }
    }

    @Test
    void variablesThatLackNothingOrDoNotTrustMicrosoftStayAsTheyAre() throws IOException {
        byte[] own = Files.readAllBytes(Path.of("/usr/share/OVMF/OVMF_VARS_4M.snakeoil.fd"));
        byte[] empty = Files.readAllBytes(FirmwareXml.template(Hardware.getDefaultInstance()));
        for (byte[] image : new byte[][] {own, empty, FirmwareStart.firstVariables(SECURE)}) {
            assertThat(SecureBootKeys.outdated(image)).isFalse();
            assertThat(SecureBootKeys.enrolled(image)).isSameAs(image);
        }
    }

    @Test
    void vmThatHasRunGetsThemOnlyWhenAskedAndStartsWhateverItsVariablesAre() throws IOException {
        ByteString old = ByteString.copyFrom(debians());
        StartVm.Builder start = StartVm.newBuilder().setHardware(SECURE);
        assertThat(FirmwareStart.withKeysAsked(start.build(), old)).isSameAs(old);

        start.getHardwareBuilder().getDevicesBuilder().setSecureBoot2023(true);
        assertThat(FirmwareStart.withKeysAsked(start.build(), old).toByteArray())
                .isEqualTo(FirmwareStart.firstVariables(SECURE));
        ByteString damaged = old.substring(0, 500);
        assertThat(FirmwareStart.withKeysAsked(start.build(), damaged)).isSameAs(damaged);
    }

    @Test
    void runIsNamedWhileItsVariablesLackThem() throws IOException {
        Path file = Files.write(folder.resolve("variables.fd"), debians());
        for (String nvram : List.of("<nvram>%s</nvram>", "<nvram type='file'> <source file='%s'/> </nvram>")) {
            String xml = "<domain><os><loader secure='yes'/>" + nvram.replace("%s", file.toString()) + "</os></domain>";
            Hypervisor libvirt = (Hypervisor) Proxy.newProxyInstance(
                    Hypervisor.class.getClassLoader(),
                    new Class<?>[] {Hypervisor.class},
                    (_, method, _) -> method.getName().equals("liveXml") ? xml : true);
            LocalRuns runs = new LocalRuns();
            runs.add(LocalRun.starting("vm", 1, "web", Set.of()).in(LocalRun.Phase.RUNNING));
            SecureBootWatch watch = new SecureBootWatch(runs, libvirt, Runnable::run);

            Files.write(file, debians());
            assertThat(watch.outdated(0)).containsExactly("vm");
            Files.write(file, FirmwareStart.firstVariables(SECURE));
            assertThat(watch.outdated(TimeUnit.MINUTES.toNanos(11))).isEmpty();
        }
    }

    @Test
    void whateverAGuestWritesIsReadOrRefused() throws IOException {
        assertThatThrownBy(() -> SecureBootKeys.enrolled(new byte[540_672])).isInstanceOf(IOException.class);
        assertThatThrownBy(() -> SecureBootKeys.enrolled(new byte[3])).isInstanceOf(IOException.class);
        byte[] sound = debians();
        Random random = new Random(1);
        int refused = 0;
        for (int round = 0; round < 200; round++) {
            byte[] image = sound.clone();
            for (int harm = 0; harm < 30; harm++) {
                image[random.nextInt(20_000)] = (byte) random.nextInt();
            }
            try {
                assertThat(SecureBootKeys.enrolled(image).length).isEqualTo(sound.length);
            } catch (IOException damaged) {
                refused++;
            }
        }
        assertThat(refused).isBetween(1, 199);
    }

    /** The firmware has a shell, which prints the variables as the firmware has read them. */
    @Test
    void realOvmfReadsTheOldCertificatesAndTheNewOnes() throws Exception {
        // Secure Boot refuses that shell. It is off without a platform key, so that variable gets another name.
        String image = new String(FirmwareStart.firstVariables(SECURE), StandardCharsets.ISO_8859_1)
                .replace("P\0K\0\0\0", "Q\0K\0\0\0");
        Path variables = Files.writeString(folder.resolve("variables.fd"), image, StandardCharsets.ISO_8859_1);
        Path disk = Files.createDirectory(folder.resolve("disk"));
        Files.writeString(disk.resolve("startup.nsh"), "dmpstore KEK\r\necho AND\r\ndmpstore db -all\r\nreset -s\r\n");
        Path serial = folder.resolve("serial");
        Process qemu = new ProcessBuilder(("qemu-system-x86_64 -machine q35 -accel tcg -nodefaults -display none"
                                + " -drive if=pflash,format=raw,readonly=on,file=/usr/share/OVMF/OVMF_CODE_4M.fd"
                                + " -drive if=pflash,format=raw,file=" + variables
                                + " -drive if=virtio,format=raw,readonly=on,file=fat:" + disk
                                + " -serial file:" + serial)
                        .split(" "))
                .inheritIO()
                .start();
        try {
            assertThat(qemu.waitFor(3, TimeUnit.MINUTES)).isTrue();
        } finally {
            qemu.destroyForcibly();
        }
        String[] said = Files.readString(serial, StandardCharsets.ISO_8859_1).split("echo AND");
        assertThat(dumped(said[0]))
                .contains(hex(certificate("microsoft-kek-2k-ca-2023.crt")))
                .contains(named("Microsoft Corporation KEK CA 2011"));
        assertThat(dumped(said[1]))
                .contains(hex(certificate("windows-uefi-ca-2023.crt")), hex(certificate("microsoft-uefi-ca-2023.crt")))
                .contains(named("Microsoft Windows Production PCA 2011"), named("Microsoft Corporation UEFI CA 2011"));
    }

    private static String named(String name) {
        return hex(name.getBytes(StandardCharsets.US_ASCII));
    }

    /** The bytes of lines such as {@code 00000010: A1 59 C0 A5-E4 94 *.Y....*}. */
    private static String dumped(String text) {
        return Arrays.stream(text.split("\n"))
                .filter(line -> line.matches("(?s).*[0-9A-F]{8}: .*\\*.*"))
                .map(line -> line.substring(line.indexOf(": ") + 2, line.indexOf('*')))
                .map(bytes -> hex(HexFormat.of().parseHex(bytes.replaceAll("[ -]", ""))))
                .collect(Collectors.joining());
    }
}
