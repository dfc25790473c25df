package io.holdfast.lab.sites;

import io.holdfast.lab.sites.BuiltSite.Kind;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** A case of {@link SitesBench} that is played on {@link TwoSites}. */
record ReplicationCase(String name, Needs needs, BiConsumer<ReplicationLab, SitesFigures> play) {
    /** What its two sites must have. */
    enum Needs {
        NOTHING,
        /** Two {@code LabHost}s each. */
        FAST_HOSTS,
        /** The lab can pause Ceph, and not a directory. */
        CEPH_SOURCE,
        DIRECTORIES;

        boolean metBy(Kind source, Kind target) {
            return switch (this) {
                case NOTHING -> true;
                case FAST_HOSTS -> !source.ownKernel() && !target.ownKernel();
                case CEPH_SOURCE -> source == Kind.CEPH && target == Kind.DIRECTORY;
                case DIRECTORIES -> source == Kind.DIRECTORY && target == Kind.DIRECTORY;
            };
        }
    }

    static final List<ReplicationCase> ALL = List.of(
            point("steady", Needs.NOTHING, PointTrials::steady),
            point("slow-link", Needs.FAST_HOSTS, PointTrials::slowLink),
            point("dead-link", Needs.FAST_HOSTS, PointTrials::deadLink),
            point("full-spool", Needs.FAST_HOSTS, PointTrials::fullSpool),
            point("move", Needs.FAST_HOSTS, PointTrials::move),
            point("backup", Needs.FAST_HOSTS, PointTrials::backup),
            point("agent-kill", Needs.FAST_HOSTS, PointTrials::agentKill),
            point("wrong-replica", Needs.DIRECTORIES, PointTrials::wrongReplica),
            point("storage-pause", Needs.CEPH_SOURCE, PointTrials::storagePause),
            point("power-cut", Needs.DIRECTORIES, PointTrials::powerCut),
            plan("drill", Needs.NOTHING, PlanTrials::drill),
            plan("switch-over", Needs.NOTHING, PlanTrials::switchOver),
            plan("switch-over-manager-kill", Needs.FAST_HOSTS, PlanTrials::switchOverManagerKill),
            plan("recovery", Needs.FAST_HOSTS, PlanTrials::recovery),
            plan("recovery-manager-kill", Needs.FAST_HOSTS, PlanTrials::recoveryManagerKill),
            plan("site-returns", Needs.FAST_HOSTS, PlanTrials::siteReturns),
            plan("one-vm", Needs.FAST_HOSTS, PlanTrials::oneVm),
            history("ransomware", Needs.NOTHING, trials -> trials.ransomware(false)),
            history("ransomware-encrypted", Needs.DIRECTORIES, trials -> trials.ransomware(true)),
            history("scattered", Needs.DIRECTORIES, HistoryTrials::scattered),
            history("busy", Needs.DIRECTORIES, HistoryTrials::busy),
            history("old-point", Needs.FAST_HOSTS, HistoryTrials::oldPoint),
            plan("link-cut", Needs.FAST_HOSTS, PlanTrials::linkCut),
            plan("witness-lost", Needs.FAST_HOSTS, PlanTrials::witnessLost),
            plan("recovery-witness", Needs.FAST_HOSTS, PlanTrials::recoveryWitness),
            plan("thaw", Needs.FAST_HOSTS, PlanTrials::thaw),
            cost("large-disk", Needs.DIRECTORIES, CostTrials::largeDisk),
            cost("idle-vms", Needs.DIRECTORIES, CostTrials::idleVms));

    private static ReplicationCase point(String name, Needs needs, Consumer<PointTrials> trial) {
        return new ReplicationCase(name, needs, (lab, figures) -> trial.accept(new PointTrials(lab, figures)));
    }

    private static ReplicationCase plan(String name, Needs needs, Consumer<PlanTrials> trial) {
        return new ReplicationCase(name, needs, (lab, figures) -> trial.accept(new PlanTrials(lab, figures)));
    }

    private static ReplicationCase history(String name, Needs needs, Consumer<HistoryTrials> trial) {
        return new ReplicationCase(
                name, needs, (lab, figures) -> trial.accept(new HistoryTrials(lab, lab.sites(), figures)));
    }

    private static ReplicationCase cost(String name, Needs needs, Consumer<CostTrials> trial) {
        return new ReplicationCase(name, needs, (lab, figures) -> trial.accept(new CostTrials(lab, figures)));
    }

    static ReplicationCase named(String name) {
        return ALL.stream().filter(one -> one.name.equals(name)).findFirst().orElseThrow();
    }
}
