package io.holdfast.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.api.Api;
import io.holdfast.lab.client.ManagerClient;
import io.holdfast.lab.evidence.QemuWatch;
import io.holdfast.lab.machines.LabHost;
import io.holdfast.lab.system.Waiting;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A target that asks for a CHAP login carries leases, starts and live moves; a wrong password changes nothing. */
@ExtendWith(SharedLab.class)
final class ChapTest {
    private static final String TARGET = "iqn.2026-11.com.example:vault";
    private static final String PASSWORD = "open, <sesame> 1";
    private static final String VM = "teller";
    private static final long LIMIT_MILLIS = 90_000;

    @BeforeEach
    void addTarget() {
        SharedLab.lab().storage().administer("""
                tgtadm --lld iscsi --op new --mode target --tid 2 -T %s
                for lun in 1 2; do
                  truncate -s 64M /run/vault$lun
                  tgtadm --lld iscsi --op new --mode logicalunit --tid 2 --lun $lun -b /run/vault$lun
                done
                for user in first second; do
                  tgtadm --lld iscsi --op new --mode account --user $user --password "%s$user"
                  tgtadm --lld iscsi --op bind --mode account --tid 2 --user $user
                done
                tgtadm --lld iscsi --op bind --mode target --tid 2 -I ALL
                """.formatted(TARGET, PASSWORD));
    }

    @AfterEach
    void removeAll() {
        if (holdfast("vm", "stop", VM, "--force").code() == 0) {
            Waiting.until(() -> !vm().host().exists(), 200, LIMIT_MILLIS, () -> "the VM does not stop");
        }
        holdfast("vm", "delete", VM);
        assertThat(holdfast("datastore", "remove", "vault").code()).isZero();
    }

    @Test
    void vmRunsAndMovesOnATargetThatRefusesStrangers() {
        ManagerClient manager = SharedLab.lab().client();
        assertThatThrownBy(() -> add(login("first", "a wrong password"))).hasMessageContaining("Authentication");
        add(login("first", PASSWORD));
        assertThatThrownBy(() -> manager.patch("/datastores/san", Map.of("chap", login("first", PASSWORD))))
                .hasMessageContaining("admits hosts without a login");
        Path guest = SharedLab.lab().paths().guest();
        Typed.Said created = holdfast(
                "vm",
                "create",
                VM,
                "--cpu=1",
                "--memory=96MiB",
                "--disk=vault:2:64MiB",
                "--kernel=" + guest.resolve("vmlinux"),
                "--initrd=" + guest.resolve("initrd"),
                "--command-line=console=ttyS0 quiet no_timer_check");
        assertThat(created.code()).as(created.all()).isZero();
        Waiting.until(
                () -> manager.get("/datastores/vault")
                                .findValues("lastWriteMillis")
                                .size()
                        == 3,
                200,
                LIMIT_MILLIS,
                () -> "a host holds no lease");
        onceHostsAreReady("vm", "start", VM);
        LabHost from = awaitRun(1);
        assertThat(from.run(
                        "sh",
                        "-c",
                        "virsh dumpxml --security-info " + QemuWatch.domainInShell(VM) + "; cat /var/log/libvirt/qemu/"
                                + QemuWatch.domainInShell(VM) + ".log"))
                .contains("password-secret")
                .doesNotContain("sesame");

        assertThat(holdfast("datastore", "set", "vault", "--no-chap").all()).contains("Nothing was changed");
        manager.patch("/datastores/vault", Map.of("chap", login("second", PASSWORD)));
        assertThat(holdfast("datastore", "show", "vault").out()).contains("second");

        LabHost to = SharedLab.lab().hosts().stream()
                .filter(host -> !host.equals(from))
                .findFirst()
                .orElseThrow();
        onceHostsAreReady("vm", "move", VM, to.name());
        assertThat(awaitRun(2)).isSameAs(to);
        assertThat(to.run("virsh", "dumpxml", to.domain(VM)))
                .as("the move has brought the new login")
                .contains("username='second'");
        assertThat(to.run("cat", "/var/log/libvirt/qemu/" + to.domain(VM) + ".log"))
                .as("it moved live")
                .contains("-incoming");
        assertThat(manager.get("/datastores").toString() + manager.get("/audit"))
                .doesNotContain("sesame");
    }

    private static Map<String, String> login(String user, String password) {
        return Map.of("username", user, "password", password + user);
    }

    private static void add(Map<String, String> login) {
        String portal = SharedLab.lab().storage().portal();
        SharedLab.lab()
                .client()
                .addDatastore(
                        "vault", "iscsi", Map.of("portal", portal, "target", TARGET, "leaseLun", 1, "chap", login));
    }

    /** A host with a new lease takes VMs only after it has read the other hosts' slots. Only a refusal shows that. */
    private static void onceHostsAreReady(String... arguments) {
        Waiting.until(() -> holdfast(arguments).code() == 0, 500, LIMIT_MILLIS, () -> "no host takes the VM");
    }

    private static LabHost awaitRun(long run) {
        Waiting.until(
                () -> {
                    Api.Vm vm = vm();
                    return vm.run() >= run && vm.state().equals("running");
                },
                200,
                LIMIT_MILLIS,
                () -> SharedLab.cluster().describe(VM));
        return SharedLab.lab().host(vm().host().name());
    }

    private static Api.Vm vm() {
        return SharedLab.lab().client().vm(VM);
    }

    private static Typed.Said holdfast(String... arguments) {
        return Typed.cli(SharedLab.lab().manager().address(), arguments);
    }
}
