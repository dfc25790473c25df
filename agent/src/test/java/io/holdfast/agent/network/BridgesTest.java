package io.holdfast.agent.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.protocol.agent.BridgeStatus;
import io.holdfast.protocol.agent.Network;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Layouts of a host, as sysfs shows them. */
class BridgesTest {
    @TempDir
    Path sys;

    private final Set<String> withAddress = new HashSet<>();
    private int index;

    @BeforeEach
    void aBridgeWithAGuestAndTwoFreeCards() throws IOException {
        link("vmbr0", "bridge");
        link("vnet0", "tun_flags");
        join("vmbr0", "vnet0");
        link("eno1", "device");
        link("eno2", "device");
    }

    @Test
    void aBridgeThatIsMissingOrDownIsAtFaultAlsoWithoutNamedUplinks() throws IOException {
        assertThat(look("vmbr0")).isEqualTo("SOUND");
        assertThat(look("vmbr1")).isEqualTo("MISSING");
        assertThat(look("eno1")).as("a card is no bridge").isEqualTo("MISSING");
        set("vmbr0", "flags", "0x1002");
        assertThat(look("vmbr0")).isEqualTo("DOWN");
    }

    @Test
    void anUplinkMustLeadIntoThisBridge() throws IOException {
        link("vmbr1", "bridge");
        join("vmbr1", "eno2");
        assertThat(look("vmbr0", "eno1")).isEqualTo("NO_UPLINK eno1");
        assertThat(look("vmbr0", "eno2")).isEqualTo("NO_UPLINK eno2");
        join("vmbr0", "eno1");
        assertThat(look("vmbr0", "eno1")).isEqualTo("SOUND");
        assertThat(look("vmbr0", "eno1", "eno2")).as("no spare").isEqualTo("SOUND eno2");
        set("eno1", "carrier", "0");
        assertThat(look("vmbr0", "eno1", "eno2")).isEqualTo("NO_UPLINK eno2");
        assertThat(look("vmbr0", "eno1")).as("a cable is told by its uplink").isEqualTo("SOUND");
    }

    @Test
    void theWayLeadsThroughVlanDevicesAndBondsAndHasTheirSmallestMtu() throws IOException {
        link("bond0", "bonding");
        link("bond0.20", "uevent");
        join("bond0", "eno1");
        join("bond0", "eno2");
        set("bond0.20", "lower_bond0", "");
        assertThat(look("vmbr0", "bond0")).isEqualTo("NO_UPLINK bond0");
        join("vmbr0", "bond0.20");
        assertThat(List.of(look("vmbr0", "bond0"), look("vmbr0", "bond0.20"), look("vmbr0", "eno1", "eno2")))
                .containsOnly("SOUND");

        for (String name : List.of("vmbr0", "bond0", "eno1", "eno2")) {
            set(name, "mtu", "9000");
        }
        set("bond0.20", "mtu", "4000");
        assertThat(status("vmbr0", "bond0").getMtu()).isEqualTo(4000);
        assertThat(status("vmbr0").getMtu()).isEqualTo(4000);

        set("bond0.20", "brport/state", "0");
        assertThat(look("vmbr0", "bond0")).isEqualTo("PORT_BLOCKED bond0.20");
        set("bond0.20", "flags", "0x1002");
        assertThat(look("vmbr0", "bond0")).isEqualTo("LINK_DOWN bond0.20");
    }

    @Test
    void theActivePathChangesWithTheMemberOfABondAndNotWithAGuest() throws IOException {
        link("bond0", "bonding/active_slave");
        link("bond0.20", "lower_bond0");
        join("bond0", "eno1");
        join("bond0", "eno2");
        join("vmbr0", "bond0.20");
        set("bond0", "bonding/active_slave", "eno1");
        Bridges bridges = new Bridges(sys, withAddress::contains);
        String before = bridges.activePath("vmbr0");

        link("hft0123456789ab", "tun_flags");
        join("vmbr0", "hft0123456789ab");
        assertThat(bridges.activePath("vmbr0")).isEqualTo(before);
        set("bond0", "bonding/active_slave", "eno2");
        assertThat(bridges.activePath("vmbr0")).isNotEqualTo(before);
    }

    @Test
    void aVethPairLeadsToTheUplinkOfAnotherBridge() throws IOException {
        link("outer", "bridge");
        join("outer", "eno1");
        link("here", "uevent");
        link("there", "uevent");
        set("here", "iflink", String.valueOf(index));
        set("there", "iflink", String.valueOf(index - 1));
        join("vmbr0", "here");
        assertThat(look("vmbr0", "eno1")).isEqualTo("NO_UPLINK eno1");
        join("outer", "there");
        assertThat(look("vmbr0", "eno1")).isEqualTo("SOUND");
    }

    @Test
    void whatIsRoutedOrGoesThroughOpenVswitchIsNotJudged() throws IOException {
        withAddress.add("eno1");
        assertThat(look("vmbr0", "eno1")).as("the address stayed on the card").isEqualTo("NO_UPLINK eno1");
        withAddress.add("vmbr0");
        assertThat(look("vmbr0", "eno1")).isEqualTo("SOUND");

        link("ovs-system", "uevent");
        link("internal", "uevent");
        join("ovs-system", "eno2");
        join("vmbr0", "internal");
        assertThat(look("vmbr0", "eno2")).isEqualTo("SOUND");
        assertThat(look("internal", "eno2")).isEqualTo("SOUND");
    }

    private String look(String bridge, String... uplinks) {
        BridgeStatus.Builder status = status(bridge, uplinks);
        return (status.getFault() + " " + status.getDetail()).strip();
    }

    private BridgeStatus.Builder status(String bridge, String... uplinks) {
        return new Bridges(sys, withAddress::contains)
                .look(Network.newBuilder()
                        .setBridge(bridge)
                        .addAllUplinks(List.of(uplinks))
                        .build());
    }

    private void link(String name, String mark) throws IOException {
        index++;
        set(name, mark, "");
        set(name, "flags", "0x1003");
        set(name, "carrier", "1");
        set(name, "mtu", "1500");
        set(name, "ifindex", String.valueOf(index));
        set(name, "iflink", String.valueOf(index));
    }

    private void join(String master, String port) throws IOException {
        set(master, "lower_" + port, "");
        set(port, "brport/state", "3");
        Files.createSymbolicLink(sys.resolve(port).resolve("master"), Path.of("..", master));
    }

    private void set(String name, String attribute, String value) throws IOException {
        Path file = sys.resolve(name).resolve(attribute);
        Files.createDirectories(file.getParent());
        Files.writeString(file, value + "\n");
    }
}
