package io.holdfast.manager.compute.crosscluster;

import io.holdfast.api.Api;
import io.holdfast.core.Request;
import io.holdfast.core.State;
import io.holdfast.core.crosscluster.DiskCopy;
import io.holdfast.core.crosscluster.Shipment;
import io.holdfast.core.decision.RequestPreview;
import io.holdfast.core.inventory.ClusterId;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.volumes.Volume;
import io.holdfast.manager.frame.http.Directory;
import io.holdfast.manager.frame.problem.ProblemException;
import io.holdfast.manager.frame.problem.Words;
import io.holdfast.manager.frame.tasks.TaskKind;
import io.holdfast.manager.frame.tasks.TaskStatus;
import io.holdfast.manager.infrastructure.clusters.ClusterRemoval;
import io.holdfast.manager.infrastructure.hosts.HostRemoval;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** What a retirement would move and remove, and all that stands in its way. Each load is judged alone. */
final class RetirementPreview {
    private final Preflight preflight;
    private final State source;
    private final Order order;
    private final List<Api.RetirementItem> items = new ArrayList<>();
    private final List<Words> blockers = new ArrayList<>();

    /** The target with the images that are yet to be copied. */
    private State foreseen;

    private RetirementPreview(Preflight preflight, State source, Order order) {
        this.preflight = preflight;
        this.source = source;
        this.order = order;
        foreseen = preflight.target(order).state();
    }

    /** Changes nothing, and may wait for hosts. */
    static RetirementPreview of(Preflight preflight, HostRemoval hosts, State source, Retirement asked) {
        RetirementPreview preview = new RetirementPreview(preflight, source, asked.order());
        preview.judgeOtherRetirements();
        Retirement.findLoads(source, preview.foreseen).forEach(preview::judge);
        source.volumes().values().stream()
                .filter(volume -> ImagePlan.isImage(source, volume)
                        && ImagePlan.hasCopy(preflight.target(asked.order()).state(), volume))
                .forEach(image -> preview.add("image", image.name(), "remove"));
        Retirement.findLoose(source)
                .forEach(volume -> preview.blockers.add(CrossClusterText.RETIREMENT_LOOSE.of(volume.name())));
        if (!asked.keepsHosts()) {
            preview.judgeRemovals(hosts);
        }
        return preview;
    }

    List<Words> blockers() {
        return blockers;
    }

    Api.Retirement answer() {
        return new Api.Retirement()
                .items(items)
                .blockers(blockers.stream().map(Words::text).toList());
    }

    /** Several clusters may go into one. But none that is being emptied takes anything, and none that takes goes. */
    private void judgeOtherRetirements() {
        ClusterId own = source.cluster().id();
        List<String> both = List.of(own.value(), order.target().value());
        preflight.frame().tasks().list(task -> task.kind() == TaskKind.RETIREMENT && task.end() == null).stream()
                .map(TaskStatus::task)
                .filter(task -> both.contains(task.subject().id()) || own.equals(task.cluster()))
                .forEach(task -> blockers.add(CrossClusterText.RETIREMENT_OTHER.of(task.title())));
    }

    private void judge(Retirement.Load load) {
        String name = load.subject().name();
        String id = load.subject().id();
        switch (load.kind()) {
            case IMAGE -> {
                add("image", name, "move");
                attempt(name, () -> foresee(Directory.volumeIn(source, "volume", id)));
            }
            case VM -> {
                Preflight.Verdict verdict = preflight.judge(source, order.forVms(load.vms()), foreseen);
                for (Shipment each : Preflight.ship(source, order.forVms(load.vms()))) {
                    add("vm", each.vm().name(), !each.starts() ? "move" : verdict.pauses() ? "pause" : "restart");
                    items.getLast().whyRestart(each.starts() ? CrossClusterRoutes.whyRestart(verdict) : null);
                }
                verdict.blockers().forEach(why -> block(name, why));
            }
            case TEMPLATE -> {
                add("template", name, "move");
                attempt(name, () -> {
                    TemplatePlan _ = TemplatePlan.of(preflight, source, id, order, Preflight.PREVIEW);
                });
            }
        }
    }

    private void foresee(Volume image) {
        DiskCopy copy = ImagePlan.of(preflight, source, image, order, Preflight.PREVIEW);
        State begun = RequestPreview.after(foreseen, new Request.AddVolume(copy.copy()));
        foreseen = RequestPreview.after(begun, ImagePlan.finish(image, copy));
    }

    private void judgeRemovals(HostRemoval hosts) {
        String cluster = source.cluster().name();
        source.cluster().switches().forEach(each -> add("switch", each.name(), "remove"));
        source.datastores().values().stream()
                .map(Datastore::name)
                .sorted()
                .forEach(name -> add("datastore", name, "remove"));
        source.hosts().values().stream()
                .sorted(Comparator.comparing(Host::name))
                .forEach(host -> {
                    add("host", host.name(), "remove");
                    attempt(host.name(), () -> {
                        Request _ = hosts.request(source, host);
                    });
                });
        add("cluster", cluster, "remove");
        new ClusterRemoval(preflight.frame())
                .findCommitments(source)
                .forEach(left -> blockers.add(CrossClusterText.RETIREMENT_COMMITTED.of(cluster, left)));
    }

    private void add(String kind, String name, String outcome) {
        items.add(new Api.RetirementItem().kind(kind).name(name).outcome(outcome));
    }

    private void attempt(String name, Runnable trial) {
        try {
            trial.run();
        } catch (ProblemException refused) {
            block(name, refused);
        }
    }

    private void block(String name, ProblemException why) {
        Words words = Words.of(why);
        blockers.add(words.english().contains(name) ? words : CrossClusterText.RETIREMENT_OF.of(name, words));
    }
}
