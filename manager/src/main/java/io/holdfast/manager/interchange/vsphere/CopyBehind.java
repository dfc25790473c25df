package io.holdfast.manager.interchange.vsphere;

import io.holdfast.core.State;
import io.holdfast.core.text.Message;
import io.holdfast.core.volumes.Volume;
import io.holdfast.core.volumes.VolumeId;
import io.holdfast.manager.frame.engine.ClusterLoop;
import io.holdfast.manager.frame.problem.ProblemException;
import io.holdfast.manager.frame.problem.Words;
import io.holdfast.manager.frame.store.StorageException;
import io.holdfast.manager.frame.tasks.Progress;
import io.holdfast.manager.frame.tasks.TaskText;
import io.holdfast.manager.storage.volumes.OverlayWriter;
import io.holdfast.manager.storage.volumes.VolumeMaker;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Accompanies a VM that reads from vSphere what its volumes still lack. Its own QEMU copies; this only watches. */
final class CopyBehind {
    private static final long LOOK_MILLIS = 500;
    private static final int LOOKS_PER_WATCH = 6;
    private static final int LOOKS_PER_PLACE = 30;
    private static final int LOOKS_PER_EVENTS = 120;

    private final Imports.Parts parts;
    private final ClusterLoop loop;
    private final String id;
    /** What each overlay's host was told last, and for which run. */
    private final Map<VolumeId, List<Object>> told = new HashMap<>();

    private @Nullable Words unwatched;
    private @Nullable Words refused;
    /** A host can't go on. */
    private boolean stands;
    /** The login was tried since the copy last moved. */
    private boolean tried;

    private long doneBytes;

    CopyBehind(Imports.Parts parts, ClusterLoop loop, String id) {
        this.parts = parts;
        this.loop = loop;
        this.id = id;
    }

    /** Returns when no volume needs vSphere any more. No failure ends it, because a guest depends on it. */
    Progress follow(ImportOrder begun, Consumer<Progress> shown) throws InterruptedException {
        try (VsphereSession session = parts.remotes().session(id, Duration.ZERO)) {
            for (long look = 0; ; look++) {
                State state = loop.state();
                List<Volume> volumes = begun.volumes().stream()
                        .map(volume -> state.volumes().get(volume.id()))
                        .filter(volume -> volume != null && volume.stage() != Volume.Stage.DELETING)
                        .toList();
                if (volumes.stream().noneMatch(Volume::overlay)) {
                    return volumes.size() == begun.volumes().size()
                            ? Progress.running(TaskText.COPYING_BEHIND.of()).endedAs(Progress.Stage.DONE, null)
                            : Progress.cancelled(
                                    state.vms().containsKey(begun.vm().id())
                                            ? TaskText.VOLUME_GONE.of()
                                            : TaskText.GONE.of(begun.vm().name()));
                }
                shown.accept(progress(volumes));
                if (look % LOOKS_PER_WATCH == 0) {
                    watch(session, volumes, look);
                }
                parts.frame().workers().sleep(LOOK_MILLIS);
            }
        } finally {
            parts.alarms().clear(id);
            parts.heldUp().clear(id);
        }
    }

    private Progress progress(List<Volume> volumes) {
        long done = 0;
        Words trouble = unwatched;
        stands = false;
        for (Volume volume : volumes) {
            VolumeMaker.Progress made = parts.maker().progress(volume.id());
            done += volume.sizeBytes() / 100 * (!volume.overlay() ? 100 : made == null ? 0 : made.percent());
            if (made != null && made.failure() instanceof ProblemException failure) {
                trouble = Words.of(failure);
                stands = true;
            }
        }
        tried &= done <= doneBytes;
        doneBytes = Math.max(doneBytes, done);
        return Progress.running(TaskText.COPYING_BEHIND.of())
                .at(done, volumes.stream().mapToLong(Volume::sizeBytes).sum())
                .noting(refused == null ? trouble : refused);
    }

    private void watch(VsphereSession session, List<Volume> volumes, long look) throws InterruptedException {
        try {
            if (parts.records().order(id).orElse(null) instanceof ImportOrder order) {
                // A new leader must learn first whether the login is refused.
                if (look > 0) {
                    tell(order, volumes);
                }
                parts.remotes().watch(session, order, look % LOOKS_PER_EVENTS == 0);
                tell(parts.records().order(id).orElse(order), volumes);
                if (stands && !tried) {
                    // A host's session may have ended before this one.
                    parts.records()
                            .signIns()
                            .open(login(order), session.workers())
                            .close();
                    tried = true;
                }
                if (look % LOOKS_PER_PLACE == 0) {
                    parts.remotes().follow(session, id);
                }
            }
            unwatched = null;
        } catch (ProblemException failed) {
            unwatched = Words.of(failed);
        } catch (StorageException later) {
            unwatched = Words.ofArgument(String.valueOf(later.getMessage()));
        }
    }

    private VsphereLogin login(ImportOrder order) {
        return order.source().login().open(parts.frame().box());
    }

    /** A start bears the login of its moment. A host hears of a later one here. */
    private void tell(ImportOrder order, List<Volume> volumes) throws InterruptedException {
        Original original = order.source();
        if (original.trust() == Original.Trust.SPOILT) {
            parts.alarms()
                    .raise(
                            Message.ALARM_IMPORT_SOURCE_RAN,
                            id,
                            List.of(order.vm().name()));
        } else {
            parts.alarms().clear(id);
        }
        refused = parts.records().signIns().refused(login(order))
                ? VsphereText.LOGIN_REFUSED.of(original.login().user())
                : null;
        if (refused == null) {
            parts.heldUp().clear(id);
        } else {
            parts.heldUp()
                    .raise(Message.ALARM_IMPORT_HELD_UP, id, List.of(order.vm().name(), refused.asArgument()));
        }
        for (Volume volume : volumes) {
            State state = loop.state();
            if (volume.overlay() && OverlayWriter.of(state, volume) instanceof OverlayWriter writer) {
                List<Object> news = List.of(original, refused == null, writer.run());
                if (!news.equals(told.get(volume.id())) && parts.remotes().renew(state, volume)) {
                    told.put(volume.id(), news);
                    parts.maker().retry(volume.id());
                }
            }
        }
    }
}
