package io.holdfast.agent.tracking;

import io.holdfast.protocol.peer.TrackedDisk;
import io.holdfast.protocol.peer.TrackedRun;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The images into which a QEMU stores its bitmaps when it ends in order. Only these open files lead to them after that
 * end, so a recording that was given up, or whose agent has died, can never be believed.
 *
 * @param targetRun 0: the guest shuts down
 */
record Recording(String vmId, long run, long targetRun, List<Image> images) implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Recording.class);

    record Image(DomainDisk disk, TrackedDisk tracked, FileChannel file) {}

    /** After QEMU's end. Throws unless it has stored every bitmap. */
    TrackedRun.Builder index() throws IOException {
        TrackedRun.Builder index =
                TrackedRun.newBuilder().setVmId(vmId).setRun(run).setTargetRun(targetRun);
        for (Image image : images) {
            if (image.file().size() > BitmapImage.mostBytes(image.tracked())
                    || !new BitmapImage(image.file())
                            .names()
                            .containsAll(image.tracked().getBitmapsMap().keySet())) {
                throw new IOException("its QEMU has not ended in order");
            }
            index.addDisks(image.tracked().toBuilder()
                    .setStamp(targetRun == 0 ? image.disk().stamp() : ""));
        }
        return index;
    }

    @Override
    public void close() {
        for (Image image : images) {
            try {
                image.file().close();
            } catch (IOException e) {
                LOG.debug("an image of VM {} can't be closed", vmId, e);
            }
        }
    }
}
