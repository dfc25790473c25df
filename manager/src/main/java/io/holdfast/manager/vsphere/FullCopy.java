package io.holdfast.manager.vsphere;

import io.holdfast.core.Request;
import io.holdfast.core.volumes.Volume;
import io.holdfast.manager.engine.ClusterLoop;
import io.holdfast.manager.frame.Frame;
import io.holdfast.manager.problem.ProblemException;
import io.holdfast.manager.problem.ProblemText;
import io.holdfast.manager.problem.Words;
import io.holdfast.manager.volumes.BrokenUploads;
import io.holdfast.manager.volumes.Reception;
import io.holdfast.manager.volumes.UploadForm;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Copies a disk of vSphere through this manager into its volume. After a break it goes on where the host is. */
record FullCopy(Frame frame, ClusterLoop loop, BrokenUploads broken, Supplier<Original> original) {
    private static final Logger LOG = LoggerFactory.getLogger(FullCopy.class);
    /** Without any progress. The host waits for longer. */
    private static final Duration PATIENCE = Duration.ofMinutes(20);

    private static final long PAUSE_MILLIS = 1000;
    private static final long LONGEST_PAUSE_MILLIS = 30_000;
    private static final UploadForm RAW = new UploadForm(UploadForm.RAW, List.of(), "", "");
    private static final Set<String> PASSING = Set.of(
            VsphereText.UNREACHABLE.code(), ProblemText.UPLOAD_BROKE_OFF.code(), ProblemText.VOLUME_NO_HOST.code());

    /** Hears how a copy stands. */
    interface Watcher {
        /** Throws to end it. */
        void copied(long bytes);

        void heldUp(Words why);
    }

    /** @param begun a former leader may have sent some of it */
    Request.FinishVolume copy(int disk, Volume volume, boolean begun, Watcher watcher) throws InterruptedException {
        AtomicLong furthest = new AtomicLong();
        long before = 0;
        long movedNanos = frame.workers().nanos();
        long pause = PAUSE_MILLIS;
        for (boolean again = begun; ; again = true) {
            try {
                Reception.Start start = new Reception.Start(true, again ? broken.pause(loop::state, volume) : null);
                return send(disk, volume, start, bytes -> {
                    furthest.accumulateAndGet(bytes, Math::max);
                    watcher.copied(bytes);
                });
            } catch (ProblemException failed) {
                if (furthest.get() > before) {
                    before = furthest.get();
                    movedNanos = frame.workers().nanos();
                    pause = PAUSE_MILLIS;
                }
                if (!PASSING.contains(failed.code()) || frame.workers().nanos() - movedNanos > PATIENCE.toNanos()) {
                    throw failed;
                }
                LOG.info("The copy into {} goes on later: {}", volume.name(), failed.getMessage());
                watcher.heldUp(Words.of(failed));
                frame.workers().sleep(pause);
                pause = Math.min(2 * pause, LONGEST_PAUSE_MILLIS);
            }
        }
    }

    /** Signs in anew each time, because a session expires after half an hour. */
    private Request.FinishVolume send(int disk, Volume volume, Reception.Start start, LongConsumer sent) {
        Original source = original.get();
        try (VsphereClient client = new VsphereClient(source.login().open(frame.box()));
                InputStream content = start.offset() == volume.sizeBytes()
                        ? InputStream.nullInputStream()
                        : client.open(source.datacenterPath(), source.disks().get(disk), start.offset())) {
            Request.FinishVolume made = new Reception(frame.sessions())
                    .send(loop.state(), volume, volume.sizeBytes(), RAW, start, content, sent);
            if (made.format() != volume.format()) {
                throw VsphereText.OLD_AGENT.refusal(volume.name());
            }
            return made;
        } catch (IOException brokenOff) {
            throw VsphereText.UNREACHABLE.refusal(source.login().url(), brokenOff);
        }
    }
}
