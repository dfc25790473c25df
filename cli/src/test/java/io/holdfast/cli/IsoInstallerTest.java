package io.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the ISO's installer decides before it touches a disk. {@code lab run iso} lets it install. */
class IsoInstallerTest {
    /** Prints the system disk and the network files of server1, or the refusal. */
    private static final String DECIDE = """
        import sys, answers, machine, network, questions
        disks = [machine.Disk('/dev/sd' + letter, serial, 'SSD', gib << 30, state, labels)
                 for letter, serial, gib, state, labels in [
                     ('a', 'FULL', 99, 'data', tuple(sys.argv[2:])), ('b', 'S64FNE0R800001', 99, 'empty', ()),
                     ('c', 'TWIN', 99, 'empty', ()), ('d', 'TWIN', 99, 'empty', ()), ('e', 'LUN', 99, 'unfit', ()),
                     ('f', 'TINY', 8, 'empty', ()), ('g', 'STICK', 64, 'data', ('HF-ANSWERS',))]]
        disks[2] = machine.Disk('/dev/sdc', 'TWIN', 'RAID', 99 << 30, 'empty', (), '0x600508b1001c0001')
        adapters = {f'eno{n}': f'aa:00:00:00:00:0{n}' for n in range(1, 5)}
        questions.password_hash = lambda: '$6$salt$' + 'x' * 86
        try:
            content = open(sys.argv[1], 'rb').read()
            server = answers.choose(answers.read(content), 'cz2100001') if content else questions.server(disks, adapters)
            print('installs on', machine.system_disk(server, disks).path, 'for', server.get('ssh-key').split('\\n'))
            print('asks', server.get('name-server'))
            for name, text in network.files(server, adapters).items():
                print(name, *text.split())
        except answers.Refusal as refusal:
            print(refusal)
        """;

    private static final String DISK = "disk = S64FNE0R800001";

    @TempDir
    Path folder;

    /** That of the guide. */
    private static String example() throws IOException {
        return Files.readString(Path.of("../docs/guides/iso.md")).replaceFirst("(?s).*```ini\n(.*?)```.*", "$1");
    }

    private String decide(String answers) throws Exception {
        return decide(answers.getBytes(StandardCharsets.UTF_8), "", "");
    }

    private String decide(byte[] answers, String label, String typed) throws Exception {
        Path file = Files.write(folder.resolve("answers.ini"), answers);
        Process python = new ProcessBuilder("python3", "-B", "-c", DECIDE, file.toString(), label)
                .directory(Path.of("../packaging/iso/installer").toFile())
                .redirectInput(Files.writeString(folder.resolve("typed"), typed).toFile())
                .redirectErrorStream(true)
                .start();
        String said = new String(python.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(python.waitFor()).as(said).isZero();
        return said;
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE", "GB18030"})
    void theGuidesFileWorksHoweverItWasSaved(String charset) throws Exception {
        String text = (charset.startsWith("UTF") ? "\uFEFF" : "") + "# 机房\r\n"
                + example().replace("\n", " ; x\r\n");

        assertThat(decide(text.getBytes(Charset.forName(charset)), "", ""))
                .contains("installs on /dev/sdb", "Mode=active-backup")
                .containsPattern("aa:00:00:00:00:01 .*Address=10.77.1.11/24 Gateway=10.77.1.1")
                .containsPattern("aa:00:00:00:00:04 .*Bond=bond2")
                .containsPattern("Name=bond2 .*Bridge=vmbr0");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        gateway = 10.77.1.1  | gatway = 10.77.1.1   | line 6: there is no key 'gatway'
        gateway = 10.77.1.1  | gateway = 10.77.9.1  | line 6: the gateway must be one address in 10.77.1.0/24
        gateway = 10.77.1.1  | gateway 10.77.1.1    | line 6: write [SERVER]
        10.77.1.12/24        | 10.77.1.12           | line 18: management is '10.77.1.12', but must be
        10.77.1.12/24        | 10.77.1.11/24        | line 18: server2 has the same management as server1
        CZ2100002            | cz2100001            | line 16: server2 has the same serial
        CZ2100001            | CZ9                  | Add one with: serial = cz2100001
        [server2]            | [server1]            | line 15: [server1] stands in line 8 already
        role = manager       | serial = X           | line 10: 'serial' stands in line 9 already
        ssh-key              | # ssh-key            | line 8: nobody could log in to server1
        eno3 eno4            | eno3 eno9            | line 5: this server has no adapter eno9
        eno3 eno4            | eno3 eno1            | line 5: two networks must have the same adapters
        storage-adapters     | # storage-adapters   | line 13: storage needs storage-adapters or a storage-vlan
        S64FNE0R800001       | /dev/sdb             | line 11: the name of a disk can change
        gateway = 10.77.1.1  | gateway = 10.77.1.11 | line 6: the gateway must be one address
        Example0             | Exam                 | but must be the whole line of a public ssh key
        S64FNE0R800001       | S9                   | line 11: 0 disks have the serial number
        S64FNE0R800001       | TWIN                 | line 11: 2 disks have the serial number
        S64FNE0R800001       | FULL                 | line 11: /dev/sda has data
        S64FNE0R800001       | LUN                  | line 11: /dev/sde is in use, not local
        S64FNE0R800001       | TINY                 | line 11: /dev/sdf is in use, not local, or below 32 GiB
        S64FNE0R800001       | STICK                | line 11: /dev/sdg is in use
        gateway = 10.77.1.1  | password-hash = $6$salt$0123456789012345678901234567890123456789012345678901234567890 | line 6: password-hash is wrong
            """)
    void aMistakeGetsItsLineAndItsReason(String right, String wrong, String refusal) throws Exception {
        assertThat(decide(example().replace(right, wrong))).contains(refusal);
    }

    @Test
    void capitalsQuotesAndPastedBlanksChangeNothing() throws Exception {
        String pasted = example()
                .replace("= manager", "= Manager")
                .replace("eno3 eno4", "\"eno3\", \"eno4\",")
                .replace("CZ2100001", "\u201cCZ2100001\u201d")
                .replace("ed25519 ", "ed25519\u00a0");

        assertThat(decide(pasted.getBytes(StandardCharsets.UTF_16LE), "", "")).isEqualTo(decide(example()));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            10.77.1.11/24       | 10.77.1.11/255.255.255.0            | Address=10.77.1.11/24 Gateway
            10.77.1.11/24       | 10.77.1.11/024                      | Address=10.77.1.11/24 Gateway
            gateway = 10.77.1.1 | name-server = 10.77.1.2 ; 10.77.1.3 | asks 10.77.1.2 10.77.1.3
            CZ2100001           | CZ210\u200b0001\u200e               | installs on /dev/sdb
            S64FNE0R800001      | 0x600508B1001C0001                  | installs on /dev/sdc
            """)
    void whatWasParsedIsWhatIsUsed(String usual, String typed, String used) throws Exception {
        assertThat(decide(example().replace(usual, typed))).contains(used);
    }

    @Test
    void severalAdministratorsGetTheirKeys() throws Exception {
        String line = example()
                .lines()
                .filter(each -> each.startsWith("ssh-key"))
                .findFirst()
                .orElseThrow();
        String key = line.substring(line.indexOf("ssh-ed25519"));
        for (String between : new String[] {", ", "\nssh-key = "}) {
            assertThat(decide(example().replace(line, line + between + key + "2")))
                    .contains("['" + key + "', '" + key + "2']");
        }
    }

    @Test
    void aValueInAnotherEncodingIsRefused() throws Exception {
        byte[] saved =
                example().replace("CZ2100001", "\u201cCZ2100001\u201d").getBytes(Charset.forName("windows-1252"));
        assertThat(decide(saved, "", "")).contains("line 9: serial has a character that is no UTF-8");
    }

    @Test
    void theCheckWarnsOfSeveralManagers() throws Exception {
        assertThat(check(example())).doesNotContain("Warning");
        assertThat(check(example().replace("gateway =", "role = manager\ngateway =")))
                .contains("Warning: each manager");
    }

    @Test
    void theCheckFindsNetworksThatDoNotFitTogether() throws Exception {
        assertThat(check(example())).contains("server1 (manager), server2 (host)");
        assertThat(check(example().replace("eno3 eno4", "eno3 eno1"))).contains("line 5: two networks must have");
    }

    private String check(String answers) throws Exception {
        Path file = Files.writeString(folder.resolve("answers.ini"), answers);
        Process python = new ProcessBuilder(
                        "python3", "-B", "../packaging/iso/installer/install.py", "--check", file.toString())
                .redirectErrorStream(true)
                .start();
        return new String(python.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    @Test
    void onlyAPersonOverwritesAnInstallation() throws Exception {
        String erasing = example().replace(DISK, "disk = FULL\nerase = yes");
        assertThat(decide(erasing)).contains("installs on /dev/sda");
        for (String answers : new String[] {erasing, example()}) {
            assertThat(decide(answers.getBytes(StandardCharsets.UTF_8), "holdfast-root", ""))
                    .startsWith("Holdfast is installed on /dev/sda already");
        }

        String typed = "\n\n/dev/sda\nyes\n\n10.77.1.11\n10.77.1.11/24\n" + "\n".repeat(6);
        assertThat(decide(new byte[0], "holdfast-root", typed))
                .contains("must be an IPv4 address with the length", "installs on /dev/sda")
                .containsPattern("Name=vmbr0 .*Address=10.77.1.11/24");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0x5000 0x6000 | LABELONE system_id = "other"    | data
            0x5000 0x5000 | empty                           | unfit
            0x5000 0x6000 | LABELONE system_id = "holdfast" | unfit
            """)
    void aDiskOnSasIsALunIfItHasTwoPathsOrADatastore(String allWwns, String content, String state) throws Exception {
        // A file stands for the disk, so the test for a block device must pass.
        String script = """
                . src/main/resources/io/holdfast/cli/ceph/ceph-host.sh
                lib=${0%/*}
                [() { test "$1" = -b || builtin [ "$@"; }
                lsblk() {
                  case $2$# in
                    TYPE3) echo disk ;; TRAN3) echo sas ;; WWN3) echo 0x5000 ;; *) printf '%s\\n' $WWNS ;;
                  esac
                }
                blockdev() { case $1 in --getro) echo 0 ;; *) echo $((99 << 30)) ;; esac; }
                wipefs() { echo LVM2_member; }
                disk_state "$0"
                """;
        ProcessBuilder shell = new ProcessBuilder(
                "bash",
                "-c",
                script,
                Files.writeString(folder.resolve("disk"), content).toString());
        shell.environment().put("WWNS", allWwns);
        assertThat(shell.redirectErrorStream(true).start().getInputStream()).hasContent(state + "\n");
    }

    @Test
    void oneBondCarriesAllNetworks() throws Exception {
        String answers = example()
                .replace("eno1", "eno1, AA-00-00-00-00-02\nbond = lacp\nmanagement-vlan = 10")
                .replace("storage-adapters = eno2", "storage-vlan = 20\nstorage-mtu = 9000")
                .replace("guest-adapters", "#");

        assertThat(decide(answers))
                .contains("Mode=802.3ad LACPTransmitRate=fast")
                .containsPattern("Name=bond0 .*MTUBytes=9000 .*Bridge=vmbr0 VLAN=management VLAN=storage")
                .containsPattern("Name=management .*MTUBytes=1500 .*Address=10.77.1.11/24")
                .containsPattern("00:02 .*MTUBytes=9000 .*Bond=bond0");
    }

    /** Runs the part of iso.sh that prepares the system, in an empty one. It prints the settings of the initramfs. */
    private String prepareSystem(String then) throws Exception {
        String script = """
                home=.. parts=../packaging/iso system=$0/system packages=$0
                mkdir -p "$system"/etc/{default,systemd/system,initramfs-tools/{scripts,conf.d}}
                touch "$packages/holdfast-manager_1_amd64.deb" "$system/etc/default/amd64-microcode"
                inside() {
                  [ "$1" != update-initramfs ] ||
                    (. "$system/etc/default/amd64-microcode"; echo "microcode: ${AMD64UCODE_INITRAMFS:-auto}")
                }
                eval "$(sed -n '/^echo "adding the installer"/,/^inside update-initramfs/p' ../packaging/iso.sh)"
                """;
        Process shell = new ProcessBuilder("bash", "-euc", script + then, folder.toString())
                .redirectErrorStream(true)
                .start();
        String said = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(shell.waitFor()).as(said).isZero();
        return said;
    }

    @Test
    void theInitramfsGetsAmdsMicrocodeOnAnyBuildMachine() throws Exception {
        assertThat(prepareSystem("")).contains("microcode: early\n");
    }

    /** grub-mkconfig reads the drop-ins after /etc/default/grub. */
    @Test
    void kernelOptionsOfTheAdministratorStay() throws Exception {
        assertThat(prepareSystem("""
                GRUB_CMDLINE_LINUX=iommu=pt
                for file in "$system"/etc/default/grub.d/*.cfg; do . "$file"; done
                echo "options: $GRUB_CMDLINE_LINUX"
                """)).contains("options: iommu=pt console=ttyS0,115200 console=tty0\n");
    }
}
