package io.holdfast.agent.storage;

import static io.holdfast.agent.xml.Xml.element;

import io.holdfast.agent.encryption.Encryption;
import io.holdfast.agent.xml.Dom;
import io.holdfast.agent.xml.Xml;
import io.holdfast.protocol.agent.Disk;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.w3c.dom.Element;

/**
 * How a domain lets other QEMUs write to a disk. The libvirt of Debian 13 refuses {@code <shareable/>} for an encrypted
 * one, so that gets QEMU's own property (docs/decisions/shared-disks.md).
 */
public final class SharedDiskXml {
    /** Libvirt keeps only aliases that begin with "ua-". */
    private static final String ALIAS = "ua-shared-";

    private SharedDiskXml() {}

    private static boolean encrypted(Disk disk) {
        return Sharing.shared(disk) && Encryption.of(disk.getVolume());
    }

    /** For the disk's element. */
    public static Xml mark(Disk disk, String target) {
        return encrypted(disk)
                ? element("alias").with("name", ALIAS + target)
                : element("shareable").onlyIf(Sharing.shared(disk));
    }

    public static boolean marked(Element disk) {
        return !Dom.elements(disk, "shareable").isEmpty()
                || Dom.elements(disk, "alias").stream()
                        .anyMatch(alias -> alias.getAttribute("name").startsWith(ALIAS));
    }

    /** For the element of a domain that starts with these disks. */
    public static Xml overrides(List<Disk> disks, IntFunction<String> targetAt) {
        Xml shares = element("qemu:property")
                .with("name", "share-rw")
                .with("type", "bool")
                .with("value", true);
        Xml[] devices = IntStream.range(0, disks.size())
                .filter(i -> encrypted(disks.get(i)))
                .mapToObj(i -> element("qemu:device")
                        .with("alias", ALIAS + targetAt.apply(i))
                        .add(element("qemu:frontend").add(shares)))
                .toArray(Xml[]::new);
        return element("qemu:override")
                .with("xmlns:qemu", "http://libvirt.org/schemas/domain/qemu/1.0")
                .add(devices)
                .onlyIf(devices.length > 0);
    }

    /**
     * What a hot plug adds to the disk's element, since no override reaches it. QEMU would else lock a file or a device
     * against the other members. It takes no such lock on a network disk.
     */
    public static Xml plugged(Disk disk, Element source) {
        return element("shareable").onlyIf(encrypted(disk) && !source.hasAttribute("protocol"));
    }

    /** Libvirt's refusal of a hot plug, with advice if it concerns {@link #plugged}. */
    public static String explained(Disk disk, String refusal) {
        return encrypted(disk) && refusal.contains("shared access for disk")
                ? "this host's libvirt can't give an encrypted shared disk to a running VM; stop it, and add the disk then"
                : refusal;
    }
}
