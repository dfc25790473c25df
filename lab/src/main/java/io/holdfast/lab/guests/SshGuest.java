package io.holdfast.lab.guests;

import io.holdfast.lab.machines.Network;
import io.holdfast.lab.system.LabException;
import io.holdfast.lab.system.Shell;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;

/**
 * A real Linux guest, as its administrator sees it by SSH. The lab has no internet, and a cloud image has no tools for
 * the TPM or for UEFI. So both are spoken to in bytes.
 */
final class SshGuest {
    static final String USER = "admin";
    static final String ADDRESS = Network.BUSINESS.address(50);

    private static final HexFormat HEX = HexFormat.of().withUpperCase();
    private static final String VARIABLE = "/sys/firmware/efi/efivars/%s-8be4df61-93ca-11d2-aa0d-00e098032b8c";
    /** Non-volatile, and seen at boot and afterwards. */
    private static final String LASTING = "07000000";

    // TPM 2.0, part 3 ("Commands"), chapter 31: eight bytes that the owner reads and writes with an empty password.
    private static final String OWNER = "40000001";
    private static final String INDEX = "01500016";
    private static final String PASSWORD = "00000009400000090000000000";

    private final Path key;

    /** Makes a pair of keys in that folder. */
    SshGuest(Path folder) {
        key = folder.resolve("guest-key");
        Shell.run("ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", key.toString());
    }

    String publicKeyFile() {
        return key + ".pub";
    }

    /** Runs a script as root. The guest must show the host key that it showed first. */
    String run(String script) {
        return Shell.feed(
                        script,
                        List.of(
                                "ssh",
                                "-F/dev/null",
                                "-i" + key,
                                "-oBatchMode=yes",
                                "-oLogLevel=ERROR",
                                "-oConnectTimeout=20",
                                "-oServerAliveInterval=20",
                                "-oStrictHostKeyChecking=accept-new",
                                "-oUserKnownHostsFile=" + key + ".known",
                                USER + "@" + ADDRESS,
                                "sudo bash -c 'bash -e 2>&1' 2>/dev/null"))
                .strip();
    }

    String bootId() {
        return run("cat /proc/sys/kernel/random/boot_id");
    }

    void makeRoomInTpm() {
        tpm("0000012A" + OWNER + PASSWORD + "0000000E" + INDEX + "000B0002000200000008");
    }

    void writeTpm(long secret) {
        tpm("00000137" + OWNER + INDEX + PASSWORD + "0008" + HEX.toHexDigits(secret) + "0000");
    }

    long readTpm() {
        return HexFormat.fromHexDigitsToLong(tpm("0000014E" + OWNER + INDEX + PASSWORD + "00080000"), 32, 48);
    }

    private String tpm(String command) {
        String whole = "8002" + HEX.toHexDigits(command.length() / 2 + 6) + command;
        String answer = run("exec 3<>/dev/tpmrm0; basenc -d --base16 <<<" + whole
                + " >&3; dd bs=4096 count=1 status=none <&3 | basenc --base16 -w0");
        if (!answer.startsWith("00000000", 12)) {
            throw new LabException("the guest's TPM answers " + answer + " to " + whole);
        }
        return answer;
    }

    /** The value of one of UEFI's global variables, in hexadecimal digits. */
    String variable(String name) {
        return run("basenc --base16 -w0 " + VARIABLE.formatted(name)).substring(LASTING.length());
    }

    /** Makes Boot00A0 the first boot entry, as an installer would (UEFI 2.10, 3.1.3 and 10.3.5), and returns it. */
    String addBootEntry() {
        String[] partition = run("""
                read -r name uuid _ < <(lsblk -rno NAME,PARTUUID,PARTTYPE | grep c12a7328-f81f)
                echo $uuid $(cat /sys/class/block/$name/{partition,start,size})""").split(" ", -1);
        UUID id = UUID.fromString(partition[0]);
        long high = id.getMostSignificantBits();
        byte[] file = "\\EFI\\BOOT\\BOOTX64.EFI\0".getBytes(StandardCharsets.UTF_16LE);
        ByteBuffer entry = ByteBuffer.allocate(256).order(ByteOrder.LITTLE_ENDIAN);
        entry.putInt(1).putShort((short) (42 + 4 + file.length + 4));
        entry.put("lab\0".getBytes(StandardCharsets.UTF_16LE));
        entry.put(HEX.parseHex("04012A00")).putInt(Integer.parseInt(partition[1]));
        entry.putLong(Long.parseLong(partition[2])).putLong(Long.parseLong(partition[3]));
        entry.putInt((int) (high >> 32)).putShort((short) (high >> 16)).putShort((short) high);
        entry.putLong(Long.reverseBytes(id.getLeastSignificantBits())).put(HEX.parseHex("0202"));
        entry.put(HEX.parseHex("0404")).putShort((short) (4 + file.length)).put(file);
        entry.put(HEX.parseHex("7FFF0400"));
        String value = HEX.formatHex(entry.array(), 0, entry.position());
        set("Boot00A0", value);
        set("BootOrder", "A000" + variable("BootOrder"));
        return value;
    }

    private void set(String name, String value) {
        run("basenc -d --base16 <<<" + LASTING + value + " >" + VARIABLE.formatted(name));
    }
}
