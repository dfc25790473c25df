package io.holdfast.manager.compute.crosscluster;

import io.holdfast.core.Request;
import io.holdfast.core.State;
import io.holdfast.core.crosscluster.DiskCopy;
import io.holdfast.core.decision.crosscluster.TemplateHandOver;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.DiskFormat;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.volumes.Volume;
import io.holdfast.manager.frame.engine.ClusterLoop;
import io.holdfast.manager.frame.http.SecretVolumes;
import io.holdfast.manager.storage.volumes.VolumeMaker;
import io.holdfast.manager.storage.volumes.VolumeWorks;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.function.Predicate;

/**
 * How an ISO or another image is copied to another cluster. The original stays, because VMs may have it in their drives
 * until they have followed. Nobody writes to an image, so its copy never gets outdated.
 */
final class ImagePlan {
    /** The last group of a UUID. A file's name has the first digits of its volume's id, so each attempt has its own. */
    private static final int MARK_LENGTH = 12;

    private ImagePlan() {}

    /** Secrets go only where their VM goes. */
    static boolean isImage(State state, Volume volume) {
        return volume.image()
                && volume.template() == null
                && volume.stage() == Volume.Stage.READY
                && !volume.lineage().replaced()
                && !SecretVolumes.isSecret(state, volume);
    }

    /** Whether the target has a whole copy under the same name: one that was made here, or one with the same hash. */
    static boolean hasCopy(State target, Volume image) {
        return target.volumes().values().stream()
                .filter(other -> isImage(target, other) && other.name().equals(image.name()))
                .anyMatch(other -> other.id().value().endsWith(mark(image))
                        || (!image.sha256().isEmpty() && image.sha256().equals(other.sha256())));
    }

    private static String mark(Volume image) {
        String digest = UUID.nameUUIDFromBytes(image.id().value().getBytes(StandardCharsets.UTF_8))
                .toString();
        return digest.substring(digest.length() - MARK_LENGTH);
    }

    /**
     * Changes nothing, and may wait for a host.
     *
     * @throws ProblemException the target would refuse it
     */
    static DiskCopy of(Preflight preflight, State source, Volume image, Order order, String attempt) {
        ClusterLoop loop = preflight.target(order);
        State target = loop.state();
        if (target.volumes().values().stream().anyMatch(other -> other.name().equals(image.name()))) {
            throw CrossClusterText.IMAGE_DIFFERS.refusal(
                    image.name(), target.cluster().name());
        }
        Datastore datastore = chooseDatastore(target, image, preflight.requireDatastore(target, order));
        String fresh = UUID.randomUUID().toString();
        Volume volume = VolumeWorks.volume(
                        fresh.substring(0, fresh.length() - MARK_LENGTH) + mark(image),
                        datastore.id(),
                        image.name(),
                        true,
                        datastore.formatFor(VolumeMaker.isDisc(image) ? DiskFormat.RAW : DiskFormat.QCOW2),
                        image.sizeBytes())
                .withDisplayName(image.displayName())
                .encryptedWith(image.keyId())
                .madeOf(new Volume.Source.Arrival(new VmId(image.shownId()), attempt));
        DiskCopy copy = new DiskCopy(TemplateHandOver.asDisk(image), volume);
        preflight.requireAccepted(loop, List.of(new Request.AddVolume(volume), finish(image, copy)));
        preflight.requireRoom(source, target, List.of(copy));
        return copy;
    }

    /** A drive needs its ISO raw, and a SAN holds only QCOW2. */
    private static Datastore chooseDatastore(State target, Volume image, Datastore usual) {
        Predicate<Datastore> holdsRaw = each -> each.formatFor(DiskFormat.RAW) == DiskFormat.RAW;
        if (holdsRaw.test(usual) || !image.file().toLowerCase(Locale.ROOT).endsWith(".iso")) {
            return usual;
        }
        if (Preflight.findMostFree(target, holdsRaw) instanceof Datastore other) {
            return other;
        }
        throw CrossClusterText.NO_PLACE_FOR_ISO.refusal(
                image.name(), target.cluster().name());
    }

    static Request finish(Volume image, DiskCopy whole) {
        Volume copy = whole.copy();
        return new Request.FinishVolume(copy.id(), copy.format(), copy.sizeBytes(), image.sha256());
    }
}
