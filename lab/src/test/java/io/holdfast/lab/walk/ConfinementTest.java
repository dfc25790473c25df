package io.holdfast.lab.walk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;

class ConfinementTest {
    private static final String COMMAND = "/usr/bin/qemu-system-x86_64 -name guest=shop,debug-threads=on -uuid 1234 -S";
    private static final String CONFINED =
            "libvirt-1234 (enforce)|libvirt-qemu|0::/machine.slice/machine-qemu1.scope/libvirt/emulator|" + COMMAND;

    @Test
    void aGuestNeedsItsOwnEnforcedProfileItsUserAndItsCgroup() {
        assertThat(Confinement.commandLines(CONFINED)).containsExactly(COMMAND);
        for (String wrong : List.of(
                CONFINED.replace("enforce", "complain"),
                CONFINED.replace("libvirt-1234", "libvirt-5678"),
                CONFINED.replace("libvirt-qemu", "root"),
                CONFINED.replace("0::", "3:cpu:"))) {
            assertThatThrownBy(() -> Confinement.commandLines(wrong)).hasMessageContaining("not confined");
        }
    }

    @Test
    void aDeniedDiskMattersAndADeniedLookAtTheHostDoesNot() {
        List<String> denials = Confinement.denials("""
                audit: apparmor="STATUS" operation="profile_load" name="libvirt-1234" pid=6
                audit: apparmor="DENIED" operation="open" name="/sys/devices/system/" pid=7 denied_mask="r"
                audit: apparmor="DENIED" operation="open" name="/srv/vms/shop.qcow2" pid=7 denied_mask="r"
                """);

        assertThat(denials).map(Confinement::matters).containsExactly(false, true);
    }
}
