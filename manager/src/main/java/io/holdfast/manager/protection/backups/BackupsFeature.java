package io.holdfast.manager.protection.backups;

import io.holdfast.core.inventory.Vm;
import io.holdfast.manager.availability.readiness.AdmissionControl;
import io.holdfast.manager.availability.readiness.ReadinessDesk;
import io.holdfast.manager.compute.customization.Customizer;
import io.holdfast.manager.compute.vms.StaticAddresses;
import io.holdfast.manager.frame.Frame;
import io.holdfast.manager.storage.volumes.VolumeMaker;
import io.holdfast.manager.storage.volumes.VolumeWorks;
import java.nio.file.Path;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** Backups of virtual machines, their restores, and the second site. */
public record BackupsFeature(BackupSettingsRoutes settings, BackupQueue queue, BackupRoutes routes) {
    public static BackupsFeature add(
            Frame frame,
            BackupRecords records,
            RepositoryClient client,
            VolumeMaker volumes,
            VolumeWorks works,
            ReadinessDesk readiness,
            ReplicaPlans replicas,
            Predicate<Vm> ofSelftest,
            Path state) {
        BackupQueue queue = new BackupQueue(frame.clusters(), frame.workers(), frame.tasks());
        BackupTasks tasks = new BackupTasks(
                frame.clusters(),
                records,
                client,
                queue,
                new BrokenBackups(records, client, frame.workers()::nanos),
                vm -> Customizer.unfinished(frame.ledger(), vm),
                frame.formerRuns(),
                frame::wallMillis,
                frame.workers());
        RestoreTests tests =
                new RestoreTests(tasks, new RestoreSteps(volumes, frame.calls(), readiness, frame.workers()));
        SiteBackups site = new SiteBackups(tasks, state);
        BackupScheduler scheduler = new BackupScheduler(tests, site, ofSelftest, frame.alarms()::tell);
        readiness.judgeBy(scheduler::readiness);
        scheduler.start(frame.workers());
        frame.alarms().add(scheduler::alarms);
        FileBrowser browser = new FileBrowser(tasks);
        AskedJobs asked =
                new AskedJobs(tasks, tests, site, new SiteRecovery(tasks, tests.steps()), browser, frame.tasks());
        asked.start();
        StaticAddresses addresses = new StaticAddresses(
                frame.views().vms().samples(),
                vm -> Customizer.unfinished(frame.ledger(), vm),
                UnaryOperator.identity());
        BackupRoutes routes = new BackupRoutes(
                frame.directory(), frame.writes(), new AdmissionControl(readiness), tasks, asked, works, addresses);
        BackupSettingsRoutes settings = new BackupSettingsRoutes(tasks, scheduler, frame.box());
        frame.serve(routes.routes());
        frame.serve(new BackupFileRoutes(routes, browser).routes());
        frame.serve(new SecondSiteRoutes(routes, site, scheduler.plans(), replicas).routes());
        frame.serve(settings.routes());
        return new BackupsFeature(settings, queue, routes);
    }
}
