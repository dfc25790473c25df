package io.holdfast.agent.transfer;

import io.holdfast.agent.backup.OpenImage;
import io.holdfast.agent.qemu.Image;
import io.holdfast.agent.state.FirmwareContent;
import io.holdfast.agent.state.FirmwareImage;
import io.holdfast.agent.vm.FirmwareVolume;
import io.holdfast.agent.volume.VolumeFiles;
import io.holdfast.protocol.agent.Datastore;
import io.holdfast.protocol.agent.SendVmdk;
import java.io.IOException;

/** Opens what an export packs as a VMDK: a disk, or the UEFI variables and the TPM state of a VM. */
final class VmdkSource {
    interface Work<T> {
        T with(VmdkWriter writer) throws IOException, InterruptedException;
    }

    private VmdkSource() {}

    static <T> T read(VolumeFiles volumes, SendVmdk asked, Work<T> work) throws IOException, InterruptedException {
        Datastore datastore = asked.getDatastore();
        if (!asked.hasFirmware()) {
            return read(volumes.image(datastore, asked.getDisk()), datastore, work);
        }
        // The volume's other slots hold older states, with keys that may have to stay behind.
        FirmwareContent content = volumes.firmware(datastore, asked.getFirmware());
        return FirmwareVolume.withFile(raw -> {
            FirmwareImage.create(raw, asked.getFirmware().getNewTpm() ? content.withNewTpm() : content);
            return read(FirmwareVolume.rawImage(raw), datastore, work);
        });
    }

    private static <T> T read(Image image, Datastore datastore, Work<T> work) throws IOException, InterruptedException {
        try (OpenImage open = new OpenImage(image, datastore, false)) {
            return work.with(new VmdkWriter(open));
        }
    }
}
