package io.holdfast.manager;

import io.holdfast.core.decision.operations.VmCondition;
import io.holdfast.core.inventory.VmId;
import io.holdfast.manager.availability.drills.DrillsFeature;
import io.holdfast.manager.availability.moves.MoveTask;
import io.holdfast.manager.availability.qualify.QualifyFeature;
import io.holdfast.manager.availability.readiness.AdmissionControl;
import io.holdfast.manager.availability.readiness.ReadinessDesk;
import io.holdfast.manager.availability.readiness.ReadinessFeature;
import io.holdfast.manager.availability.rules.RulesFeature;
import io.holdfast.manager.availability.services.ServicesFeature;
import io.holdfast.manager.compute.crosscluster.CrossClusterFeature;
import io.holdfast.manager.compute.rescue.RescueFeature;
import io.holdfast.manager.compute.snapshots.SnapshotsFeature;
import io.holdfast.manager.compute.vms.ScreenRoutes;
import io.holdfast.manager.compute.vms.VmsFeature;
import io.holdfast.manager.frame.Frame;
import io.holdfast.manager.frame.folders.rest.FolderRoutes;
import io.holdfast.manager.frame.http.Gate;
import io.holdfast.manager.frame.http.OpenForms;
import io.holdfast.manager.frame.http.RestServer;
import io.holdfast.manager.frame.http.WebPort;
import io.holdfast.manager.frame.leadership.Leading;
import io.holdfast.manager.frame.leadership.SupervisorWatch;
import io.holdfast.manager.frame.link.SanWatch;
import io.holdfast.manager.frame.tasks.rest.TaskRoutes;
import io.holdfast.manager.frame.view.DatabaseWatch;
import io.holdfast.manager.frame.view.PowerMonitor;
import io.holdfast.manager.frame.work.Workers;
import io.holdfast.manager.infrastructure.clusters.ClustersFeature;
import io.holdfast.manager.infrastructure.hosts.HostRemoval;
import io.holdfast.manager.infrastructure.hosts.HostsFeature;
import io.holdfast.manager.infrastructure.performance.PerformanceFeature;
import io.holdfast.manager.infrastructure.performance.PerformanceHistory;
import io.holdfast.manager.interchange.appliances.ApplianceRoutes;
import io.holdfast.manager.interchange.appliances.OvaExport;
import io.holdfast.manager.interchange.vsphere.ImportRecords;
import io.holdfast.manager.interchange.vsphere.ImportsFeature;
import io.holdfast.manager.interchange.vsphere.RemoteDisks;
import io.holdfast.manager.management.arbiter.ArbiterPlacer;
import io.holdfast.manager.management.healing.Healer;
import io.holdfast.manager.management.pair.ManagementRoutes;
import io.holdfast.manager.management.pair.PairFeature;
import io.holdfast.manager.management.pair.SetupProgram;
import io.holdfast.manager.management.pair.StorageFollower;
import io.holdfast.manager.monitoring.alarms.AlarmDesk;
import io.holdfast.manager.monitoring.history.HistoryFeature;
import io.holdfast.manager.monitoring.history.StoryRoutes;
import io.holdfast.manager.monitoring.metrics.Metrics;
import io.holdfast.manager.monitoring.notify.NotifyFeature;
import io.holdfast.manager.monitoring.replay.FailoverRecords;
import io.holdfast.manager.monitoring.replay.RecordRoutes;
import io.holdfast.manager.monitoring.report.ReportFeature;
import io.holdfast.manager.monitoring.search.SearchFeature;
import io.holdfast.manager.monitoring.selftest.SelftestFeature;
import io.holdfast.manager.monitoring.status.ManagerIdentity;
import io.holdfast.manager.monitoring.status.StatusFeature;
import io.holdfast.manager.monitoring.status.StatusRoutes;
import io.holdfast.manager.monitoring.support.SupportFeature;
import io.holdfast.manager.monitoring.thresholds.ThresholdWatch;
import io.holdfast.manager.network.hostnetworks.ProfileRoutes;
import io.holdfast.manager.network.hostnetworks.Profiles;
import io.holdfast.manager.network.switches.GuestFilters;
import io.holdfast.manager.network.switches.NetworkFeature;
import io.holdfast.manager.protection.backups.BackupRecords;
import io.holdfast.manager.protection.backups.BackupsFeature;
import io.holdfast.manager.protection.backups.DeletedVms;
import io.holdfast.manager.protection.backups.DiskExportRoutes;
import io.holdfast.manager.protection.backups.ReplicaPlans;
import io.holdfast.manager.protection.backups.RepositoryClient;
import io.holdfast.manager.protection.hostbackups.HostBackups;
import io.holdfast.manager.protection.sites.SitesFeature;
import io.holdfast.manager.protection.sites.retention.RetentionSetting;
import io.holdfast.manager.security.access.AuditTrail;
import io.holdfast.manager.security.access.People;
import io.holdfast.manager.security.access.WebCertificate;
import io.holdfast.manager.security.accounts.AccountsFeature;
import io.holdfast.manager.security.encryption.EncryptionFeature;
import io.holdfast.manager.security.encryption.LockedKeys;
import io.holdfast.manager.security.foureyes.FourEyesFeature;
import io.holdfast.manager.security.pki.LazyAuthority;
import io.holdfast.manager.security.renewal.CertificateRenewal;
import io.holdfast.manager.security.renewal.RenewalFeature;
import io.holdfast.manager.storage.ceph.CephWatch;
import io.holdfast.manager.storage.datastores.DatastoresFeature;
import io.holdfast.manager.storage.evacuation.EvacuationFeature;
import io.holdfast.manager.storage.volumes.VolumesFeature;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Adds each feature to the frame. The parts are those that the agent link or the leadership needs, too. */
record Features(
        Leading leading,
        Supplier<SupervisorWatch.Sight> supervisor,
        ArbiterPlacer arbiter,
        Healer healer,
        SetupProgram setup,
        PowerMonitor monitor,
        DatabaseWatch database,
        ReadinessDesk readiness,
        PerformanceHistory performance,
        BackupRecords backupRecords,
        ImportRecords imports,
        LazyAuthority authority,
        CertificateRenewal renewal,
        People people,
        AuditTrail audit,
        FailoverRecords records,
        LockedKeys lockedKeys,
        @Nullable WebCertificate certificate) {

    /** @param advertised the addresses that agents dial */
    RestServer serve(
            Frame frame, ManagerSettings settings, ManagerIdentity identity, Supplier<List<String>> advertised) {
        AccountsFeature.add(frame, people, audit, certificate, supervisor, advertised);
        StoryRoutes story = HistoryFeature.add(frame, monitor, database);
        StatusRoutes status = StatusFeature.add(frame, identity, story, arbiter, readiness, TaskRoutes.add(frame));
        ManagementRoutes management =
                PairFeature.add(frame, supervisor, arbiter, healer, setup, leading::handOver, identity.version());
        StorageFollower.add(frame, leading, arbiter);
        RenewalFeature.add(frame, renewal);
        EncryptionFeature.add(frame, lockedKeys, leading::offer);
        ClustersFeature.add(frame, leading::createCluster);
        SanWatch san = new SanWatch(frame::wallMillis, frame.alarms()::tell);
        CephWatch ceph = DatastoresFeature.add(frame, san);
        Profiles profiles = new Profiles(frame);
        HostsFeature.add(frame, monitor, arbiter, ceph, authority, advertised, profiles::requireNotChanging);
        ProfileRoutes.add(frame, profiles, ceph, management, leading::handOver);
        RepositoryClient repositories = new RepositoryClient(
                frame.clusters(), frame.calls(), frame.box(), frame.keys(), backupRecords, frame.workers());
        RemoteDisks remotes = new RemoteDisks(frame, imports);
        VolumesFeature volumes = VolumesFeature.add(frame, repositories, remotes);
        EvacuationFeature.add(frame, volumes);
        Metrics metrics = new Metrics(frame, readiness, status::status, management::status);
        RetentionSetting retention = new RetentionSetting(frame);
        ReplicaPlans replicas = SitesFeature.add(
                frame,
                volumes,
                readiness,
                backupRecords,
                repositories,
                retention,
                metrics,
                audit,
                () -> people.forwarder().settings().retentionDays(),
                identity.version());
        SelftestFeature selftests = SelftestFeature.add(frame, settings.fourEyes());
        BackupsFeature backups = BackupsFeature.add(
                frame,
                backupRecords,
                repositories,
                volumes.maker(),
                volumes.works(),
                readiness,
                replicas,
                selftests::owns,
                settings.state());
        AdmissionControl admission = new AdmissionControl(readiness);
        RescueFeature.add(frame);
        SnapshotsFeature.add(frame, volumes, admission);
        CrossClusterFeature.add(
                frame, volumes, admission, ceph, new HostRemoval(frame.tasks(), arbiter, monitor, frame.link()));
        ScreenRoutes screens = VmsFeature.add(
                frame,
                volumes,
                admission,
                new GuestFilters(readiness.hosts().switches())::addTo,
                () -> backupRecords.all(BackupRecords.POLICY).values(),
                vm -> new DeletedVms(backupRecords).note(vm, frame.wallMillis()));
        FolderRoutes.add(frame);
        SearchFeature.add(frame);
        MoveTask.add(frame);
        ImportsFeature.add(frame, imports, remotes, volumes, readiness);
        ApplianceRoutes.add(frame);
        OvaExport.add(frame);
        DiskExportRoutes exports = DiskExportRoutes.add(frame);
        frame.directory().operations().follow(VmCondition.IN_BACKUP, backups.queue()::beingBackedUp);
        frame.directory().operations().follow(VmCondition.IN_DISK_EXPORT, exports::beingRead);
        PerformanceFeature.add(frame, performance);
        ReportFeature.add(frame, performance, readiness);
        ThresholdWatch.add(frame);
        RulesFeature.add(frame);
        ServicesFeature.add(frame, readiness);
        RecordRoutes.add(frame, records);
        NetworkFeature.add(frame, readiness.hosts().switches());
        Supplier<Set<VmId>> beingRead =
                () -> Stream.concat(backups.queue().beingBackedUp().stream(), exports.beingRead().stream())
                        .collect(Collectors.toSet());
        readiness.judgePoolsBy(ceph::facts);
        readiness.judgeLockOutsBy(san::cannotLockOut);
        readiness.judgeBy(ceph::checks);
        ReadinessFeature.add(frame, readiness, performance, beingRead, settings.state());
        if (settings.hostBackups()) {
            HostBackups.add(frame, readiness, () -> ManagerMain.database(settings), settings.state());
        }
        DrillsFeature.add(frame, readiness, ceph, management, leading::handOver);
        QualifyFeature.add(frame, readiness, arbiter, ceph);
        SupportFeature.add(frame, readiness, status, management, story, records, selftests);
        // After all sources of alarms: one that is not listed yet would count as ended.
        AlarmDesk alarms = AlarmDesk.add(frame, story, management::status);
        NotifyFeature.add(frame, alarms);
        Gate gate = new Gate(
                frame.leadership(),
                leading::handingOver,
                frame.doorkeeper(),
                new OpenForms(frame.directory(), frame.workers()::nanos, leading::ledSinceNanos));
        FourEyesFeature.add(frame, settings.fourEyes(), gate, people, backups, replicas, retention);
        RestServer server = new RestServer(
                settings.listen(),
                settings.names(),
                frame.routes(),
                screens::viewer,
                gate,
                context -> metrics.answer(context, alarms::all),
                settings.console(),
                https(settings, frame.workers()));
        // The systemd unit names it, because the unit makes its folder.
        String socket = System.getenv("HOLDFAST_MANAGER_SOCKET");
        if (socket != null && !socket.isEmpty()) {
            server.listenForRoot(Path.of(socket));
        }
        return server;
    }

    private @Nullable WebPort https(ManagerSettings settings, Workers workers) {
        if (certificate == null) {
            return null;
        }
        WebPort port = new WebPort(settings.listen(), certificate.presented().keys());
        certificate.follow(workers, port::change);
        return port;
    }
}
