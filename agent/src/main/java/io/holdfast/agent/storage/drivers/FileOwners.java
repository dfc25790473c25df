package io.holdfast.agent.storage.drivers;

import static io.holdfast.agent.xml.Xml.element;

import io.holdfast.agent.storage.QemuUser;
import io.holdfast.agent.storage.Sharing;
import io.holdfast.agent.storage.StorageDriver;
import io.holdfast.agent.storage.VolumeStore;
import io.holdfast.agent.storage.WriterGroup;
import io.holdfast.agent.xml.Xml;
import io.holdfast.protocol.agent.Datastore;
import io.holdfast.protocol.agent.Disk;
import io.holdfast.protocol.agent.StartVm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Who gets the files of a run that is let in. A fresh start gives them to a new {@link WriterGroup} wherever that locks
 * the former writers out. The target of a live migration leaves such files alone: its QEMU has the source's group.
 */
public final class FileOwners {
    private final WriterGroup group = WriterGroup.draw();
    private final List<Disk> lockedOut = new ArrayList<>();
    private final List<Disk> volumes;
    private final boolean fresh;
    private final Map<String, Datastore> datastores;

    /** The core's {@code FileLockOut} expects a lock-out on no more disks than these. */
    public FileOwners(StartVm start, List<Disk> volumes, boolean fresh, Map<String, Datastore> datastores)
            throws IOException {
        this.volumes = volumes;
        this.fresh = fresh;
        this.datastores = datastores;
        // Libvirt would give the kernel's file to this group, and refuse the next VM that boots it.
        if (fresh && start.getBoot().getKernel().isEmpty()) {
            for (Disk disk : volumes) {
                if (!disk.getReadOnly() && !Sharing.shared(disk) && driver(disk).locksOutByGroup()) {
                    lockedOut.add(disk);
                }
            }
        }
    }

    private StorageDriver driver(Disk disk) {
        return Drivers.of(disk.getDatastoreId(), datastores);
    }

    /** The part of the domain that puts QEMU into the group. */
    public Xml label() throws IOException {
        return lockedOut.isEmpty()
                ? Xml.NOTHING
                : element("seclabel")
                        .with("type", "static")
                        .with("model", "dac")
                        .with("relabel", "yes")
                        .add(element("label").text(group.label(QemuUser.ofThisHost())));
    }

    /** When this returns, the servers have acknowledged each change. */
    public void handOver(Predicate<Disk> isFirmware) throws IOException {
        for (Disk disk : volumes) {
            StorageDriver driver = driver(disk);
            if (disk.getOverImage()) {
                Path base = VolumeStore.base(driver.file(disk, datastores.values()));
                if (Files.exists(base)) {
                    QemuUser.give(base);
                }
            }
            if (lockedOut.contains(disk)) {
                // QEMU must not read a firmware volume, which holds the secrets of a TPM.
                (isFirmware.test(disk) ? WriterGroup.draw() : group).take(driver.file(disk, datastores.values()));
            } else if (fresh || driver.writerGroup(disk.getVolume()).isEmpty()) {
                Drivers.handToQemu(disk, datastores);
            }
        }
    }
}
