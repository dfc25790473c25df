package io.holdfast.agent.tracking;

import io.holdfast.agent.vm.DiskSlot;
import io.holdfast.agent.vm.DomainXml;
import io.holdfast.agent.vm.OpenDisks;
import io.holdfast.agent.xml.Dom;
import io.holdfast.agent.xml.Xml;
import io.holdfast.protocol.agent.Disk;
import io.holdfast.protocol.agent.GuestDevices.DiskBus;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.xml.sax.SAXException;

/**
 * A disk in libvirt's definition of a run.
 *
 * @param source its path or name, which is the same on every host
 * @param alias empty before the run's start
 */
record DomainDisk(String source, boolean file, String alias, boolean readOnly) {
    static List<DomainDisk> allIn(String xml) throws IOException {
        try {
            return Dom.elements(Dom.parse(xml).getDocumentElement(), "disk").stream()
                    .filter(disk -> disk.getAttribute("device").matches("disk|lun"))
                    .map(DomainDisk::of)
                    .toList();
        } catch (ParserConfigurationException | SAXException e) {
            throw new IOException("libvirt's description of the VM can't be read", e);
        }
    }

    static DomainDisk of(Disk disk, DomainXml.Environment environment) throws IOException {
        Xml alone = DomainXml.disk(disk, new DiskSlot(DiskBus.VIRTIO_SCSI, 0), environment);
        return allIn(Xml.element("devices").add(alone).toString()).getFirst();
    }

    private static DomainDisk of(Element disk) {
        Element source = Dom.elements(disk, "source").getFirst();
        // Two iSCSI servers or Ceph clusters may use one name.
        String server = Dom.elements(source, "host").stream()
                .map(host -> "@" + host.getAttribute("name"))
                .collect(Collectors.joining());
        return new DomainDisk(
                source.getAttribute(OpenDisks.key(source)) + server,
                source.hasAttribute("file"),
                Dom.elements(disk, "alias").stream()
                        .map(alias -> alias.getAttribute("name"))
                        .findFirst()
                        .orElse(""),
                !Dom.elements(disk, "readonly").isEmpty());
    }

    /** Changes when a tool writes to the disk while the VM is off. Only a file tells that. */
    String stamp() throws IOException {
        if (!file) {
            return "";
        }
        // NFS asks its server anew when a file is opened.
        try (FileChannel opened = FileChannel.open(Path.of(source))) {
            return opened.size() + " " + Files.getLastModifiedTime(Path.of(source));
        }
    }
}
