package io.holdfast.agent.vm.migration;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.agent.vm.DomainXml;
import io.holdfast.agent.vm.LocalRun;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class MigrationXmlTest {
    @Test
    void aHostWithoutAppArmorTakesAConfinedGuestAndItsWriterGroup() {
        String live = """
            <domain type='kvm'>
              <devices>
                <disk><source file='/srv/a'><seclabel model='dac' relabel='no'/></source></disk>
              </devices>
              <seclabel type='dynamic' model='apparmor' relabel='yes'><label>libvirt-1</label></seclabel>
              <seclabel type='static' model='dac' relabel='yes'><label>+64055:+2000000001</label></seclabel>
            </domain>
            """;

        String moved = MigrationXml.of(
                live,
                LocalRun.starting("vm", 1, "web", Set.of()),
                2,
                new MigrationXml.Destination("h2", "iqn", "/qemu", Map.of(), List.of(), false, "web"),
                Map.of(),
                new DomainXml.Environment("h1", true, "/qemu", "iqn", Map.of(), Map.of()));

        assertThat(moved).doesNotContain("apparmor").contains("+64055:+2000000001", "relabel=\"no\"");
    }
}
