package io.holdfast.cli.vms;

import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.cli.command.Holdfast;
import io.holdfast.cli.command.Session;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** For {@code vm create}: the image of which the first disk is made, and what cloud-init in the guest is told. */
final class VmGuest {
    @Option(
            names = "--image",
            paramLabel = "IMAGE",
            description = "Make the first disk of this image of a disk: see image upload")
    @Nullable
    String image;

    @Option(names = "--user", paramLabel = "NAME", description = "Made in the guest by cloud-init; may use sudo")
    @Nullable
    String user;

    @Option(
            names = "--ssh-key",
            paramLabel = "FILE",
            description = "The user signs in with this public key; may be repeated")
    @Nullable
    List<Path> keys;

    @Option(names = "--host-name", paramLabel = "NAME", description = "Of the guest; default: the VM's name")
    @Nullable
    String hostName;

    @Option(
            names = "--address",
            paramLabel = "ADDRESS/BITS",
            description = "Of the guest's first network adapter, for example 192.0.2.10/24; default: DHCP")
    @Nullable
    String address;

    @Option(names = "--allow-taken-address", description = "Also if another VM seems to have that address")
    boolean allowTaken;

    @Option(names = "--gateway", paramLabel = "ADDRESS")
    @Nullable
    String gateway;

    @Option(names = "--dns", paramLabel = "ADDRESS", description = "Name server; may be repeated")
    @Nullable
    List<String> nameServers;

    @Option(names = "--user-data", paramLabel = "FILE", description = "A whole #cloud-config instead of --user")
    @Nullable
    Path userData;

    @Mixin
    VmCustomization customization = new VmCustomization();

    /** Puts it into the body of a new VM. */
    void put(Holdfast root, Session session, Api.NewVm body) {
        if (image != null) {
            if (body.disks().isEmpty()) {
                Api.Volume found = session.api().read(ApiClient.path("volumes", image), Api.Volume::new);
                body.disks(List.of(new Api.NewDisk().datastore(found.datastore().id())));
            } else if (body.disks().getFirst().hasVolume()) {
                throw root.wrong("vm.imageNeedsNewDisk");
            }
            body.disks().getFirst().image(image);
        }
        if (address == null && (gateway != null || nameServers != null)) {
            throw root.wrong("vm.needsAddress");
        }
        body.allowTakenAddress(allowTaken ? true : null);
        Api.Customization custom = customization.given(root);
        if (customization.asked) {
            if (user != null || userData != null || keys != null) {
                throw root.wrong("vm.cloudInitOrCustomize");
            }
            if (address != null) {
                custom.network(new Api.Customization.Network()
                        .address(address)
                        .gateway(gateway)
                        .nameServers(nameServers));
            }
            body.customization(custom.hostName(hostName));
            return;
        }
        if (!custom.json().isEmpty()) {
            throw root.wrong("vm.needsCustomize");
        }
        if (user == null && userData == null) {
            if (keys != null || hostName != null || address != null) {
                throw root.wrong("vm.needsUser");
            }
            return;
        }
        Api.NewVm.CloudInit guest = new Api.NewVm.CloudInit();
        if (userData != null) {
            guest.userData(root.text(userData));
        } else {
            List<String> lines = new ArrayList<>();
            (keys == null ? List.<Path>of() : keys).forEach(key -> publicKeys(root, key, lines));
            if (lines.isEmpty()) {
                throw root.wrong("vm.needsSshKey");
            }
            guest.user(user).sshKeys(lines);
        }
        body.cloudInit(guest.hostName(hostName));
        if (address != null) {
            guest.network(new Api.NewVm.CloudInit.Network()
                    .address(address)
                    .gateway(gateway)
                    .nameServers(nameServers));
        }
    }

    /** Of the private key's file, which never leaves this machine, the public one beside it is taken. */
    private static void publicKeys(Holdfast root, Path file, List<String> lines) {
        String text = root.text(file).strip();
        if (text.contains("PRIVATE KEY") || text.startsWith("PuTTY-User-Key-File")) {
            text = root.text(Path.of(file + ".pub")).strip();
        }
        if (text.startsWith("---- BEGIN SSH2 PUBLIC KEY")) {
            lines.add(inOneLine(root, file, text));
            return;
        }
        text.lines()
                .map(String::strip)
                .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .forEach(lines::add);
    }

    /** A key as PuTTY saves it (RFC 4716). Its bytes begin with the name of its kind. */
    private static String inOneLine(Holdfast root, Path file, String text) {
        String base64 = text.replace("\\\n", "")
                .lines()
                .map(String::strip)
                .filter(line -> !line.startsWith("----") && !line.contains(":"))
                .collect(Collectors.joining());
        try {
            byte[] key = Base64.getDecoder().decode(base64);
            return new String(key, Integer.BYTES, ByteBuffer.wrap(key).getInt(), StandardCharsets.US_ASCII) + " "
                    + base64;
        } catch (IllegalArgumentException | IndexOutOfBoundsException | BufferUnderflowException damaged) {
            throw root.wrong("vm.damagedKey", file);
        }
    }
}
