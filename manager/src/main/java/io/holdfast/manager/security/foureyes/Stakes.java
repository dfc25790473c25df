package io.holdfast.manager.security.foureyes;

import static java.util.Map.entry;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.holdfast.core.State;
import io.holdfast.core.backup.BackupPolicy;
import io.holdfast.core.backup.Repository;
import io.holdfast.core.inventory.ClusterSettings;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.volumes.Snapshot;
import io.holdfast.core.volumes.SnapshotPlan;
import io.holdfast.core.volumes.Volume;
import io.holdfast.manager.frame.http.Directory;
import io.holdfast.manager.frame.http.NamedPut;
import io.holdfast.manager.frame.http.Page;
import io.holdfast.manager.frame.http.Rights;
import io.holdfast.manager.frame.http.StoredRequest;
import io.holdfast.manager.frame.problem.ProblemException;
import io.holdfast.manager.frame.problem.ProblemText;
import io.holdfast.manager.frame.store.RequestJson;
import io.holdfast.manager.frame.store.audit.AuditSettings;
import io.holdfast.manager.frame.view.Fields;
import io.holdfast.manager.frame.view.Instants;
import io.holdfast.manager.infrastructure.clusters.ClusterChange;
import io.holdfast.manager.protection.backups.BackupRecords;
import io.holdfast.manager.protection.backups.BackupSettingsRoutes;
import io.holdfast.manager.protection.backups.RecoveryPlanJson;
import io.holdfast.manager.protection.backups.ReplicaPlans;
import io.holdfast.manager.protection.sites.retention.Retention;
import io.holdfast.manager.protection.sites.retention.RetentionSetting;
import io.holdfast.manager.security.access.AuditForwarder;
import io.holdfast.manager.security.access.Permissions;
import io.holdfast.manager.security.access.Role;
import io.holdfast.manager.security.keys.RecoveryKey;
import io.javalin.http.Context;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Decides whether a request takes two people, and what both must agree on. */
public final class Stakes {
    /** Parameters that the words of the deed tell already, or that only guard against slips. */
    private static final List<String> UNSHOWN = List.of("confirm", "disks", "exact", "withTpm");

    /**
     * @param asked what both must send, besides the things that the path names
     * @param shown the values that the second person sees
     * @param former what those values are now, as far as that is known
     */
    record Stake(JsonNode asked, JsonNode shown, JsonNode former) {}

    /** Each answers with null when one person is enough. */
    private static final Map<String, BiFunction<Stakes, Context, @Nullable Stake>> JUDGES = Map.ofEntries(
            entry("PATCH /audit/settings", Stakes::audit),
            entry("PUT /backup-repositories/{repository}", Stakes::repository),
            entry("PUT /backup-policies/{policy}", Stakes::policy),
            entry("POST /recovery-plans/{plan}/actions/recover", Stakes::recovery),
            entry("POST /recovery-plans/{plan}/actions/failover", Stakes::failover),
            entry("POST /vms/{vm}/actions/recover", Stakes::replica),
            entry("PATCH /replica-retention", Stakes::retention),
            entry("DELETE /recovery-plans/{plan}", Stakes::planRemoval),
            entry("POST /clusters", Stakes::newCluster),
            entry("PATCH /clusters/{cluster}", Stakes::cluster),
            entry("POST /clusters/{cluster}/actions/adopt", Stakes::adoption),
            entry("PATCH /hosts/{host}", Stakes::host),
            entry("POST /hosts/{host}/confirm-isolation", Stakes::isolation),
            entry("PATCH /datastores/{datastore}", Stakes::datastore),
            entry("POST /datastores/{datastore}/actions/forget", Stakes::lostDatastore),
            entry("POST /datastores/{datastore}/actions/evacuate", Stakes::migration),
            entry("POST /volumes", Stakes::diskMigration),
            entry("POST /volumes/{volume}/actions/move", Stakes::migration),
            entry("POST /vms/{vm}/actions/change-cluster", Stakes::migration),
            entry("POST /vms/{vm}/actions/encrypt", Stakes::encryption),
            entry("GET /vms/{vm}/ova/content", Stakes::export),
            entry("DELETE /volumes/{volume}", Stakes::volume),
            entry("DELETE /vms/{vm}", Stakes::vm),
            entry("POST /vms/{vm}/snapshots/{snapshot}/actions/revert", Stakes::revert),
            entry(HeldRequest.RECOVERY_KEY, Stakes::recoveryKey),
            entry("PUT /vms/{vm}/snapshot-plan", Stakes::snapshotPlan),
            entry("DELETE /vms/{vm}/snapshots/{snapshot}", Stakes::snapshot),
            entry("POST /management/ha/disable", Stakes::pair));

    private final Directory directory;
    private final BackupSettingsRoutes backups;
    private final ReplicaPlans replicas;
    private final RetentionSetting retention;
    private final AuditForwarder audit;

    public Stakes(
            Directory directory,
            BackupSettingsRoutes backups,
            ReplicaPlans replicas,
            RetentionSetting retention,
            AuditForwarder audit) {
        this.directory = directory;
        this.backups = backups;
        this.replicas = replicas;
        this.retention = retention;
        this.audit = audit;
    }

    /** The operations whose requests are looked into. */
    public static Set<String> judged() {
        return JUDGES.keySet();
    }

    /** Null: nothing. Of an operation that {@link Permissions} does not leave to one person. */
    @Nullable
    Stake of(String operation, Context context) {
        return JUDGES.containsKey(operation) ? JUDGES.get(operation).apply(this, context) : asSent(context);
    }

    /** The ids of what the path names. A name may mean something else by the time of the second request. */
    String things(Context context) {
        Map<String, String> ids = new TreeMap<>();
        context.pathParamMap().keySet().forEach(kind -> ids.put(kind, id(context, kind)));
        return ids.toString();
    }

    private String id(Context context, String kind) {
        String given = context.pathParam(kind);
        return switch (kind) {
            case "cluster" -> directory.cluster(kind, given).cluster().value();
            case "host" -> directory.host(given).thing().id().value();
            case "datastore" -> directory.datastore(given).thing().id().value();
            case "vm" -> directory.vm(given).thing().id().value();
            case "volume" -> directory.volumeToDelete(context).thing().id().value();
            case "snapshot" ->
                directory.snapshot(context.pathParam("vm"), given).thing().id().value();
            case "repository" -> backups.records().repository(given).location();
            case "policy" -> content(backups.records().all(BackupRecords.POLICY), "backup policy", given);
            case "lease" -> replicas.identity(given).orElse(given);
            case "plan" ->
                replicas.identity(given)
                        .orElseGet(() -> content(backups.records().all(BackupRecords.PLAN), "recovery plan", given));
            default -> given;
        };
    }

    /** A record without an id is what it holds. */
    private static String content(Map<String, ?> records, String kind, String name) {
        if (!records.containsKey(name)) {
            throw ProblemException.of(ProblemText.NOT_FOUND, kind, name);
        }
        return String.valueOf(records.get(name));
    }

    private static Stake asSent(Context context) {
        return stake(context, body(context));
    }

    /** The second person sees all that was sent, because an approval carries exactly that out. */
    private static Stake stake(Context context, JsonNode asked) {
        ObjectNode shown = body(context);
        StoredRequest.of("", context).query().forEach((name, value) -> {
            switch (value) {
                case "true", "false" -> shown.put(name, Boolean.parseBoolean(value));
                default -> shown.put(name, value);
            }
        });
        return new Stake(asked, shown.without(UNSHOWN), MissingNode.getInstance());
    }

    private static ObjectNode body(Context context) {
        Fields _ = Fields.of(context.body()); // It refuses what is no object.
        try {
            return RequestJson.READER.readTree(context.body()) instanceof ObjectNode body
                    ? body
                    : JsonNodeFactory.instance.objectNode();
        } catch (IOException refusedAbove) {
            throw new IllegalStateException(refusedAbove);
        }
    }

    /** Who agrees to delete a VM has not agreed to delete its data, or the keys to it. */
    private Stake vm(Context context) {
        ObjectNode asked = body(context);
        if ("true".equals(context.queryParam("disks"))) {
            asked.put("disks", true);
        } else if ("false".equals(context.queryParam("keepFirmware"))) {
            asked.put("keepFirmware", false);
        }
        return stake(context, asked);
    }

    /** People type the same key with other blanks and in another case. */
    private Stake recoveryKey(Context context) {
        RecoveryKey key = RecoveryKey.read(Fields.of(context.body()).text("recoveryKey"));
        return new Stake(
                body(context).put("recoveryKey", key.text()),
                JsonNodeFactory.instance.objectNode().put("recoveryKeyId", key.id()),
                MissingNode.getInstance());
    }

    private @Nullable Stake audit(Context context) {
        AuditSettings before = audit.settings();
        Fields fields = Fields.of(context.body());
        if (fields.integer("retentionDays", before.retentionDays()) >= before.retentionDays()) {
            return null;
        }
        // The console also sends what stays.
        ObjectNode asked = body(context)
                .put("syslog", fields.text("syslog", before.syslog()))
                .put("authority", fields.text("authority", before.authority()));
        return stake(context, asked);
    }

    /** Its backups would be out of reach, or could be deleted from then on. */
    private @Nullable Stake repository(Context context) {
        Repository before = backups.records().all(BackupRecords.REPOSITORY).get(context.pathParam("repository"));
        Fields fields = Fields.of(context.body());
        boolean weaker = before != null
                && !NamedPut.onlyAdds(context)
                && (!fields.text("location").equals(before.location())
                        || (before.appendOnly() && !fields.flag("appendOnly", false)));
        return weaker ? asSent(context) : null;
    }

    private @Nullable Stake policy(Context context) {
        BackupPolicy wanted = backups.policy(context);
        BackupPolicy before = backups.records().all(BackupRecords.POLICY).get(wanted.name());
        if (before == null || NamedPut.onlyAdds(context) || !wanted.keepsLessThan(before)) {
            return null;
        }
        // As it would be stored: the command line and the console leave out different fields.
        ObjectNode asked = (ObjectNode) BackupSettingsRoutes.view(wanted).json();
        JsonNode present = BackupSettingsRoutes.view(before).json();
        return new Stake(asked, asked, present);
    }

    private Stake recovery(Context context) {
        String cluster = Fields.of(context.body()).text("cluster", "");
        var loop = cluster.isEmpty() ? directory.defaultCluster() : directory.cluster("cluster", cluster);
        return stake(context, body(context).put("cluster", loop.cluster().value()));
    }

    private Stake failover(Context context) {
        Fields fields = Fields.of(context.body());
        boolean withoutProof = fields.flag("withoutProof", false);
        long beforeMillis = RecoveryPlanJson.before(fields);
        // The command line and the console write these two differently.
        return stake(context, body(context).put("withoutProof", withoutProof).put("before", beforeMillis));
    }

    private Stake replica(Context context) {
        Fields fields = Fields.of(context.body());
        return stake(
                context,
                JsonNodeFactory.instance
                        .objectNode()
                        .put("before", RecoveryPlanJson.before(fields))
                        .put("newName", fields.text("newName", ""))
                        .put("withoutProof", fields.flag("withoutProof", false))
                        .put("start", fields.flag("start", false)));
    }

    private Stake revert(Context context) {
        return stake(
                context,
                body(context)
                        .put("settings", "true".equals(context.queryParam("settings")))
                        .put("before", Instants.millis("before", context.queryParam("before"))));
    }

    private @Nullable Stake retention(Context context) {
        Retention wanted = retention.get().changedBy(Fields.of(context.body()));
        ObjectNode asked = values(wanted);
        return retention.wouldKeepLess(wanted)
                ? new Stake(body(context).setAll(asked), asked, values(retention.get()))
                : null;
    }

    private static ObjectNode values(Retention kept) {
        return JsonNodeFactory.instance
                .objectNode()
                .put("hours", kept.hours())
                .put("days", kept.days())
                .put("minutes", kept.minutes())
                .put("budgetBytes", kept.budgetBytes());
    }

    private @Nullable Stake planRemoval(Context context) {
        return "true".equals(context.queryParam("force")) ? asSent(context) : null;
    }

    private @Nullable Stake newCluster(Context context) {
        return weakens(context, ClusterSettings.DEFAULT) ? asSent(context) : null;
    }

    private @Nullable Stake cluster(Context context) {
        State state = directory.cluster("cluster", context.pathParam("cluster")).state();
        return weakens(context, state.cluster().settings()) ? asSent(context) : null;
    }

    private static boolean weakens(Context context, ClusterSettings before) {
        // The route reads that field by itself.
        String settings = body(context).without("antiSpoofing").toString();
        ClusterSettings after = ClusterChange.read(Fields.of(settings)).apply(before);
        return (after.acceptLeaseWithoutWatchdog() && !before.acceptLeaseWithoutWatchdog())
                || after.brake().sharePercent() > before.brake().sharePercent()
                || after.brake().minimumHosts() > before.brake().minimumHosts()
                || after.brake().windowMillis() < before.brake().windowMillis()
                || after.lease().expiryMillis() < before.lease().expiryMillis()
                || after.lease().inFlightMillis() < before.lease().inFlightMillis()
                || after.lease().clockRateErrorPpm() < before.lease().clockRateErrorPpm();
    }

    /** As confirming the isolation of each of these hosts. */
    private @Nullable Stake adoption(Context context) {
        Fields fields = Fields.of(context.body());
        List<Host> hosts = (fields.has("poweredOff") ? fields.texts("poweredOff") : List.<String>of())
                .stream().map(given -> directory.host(given).thing()).toList();
        if (hosts.isEmpty()) {
            return null;
        }
        List<String> ids = hosts.stream()
                .map(host -> host.id().value())
                .distinct()
                .sorted()
                .toList();
        String names = hosts.stream().map(Host::name).collect(Collectors.joining(", "));
        return new Stake(
                body(context).put("poweredOff", ids.toString()),
                body(context).put("poweredOff", names),
                MissingNode.getInstance());
    }

    /** The last look asks the host's address, and its BMC proves that it is off. */
    private @Nullable Stake host(Context context) {
        var found = directory.host(context.pathParam("host"));
        Host host = found.thing();
        Fields fields = Fields.of(context.body());
        boolean trusted =
                host.bmc() != null || !found.loop().state().liveOn(host.id()).isEmpty();
        boolean weaker = !fields.text("address", host.managementAddress()).equals(host.managementAddress())
                || (trusted && fields.object("bmc") != null);
        return weaker ? asSent(context) : null;
    }

    private Stake isolation(Context context) {
        String _ = Fields.of(context.body()).text("reason");
        // That field says who asks.
        return stake(context, body(context).without("operator"));
    }

    private @Nullable Stake datastore(Context context) {
        int before = directory.datastore(context.pathParam("datastore")).thing().inFlightMillis();
        int wanted = Fields.of(context.body()).integer("inFlightMillis", before);
        ObjectNode body = body(context);
        boolean moves =
                body.has("sharedPath") || body.has("iscsi") || body.path("nfs").has("server");
        return wanted < before || moves ? asSent(context) : null;
    }

    /** Without the name it only says what would go. */
    private @Nullable Stake lostDatastore(Context context) {
        return body(context).has("confirm") ? asSent(context) : null;
    }

    private @Nullable Stake migration(Context context) {
        return Fields.of(context.body()).flag("discardMemory", false) ? asSent(context) : null;
    }

    private @Nullable Stake diskMigration(Context context) {
        return body(context).at("/replaces/discardMemory").asBoolean() ? asSent(context) : null;
    }

    /** It also erases the old copies of earlier migrations, which hold former states of the disks. */
    private @Nullable Stake encryption(Context context) {
        var found = directory.vm(context.pathParam("vm"));
        Collection<Volume> volumes = found.loop().state().volumes().values();
        Set<String> plain = volumes.stream()
                .filter(volume -> !volume.encrypted() && volume.usedBy(found.thing()))
                .map(Volume::shownId)
                .collect(Collectors.toSet());
        return volumes.stream().anyMatch(old -> plain.contains(old.lineage().replacedBy())) ? asSent(context) : null;
    }

    /** The keys in a TPM leave Holdfast. The route refuses anybody but an administrator, whose yes alone counts. */
    private @Nullable Stake export(Context context) {
        State state = directory.vm(context.pathParam("vm")).loop().state();
        if (!Boolean.TRUE.equals(Page.flag(context, "withTpm"))
                || !Rights.present().asking(Role.ADMINISTRATOR).allows(state)) {
            return null;
        }
        return stake(context, body(context).put("decrypt", Boolean.TRUE.equals(Page.flag(context, "decrypt"))));
    }

    /** What is unfinished, or given up already, holds nobody's data. */
    private @Nullable Stake volume(Context context) {
        Volume volume = directory.volumeToDelete(context).thing();
        boolean holds = volume.stage() == Volume.Stage.READY || volume.readsBackup();
        return holds ? asSent(context) : null;
    }

    private @Nullable Stake snapshot(Context context) {
        Snapshot.Stage stage = directory
                .snapshot(context.pathParam("vm"), context.pathParam("snapshot"))
                .thing()
                .stage();
        boolean holds = stage == Snapshot.Stage.READY || stage == Snapshot.Stage.REVERTING;
        return holds ? asSent(context) : null;
    }

    private @Nullable Stake snapshotPlan(Context context) {
        var found = directory.vm(context.pathParam("vm"));
        State state = found.loop().state();
        Fields fields = Fields.of(context.body());
        SnapshotPlan wanted =
                new SnapshotPlan(found.thing().id(), fields.integer("everyMinutes"), fields.integer("keep"));
        return wanted.keepsLessThan(
                        state.snapshotPlans().get(wanted.vm()),
                        state.snapshots().values())
                ? asSent(context)
                : null;
    }

    private @Nullable Stake pair(Context context) {
        return Fields.of(context.body()).flag("withoutPeer", false) ? asSent(context) : null;
    }
}
