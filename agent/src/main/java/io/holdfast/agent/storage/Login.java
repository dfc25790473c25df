package io.holdfast.agent.storage;

import static io.holdfast.agent.xml.Xml.element;

import io.holdfast.agent.system.Program;
import io.holdfast.agent.xml.Xml;
import io.holdfast.protocol.agent.Datastore;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;

/**
 * What QEMU and its tools need to enter a datastore. The secret never stands on a command line or in a domain's XML.
 *
 * @param type of the secret, for libvirt
 * @param usageName the element that names the usage of such a secret
 * @param toolId of the secret in the options of QEMU's tools
 * @param onInput a tool reads the secret from its standard input, which can carry only one
 */
public record Login(
        UUID uuid,
        String user,
        Supplier<byte[]> secret,
        String type,
        String usageName,
        String toolId,
        boolean onInput) {
    /** Libvirt's name of the secret. It is the same on every host, so that a live move finds it at its target. */
    public static UUID uuid(Datastore datastore) {
        return UUID.nameUUIDFromBytes(datastore.getDatastoreIdBytes().toByteArray());
    }

    /** For a disk's source element. */
    public Xml auth() {
        return element("auth")
                .with("username", user)
                .add(element("secret").with("type", type).with("uuid", uuid));
    }

    /** The definition of a secret that libvirtd keeps in memory, and shows to nobody. */
    public Xml definition() {
        return element("secret")
                .with("ephemeral", "yes")
                .with("private", "yes")
                .add(element("uuid").text(uuid))
                .add(element("usage").with("type", type).add(element(usageName).text("holdfast-" + uuid)));
    }

    /** @param at the place in the command for its option */
    void giveTo(Program tool, int at) {
        if (onInput) {
            tool.insert(at, option(Path.of("/proc/self/fd/0"))).input(secret.get());
        } else {
            tool.secret(at, secret.get(), this::option);
        }
    }

    private List<String> option(Path file) {
        return List.of("--object", "secret,id=" + toolId + ",file=" + file);
    }
}
