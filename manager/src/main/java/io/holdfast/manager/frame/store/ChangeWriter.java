package io.holdfast.manager.frame.store;

import static io.holdfast.manager.schema.Tables.ALARMS;
import static io.holdfast.manager.schema.Tables.CLUSTERS;
import static io.holdfast.manager.schema.Tables.COMMIT_GAPS;
import static io.holdfast.manager.schema.Tables.DATASTORES;
import static io.holdfast.manager.schema.Tables.DEPARTURES;
import static io.holdfast.manager.schema.Tables.FAILOVERS;
import static io.holdfast.manager.schema.Tables.GUEST_FENCES;
import static io.holdfast.manager.schema.Tables.HOSTS;
import static io.holdfast.manager.schema.Tables.HOST_FACTS;
import static io.holdfast.manager.schema.Tables.HOST_WORK;
import static io.holdfast.manager.schema.Tables.LEADERSHIP;
import static io.holdfast.manager.schema.Tables.MADE_VOLUMES;
import static io.holdfast.manager.schema.Tables.MOVES;
import static io.holdfast.manager.schema.Tables.PLACEMENTS;
import static io.holdfast.manager.schema.Tables.PROOFS;
import static io.holdfast.manager.schema.Tables.RECOVERIES;
import static io.holdfast.manager.schema.Tables.RULES;
import static io.holdfast.manager.schema.Tables.SERVICES;
import static io.holdfast.manager.schema.Tables.SNAPSHOTS;
import static io.holdfast.manager.schema.Tables.SNAPSHOT_PLANS;
import static io.holdfast.manager.schema.Tables.TIMELINE;
import static io.holdfast.manager.schema.Tables.VMS;
import static org.jooq.impl.DSL.row;
import static org.jooq.impl.DSL.select;
import static org.jooq.impl.DSL.val;

import io.holdfast.core.Change;
import io.holdfast.core.TimelineEntry;
import io.holdfast.core.guests.GuestFence;
import io.holdfast.core.inventory.ClusterId;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.placement.Placement;
import io.holdfast.core.recovery.Recovery;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.Query;
import org.jooq.Row6;
import org.jooq.Table;
import org.jspecify.annotations.Nullable;

/** Writes the core's changes of one transaction, one to one, into their tables. */
final class ChangeWriter {
    /** An agent that was away for longer shows an old database by its runs and epochs only. */
    private static final Duration GAPS_KEPT = Duration.ofDays(400);

    /** Well below any database's limit on the values of one statement. */
    private static final int ROWS_AT_ONCE = 100;

    private final DSLContext write;
    private final RecordJson json;
    private final ClusterId cluster;
    private final long epoch;
    private final List<TimelineRecord> lines = new ArrayList<>();
    private final List<Row6<Long, String, Long, String, Long, String>> proofRows = new ArrayList<>();
    private final List<Row6<Long, String, String, String, String, String>> lineRows = new ArrayList<>();
    private final Map<VmId, Placement> placements = new LinkedHashMap<>();
    private final Map<VmId, Recovery> recoveries = new LinkedHashMap<>();
    private final Map<VmId, GuestFence> fences = new LinkedHashMap<>();
    private final List<String> recovered = new ArrayList<>();
    private long nextProof;
    private long nextTimeline;

    ChangeWriter(DSLContext write, RecordJson json, ClusterId cluster, long epoch, long nextProof, long nextTimeline) {
        this.write = write;
        this.json = json;
        this.cluster = cluster;
        this.epoch = epoch;
        this.nextProof = nextProof;
        this.nextTimeline = nextTimeline;
    }

    long nextProof() {
        return nextProof;
    }

    long nextTimeline() {
        return nextTimeline;
    }

    List<TimelineRecord> lines() {
        return List.copyOf(lines);
    }

    /** Gives the identities that {@link #apply} would, without writing: for a transaction that is there already. */
    void number(List<Change> changes) {
        for (Change change : changes) {
            if (change instanceof Change.RecordProof) {
                nextProof++;
            } else if (change instanceof Change.AppendTimeline append) {
                lines.add(new TimelineRecord(nextTimeline++, cluster, append.entry()));
            }
        }
    }

    /**
     * A dead host brings dozens of proofs, lines, placements, fences and recoveries, and a statement costs more than
     * its rows: they go together.
     */
    void apply(List<Change> changes) {
        changes.forEach(this::apply);
        inParts(
                proofRows,
                part -> write.insertInto(
                                PROOFS,
                                PROOFS.ID,
                                PROOFS.CLUSTER_ID,
                                PROOFS.EPOCH,
                                PROOFS.VM_ID,
                                PROOFS.RUN,
                                PROOFS.CONTENT)
                        .valuesOfRows(part));
        inParts(
                lineRows,
                part -> write.insertInto(
                                TIMELINE,
                                TIMELINE.ID,
                                TIMELINE.CLUSTER_ID,
                                TIMELINE.HOST_ID,
                                TIMELINE.VM_ID,
                                TIMELINE.FAILOVER_ID,
                                TIMELINE.CONTENT)
                        .valuesOfRows(part));
        inParts(List.copyOf(placements.values()), this::putPlacements);
        inParts(List.copyOf(fences.values()), this::putFences);
        inParts(recovered, part -> write.deleteFrom(RECOVERIES).where(RECOVERIES.VM_ID.in(part)));
        inParts(List.copyOf(recoveries.values()), this::putRecoveries);
    }

    private static <T> void inParts(List<T> rows, Function<List<T>, Query> statement) {
        for (int at = 0; at < rows.size(); at += ROWS_AT_ONCE) {
            statement
                    .apply(rows.subList(at, Math.min(at + ROWS_AT_ONCE, rows.size())))
                    .execute();
        }
    }

    private Query putPlacements(List<Placement> all) {
        var rows = all.stream()
                .map(each -> row(
                        each.vm().value(),
                        cluster.value(),
                        each.run(),
                        each.host().value(),
                        json.write(each)))
                .toList();
        return write.insertInto(
                        PLACEMENTS,
                        PLACEMENTS.VM_ID,
                        PLACEMENTS.CLUSTER_ID,
                        PLACEMENTS.RUN,
                        PLACEMENTS.HOST_ID,
                        PLACEMENTS.CONTENT)
                .valuesOfRows(rows)
                .onDuplicateKeyUpdate()
                .setNonPrimaryKeyToExcluded();
    }

    private Query putFences(List<GuestFence> all) {
        var rows = all.stream()
                .map(each -> row(each.vm().value(), cluster.value(), json.write(each)))
                .toList();
        return write.insertInto(GUEST_FENCES, GUEST_FENCES.VM_ID, GUEST_FENCES.CLUSTER_ID, GUEST_FENCES.CONTENT)
                .valuesOfRows(rows)
                .onDuplicateKeyUpdate()
                .setNonPrimaryKeyToExcluded();
    }

    private Query putRecoveries(List<Recovery> all) {
        var rows = all.stream()
                .map(each ->
                        row(each.vm().value(), cluster.value(), each.stage().name(), json.write(each)))
                .toList();
        return write.insertInto(
                        RECOVERIES, RECOVERIES.VM_ID, RECOVERIES.CLUSTER_ID, RECOVERIES.STAGE, RECOVERIES.CONTENT)
                .valuesOfRows(rows)
                .onDuplicateKeyUpdate()
                .setNonPrimaryKeyToExcluded();
    }

    private void apply(Change change) {
        switch (change) {
            case Change.BeginEpoch begin -> requireEpoch(begin.epoch());
            case Change.RaiseEpoch raise ->
                write.update(LEADERSHIP)
                        .set(LEADERSHIP.EPOCH, raise.epoch())
                        .where(LEADERSHIP.EPOCH.lt(raise.epoch()))
                        .execute();
            case Change.NumberCommit number -> numberCommit(number);
            case Change.ForgetCommitGaps forget ->
                write.deleteFrom(COMMIT_GAPS)
                        .where(COMMIT_GAPS.CLUSTER_ID.eq(cluster.value()))
                        .execute();
            case Change.PutCluster put ->
                put(
                        CLUSTERS,
                        Map.of(CLUSTERS.ID, put.cluster().id().value()),
                        Map.of(CLUSTERS.NAME, put.cluster().name(), CLUSTERS.CONTENT, json.write(put.cluster())));
            case Change.RemoveCluster remove -> {
                remove(CLUSTERS, CLUSTERS.ID, cluster.value());
                remove(COMMIT_GAPS, COMMIT_GAPS.CLUSTER_ID, cluster.value());
                remove(ALARMS, ALARMS.CLUSTER_ID, cluster.value());
            }
            case Change.PutHost put ->
                put(
                        HOSTS,
                        Map.of(HOSTS.ID, put.host().id().value()),
                        Map.of(
                                HOSTS.CLUSTER_ID, cluster.value(),
                                HOSTS.NAME, put.host().name(),
                                HOSTS.CONTENT, json.write(put.host())));
            case Change.RemoveHost remove -> {
                remove(HOSTS, HOSTS.ID, remove.host().value());
                remove(HOST_FACTS, HOST_FACTS.HOST_ID, remove.host().value());
            }
            case Change.PutHostFacts put ->
                put(
                        HOST_FACTS,
                        Map.of(HOST_FACTS.HOST_ID, put.facts().host().value()),
                        Map.of(HOST_FACTS.CLUSTER_ID, cluster.value(), HOST_FACTS.CONTENT, json.write(put.facts())));
            case Change.PutDatastore put ->
                put(
                        DATASTORES,
                        Map.of(DATASTORES.ID, put.datastore().id().value()),
                        Map.of(
                                DATASTORES.CLUSTER_ID, cluster.value(),
                                DATASTORES.NAME, put.datastore().name(),
                                DATASTORES.CONTENT, json.write(put.datastore())));
            case Change.RemoveDatastore remove ->
                remove(DATASTORES, DATASTORES.ID, remove.datastore().value());
            case Change.PutVolume put ->
                put(
                        MADE_VOLUMES,
                        Map.of(MADE_VOLUMES.ID, put.volume().id().value()),
                        Map.of(
                                MADE_VOLUMES.CLUSTER_ID,
                                cluster.value(),
                                MADE_VOLUMES.CONTENT,
                                json.write(put.volume())));
            case Change.RemoveVolume remove ->
                remove(MADE_VOLUMES, MADE_VOLUMES.ID, remove.volume().value());
            case Change.PutSnapshot put ->
                put(
                        SNAPSHOTS,
                        Map.of(SNAPSHOTS.ID, put.snapshot().id().value()),
                        Map.of(SNAPSHOTS.CLUSTER_ID, cluster.value(), SNAPSHOTS.CONTENT, json.write(put.snapshot())));
            case Change.RemoveSnapshot remove ->
                remove(SNAPSHOTS, SNAPSHOTS.ID, remove.snapshot().value());
            case Change.PutSnapshotPlan put ->
                put(
                        SNAPSHOT_PLANS,
                        Map.of(SNAPSHOT_PLANS.VM_ID, put.plan().vm().value()),
                        Map.of(
                                SNAPSHOT_PLANS.CLUSTER_ID,
                                cluster.value(),
                                SNAPSHOT_PLANS.CONTENT,
                                json.write(put.plan())));
            case Change.RemoveSnapshotPlan remove ->
                remove(SNAPSHOT_PLANS, SNAPSHOT_PLANS.VM_ID, remove.vm().value());
            case Change.PutVm put -> {
                put(
                        VMS,
                        Map.of(VMS.ID, put.vm().id().value()),
                        Map.of(
                                VMS.CLUSTER_ID, cluster.value(),
                                VMS.NAME, put.vm().name(),
                                VMS.CONTENT, json.write(put.vm())));
                VolumeOwners.put(write, json, put.vm());
            }
            case Change.RemoveVm remove -> {
                remove(VMS, VMS.ID, remove.vm().value());
                VolumeOwners.remove(write, remove.vm().value());
            }
            case Change.PutRule put ->
                put(
                        RULES,
                        Map.of(
                                RULES.CLUSTER_ID,
                                cluster.value(),
                                RULES.ID,
                                put.rule().id().value()),
                        Map.of(RULES.CONTENT, json.write(put.rule())));
            case Change.RemoveRule remove ->
                write.deleteFrom(RULES)
                        .where(RULES.CLUSTER_ID.eq(cluster.value()))
                        .and(RULES.ID.eq(remove.rule().value()))
                        .execute();
            case Change.PutService put ->
                put(
                        SERVICES,
                        Map.of(
                                SERVICES.CLUSTER_ID,
                                cluster.value(),
                                SERVICES.ID,
                                put.service().name()),
                        Map.of(SERVICES.CONTENT, json.write(put.service())));
            case Change.RemoveService remove ->
                write.deleteFrom(SERVICES)
                        .where(SERVICES.CLUSTER_ID.eq(cluster.value()))
                        .and(SERVICES.ID.eq(remove.name()))
                        .execute();
            case Change.PutGuestFence put -> fences.put(put.fence().vm(), put.fence());
            case Change.RemoveGuestFence remove -> {
                fences.remove(remove.vm());
                remove(GUEST_FENCES, GUEST_FENCES.VM_ID, remove.vm().value());
            }
            case Change.PutPlacement put -> placements.put(put.placement().vm(), put.placement());
            case Change.RemovePlacement remove -> {
                placements.remove(remove.vm());
                remove(PLACEMENTS, PLACEMENTS.VM_ID, remove.vm().value());
            }
            case Change.RecordProof record -> recordProof(record);
            case Change.PutFailover put ->
                put(
                        FAILOVERS,
                        Map.of(
                                FAILOVERS.CLUSTER_ID,
                                cluster.value(),
                                FAILOVERS.ID,
                                put.failover().id().value()),
                        Map.of(
                                FAILOVERS.OPENED_AT, put.failover().openedWallMillis(),
                                FAILOVERS.CLOSED_AT, put.failover().closedWallMillis(),
                                FAILOVERS.CONTENT, json.write(put.failover())));
            case Change.PutRecovery put -> recoveries.put(put.recovery().vm(), put.recovery());
            case Change.RemoveRecovery remove -> {
                recoveries.remove(remove.vm());
                recovered.add(remove.vm().value());
            }
            case Change.PutMove put ->
                put(
                        MOVES,
                        Map.of(MOVES.VM_ID, put.move().vm().value()),
                        Map.of(
                                MOVES.CLUSTER_ID, cluster.value(),
                                MOVES.STAGE, put.move().stage().name(),
                                MOVES.CONTENT, json.write(put.move())));
            case Change.RemoveMove remove ->
                remove(MOVES, MOVES.VM_ID, remove.vm().value());
            case Change.PutDeparture put ->
                put(
                        DEPARTURES,
                        Map.of(DEPARTURES.VM_ID, put.departure().vm().value()),
                        Map.of(
                                DEPARTURES.CLUSTER_ID,
                                cluster.value(),
                                DEPARTURES.CONTENT,
                                json.write(put.departure())));
            case Change.RemoveDeparture remove ->
                remove(DEPARTURES, DEPARTURES.VM_ID, remove.vm().value());
            case Change.PutHostWork put ->
                put(
                        HOST_WORK,
                        Map.of(HOST_WORK.HOST_ID, put.work().host().value()),
                        Map.of(HOST_WORK.CLUSTER_ID, cluster.value(), HOST_WORK.CONTENT, json.write(put.work())));
            case Change.RemoveHostWork remove ->
                remove(HOST_WORK, HOST_WORK.HOST_ID, remove.host().value());
            case Change.RaiseAlarm raise ->
                put(
                        ALARMS,
                        Map.of(
                                ALARMS.CLUSTER_ID,
                                cluster.value(),
                                ALARMS.ALARM_KEY,
                                raise.alarm().key()),
                        Map.of(ALARMS.CONTENT, json.write(raise.alarm())));
            case Change.ClearAlarm clear ->
                write.deleteFrom(ALARMS)
                        .where(ALARMS.CLUSTER_ID.eq(cluster.value()))
                        .and(ALARMS.ALARM_KEY.eq(clear.key()))
                        .execute();
            case Change.AppendTimeline append -> appendTimeline(append.entry());
        }
    }

    /** The epoch itself is the leadership row; here it is only checked that core and ledger speak of the same one. */
    private void requireEpoch(long begun) {
        if (begun != epoch) {
            throw new IllegalStateException("The core begins epoch " + begun + ", the leadership row says " + epoch);
        }
    }

    private void numberCommit(Change.NumberCommit commit) {
        if (commit.first()) {
            // The numbers are instants of the wall clock.
            write.deleteFrom(COMMIT_GAPS)
                    .where(COMMIT_GAPS.BEFORE_COMMIT.lt(commit.number() - GAPS_KEPT.toMillis()))
                    .execute();
            write.insertInto(COMMIT_GAPS, COMMIT_GAPS.CLUSTER_ID, COMMIT_GAPS.AFTER_COMMIT, COMMIT_GAPS.BEFORE_COMMIT)
                    .select(select(CLUSTERS.ID, CLUSTERS.COMMITS, val(commit.number()))
                            .from(CLUSTERS)
                            .where(CLUSTERS.ID.eq(cluster.value())))
                    .execute();
        }
        write.update(CLUSTERS)
                .set(CLUSTERS.COMMITS, commit.number())
                .where(CLUSTERS.ID.eq(cluster.value()))
                .execute();
    }

    private void recordProof(Change.RecordProof record) {
        proofRows.add(row(
                nextProof++, cluster.value(), epoch, record.vm().value(), record.run(), json.write(record.proof())));
    }

    private void appendTimeline(TimelineEntry entry) {
        long id = nextTimeline++;
        lineRows.add(row(
                id, cluster.value(), text(entry.host()), text(entry.vm()), text(entry.failover()), json.write(entry)));
        lines.add(new TimelineRecord(id, cluster, entry));
    }

    private static String text(@Nullable Object id) {
        return id == null ? "" : id.toString();
    }

    private void put(Table<?> table, Map<Field<String>, String> key, Map<? extends Field<?>, ?> values) {
        Map<Field<?>, Object> all = new LinkedHashMap<>(key);
        all.putAll(values);
        write.insertInto(table).set(all).onDuplicateKeyUpdate().set(values).execute();
    }

    private void remove(Table<?> table, Field<String> key, String id) {
        write.deleteFrom(table).where(key.eq(id)).execute();
    }
}
