package io.holdfast.core.decision.crosscluster;

import static io.holdfast.core.decision.crosscluster.CrossClusterSteps.blocked;
import static io.holdfast.core.decision.crosscluster.CrossClusterSteps.notYet;

import io.holdfast.core.Rejected;
import io.holdfast.core.Request;
import io.holdfast.core.StepDraft;
import io.holdfast.core.StoredState;
import io.holdfast.core.crosscluster.CrossClusterRequest;
import io.holdfast.core.crosscluster.Destination;
import io.holdfast.core.crosscluster.DiskCopy;
import io.holdfast.core.decision.crosscluster.CrossClusterSteps.Nested;
import io.holdfast.core.decision.placement.Architectures;
import io.holdfast.core.inventory.Disk;
import io.holdfast.core.inventory.Nic;
import io.holdfast.core.text.Phrase;
import io.holdfast.core.volumes.Succession;
import io.holdfast.core.volumes.Template;
import io.holdfast.core.volumes.Volume;
import io.holdfast.core.volumes.VolumeId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Gives a template to another cluster. Nobody writes to its volumes, so their copies need no seal. */
public final class TemplateHandOver {
    private TemplateHandOver() {}

    /** The image of a template, and then its other disks and its firmware. */
    public static List<Volume> volumes(StoredState stored, Volume image) {
        return Stream.concat(Stream.of(image), image.parts(stored.volumes()).stream())
                .toList();
    }

    /** The volume as its copy reads it. */
    public static Disk asDisk(Volume volume) {
        return new Disk("source", volume.datastore(), volume.file(), volume.sizeBytes(), true, volume.format());
    }

    static @Nullable Rejected release(StepDraft turn, CrossClusterRequest.ReleaseTemplate release, Nested nested) {
        if (!(turn.volumes().get(release.image()) instanceof Volume image
                && image.template() instanceof Template template)) {
            return blocked(release.image().value(), Phrase.LEAVING_OUTDATED);
        }
        List<Volume> originals = volumes(turn.stored(), image);
        if (originals.size() <= template.parts().size()
                || originals.stream().anyMatch(volume -> volume.stage() != Volume.Stage.READY)) {
            return notYet(image.name(), Phrase.LEAVING_TEMPLATE_UNFINISHED);
        }
        List<Disk> copied = release.copies().stream().map(DiskCopy::original).toList();
        if (!originals.stream().map(TemplateHandOver::asDisk).toList().equals(copied)) {
            return blocked(image.name(), Phrase.LEAVING_OUTDATED);
        }
        if (nested.apply(new Request.DeleteVolume(image.id())) instanceof Rejected used) {
            return used;
        }
        // The copies get the names and the ids that people know.
        for (int at = 0; at < originals.size(); at++) {
            Volume copy = release.copies().get(at).copy();
            turn.put(Succession.relocated(
                            turn.volumes().values(), originals.get(at).deleting(), copy)
                    .getFirst());
        }
        return null;
    }

    static @Nullable Rejected receive(StepDraft turn, CrossClusterRequest.ReceiveTemplate receive) {
        Volume image = receive.originals().getFirst();
        Template template = Objects.requireNonNull(image.template());
        if (findBlocker(turn, image, template, receive.destination()) instanceof Rejected blocker) {
            return blocker;
        }
        Map<VolumeId, VolumeId> copyIds = new HashMap<>();
        List<Volume> heirs = new ArrayList<>();
        for (int at = 0; at < receive.originals().size(); at++) {
            Volume original = receive.originals().get(at);
            Volume copy = receive.copies().get(at).copy();
            if (!(turn.volumes().get(copy.id()) instanceof Volume awaited
                    && awaited.source() instanceof Volume.Source.Arrival arrival
                    && arrival.attempt().equals(receive.attempt()))) {
                return blocked(image.name(), Phrase.LEAVING_OUTDATED);
            }
            copyIds.put(original.id(), copy.id());
            heirs.add(Succession.relocated(turn.volumes().values(), original, copy)
                    .get(1));
        }
        Template moved =
                template.withParts(part -> copyIds.getOrDefault(part, part)).withNics(receive.destination()::connect);
        heirs.set(0, heirs.getFirst().withTemplate(moved));
        heirs.forEach(turn::put);
        return null;
    }

    private static @Nullable Rejected findBlocker(
            StepDraft turn, Volume image, Template template, Destination destination) {
        String cluster = turn.cluster().name();
        if (turn.volumes().values().stream().anyMatch(other -> other.name().equals(image.name()))) {
            return blocked(image.name(), Phrase.ARRIVAL_VOLUME_TAKEN, cluster);
        }
        for (Nic nic : template.nics()) {
            String network = destination.network(nic.network());
            if (!turn.cluster().networks().contains(network)) {
                return blocked(image.name(), Phrase.ARRIVAL_NO_NETWORK, cluster, network, nic.network());
            }
        }
        return template.whole() instanceof Template.Whole whole
                ? Architectures.refusal(turn.cluster(), whole.vm())
                : null;
    }
}
