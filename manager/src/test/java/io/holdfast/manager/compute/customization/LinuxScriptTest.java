package io.holdfast.manager.compute.customization;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The script in a BusyBox system that has namespaces of its own, and has come up with its original's address. */
class LinuxScriptTest {
    private static final String BOOT = """
            set -e
            mount -t proc proc /proc
            mount -t sysfs sysfs /sys
            hostname original
            ip address add 192.0.2.1/24 dev eth0
            ip link set eth0 up
            macs=52:54:00:00:00:07 address=192.0.2.7/25
            customize() {
              sh /linux.sh vm-id "$1" example.com "$macs" "$address" 192.0.2.126 '192.0.2.2 192.0.2.3' \\
                && echo "exit 0" || echo "exit $?"
            }
            """;
    private static final String MACHINE = """
            set -e
            ip link add name eth0 address 52:54:00:00:00:07 type veth peer name switch0
            ip link set switch0 up
            ip link add name eth1 address 52:54:00:00:00:08 type veth peer name switch1
            mount --bind /dev/null "$0/dev/null"
            exec chroot "$0" /bin/busybox sh -c "$1"
            """;

    @TempDir
    Path root;

    @BeforeEach
    void install() throws IOException {
        for (String folder : "bin dev proc sys etc run/network var/run".split(" ")) {
            Files.createDirectories(root.resolve(folder));
        }
        Files.copy(Path.of("/bin/busybox"), root.resolve("bin/busybox"), StandardCopyOption.COPY_ATTRIBUTES);
        for (String applet : "sh ip run-parts mount".split(" ")) {
            Files.createLink(root.resolve("bin/" + applet), root.resolve("bin/busybox"));
        }
        Files.createFile(root.resolve("dev/null"));
        Files.writeString(root.resolve("etc/hosts"), "127.0.0.1 localhost\n127.0.1.1 original");
        Files.writeString(root.resolve("etc/machine-id"), "original\n");
        try (InputStream script = GuestScript.class.getResourceAsStream("linux.sh")) {
            Files.copy(Objects.requireNonNull(script), root.resolve("linux.sh"));
        }
    }

    private String run(String commands) throws IOException, InterruptedException {
        String then = "; hostname; ip -o link show dev eth0; ip -o -4 address; ip route";
        Process guest = new ProcessBuilder(
                        "unshare",
                        "--mount",
                        "--net",
                        "--uts",
                        "--pid",
                        "--fork",
                        "sh",
                        "-c",
                        MACHINE,
                        root.toString(),
                        BOOT + commands + then)
                .redirectErrorStream(true)
                .start();
        String said = new String(guest.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(guest.waitFor()).as(said).isZero();
        return said;
    }

    @Test
    void theGuestGetsItsOwnNameAndAddressOnce() throws IOException, InterruptedException {
        for (String hook : "pre-up up down post-down".split(" ")) {
            Files.createDirectories(root.resolve("etc/network/if-" + hook + ".d"));
        }
        String before = "auto eth0\niface eth0 inet static\n  address 192.0.2.1\n  netmask 255.255.255.0\n";
        Files.writeString(root.resolve("etc/network/interfaces"), before);

        Files.createDirectories(root.resolve("boot/grub"));
        Files.createDirectories(root.resolve("etc/default"));
        Path menu =
                Files.writeString(root.resolve("boot/grub/grub.cfg"), "  set timeout=30\nset timeout=0\nsleep 30\n");
        Path settings = Files.writeString(root.resolve("etc/default/grub"), "GRUB_TIMEOUT=\"-1\"\n");

        Files.createDirectories(root.resolve("etc/default/grub.d"));
        Path more = Files.writeString(root.resolve("etc/default/grub.d/a.cfg"), "GRUB_RECORDFAIL_TIMEOUT=30\n");

        String said = run("customize web7; customize again");

        assertThat(more).hasContent("GRUB_RECORDFAIL_TIMEOUT=1");
        assertThat(root.resolve("etc/cloud")).doesNotExist();
        assertThat(menu).hasContent("  set timeout=1\nset timeout=0\nsleep 30");
        assertThat(settings).hasContent("GRUB_TIMEOUT=1\n\nGRUB_RECORDFAIL_TIMEOUT=1");

        assertThat(said)
                .as(Files.readString(root.resolve("var/log/holdfast-customization.log")))
                .startsWith("exit 0\nexit 0\nweb7\n")
                .contains("inet 192.0.2.7/25", "default via 192.0.2.126")
                .doesNotContain("192.0.2.1/24");
        assertThat(root.resolve("etc/hostname")).hasContent("web7");
        assertThat(root.resolve("etc/hosts")).hasContent("127.0.0.1 localhost\n127.0.1.1 web7.example.com web7");
        assertThat(root.resolve("etc/resolv.conf"))
                .hasContent("search example.com\nnameserver 192.0.2.2\nnameserver 192.0.2.3");
        assertThat(root.resolve("etc/machine-id")).content().matches("[0-9a-f]{32}\n");
        assertThat(root.resolve("var/lib/holdfast-customization/before-vm-id/etc/network/interfaces"))
                .hasContent(before);
    }

    /** The programs of the network services are stand-ins, which do nothing. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ifupdown         | network/interfaces                                               | allow-hotplug eth1
            netplan          | netplan/50-holdfast.yaml                                         | optional: true
            systemd-networkd | systemd/network/00-holdfast-eth1.network                         | RequiredForOnline=no
            NetworkManager   | systemd/system/NetworkManager-wait-online.service.d/holdfast.conf | nm-online -q
            """)
    void theBootWaitsForNoSecondAdapter(String service, String file, String line) throws Exception {
        assertThat(customizeBy(service, "")).startsWith("exit 0");
        assertThat(root.resolve("etc/" + file)).content().containsOnlyOnce(line);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ifupdown         | network/interfaces.d/50-cloud-init
            netplan          | netplan/50-cloud-init.yaml
            systemd-networkd | systemd/network/11-holdfast-eth1.network
            """)
    void cloudInitKeepsOffTheGuestUntilItIsCleaned(String service, String handedOver) throws Exception {
        Files.createDirectories(root.resolve("etc/network/interfaces.d"));
        Files.createDirectories(root.resolve("etc/cloud"));
        Files.createFile(root.resolve("etc/cloud/cloud.cfg"));

        String said = customizeBy(service, """
                cp /etc/cloud/cloud.cfg.d/99_holdfast.cfg /restraint
                /etc/cloud/clean.d/99-holdfast
                grep -rl eth1 /etc >/naming""");

        assertThat(said).startsWith("exit 0");
        assertThat(root.resolve("restraint")).content().contains("network: {config: disabled}", "users: []");
        assertThat(root.resolve("etc/cloud/cloud.cfg.d")).isEmptyDirectory();
        assertThat(root.resolve("naming")).hasContent("/etc/" + handedOver);
    }

    private String customizeBy(String service, String then) throws IOException, InterruptedException {
        return run("service=" + service + """

                mkdir -p /etc/network /etc/netplan /lib/udev /sbin
                program() { printf '#!/bin/sh\\n%s\\n' "$2" >"/sbin/$1" && chmod +x "/sbin/$1"; }
                program nmcli true
                program systemctl "case \\"\\$*\\" in *is-enabled*$service*) ;; *is-enabled*) exit 1 ;; esac"
                case $service in
                  ifupdown) touch /lib/udev/ifupdown-hotplug /etc/network/interfaces ;;
                  netplan) program netplan true ;;
                esac
                macs="$macs 52:54:00:00:00:08" address=
                customize web7
                """ + (then.isEmpty() ? "true" : then));
    }

    @Test
    void withItsLinksDownTheGuestGivesUpItsOriginalsAddressAndKeys() throws IOException, InterruptedException {
        for (String hook : "pre-up up down post-down".split(" ")) {
            Files.createDirectories(root.resolve("etc/network/if-" + hook + ".d"));
        }
        Files.writeString(
                root.resolve("etc/network/interfaces"),
                "auto eth0\niface eth0 inet static\n  address 192.0.2.1\n  netmask 255.255.255.0\n");

        String said = run("""
                ip link set switch0 down
                (export links=down; customize web7)
                ip -o -4 address
                cp /etc/machine-id /first-id
                ip link set switch0 up
                customize web7""");

        assertThat(said).startsWith("exit 0\nexit 0\nweb7\n").contains("inet 192.0.2.7/25");
        assertThat(root.resolve("first-id")).content().matches("[0-9a-f]{32}\n");
        assertThat(root.resolve("etc/machine-id")).hasSameTextualContentAs(root.resolve("first-id"));
    }

    @Test
    void aGuestWhoseNetworkCannotBeSetLeavesTheNetwork() throws IOException, InterruptedException {
        assertThat(run("customize web7"))
                .startsWith("exit 12\n")
                .contains("eth0")
                .doesNotContain(",UP");
    }

    @Test
    void onlyWholeAddressesChangeAndTheGuestRestartsOnce() throws IOException, InterruptedException {
        String settings =
                "auto eth0\niface eth0 inet static\n address %s\n netmask 255.255.255.0\n gateway %s\n# 192.0.2.19 %<s %<s\n";
        for (String hook : List.of("pre-up", "up")) {
            Files.createDirectories(root.resolve("etc/network/if-" + hook + ".d"));
        }
        Path file = Files.writeString(
                root.resolve("etc/network/interfaces"), settings.formatted("192.0.2.1", "192.0.2.126"));
        Files.writeString(root.resolve("readdress.sh"), GuestScript.text("readdress.sh"));
        // This system has no init, so its restart is played.
        String said = run("""
        reboot() { rm /run/holdfast-readdressed; ip address flush dev eth0; SHELL=/bin/sh ifup eth0; }
        change() { (. /readdress.sh) && echo "exit 0" || echo "exit $?"; }
        change 192.0.2.1=198.51.100.1 192.0.2.126=198.51.100.9
        change 192.0.2.1=198.51.100.1
        change 192.0.2.77=198.51.100.77""");
        assertThat(said)
                .startsWith("exit 10\nexit 0\nexit 13\n")
                .contains("inet 198.51.100.1/24", "default via 198.51.100.9");
        assertThat(file).hasContent(settings.formatted("198.51.100.1", "198.51.100.9"));
    }
}
