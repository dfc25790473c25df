package io.holdfast.agent.vm.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.agent.vm.Hypervisor;
import io.holdfast.protocol.agent.BootWaits;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The real guest agent reads the files, which lie below the test's folder. */
class GuestBootTest extends GuestAgentRig {
    private static final String UNIT = "systemd-networkd-wait-online.service";

    @BeforeEach
    void start() throws IOException {
        write("/proc/uptime", "61.05 3.00");
        write("/sys/class/net/eth1/ifindex", "3");
    }

    private void write(String path, String content) throws IOException {
        Path file = folder.resolve("root" + path);
        Files.createDirectories(file.getParent());
        Files.writeString(file, content);
    }

    private BootWaits ask() throws Hypervisor.Failure {
        Hypervisor reading = (Hypervisor) Proxy.newProxyInstance(
                Hypervisor.class.getClassLoader(), new Class<?>[] {Hypervisor.class}, (_, _, arguments) -> {
                    String command = (String) arguments[1];
                    assertThat(command).containsPattern("guest-file-(read|close)|\"rb\"");
                    return guest.hypervisor()
                            .commandGuest("", command.replace("\"path\":\"", "\"path\":\"" + folder + "/root"), 0);
                });
        return GuestBoot.ask(new GuestAgent(reading, "uuid"), List.of("eth1"));
    }

    private int secondsWith(String path, String content) throws Exception {
        write(path, content);
        return ask().getNetworkSeconds();
    }

    @Test
    void aGuestTellsItsUsualMenu() throws Exception {
        assertThat(ask()).isEqualTo(BootWaits.getDefaultInstance());
        write("/boot/grub2/grub.cfg", """
                if [ "${recordfail}" = 1 ] ; then
                  set timeout=99
                else
                    set timeout=30
                fi
                set timeout=10
                if [ $grub_platform = efi ]; then
                  set timeout=45
                fi
                """);
        assertThat(ask().getMenuSeconds()).isEqualTo(30);
        write("/sys/firmware/efi/fw_platform_size", "64");
        assertThat(ask().getMenuSeconds()).isEqualTo(45);
        write("/boot/grub/grub.cfg", "set timeout=-1\n");
        assertThat(ask().getMenuSeconds()).isEqualTo(-1);
    }

    @Test
    void networkdWaitsForTheAdaptersThatItsUnitNames() throws Exception {
        String link = "/run/systemd/netif/links/3";
        String netplan = "/run/systemd/system/" + UNIT + ".d/10-netplan.conf";
        String override = "/etc/systemd/system/" + UNIT + ".d/override.conf";
        String command = "ExecStart=\nExecStart=/lib/systemd/systemd-networkd-wait-online ";
        write("/etc/systemd/system/network-online.target.wants/" + UNIT, "[Unit]");
        assertThat(secondsWith(link, "ADMIN_STATE=configuring\nREQUIRED_FOR_ONLINE=no"))
                .isZero();
        assertThat(secondsWith(link, "ADMIN_STATE=configuring\nREQUIRED_FOR_ONLINE=yes"))
                .isEqualTo(120);
        assertThat(ask().getAdapter()).isEqualTo("eth1");
        assertThat(secondsWith(netplan, "[Unit]\nConditionPathIsSymbolicLink=/run/none"))
                .isZero();
        assertThat(secondsWith(netplan, command + "-i eth10:degraded")).isZero();
        assertThat(secondsWith(netplan, command + "-i eth0:degraded -i eth1:degraded"))
                .isEqualTo(120);
        assertThat(secondsWith(override, command + "--any")).isZero();
        assertThat(secondsWith(override, command + "--ignore=eth1")).isZero();
        assertThat(secondsWith(override, command + "--timeout=40")).isEqualTo(40);
        assertThat(secondsWith("/proc/uptime", "9.50 1.00")).isZero();
        assertThat(secondsWith("/proc/uptime", "100.50 1.00")).isEqualTo(40);
        assertThat(secondsWith("/etc/systemd/system/" + UNIT, "")).isZero();
    }

    @Test
    void theOtherServicesWaitForAnAdapterThatAsksByDhcpAtTheBoot() throws Exception {
        String profile = "/etc/NetworkManager/system-connections/eth1.nmconnection";
        write("/etc/systemd/system/network-online.target.wants/NetworkManager-wait-online.service", "[Unit]");
        write("/sys/class/net/eth1/carrier", "1\n");
        assertThat(secondsWith(profile, "[ipv4]\nmethod=disabled\n[ipv6]\nmethod=auto"))
                .isZero();
        assertThat(secondsWith(profile, "autoconnect=false\n[ipv4]\nmethod=auto"))
                .isZero();
        assertThat(secondsWith(profile, "[ipv4]\nmethod=auto")).isEqualTo(45);
        assertThat(secondsWith("/etc/sysconfig/network/ifcfg-eth1", "STARTMODE='auto'\nBOOTPROTO='dhcp'"))
                .isEqualTo(30);
        assertThat(secondsWith("/etc/network/interfaces", "allow-hotplug eth1\niface eth1 inet dhcp"))
                .isEqualTo(30);
        assertThat(secondsWith("/etc/network/interfaces", "auto lo eth1\niface eth1 inet dhcp"))
                .isEqualTo(60);
        assertThat(secondsWith("/sys/class/net/eth1/master/ifindex", "4")).isZero();
    }

    @Test
    void onlyTheVmsAdaptersWithoutAnAddressAndWithAPlainNameAreIdle() {
        String said = """
                {"return": [
                  {"name": "eth0", "hardware-address": "aa", "ip-addresses": [{"ip-address": "192.0.2.1"}]},
                  {"name": "eth1", "hardware-address": "bb", "ip-addresses": [{"ip-address": "fe80::1"}]},
                  {"name": "../<b>", "hardware-address": "bb"},
                  {"name": "veth1", "hardware-address": "cc"}]}""";
        assertThat(GuestAnswers.idleAdapters(said, List.of("aa", "bb"))).containsExactly("eth1");
    }
}
