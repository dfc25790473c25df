package io.holdfast.manager.protection.sites;

import io.holdfast.core.State;
import io.holdfast.core.backup.Lineage;
import io.holdfast.core.inventory.ClusterId;
import io.holdfast.core.inventory.Home;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.sites.SiteRequest;
import io.holdfast.manager.frame.Frame;
import io.holdfast.manager.frame.engine.ClusterLoop;
import io.holdfast.manager.frame.folders.FolderTree;
import io.holdfast.manager.frame.problem.ProblemException;
import io.holdfast.manager.frame.problem.Words;
import io.holdfast.manager.frame.tasks.TaskKind;
import io.holdfast.manager.protection.sites.retention.RetentionSetting;
import io.holdfast.manager.protection.sites.verification.Member;
import io.holdfast.manager.protection.sites.verification.Verifications;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What all parts of replication work with. */
record Sites(
        Frame frame,
        SiteRecords records,
        Sights sights,
        Definitions definitions,
        Verifications verifications,
        RetentionSetting retention) {
    ClusterLoop loop(ClusterId cluster) {
        return frame.clusters().all().stream()
                .filter(loop -> loop.cluster().equals(cluster))
                .findFirst()
                .orElseThrow();
    }

    boolean leads() {
        return frame.leadership().leads() && frame.clusters().states().stream().allMatch(State::leading);
    }

    /** Null: there is no such plan, or only half of it. */
    @Nullable
    Plan plan(String id) {
        if (!(records.find(SiteRecords.PLAN, id) instanceof SitePlan stored)) {
            return null;
        }
        // The home goes along when the VMs change their cluster, and the record follows later.
        Plan found = null;
        for (Map.Entry<ClusterLoop, State> each :
                frame.clusters().statesByLoop().entrySet()) {
            ClusterId cluster = each.getKey().cluster();
            if (each.getValue().cluster().home(id) instanceof Home home
                    && (found == null || cluster.equals(stored.cluster()))) {
                found = new Plan(stored.withCluster(cluster), each.getKey(), each.getValue(), home);
            }
        }
        return found;
    }

    List<Plan> plans() {
        return records.all(SiteRecords.PLAN).keySet().stream()
                .flatMap(id -> Stream.ofNullable(plan(id)))
                .toList();
    }

    /** The VMs of all plans, as verifications see them. */
    Map<String, Member> members() {
        records.current();
        Map<String, Member> all = new HashMap<>();
        for (Plan plan : plans()) {
            boolean held = plan.state().stored().old() || plan.paused() || records.moving(plan.id()) != null;
            for (Plan.Entry entry : plan.entries()) {
                if (entry.vm() instanceof Vm vm) {
                    String key = Sights.aboutVm(plan, entry.lineage());
                    all.put(
                            key,
                            new Member(
                                    key,
                                    plan.name(),
                                    plan.stored().cluster(),
                                    vm,
                                    held,
                                    sights.sender(vm),
                                    sights.word(plan, entry.lineage()),
                                    sights.problem(plan, entry)));
                }
            }
        }
        return all;
    }

    @Nullable
    Plan named(String name) {
        return plans().stream()
                .filter(plan -> plan.name().equals(name))
                .findFirst()
                .orElse(null);
    }

    /** Its path; empty: it lies in none. */
    String folder(Plan plan, Vm vm) {
        FolderTree tree = frame.folders().current();
        return tree.find(plan.state(), vm.folder()) == null ? "" : tree.path(vm.folder());
    }

    /** @throws ProblemException this site could not start an encrypted VM of the plan */
    void requireKeys(Plan plan) {
        plan.members().forEach(vm -> vm.disks().forEach(disk -> frame.keys().require(disk.keyId())));
    }

    /** Null: it is not known to have left a plan. */
    ReplicaPoints.@Nullable Left left(Vm vm) {
        return records.find(SiteRecords.LEFT, vm.id().value());
    }

    /** Whether this standby has made an ordinary VM of that replica. */
    boolean recovered(Plan plan, Plan.Entry entry) {
        return entry.vm() == null
                && !plan.home().here()
                && Lineage.member(entry.lineage(), plan.state().vms().values()).orElse(null) instanceof Vm vm
                && hasLeft(vm, plan.id(), plan.home().number());
    }

    /** Whether it has left this plan under this home, and is no replica now. */
    boolean hasLeft(Vm vm, String plan, long home) {
        return !vm.onStandby()
                && left(vm) instanceof ReplicaPoints.Left left
                && left.plan().equals(plan)
                && left.home() == home;
    }

    /** The replicas whose recovery is ordered, and not over. */
    Set<VmId> recovering() {
        return frame.tasks().list(task -> task.kind() == TaskKind.REPLICA_RECOVERY && task.end() == null).stream()
                .map(status -> new VmId(status.task().subject().id()))
                .collect(Collectors.toSet());
    }

    /** The replicas without a plan. */
    List<Vm> orphans() {
        return frame.clusters().states().stream()
                .flatMap(state -> state.stored().replicated().values().stream()
                        .filter(vm -> vm.onStandby() && state.cluster().homeOf(vm) == null))
                .toList();
    }

    /** Its VMs stay, and so do its replicas. */
    void remove(Plan plan) {
        records.alone(() -> {
            new ReplicaPoints(this, plan).noteLeaving(plan.members());
            plan.store(new SiteRequest.CloseHome(plan.id()));
            if (plan(plan.id()) instanceof Plan migrated) {
                migrated.store(new SiteRequest.CloseHome(plan.id()));
            }
            records.put(SiteRecords.PLAN, plan.id(), null);
        });
    }

    /** Does something that a later look repeats, and keeps its refusal for people under this subject. */
    void attempt(String subject, Runnable step) {
        try {
            step.run();
            sights.trouble(subject, null);
        } catch (ProblemException refused) {
            sights.trouble(subject, Words.of(refused));
        }
    }
}
