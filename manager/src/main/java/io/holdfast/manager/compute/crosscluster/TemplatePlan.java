package io.holdfast.manager.compute.crosscluster;

import io.holdfast.core.Rejected;
import io.holdfast.core.Request;
import io.holdfast.core.State;
import io.holdfast.core.crosscluster.CrossClusterRequest;
import io.holdfast.core.crosscluster.Destination;
import io.holdfast.core.crosscluster.DiskCopy;
import io.holdfast.core.decision.RequestPreview;
import io.holdfast.core.decision.crosscluster.TemplateHandOver;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.DiskFormat;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.volumes.Succession;
import io.holdfast.core.volumes.Volume;
import io.holdfast.core.volumes.VolumeId;
import io.holdfast.manager.frame.engine.ClusterLoop;
import io.holdfast.manager.frame.problem.ProblemException;
import io.holdfast.manager.frame.tasks.TaskText;
import io.holdfast.manager.storage.volumes.VolumeNames;
import io.holdfast.manager.storage.volumes.VolumeWorks;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * How a template goes to another cluster.
 *
 * @param image the id that people know
 */
record TemplatePlan(String image, Order order, String attempt, List<DiskCopy> copies) {
    /** Null: this cluster has no such template. */
    static @Nullable Volume find(State state, String image) {
        return state.volumes().values().stream()
                .filter(volume -> volume.template() != null
                        && volume.stage() != Volume.Stage.DELETING
                        && volume.shownId().equals(image))
                .findFirst()
                .orElse(null);
    }

    /**
     * Changes nothing, and may wait for a host.
     *
     * @throws ProblemException one of the clusters would refuse it
     */
    static TemplatePlan of(Preflight preflight, State source, String image, Order order, String attempt) {
        ClusterLoop loop = preflight.target(order);
        State target = loop.state();
        Datastore datastore = preflight.requireDatastore(target, order);
        List<DiskCopy> copies = originals(source, image).stream()
                .map(original -> planCopy(target, original, datastore, attempt))
                .toList();
        TemplatePlan plan = new TemplatePlan(image, order, attempt, copies);
        if (RequestPreview.refusal(source, plan.release(source)) instanceof Rejected refused) {
            throw ProblemException.of(refused);
        }
        List<Request> requests = new ArrayList<>(Preflight.addVolumes(copies));
        requests.add(plan.receipt(source));
        preflight.requireAccepted(loop, requests);
        preflight.requireRoom(source, target, copies);
        return plan;
    }

    private static List<Volume> originals(State source, String image) {
        if (find(source, image) instanceof Volume found) {
            return TemplateHandOver.volumes(source.stored(), found);
        }
        throw TaskText.GONE.refusal(image);
    }

    private static DiskCopy planCopy(State target, Volume original, Datastore datastore, String attempt) {
        String id = UUID.randomUUID().toString();
        // A dot would make the rest of the name the file's ending.
        String name = VolumeNames.free(target, original.name().replace('.', '-'), "copy", id);
        Volume volume = VolumeWorks.volume(
                        id,
                        datastore.id(),
                        name,
                        original.image(),
                        datastore.formatFor(DiskFormat.QCOW2),
                        original.sizeBytes())
                .encryptedWith(original.keyId())
                .madeOf(new Volume.Source.Arrival(new VmId(original.shownId()), attempt));
        return new DiskCopy(TemplateHandOver.asDisk(original), Succession.unnamed(volume));
    }

    TemplatePlan with(List<DiskCopy> whole) {
        return new TemplatePlan(image, order, attempt, whole);
    }

    Request release(State source) {
        VolumeId id = originals(source, image).getFirst().id();
        return new Request.CrossCluster(new CrossClusterRequest.ReleaseTemplate(id, copies));
    }

    Request receipt(State source) {
        return new Request.CrossCluster(new CrossClusterRequest.ReceiveTemplate(
                originals(source, image), attempt, copies, new Destination(order.networks(), "")));
    }
}
