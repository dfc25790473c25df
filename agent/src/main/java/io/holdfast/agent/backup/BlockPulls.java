package io.holdfast.agent.backup;

import io.holdfast.agent.libvirt.Virsh;
import io.holdfast.agent.qemu.VmLocks;
import io.holdfast.agent.vm.DomainXml;
import io.holdfast.agent.vm.Hypervisor;
import io.holdfast.agent.vm.Overlays;
import io.holdfast.agent.vm.VmCommands;
import io.holdfast.agent.vm.live.Devices;
import io.holdfast.protocol.agent.Disk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.OptionalDouble;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The jobs by which a VM's own QEMU copies what lies under an overlay into it. */
public record BlockPulls(VmCommands.Parts vms, Virsh virsh) {
    private static final Pattern COPIED = Pattern.compile("cur=(\\d+)\\s+end=(\\d+)");

    /** How much of the overlay its job has gone through, from 0 to 1. Empty: it has no job. */
    public OptionalDouble share(String vmId, Disk overlay) throws IOException, InterruptedException {
        Matcher copied = COPIED.matcher(
                virsh.run("blockjob", DomainXml.uuid(vmId), file(overlay).toString(), "--raw"));
        return copied.find()
                ? OptionalDouble.of(
                        Double.parseDouble(copied.group(1)) / Math.max(1, Double.parseDouble(copied.group(2))))
                : OptionalDouble.empty();
    }

    /**
     * One disk of a VM at a time. When a copy ends, libvirt asks QEMU for all its nodes. That question crashes QEMU 7.2
     * while a second copy has ended and is not yet dismissed.
     *
     * @return false: another disk has its turn
     */
    public boolean begin(String vmId, Disk overlay) throws IOException, InterruptedException {
        String uuid = DomainXml.uuid(vmId);
        try (VmLocks.Held _ = vms.localRuns().locks().hold(VmLocks.Kind.BLOCK_PULL, uuid)) {
            if (new DirtyBitmaps(vms.hypervisor(), uuid, "").copiesBack()) {
                return false;
            }
            virsh.run("blockpull", uuid, file(overlay).toString());
            return true;
        }
    }

    /** What is copied stays. */
    public void cancel(String vmId, Disk overlay) throws IOException, InterruptedException {
        virsh.run("blockjob", DomainXml.uuid(vmId), file(overlay).toString(), "--abort", "--async");
    }

    /** QEMU removes an overlay's mark, but keeps the last of its tables in memory until the guest flushes. */
    public void flush(String vmId, Disk overlay) throws IOException, Hypervisor.Failure {
        String uuid = DomainXml.uuid(vmId);
        Devices.DiskNames names = Devices.names(
                vms.hypervisor().liveXml(uuid), overlay, vms.environment().get());
        DirtyBitmaps qemu = new DirtyBitmaps(vms.hypervisor(), uuid, "");
        qemu.flush(qemu.node(names.alias()));
    }

    public Path file(Disk overlay) {
        return Overlays.file(overlay, vms.environment().get().datastores());
    }
}
