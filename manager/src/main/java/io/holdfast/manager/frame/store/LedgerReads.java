package io.holdfast.manager.frame.store;

import static io.holdfast.manager.schema.Tables.ACCESS_RECORDS;
import static io.holdfast.manager.schema.Tables.ALARMS;
import static io.holdfast.manager.schema.Tables.ARBITER;
import static io.holdfast.manager.schema.Tables.AUDIT_ENTRIES;
import static io.holdfast.manager.schema.Tables.CLUSTERS;
import static io.holdfast.manager.schema.Tables.COMMIT_GAPS;
import static io.holdfast.manager.schema.Tables.DATASTORES;
import static io.holdfast.manager.schema.Tables.DEPARTURES;
import static io.holdfast.manager.schema.Tables.FAILOVERS;
import static io.holdfast.manager.schema.Tables.GUEST_FENCES;
import static io.holdfast.manager.schema.Tables.HOSTS;
import static io.holdfast.manager.schema.Tables.HOST_FACTS;
import static io.holdfast.manager.schema.Tables.HOST_WORK;
import static io.holdfast.manager.schema.Tables.JOURNAL;
import static io.holdfast.manager.schema.Tables.LEADERSHIP;
import static io.holdfast.manager.schema.Tables.MADE_VOLUMES;
import static io.holdfast.manager.schema.Tables.MOVES;
import static io.holdfast.manager.schema.Tables.OPERATIONS;
import static io.holdfast.manager.schema.Tables.PLACEMENTS;
import static io.holdfast.manager.schema.Tables.RECEIVERS;
import static io.holdfast.manager.schema.Tables.RECOVERIES;
import static io.holdfast.manager.schema.Tables.RULES;
import static io.holdfast.manager.schema.Tables.SECRETS;
import static io.holdfast.manager.schema.Tables.SERVICES;
import static io.holdfast.manager.schema.Tables.SNAPSHOTS;
import static io.holdfast.manager.schema.Tables.SNAPSHOT_PLANS;
import static io.holdfast.manager.schema.Tables.SWITCH_OVERS;
import static io.holdfast.manager.schema.Tables.TIMELINE;
import static io.holdfast.manager.schema.Tables.VMS;
import static org.jooq.impl.DSL.coalesce;
import static org.jooq.impl.DSL.max;
import static org.jooq.impl.DSL.noCondition;
import static org.jooq.impl.DSL.val;

import io.holdfast.core.Alarm;
import io.holdfast.core.Change;
import io.holdfast.core.CommitGap;
import io.holdfast.core.StoredState;
import io.holdfast.core.TimelineEntry;
import io.holdfast.core.arbiter.ArbiterPlacement;
import io.holdfast.core.crosscluster.Departure;
import io.holdfast.core.guests.GuestFence;
import io.holdfast.core.guests.Service;
import io.holdfast.core.health.HostFacts;
import io.holdfast.core.inventory.Cluster;
import io.holdfast.core.inventory.ClusterId;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.inventory.Rule;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.movement.HostWork;
import io.holdfast.core.movement.Move;
import io.holdfast.core.placement.Placement;
import io.holdfast.core.recovery.Failover;
import io.holdfast.core.recovery.Recovery;
import io.holdfast.core.text.Message;
import io.holdfast.core.text.Phrase;
import io.holdfast.core.volumes.Snapshot;
import io.holdfast.core.volumes.SnapshotPlan;
import io.holdfast.core.volumes.Volume;
import io.holdfast.manager.frame.store.audit.AuditEntry;
import io.holdfast.manager.frame.store.audit.AuditSettings;
import io.holdfast.manager.schema.tables.records.AuditEntriesRecord;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.Table;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/** The ledger's questions to the database, on a connection of their own. */
final class LedgerReads {
    private static final int LEADERSHIP_ROW = 1;

    private final Session session;
    private final RecordJson json;
    private final SecretBox box;

    LedgerReads(Session session, RecordJson json, SecretBox box) {
        this.session = session;
        this.json = json;
        this.box = box;
    }

    List<ClusterId> clusters() {
        return session.run(read -> read.select(CLUSTERS.ID)
                .from(CLUSTERS)
                .orderBy(CLUSTERS.NAME)
                .fetch(row -> new ClusterId(row.value1())));
    }

    StoredState load(ClusterId cluster, long ownEpoch) {
        return session.snapshot(read -> {
            long begun = read.select(LEADERSHIP.EPOCH)
                    .from(LEADERSHIP)
                    .where(LEADERSHIP.ID.eq(LEADERSHIP_ROW))
                    .fetchSingle(LEADERSHIP.EPOCH);
            String id = cluster.value();
            // The epoch that this ledger has taken is begun by the core, with its BecameLeader: what was begun before
            // is one less.
            StoredState stored = StoredState.empty(json.read(
                            read.select(CLUSTERS.CONTENT)
                                    .from(CLUSTERS)
                                    .where(CLUSTERS.ID.eq(id))
                                    .fetchSingle(CLUSTERS.CONTENT),
                            Cluster.class))
                    .apply(new Change.BeginEpoch(begun == ownEpoch ? begun - 1 : begun));
            List<Change> puts = new ArrayList<>();
            puts.add(new Change.NumberCommit(
                    read.select(CLUSTERS.COMMITS)
                            .from(CLUSTERS)
                            .where(CLUSTERS.ID.eq(id))
                            .fetchSingle(CLUSTERS.COMMITS),
                    false));
            puts.addAll(records(read, HOSTS, HOSTS.CONTENT, HOSTS.CLUSTER_ID, id, Host.class, Change.PutHost::new));
            puts.addAll(records(
                    read,
                    HOST_FACTS,
                    HOST_FACTS.CONTENT,
                    HOST_FACTS.CLUSTER_ID,
                    id,
                    HostFacts.class,
                    Change.PutHostFacts::new));
            puts.addAll(records(
                    read,
                    DATASTORES,
                    DATASTORES.CONTENT,
                    DATASTORES.CLUSTER_ID,
                    id,
                    Datastore.class,
                    Change.PutDatastore::new));
            puts.addAll(records(
                    read,
                    MADE_VOLUMES,
                    MADE_VOLUMES.CONTENT,
                    MADE_VOLUMES.CLUSTER_ID,
                    id,
                    Volume.class,
                    Change.PutVolume::new));
            puts.addAll(records(
                    read,
                    SNAPSHOTS,
                    SNAPSHOTS.CONTENT,
                    SNAPSHOTS.CLUSTER_ID,
                    id,
                    Snapshot.class,
                    Change.PutSnapshot::new));
            puts.addAll(records(
                    read,
                    SNAPSHOT_PLANS,
                    SNAPSHOT_PLANS.CONTENT,
                    SNAPSHOT_PLANS.CLUSTER_ID,
                    id,
                    SnapshotPlan.class,
                    Change.PutSnapshotPlan::new));
            puts.addAll(records(read, VMS, VMS.CONTENT, VMS.CLUSTER_ID, id, Vm.class, Change.PutVm::new));
            puts.addAll(records(read, RULES, RULES.CONTENT, RULES.CLUSTER_ID, id, Rule.class, Change.PutRule::new));
            puts.addAll(records(
                    read,
                    SERVICES,
                    SERVICES.CONTENT,
                    SERVICES.CLUSTER_ID,
                    id,
                    Service.class,
                    service -> new Change.PutService(json.opened(service, box))));
            puts.addAll(records(
                    read,
                    GUEST_FENCES,
                    GUEST_FENCES.CONTENT,
                    GUEST_FENCES.CLUSTER_ID,
                    id,
                    GuestFence.class,
                    Change.PutGuestFence::new));
            puts.addAll(records(
                    read,
                    PLACEMENTS,
                    PLACEMENTS.CONTENT,
                    PLACEMENTS.CLUSTER_ID,
                    id,
                    Placement.class,
                    Change.PutPlacement::new));
            puts.addAll(records(
                    read,
                    FAILOVERS.where(FAILOVERS.CLOSED_AT.eq(0L)),
                    FAILOVERS.CONTENT,
                    FAILOVERS.CLUSTER_ID,
                    id,
                    Failover.class,
                    Change.PutFailover::new));
            puts.addAll(records(
                    read,
                    RECOVERIES,
                    RECOVERIES.CONTENT,
                    RECOVERIES.CLUSTER_ID,
                    id,
                    Recovery.class,
                    Change.PutRecovery::new));
            puts.addAll(records(read, MOVES, MOVES.CONTENT, MOVES.CLUSTER_ID, id, Move.class, Change.PutMove::new));
            puts.addAll(records(
                    read,
                    DEPARTURES,
                    DEPARTURES.CONTENT,
                    DEPARTURES.CLUSTER_ID,
                    id,
                    Departure.class,
                    Change.PutDeparture::new));
            puts.addAll(records(
                    read,
                    HOST_WORK,
                    HOST_WORK.CONTENT,
                    HOST_WORK.CLUSTER_ID,
                    id,
                    HostWork.class,
                    Change.PutHostWork::new));
            puts.addAll(
                    records(read, ALARMS, ALARMS.CONTENT, ALARMS.CLUSTER_ID, id, Alarm.class, Change.RaiseAlarm::new));
            return stored.apply(puts).withGaps(gaps(read, id));
        });
    }

    private static List<CommitGap> gaps(DSLContext read, String cluster) {
        List<CommitGap> latest = read.select(COMMIT_GAPS.AFTER_COMMIT, COMMIT_GAPS.BEFORE_COMMIT)
                .from(COMMIT_GAPS)
                .where(COMMIT_GAPS.CLUSTER_ID.eq(cluster))
                .orderBy(COMMIT_GAPS.BEFORE_COMMIT.desc())
                .limit(CommitGap.MOST)
                .fetch(row -> new CommitGap(row.value1(), row.value2()));
        return latest.reversed();
    }

    private <T> List<Change> records(
            DSLContext read,
            Table<?> table,
            Field<String> content,
            Field<String> clusterId,
            String cluster,
            Class<T> type,
            Function<T, Change> put) {
        return read.select(content)
                .from(table)
                .where(clusterId.eq(cluster))
                .fetch(row -> put.apply(json.read(row.value1(), type)));
    }

    List<TimelineRecord> timeline(TimelineQuery query) {
        List<Condition> where = new ArrayList<>();
        optional(where, TIMELINE.CLUSTER_ID, query.cluster());
        optional(where, TIMELINE.HOST_ID, query.host());
        optional(where, TIMELINE.VM_ID, query.vm());
        optional(where, TIMELINE.FAILOVER_ID, query.failover());
        TimelineQuery.Visible visible = query.visible();
        if (visible != null) {
            where.add(TIMELINE.CLUSTER_ID.in(visible.clusters()).or(TIMELINE.VM_ID.in(visible.vms())));
        }
        if (!query.period().equals(TimelineQuery.Period.ANY)) {
            // The table has no column for the time. SQLite and MariaDB both know this function.
            where.add(during(
                    DSL.field("json_extract({0}, '$.wallMillis')", Long.class, TIMELINE.CONTENT), query.period()));
        }
        Long after = query.after();
        Long before = query.before();
        if (after != null) {
            where.add(TIMELINE.ID.gt(after));
        } else if (before != null) {
            where.add(TIMELINE.ID.lt(before));
        }
        return session.run(read -> read.select(TIMELINE.ID, TIMELINE.CLUSTER_ID, TIMELINE.CONTENT)
                .from(TIMELINE)
                .where(where)
                .orderBy(after != null ? TIMELINE.ID.asc() : TIMELINE.ID.desc())
                .limit(query.limit())
                .fetch(row -> new TimelineRecord(
                        row.value1(), new ClusterId(row.value2()), json.read(row.value3(), TimelineEntry.class))));
    }

    List<TimelineRecord> vmNamings(long after) {
        List<Condition> kinds = Stream.<Enum<?>>of(
                        Message.VM_RENAMED, Phrase.DID_ADD_VM, Phrase.DID_CHANGE_VM, Phrase.DID_REMOVE_VM)
                .map(kind -> TIMELINE.CONTENT.contains(kind.name()))
                .toList();
        return session.run(read -> read.select(TIMELINE.ID, TIMELINE.CLUSTER_ID, TIMELINE.CONTENT)
                .from(TIMELINE)
                .where(TIMELINE.ID.gt(after), TIMELINE.VM_ID.isNotNull(), DSL.or(kinds))
                .orderBy(TIMELINE.ID.asc())
                .fetch(row -> new TimelineRecord(
                        row.value1(), new ClusterId(row.value2()), json.read(row.value3(), TimelineEntry.class))));
    }

    private static Condition during(Field<Long> wallMillis, TimelineQuery.Period period) {
        return wallMillis.ge(period.sinceWallMillis()).and(wallMillis.lt(period.untilWallMillis()));
    }

    private static void optional(List<Condition> where, Field<String> field, @Nullable String value) {
        if (value != null) {
            where.add(field.eq(value));
        }
    }

    List<Failover> failovers(ClusterId cluster, int limit) {
        return session.run(read -> read.select(FAILOVERS.CONTENT)
                .from(FAILOVERS)
                .where(FAILOVERS.CLUSTER_ID.eq(cluster.value()))
                .orderBy(FAILOVERS.OPENED_AT.desc(), FAILOVERS.ID.desc())
                .limit(limit)
                .fetch(row -> json.read(row.value1(), Failover.class)));
    }

    Optional<Failover> failover(ClusterId cluster, String id) {
        return session.run(read -> read.select(FAILOVERS.CONTENT)
                .from(FAILOVERS)
                .where(FAILOVERS.CLUSTER_ID.eq(cluster.value()))
                .and(FAILOVERS.ID.eq(id))
                .fetchOptional(row -> json.read(row.value1(), Failover.class)));
    }

    Optional<OperationRecord> operation(String key) {
        return session.run(read -> read.selectFrom(OPERATIONS)
                .where(OPERATIONS.IDEMPOTENCY_KEY.eq(key))
                .fetchOptional(row ->
                        new OperationRecord(key, row.getFingerprint(), row.getStatus(), box.unmarked(row.getBody()))));
    }

    Map<String, String> secrets(List<String> references) {
        return session.run(read -> read.select(SECRETS.REFERENCE, SECRETS.SEALED)
                .from(SECRETS)
                .where(SECRETS.REFERENCE.in(references))
                .fetchMap(SECRETS.REFERENCE, row -> box.open(row.value2())));
    }

    List<SwitchOverRecord> switchOvers(int limit) {
        return session.run(read -> read.selectFrom(SWITCH_OVERS)
                .orderBy(SWITCH_OVERS.EPOCH.desc())
                .limit(limit)
                .fetch(row -> new SwitchOverRecord(
                        row.getEpoch(),
                        row.getTakenAt(),
                        SwitchOverRecord.Cause.valueOf(row.getCause()),
                        row.getFromNode(),
                        row.getToNode(),
                        row.getDurationMillis())));
    }

    Optional<ArbiterPlacement> arbiter() {
        return session.run(read -> read.select(ARBITER.CONTENT)
                .from(ARBITER)
                .fetchOptional(row -> json.read(row.value1(), ArbiterPlacement.class)));
    }

    List<ReceiverRecord> receivers() {
        return session.run(read -> read.selectFrom(RECEIVERS)
                .orderBy(RECEIVERS.NAME)
                .fetch(row -> new ReceiverRecord(row.getName(), row.getSettings(), row.getDelivery())));
    }

    List<AccessRecord> access() {
        return access(DSL.noCondition());
    }

    List<AccessRecord> access(Collection<String> kinds) {
        return access(ACCESS_RECORDS.KIND.in(kinds));
    }

    private List<AccessRecord> access(Condition which) {
        return session.run(read -> read.selectFrom(ACCESS_RECORDS)
                .where(which)
                .fetch(row -> new AccessRecord(row.getKind(), row.getId(), row.getContent())));
    }

    /** The newest entry of the audit, or null. */
    static @Nullable AuditEntry newestAudit(DSLContext read) {
        return read.selectFrom(AUDIT_ENTRIES)
                .orderBy(AUDIT_ENTRIES.ID.desc())
                .limit(1)
                .fetchOne(LedgerReads::entry);
    }

    private static AuditEntry entry(AuditEntriesRecord row) {
        return new AuditEntry(
                row.getId(),
                row.getRecordedAt(),
                row.getActor(),
                row.getOutcome(),
                row.getContent(),
                row.getPrevious(),
                row.getHash());
    }

    Duration auditRetention(DSLContext read) {
        return Duration.ofDays(read.select(ACCESS_RECORDS.CONTENT)
                .from(ACCESS_RECORDS)
                .where(ACCESS_RECORDS.KIND.eq(AccessRecord.SETTING))
                .and(ACCESS_RECORDS.ID.eq(AuditSettings.class.getSimpleName()))
                .fetchOptional(row -> json.read(row.value1(), AuditSettings.class))
                .orElse(AuditSettings.DEFAULT)
                .retentionDays());
    }

    List<AuditEntry> audit(AuditQuery query) {
        AuditQuery.Narrowing only = query.narrowing();
        List<Condition> texts = only.anyOf().stream()
                .map(AUDIT_ENTRIES.CONTENT::containsIgnoreCase)
                .toList();
        return session.run(read -> read.selectFrom(AUDIT_ENTRIES)
                .where(query.actor() == null ? noCondition() : AUDIT_ENTRIES.ACTOR.eq(query.actor()))
                .and(query.outcome() == null ? noCondition() : AUDIT_ENTRIES.OUTCOME.eq(query.outcome()))
                .and(query.before() == null ? noCondition() : AUDIT_ENTRIES.ID.lt(query.before()))
                .and(AUDIT_ENTRIES.ID.ge(only.lowestId()))
                .and(during(AUDIT_ENTRIES.RECORDED_AT, only.period()))
                .and(only.always().isEmpty() ? noCondition() : AUDIT_ENTRIES.CONTENT.contains(only.always()))
                .and(texts.isEmpty() ? noCondition() : DSL.or(texts))
                .orderBy(AUDIT_ENTRIES.ID.desc())
                .limit(query.limit())
                .fetch(LedgerReads::entry));
    }

    int schemaVersion() {
        return session.run(read ->
                read
                        .fetch("select version from flyway_schema_history where success = 1 and version is not null")
                        .stream()
                        .mapToInt(row -> Integer.parseInt(row.get(0, String.class)))
                        .max()
                        .orElse(0));
    }

    long journalSequence() {
        return session.run(read -> read.select(coalesce(max(JOURNAL.SEQUENCE), val(0L)))
                .from(JOURNAL)
                .fetchSingle()
                .value1());
    }
}
