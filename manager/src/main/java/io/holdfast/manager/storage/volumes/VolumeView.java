package io.holdfast.manager.storage.volumes;

import io.holdfast.api.Api;
import io.holdfast.core.State;
import io.holdfast.core.inventory.Nic;
import io.holdfast.core.snapshots.KeptSnapshots;
import io.holdfast.core.volumes.Snapshot;
import io.holdfast.core.volumes.Template;
import io.holdfast.core.volumes.Volume;
import io.holdfast.manager.frame.http.Rights;
import io.holdfast.manager.frame.http.SecretVolumes;
import io.holdfast.manager.frame.http.VolumeAliases;
import io.holdfast.manager.frame.problem.Texts;
import io.holdfast.manager.frame.view.References;
import io.holdfast.manager.frame.view.Sharing;
import io.holdfast.manager.frame.view.VmView;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Volumes as the interface shows them. */
public final class VolumeView {
    private VolumeView() {}

    /** @param progress how far it is; null: it is not being made of anything */
    public static Api.Volume volume(State state, Volume volume, Api.Volume.@Nullable Progress progress) {
        Api.Volume result = new Api.Volume()
                .id(volume.shownId())
                .name(volume.name())
                .displayName(volume.title())
                .datastore(References.datastore(state, volume.datastore()))
                .file(volume.file())
                .image(volume.image())
                .encrypted(volume.encrypted())
                .format(Sharing.formatCode(volume.format()))
                .sharing(Texts.code(Sharing.of(volume.format())))
                .sizeBytes(volume.sizeBytes())
                .stage(Texts.code(volume.stage()))
                .sha256(volume.sha256().isEmpty() ? null : volume.sha256())
                .secret(SecretVolumes.isSecret(state, volume))
                .moved(volume.moved())
                .formerNames(VolumeAliases.formerNames(volume))
                .replaced(volume.lineage().replaced())
                .progress(progress);
        VolumeAliases.heir(state.volumes().values(), volume)
                .ifPresent(heir -> result.replacedBy(References.of(heir.shownId(), heir.name())));
        if (volume.lineage().firstSizeBytes() > 0) {
            result.firstSizeBytes(volume.lineage().firstSizeBytes());
        }
        if (volume.template() instanceof Template template) {
            result.template(new Api.Volume.Template()
                    .cluster(state.cluster().id().value())
                    .cpuCores(template.cpuCores())
                    .memoryBytes(template.memoryBytes())
                    .hardware(VmView.hardware(state, template.hardware()))
                    .networks(template.nics().stream().map(Nic::network).toList())
                    .version(template.description().version())
                    .notes(template.description().notes())
                    .tags(template.description().tags())
                    .deprecated(template.description().deprecated())
                    .vmCount(countDeployed(state, volume))
                    .otherDisks(otherDisks(state, template)));
        } else if (!volume.image()) {
            state.volumes().values().stream()
                    .filter(image -> image.template() instanceof Template its
                            && its.parts().contains(volume.id()))
                    .findFirst()
                    .ifPresent(image -> result.partOf(References.of(image.shownId(), image.title())));
        }
        Rights rights = Rights.present();
        List<Api.Reference> users = state.vms().values().stream()
                .filter(vm -> volume.usedBy(vm) && rights.sees(state, vm))
                .map(vm -> References.vm(state, vm.id()))
                .toList();
        List<String> leftovers = KeptSnapshots.in(state.stored(), volume::is).stream()
                .map(Snapshot::name)
                .toList();
        return result.vms(users).leftoverSnapshots(leftovers);
    }

    private static long countDeployed(State state, Volume template) {
        Rights rights = Rights.present();
        return state.vms().values().stream()
                .filter(vm -> vm.origin().templateId().equals(template.shownId()) && rights.sees(state, vm))
                .count();
    }

    private static List<Api.TemplateDisk> otherDisks(State state, Template template) {
        return template.otherDisks().stream()
                .map(state.volumes()::get)
                .filter(Objects::nonNull)
                .map(disk -> new Api.TemplateDisk()
                        .id(disk.shownId())
                        .name(disk.name())
                        .sizeBytes(disk.sizeBytes())
                        .ready(disk.stage() == Volume.Stage.READY))
                .toList();
    }
}
