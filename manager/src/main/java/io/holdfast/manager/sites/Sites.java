package io.holdfast.manager.sites;

import io.holdfast.core.State;
import io.holdfast.core.inventory.ClusterId;
import io.holdfast.core.inventory.Home;
import io.holdfast.core.sites.SiteRequest;
import io.holdfast.manager.engine.ClusterLoop;
import io.holdfast.manager.frame.Frame;
import io.holdfast.manager.problem.ProblemException;
import io.holdfast.manager.problem.Words;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What all parts of replication work with. */
record Sites(Frame frame, SiteRecords records, Sights sights, Definitions definitions) {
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
        ClusterLoop loop = loop(stored.cluster());
        State state = loop.state();
        return state.cluster().home(id) instanceof Home home ? new Plan(stored, loop, state, home) : null;
    }

    List<Plan> plans() {
        return records.all(SiteRecords.PLAN).keySet().stream()
                .flatMap(id -> Stream.ofNullable(plan(id)))
                .toList();
    }

    @Nullable
    Plan named(String name) {
        return plans().stream()
                .filter(plan -> plan.name().equals(name))
                .findFirst()
                .orElse(null);
    }

    /** @throws ProblemException this site could not start an encrypted VM of the plan */
    void requireKeys(Plan plan) {
        plan.members().forEach(vm -> vm.disks().forEach(disk -> frame.keys().require(disk.keyId())));
    }

    /** Its VMs stay, and so do its replicas. */
    void remove(Plan plan) {
        records.alone(() -> {
            plan.store(new SiteRequest.CloseHome(plan.id()));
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
