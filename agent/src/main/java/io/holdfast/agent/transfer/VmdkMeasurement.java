package io.holdfast.agent.transfer;

import io.holdfast.agent.result.Results;
import io.holdfast.agent.volume.VolumeFiles;
import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.CommandResult;
import io.holdfast.protocol.agent.SendVmdk;
import java.io.IOException;
import java.util.function.Consumer;

/** Finds the length that a disk has as a compressed VMDK. */
final class VmdkMeasurement extends FollowedWork {

    private final SendVmdk asked;
    private final VolumeFiles volumes;
    private int toldPercent;

    VmdkMeasurement(Command command, VolumeFiles volumes, Consumer<CommandResult> answer) {
        super(command, answer);
        asked = command.getMeasureVmdk();
        this.volumes = volumes;
    }

    @Override
    CommandResult work(String id) throws IOException, InterruptedException {
        checkWanted();
        long length = VmdkSource.read(volumes, asked, writer -> writer.measure(this::progress));
        return Results.done(id).toBuilder().setVmdkBytes(length).build();
    }

    private void progress(int percent) throws IOException {
        checkWanted();
        if (percent > toldPercent) {
            toldPercent = percent;
            tell(percent);
        }
    }
}
