package io.holdfast.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.agent.vm.Overlays;
import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.CommandResult;
import io.holdfast.protocol.agent.CopyVolume;
import io.holdfast.protocol.agent.DeleteVolume;
import io.holdfast.protocol.agent.Disk;
import io.holdfast.protocol.agent.DiskFormat;
import io.holdfast.protocol.agent.FillOverlay;
import io.holdfast.protocol.agent.Outcome;
import io.holdfast.protocol.agent.StartVm;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A real QEMU starts on an overlay over an image, and copies that image while it runs. */
class ImageOverlayTest extends BackupRig {
    private static final String LINKS = "ls -A | grep -E 'holdfast-(base|spent)'";

    /** A file system with reflinks would need no overlay. */
    @Override
    void beforeAgent() throws Exception {
        shell("truncate -s 1G ../ext4 && mkfs.ext4 -q ../ext4 && mount -o loop ../ext4 " + store);
    }

    @BeforeEach
    void image() throws Exception {
        shell("rm -f .holdfast-base-*; qemu-img create -q -f qcow2 image 1G; chmod 600 image;"
                + " qemu-io -c 'write -q -P 65 0 8M' -c 'write -q -P 66 900M 4M' image;"
                + " cp image expected; qemu-img resize -q expected 2G");
    }

    private CommandResult done(Command.Builder command) {
        CommandResult result = manager.ask(command, SOON);
        assertThat(result.getOutcome()).as(result.getMessage()).isEqualTo(Outcome.DONE);
        return result;
    }

    private Disk overlay(String file) {
        CopyVolume.Builder copy = CopyVolume.newBuilder()
                .setDatastore(datastore())
                .setFile(file)
                .setSizeBytes(2L << 30)
                .setSourceDatastore(datastore())
                .setSourceVolume("image")
                .setSourceFormat(DiskFormat.DISK_QCOW2)
                .setMayShareBlocks(true)
                .setMayOverlay(true);
        assertThat(done(Command.newBuilder().setCopyVolume(copy))
                        .getDiskContent()
                        .getOtherFile())
                .isEqualTo(Overlays.MARK);
        return disk(file, DiskFormat.DISK_OVERLAY).toBuilder()
                .setOverImage(true)
                .build();
    }

    private Command.Builder fill(String file) {
        return Command.newBuilder()
                .setFillOverlay(FillOverlay.newBuilder().setVmId(VM).setOverlay(disk(file, DiskFormat.DISK_QCOW2)));
    }

    private void delete(String file) {
        done(Command.newBuilder()
                .setDeleteVolume(
                        DeleteVolume.newBuilder().setDatastore(datastore()).setFile(file)));
    }

    @Test
    void itOutlivesItsImageAndARestartAndEndsAsAWholeDisk() throws Exception {
        disks = List.of(overlay("new0"), overlay("new1"));
        overlay("new0");
        delete("image");
        guestRuns();
        write(0, "-q -P 67 4k 4k");
        guestEnds();
        assertThat(manager.ask(fill("new0"), SOON).getMessage()).contains("does not run");

        guestRuns();
        done(fill("new1"));
        done(fill("new0"));
        shell("! " + LINKS);
        guestEnds();

        // The manager may not have heard of the end.
        guestRuns();
        done(fill("new0"));
        guestEnds();
        shell("qemu-img compare -q new1 expected && qemu-io -c 'write -q -P 67 4k 4k' expected"
                + " && qemu-img compare -q new0 expected && qemu-img check -q new0");
    }

    @Test
    void noGuestReadsZerosInPlaceOfItsImage() throws Exception {
        Disk overlay = overlay("new0");
        assertThat(start(StartVm.newBuilder().addDisks(disk("new0", DiskFormat.DISK_QCOW2))))
                .contains("not yet copied");
        shell("rm .holdfast-base-new0");
        assertThat(start(StartVm.newBuilder().addDisks(overlay))).contains(".holdfast-base-new0");
    }

    @Test
    void theCopyLeavesTheLastRoomToTheGuests() throws Exception {
        disks = List.of(overlay("new0"));
        guestRuns();
        shell("fallocate -l $(($(df -B1 --output=avail . | tail -1) - (20 << 20))) new-filler");
        assertThat(manager.ask(fill("new0"), SOON).getMessage()).contains("No space left");
        shell("rm new-filler");
        done(fill("new0"));
    }

    @Test
    void theLinkGoesWithItsVolume() throws Exception {
        overlay("new0");
        shell(LINKS + " >/dev/null");
        delete("new0");
        shell("! " + LINKS + " && qemu-img compare -q image expected >/dev/null");
    }
}
