package io.holdfast.agent.vm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.holdfast.agent.libvirt.LibVirtConnection;
import io.holdfast.agent.testing.TestHost;
import io.holdfast.agent.xml.Dom;
import io.holdfast.protocol.agent.CpuAbilities;
import io.holdfast.protocol.agent.EndCause;
import io.holdfast.protocol.agent.GuestCpu;
import io.holdfast.protocol.agent.StartVm;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The CPU that a guest is given and the one that it has, with the real libvirt. Its guests are emulated and paused. */
class GuestCpuTest {
    private static final String VM = "7a9619ff-8b86-4d01-b42d-00c04fc96402";
    private static final CpuAbilities AMD = CpuAbilities.newBuilder()
            .setVendor("AMD")
            .addModels("EPYC")
            .addAllFeatures(List.of("arch-capabilities", "avx2", "svm"))
            .build();

    @TempDir
    static Path directory;

    private static TestHost host;
    private static LibVirtConnection libvirt;
    private static Thread connection;

    private static final class Deaf implements LibVirtConnection.Listener {
        @Override
        public void inventory(List<Hypervisor.Domain> domains) {}

        @Override
        public void guest(String uuid, Hypervisor.GuestState state, String detail) {}

        @Override
        public void stopped(String uuid, EndCause cause, String detail) {}

        @Override
        public void connectionChanged() {}
    }

    private final StartVm.Builder start =
            StartVm.newBuilder().setVmId(VM).setVmName("vm1").setCpuCores(2).setMemoryBytes(32L << 20);

    @BeforeAll
    static void begin() throws Exception {
        host = new TestHost(directory, 1);
        String socket = "/proc/" + host.enter().get(2) + "/root/run/libvirt/libvirt-sock";
        libvirt = new LibVirtConnection("qemu+unix:///system?socket=" + socket, new Deaf());
        connection = Thread.ofPlatform().daemon().start(libvirt);
        await().atMost(Duration.ofSeconds(60)).until(libvirt::connected);
    }

    @AfterAll
    static void end() throws Exception {
        connection.interrupt();
        host.close();
    }

    private static DomainXml.Environment environment(boolean kvm) {
        return new DomainXml.Environment("h", kvm, "/usr/bin/qemu-system-x86_64", "iqn", Map.of(), Map.of());
    }

    /** For KVM, after libvirt's schema has taken it. */
    private String xmlOn(CpuAbilities cpu) throws Exception {
        String xml = DomainXml.of(CpuModels.fitted(start.build(), cpu), environment(true));
        Path file = Files.writeString(directory.resolve("kvm.xml"), withoutKvm(xml));
        assertThat(host.run("virsh", "define --validate " + file + "; undefine " + VM))
                .contains("defined from");
        return xml;
    }

    private static String withoutKvm(String xml) {
        return xml.replace("type='kvm'", "type='qemu'").replaceAll("pc-i440fx-[0-9.]+", "pc");
    }

    private GuestCpu started(CpuAbilities cpu) throws Exception {
        String xml = DomainXml.of(CpuModels.fitted(start.build(), cpu), environment(false));
        Path file = Files.writeString(directory.resolve("domain.xml"), xml);
        host.run("virsh", "-q", "create", "--paused", file.toString());
        try {
            return CpuModels.ofGuest(libvirt, Dom.parse(libvirt.liveXml(VM)), new HashMap<>());
        } finally {
            host.run("virsh", "-q", "destroy", VM);
        }
    }

    @Test
    void aGuestStartsWithAllThatItsHostListsAndReportsJustThat() throws Exception {
        CpuAbilities cpu = CpuModels.read(libvirt, environment(false));
        assertThat(cpu.getVendor()).isEqualTo("AMD");
        assertThat(cpu.getQemuVersion()).isGreaterThan(7_000_000);
        assertThat(cpu.getLibvirtVersion()).isGreaterThanOrEqualTo(9_000_000);
        assertThat(cpu.getFeaturesList()).contains("sse2", "avx2", "svm");
        List<String> baseline = cpu.getFeaturesList().stream()
                .filter(name -> !name.equals("svm"))
                .toList();
        start.getHardwareBuilder()
                .setCpuModel("qemu64")
                .addAllCpuFeatures(baseline)
                .addCpuFeatures("of-a-later-libvirt");

        GuestCpu plain = started(cpu);
        assertThat(plain.getModel()).isEqualTo("qemu64");
        assertThat(plain.getFeatures().split(" "))
                .contains("sse2", "avx2")
                .doesNotContain("svm")
                .isSubsetOf(baseline);
        assertThat(plain.getMultiCoreSockets()).isFalse();

        start.getHardwareBuilder()
                .setNestedVirtualization(true)
                .getTuningBuilder()
                .setFast(true);
        GuestCpu hypervisor = started(cpu);
        assertThat(hypervisor.getFeatures().split(" ")).contains("svm");
        assertThat(hypervisor.getMultiCoreSockets()).isTrue();
        assertThat(hypervisor.getHt()).isEqualTo(cpu.getQemuVersion() >= 10_000_000);
    }

    @Test
    void aGuestIsAHypervisorOnlyOnRequest() throws Exception {
        assertThat(xmlOn(AMD)).contains("policy='disable' name='vmx'", "policy='disable' name='svm'");
        start.getHardwareBuilder().setNestedVirtualization(true);
        assertThat(xmlOn(AMD)).contains("policy='require' name='svm'").doesNotContain("vmx");
        start.getHardwareBuilder()
                .setNestedVirtualization(false)
                .setCpuModel("EPYC")
                .addCpuFeatures("svm");
        assertThat(xmlOn(AMD)).contains("policy='require' name='svm'").doesNotContain("policy='disable' name='svm'");
    }

    @Test
    void windowsOnAmdGetsNoRegisterOfIntelAndLinuxGetsParavirtualSpinlocks() throws Exception {
        String shown = "policy='require' name='arch-capabilities'";
        String hidden = "policy='disable' name='arch-capabilities'";
        start.getHardwareBuilder().setCpuModel("EPYC").addCpuFeatures("arch-capabilities");
        assertThat(xmlOn(AMD)).contains(shown, "<pvspinlock state='on'/>");

        start.getHardwareBuilder().getDevicesBuilder().setWindows(true);
        assertThat(xmlOn(AMD)).contains(hidden).doesNotContain(shown, "pvspinlock");
        assertThat(xmlOn(AMD.toBuilder().setVendor("Intel").build())).contains(shown);
        start.getHardwareBuilder().setCpuModel("Icelake-Server");
        assertThat(xmlOn(AMD)).contains("mode='host-model'", hidden);
    }

    @Test
    void linuxGetsASocketForEachCoreWhileAQemuBefore10CanRunIt() throws Exception {
        start.getHardwareBuilder()
                .getTuningBuilder()
                .setFast(true)
                .setNumaNodes(2)
                .setMaxCpuCores(6);
        start.getLayoutBuilder().setMachineVersion("7.2");
        assertThat(xmlOn(AMD)).doesNotContain("topology").contains("cpus='3-5'", "<vcpu id='3' enabled='yes'");
        Path file = Files.writeString(
                directory.resolve("sockets.xml"), withoutKvm(xmlOn(AMD)).replace("<pvspinlock state='on'/>", ""));
        String grown = host.run(
                "virsh",
                "create --paused " + file + "; setvcpu " + VM + " 4 --enable; qemu-monitor-command --hmp " + VM
                        + " info numa; destroy " + VM);
        assertThat(grown).contains("node 0 cpus: 0", "node 1 cpus: 3 4");

        start.getLayoutBuilder().setMachineVersion("10.0");
        assertThat(xmlOn(AMD)).contains("<topology sockets='2' cores='3'");
        start.getLayoutBuilder().setMachineVersion("7.2");
        start.getHardwareBuilder().getDevicesBuilder().setWindows(true);
        assertThat(xmlOn(AMD)).contains("<topology sockets='2' cores='3'");
    }

    @Test
    void aStoredVmWithTooManyCoresIsToldWhatToDo() {
        assertThatThrownBy(() -> DomainXml.of(start.setCpuCores(256).build(), environment(true)))
                .hasMessageContaining("at most 255 cores");
    }
}
