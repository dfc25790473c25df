package io.holdfast.manager.storage.volumes;

import io.holdfast.core.State;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.Disk;
import io.holdfast.core.inventory.DiskFormat;
import io.holdfast.core.volumes.Template;
import io.holdfast.core.volumes.Volume;
import io.holdfast.core.volumes.VolumeId;
import io.holdfast.manager.frame.http.Directory;
import io.holdfast.manager.frame.http.SecretVolumes;
import io.holdfast.manager.frame.problem.ProblemException;
import io.holdfast.manager.frame.problem.TemplateProblem;
import io.holdfast.manager.frame.view.DisplayNames;
import io.holdfast.manager.frame.view.Fields;
import io.holdfast.manager.frame.view.Sharing;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The copy of a template or an ISO, which is one too.
 *
 * @param volumes the image, and then the other parts of a template
 * @param encrypted they are to get a key
 */
record ImageCopy(List<Volume> volumes, boolean encrypted) {
    private static final String FIELD = "copyOf";

    /** Returns null for every other request, also for one that asks for a disk with the image's content. */
    static @Nullable ImageCopy read(String id, Fields fields, State state) {
        if (!fields.has(FIELD)) {
            return null;
        }
        Volume source = SecretVolumes.refuse(state, FIELD, Directory.volumeIn(state, FIELD, fields.text(FIELD)));
        boolean iso = source.image()
                && source.format() == DiskFormat.RAW
                && source.file().toLowerCase(Locale.ROOT).endsWith(".iso");
        boolean asksForDisk = fields.has("sizeBytes") || Sharing.asked(fields) != Sharing.NONE;
        if ((source.template() == null && !iso) || !fields.flag("image", !asksForDisk)) {
            return null;
        }
        if (Sharing.asked(fields) != Sharing.NONE
                || fields.number("sizeBytes", source.sizeBytes()) != source.sizeBytes()) {
            throw ProblemException.about("image", TemplateProblem.IMAGE_COPY_CHANGED, source.name());
        }
        Datastore datastore = Directory.datastoreIn(state, "datastore", fields.text("datastore"));
        String name = VolumeRoutes.name(id, "image", fields, state);
        String displayName = DisplayNames.read(fields, "", name);
        boolean encrypted = fields.flag("encrypted", source.encrypted());
        if (source.template() instanceof Template template) {
            Volume image = copy(id, datastore, name, source)
                    .withDisplayName(displayName)
                    .withTemplate(template.withParts(part -> new VolumeId(partId(id, part))));
            Stream<Volume> parts =
                    template.parts().stream().map(part -> copyPart(state, source, part, image, datastore));
            return new ImageCopy(Stream.concat(Stream.of(image), parts).toList(), encrypted);
        }
        if (encrypted || datastore.formatFor(DiskFormat.RAW) != DiskFormat.RAW) {
            throw ProblemException.about(
                    encrypted ? "encrypted" : "datastore", TemplateProblem.ISO_COPY_UNREADABLE, source.name());
        }
        // The file's ending tells an ISO from a disk, whatever the volume is called.
        Volume disc = VolumeWorks.volume(
                id,
                datastore.id(),
                name.replaceFirst("(?i)[.]iso$", "") + ".iso",
                true,
                DiskFormat.RAW,
                source.sizeBytes());
        return new ImageCopy(
                List.of(disc.withName(name).withDisplayName(displayName).madeOf(contentOf(source))), false);
    }

    private static Volume copyPart(State state, Volume source, VolumeId part, Volume image, Datastore datastore) {
        Template template = Objects.requireNonNull(source.template());
        int index = template.otherDisks().indexOf(part);
        String disk = index >= 0 && template.whole() instanceof Template.Whole whole
                ? whole.vm().disks().get(index + 1).id()
                : Disk.FIRMWARE;
        if (!(state.volumes().get(part) instanceof Volume original)) {
            throw ProblemException.about(FIELD, TemplateProblem.TEMPLATE_INCOMPLETE, source.name(), disk);
        }
        String id = partId(image.id().value(), part);
        // A dot would make the rest of the name the file's ending.
        Volume copy = copy(id, datastore, VolumeNames.free(state, image.name().replace('.', '-'), disk, id), original);
        return index >= 0 ? copy : copy.madeOf(new Volume.Source.Firmware(contentOf(original), null, false));
    }

    /** A repeated request gets the same ids. */
    static String partId(String imageId, VolumeId original) {
        return UUID.nameUUIDFromBytes((imageId + "/" + original.value()).getBytes(StandardCharsets.UTF_8))
                .toString();
    }

    private static Volume copy(String id, Datastore datastore, String name, Volume original) {
        return VolumeWorks.volume(
                        id,
                        datastore.id(),
                        name,
                        original.image(),
                        datastore.formatFor(DiskFormat.QCOW2),
                        original.sizeBytes())
                .madeOf(contentOf(original));
    }

    private static Volume.Source.Copy contentOf(Volume volume) {
        return new Volume.Source.Copy(volume.datastore(), volume.file(), volume.format());
    }
}
