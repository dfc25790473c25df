package io.holdfast.agent.transfer;

import io.holdfast.agent.storage.VolumeStore;
import io.holdfast.agent.storage.drivers.Drivers;
import io.holdfast.agent.vm.Overlays;
import io.holdfast.agent.volume.VolumeFiles;
import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.CommandResult;
import io.holdfast.protocol.agent.CopyVolume;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;

/**
 * Makes a volume of an image in the same directory without copying data (docs/decisions/bulk-data.md). It is a reflink
 * where the file system has those, and else an empty overlay with a hard link of its own to the image.
 */
final class OverlayCreation extends FollowedWork {
    private final CopyVolume asked;
    private final VolumeFiles volumes;

    OverlayCreation(Command command, VolumeFiles volumes, Consumer<CommandResult> answer) {
        super(command, answer);
        asked = command.getCopyVolume();
        this.volumes = volumes;
    }

    @Override
    CommandResult work(String id) throws IOException, InterruptedException {
        // It refuses an image that needs another file.
        var _ = volumes.source(asked);
        CommandResult made =
                volumes.present(asked.getDatastore(), asked.getFile(), id, false) instanceof CommandResult earlier
                        ? earlier
                        : make(id);
        Path directory = Drivers.of(asked.getDatastore())
                .directory()
                .orElseThrow(() -> new IOException("an overlay needs a shared directory"));
        Path base = VolumeStore.base(directory.resolve(asked.getFile()));
        // Only now, so that the link goes with the volume.
        if (made.getDiskContent().getOtherFile().equals(Overlays.MARK)) {
            if (Files.notExists(base)) {
                Files.createLink(
                        base, directory.resolve(asked.getSourceVolume()).toRealPath());
            }
            try (FileChannel names = FileChannel.open(directory)) {
                names.force(true);
            }
        }
        return made;
    }

    private CommandResult make(String id) throws IOException, InterruptedException {
        try (VolumeFiles.Draft draft = volumes.draft(asked.getDatastore(), asked.getFile(), id)) {
            checkWanted();
            if (!draft.cloneImage(asked)) {
                draft.create(asked.getSizeBytes());
                Overlays.mark(draft.image());
            }
            return draft.finish(id).build();
        }
    }
}
