package io.holdfast.manager.protection.sites;

import io.holdfast.manager.availability.readiness.ReadinessDesk;
import io.holdfast.manager.frame.Frame;
import io.holdfast.manager.frame.http.Route;
import io.holdfast.manager.frame.tasks.TaskKind;
import io.holdfast.manager.frame.work.Jobs;
import io.holdfast.manager.frame.work.Workers;
import io.holdfast.manager.monitoring.metrics.Metrics;
import io.holdfast.manager.protection.backups.BackupRecords;
import io.holdfast.manager.protection.backups.ReplicaPlans;
import io.holdfast.manager.protection.backups.RepositoryClient;
import io.holdfast.manager.protection.sites.retention.RetentionSetting;
import io.holdfast.manager.protection.sites.seeds.ReplicaSeeds;
import io.holdfast.manager.protection.sites.verification.Verifications;
import io.holdfast.manager.security.access.AuditTrail;
import io.holdfast.manager.storage.volumes.VolumesFeature;
import java.time.Duration;
import java.util.List;
import java.util.function.IntSupplier;
import java.util.function.Predicate;

/** Replication to peer sites, and recovery plans on replicas. */
public final class SitesFeature {
    private static final Duration PAUSE = Duration.ofSeconds(1);
    private static final Duration SHORT_PAUSE = Duration.ofMillis(300);
    private static final Duration TIDY = Duration.ofMinutes(1);

    private SitesFeature() {}

    /** @return what the routes of all recovery plans need */
    public static ReplicaPlans add(
            Frame frame,
            VolumesFeature volumes,
            ReadinessDesk readiness,
            BackupRecords backups,
            RepositoryClient repositories,
            RetentionSetting retention,
            Metrics metrics,
            AuditTrail audit,
            IntSupplier retentionDays,
            String version) {
        SiteRecords records = new SiteRecords(frame);
        Sites sites = new Sites(
                frame,
                records,
                new Sights(frame.workers()),
                new Definitions(records),
                new Verifications(frame),
                retention);
        Predicate<String> isBackupPlan =
                name -> backups.current().all(BackupRecords.PLAN).containsKey(name);
        SiteLeases leases = new SiteLeases(sites);
        Reports reports = new Reports(sites, audit, retentionDays);
        frame.serve(List.of(Route.get("/recovery-reports", reports::list)));
        PlanRuns runs = new PlanRuns(sites, reports);
        runs.add(TaskKind.SITE_SWITCH_OVER, PlanRun.Kind.SWITCH_OVER, _ -> switchOver(sites));
        runs.add(TaskKind.SITE_FAILOVER, PlanRun.Kind.FAILOVER, options -> new SiteFailover(sites, leases, options));
        PeerLine line = new PeerLine(sites);
        OwnWord word = new OwnWord(sites, leases, version, isBackupPlan);
        RpoWatch watch = new RpoWatch(sites);
        readiness.judgeBy(watch::readiness);
        metrics.replicationBy(watch::figures);
        start(
                sites,
                new PeerExchange(sites, line, runs, isBackupPlan),
                new PlanKeeper(sites, volumes),
                new HostOrders(sites, leases.primary),
                watch,
                reports);
        frame.workers().every("site-leases", PAUSE, leases::step);
        frame.serve(new PeerRoutes(sites, leases.witnesses).routes());
        frame.serve(new WitnessRoutes(sites, leases).routes());
        PlanRoutes orders = new PlanRoutes(sites, runs, leases);
        frame.serve(orders.routes());
        ReplicaDrills.add(orders, readiness);
        ReplicaRoutes.add(sites, reports, new ReplicaSeeds(repositories, backups), volumes.works());
        frame.serve(List.of(Route.get("/recovery-plans/{plan}/rpo-history", watch::showHistory)));
        frame.serve(List.of(Route.get(PeerLine.PATH, context -> line.answer(context, word))));
        return new PlanEdits(sites, line, new PlanView(sites, leases), isBackupPlan);
    }

    private static PlanRuns.Course switchOver(Sites sites) {
        PlanRuns.Course primary = new HandOver(sites);
        PlanRuns.Course standby = new TakeOver(sites);
        return (plan, run, show) -> (HandOver.concerns(plan, run) ? primary : standby).step(plan, run, show);
    }

    private static void start(
            Sites sites, PeerExchange exchange, PlanKeeper keeper, HostOrders orders, RpoWatch watch, Reports reports) {
        Workers workers = sites.frame().workers();
        Jobs<String> questions = workers.jobs("peer-site");
        Jobs<String> keepers = workers.jobs("replicas");
        workers.every("replication", PAUSE, () -> exchange.runs().hurry() ? SHORT_PAUSE : PAUSE, () -> {
            if (!sites.leads()) {
                watch.look(List.of());
                return;
            }
            sites.records().current().peers().forEach(peer -> questions.begin(peer.name(), () -> exchange.with(peer)));
            List<Plan> plans = sites.plans();
            plans.forEach(plan -> keepers.begin(plan.id(), () -> keeper.keep(plan.id())));
            watch.look(plans);
            orders.give();
        });
        workers.every("replica-volumes", PAUSE, keeper::makeVolumesOfSettling);
        workers.every("rpo-history", PAUSE, watch::addToHistory);
        workers.every("replica-verification", PAUSE, () -> {
            if (sites.leads()) {
                sites.verifications().step(sites.members());
            } else {
                sites.verifications().rest();
            }
        });
        workers.every("replication-records", TIDY, () -> {
            if (sites.leads()) {
                sites.records().alone(reports::tidy);
                sites.records().alone(keeper::tidy);
            }
        });
    }
}
