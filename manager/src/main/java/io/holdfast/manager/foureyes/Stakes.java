package io.holdfast.manager.foureyes;

import static java.util.Map.entry;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.holdfast.core.State;
import io.holdfast.core.backup.BackupPolicy;
import io.holdfast.core.backup.Repository;
import io.holdfast.core.inventory.ClusterSettings;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.volumes.Snapshot;
import io.holdfast.core.volumes.SnapshotPlan;
import io.holdfast.core.volumes.Volume;
import io.holdfast.manager.access.AuditForwarder;
import io.holdfast.manager.access.AuditTrail;
import io.holdfast.manager.access.Permissions;
import io.holdfast.manager.backups.BackupRecords;
import io.holdfast.manager.backups.BackupSettingsRoutes;
import io.holdfast.manager.backups.RecoveryPlanJson;
import io.holdfast.manager.backups.ReplicaPlans;
import io.holdfast.manager.clusters.ClusterChange;
import io.holdfast.manager.http.Directory;
import io.holdfast.manager.problem.ProblemException;
import io.holdfast.manager.problem.ProblemText;
import io.holdfast.manager.sites.retention.Retention;
import io.holdfast.manager.sites.retention.RetentionSetting;
import io.holdfast.manager.store.AuditSettings;
import io.holdfast.manager.store.RequestJson;
import io.holdfast.manager.view.Fields;
import io.holdfast.manager.view.Instants;
import io.javalin.http.Context;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** What a request that may take two people puts at stake, and what the second one has to type. */
public final class Stakes {
    private static final Pattern PARAMETER = Pattern.compile("\\{(\\w+)}");

    /**
     * @param command for people
     * @param asked what both must send, besides the things that the path names
     */
    record Stake(String command, JsonNode asked) {}

    /** The words after {@code holdfast}, for operations that always take two. */
    private static final Map<String, String> COMMANDS = Map.ofEntries(
            entry("DELETE /backup-repositories/{repository}", "repository remove {repository}"),
            entry(
                    "POST /backup-repositories/{repository}/backups/{backup}/actions/delete",
                    "vm-backup delete {backup} --repository {repository}"),
            entry("DELETE /backup-policies/{policy}", "vm-backup-policy remove {policy}"),
            entry("POST /clusters/{cluster}/actions/release-brake", "cluster release-brake {cluster}"),
            entry(
                    "POST /recovery-plans/{plan}/actions/confirm-home",
                    "recovery-plan confirm-home {plan} --confirm {plan}"),
            entry("POST /site-leases/{lease}/actions/thaw", "recovery-plan thaw {lease} --confirm {lease}"),
            entry("DELETE /vms/{vm}/points/{point}", "replica delete-point {vm} {point}"),
            entry("PUT /encryption/recovery-key", "encryption confirm-recovery-key"),
            entry("DELETE /encryption/key-server", "encryption remove-key-server"),
            entry("DELETE /hosts/{host}", "host remove {host}"),
            entry("DELETE /datastores/{datastore}", "datastore remove {datastore}"),
            entry("DELETE /vms/{vm}", "vm delete {vm}"),
            entry("POST /vms/{vm}/actions/discard-memory", "vm discard-memory {vm}"),
            entry("POST /vms/{vm}/actions/accept", "vm accept {vm}"),
            entry(
                    "POST /vms/{vm}/snapshots/{snapshot}/actions/give-up-revert",
                    "snapshot revert {vm} {snapshot} --give-up"),
            entry("POST /vms/{vm}/snapshots/{snapshot}/actions/revert", "snapshot revert {vm} {snapshot}"));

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
            entry("DELETE /volumes/{volume}", Stakes::volume),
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
        if (JUDGES.containsKey(operation)) {
            return JUDGES.get(operation).apply(this, context);
        }
        String words = COMMANDS.get(operation);
        // Who agrees to delete a VM has not agreed to delete its data.
        boolean disks = operation.equals("DELETE /vms/{vm}") && "true".equals(context.queryParam("disks"));
        if (words != null && disks) {
            return new Stake(
                    typed(context, words, " --disks").command(), body(context).put("disks", true));
        }
        if (words != null && operation.endsWith("/actions/revert")) {
            return revert(context, words);
        }
        return words == null ? withBody(context, named(context, operation)) : typed(context, words, "");
    }

    /** The ids of what the path names. A name may mean something else by the time of the second request. */
    String things(Context context) {
        Map<String, String> ids = new TreeMap<>();
        context.pathParamMap()
                .keySet()
                .forEach(kind -> ids.put(kind, thing(context, kind).id()));
        return ids.toString();
    }

    private record Thing(String id, String name) {}

    private Thing thing(Context context, String kind) {
        String given = context.pathParam(kind);
        return switch (kind) {
            case "cluster" -> {
                var cluster = directory.cluster(kind, given).state().cluster();
                yield new Thing(cluster.id().value(), cluster.name());
            }
            case "host" -> {
                var host = directory.host(given).thing();
                yield new Thing(host.id().value(), host.name());
            }
            case "datastore" -> {
                var datastore = directory.datastore(given).thing();
                yield new Thing(datastore.id().value(), datastore.name());
            }
            case "vm" -> {
                var vm = directory.vm(given).thing();
                yield new Thing(vm.id().value(), vm.name());
            }
            case "volume" -> {
                var volume = directory.volumeToDelete(context).thing();
                yield new Thing(volume.id().value(), volume.name());
            }
            case "snapshot" -> {
                var snapshot =
                        directory.snapshot(context.pathParam("vm"), given).thing();
                yield new Thing(snapshot.id().value(), snapshot.name());
            }
            case "repository" -> new Thing(backups.records().repository(given).location(), given);
            case "policy" -> known(backups.records().all(BackupRecords.POLICY), "backup policy", given);
            case "lease" -> new Thing(replicas.identity(given).orElse(given), given);
            case "plan" ->
                replicas.identity(given)
                        .map(id -> new Thing(id, given))
                        .orElseGet(() -> known(backups.records().all(BackupRecords.PLAN), "recovery plan", given));
            default -> new Thing(given, given);
        };
    }

    /** A record without an id is what it holds. */
    private static Thing known(Map<String, ?> records, String kind, String name) {
        if (!records.containsKey(name)) {
            throw ProblemException.of(ProblemText.NOT_FOUND, kind, name);
        }
        return new Thing(String.valueOf(records.get(name)), name);
    }

    private String named(Context context, String template) {
        return PARAMETER
                .matcher(template)
                .replaceAll(found -> Matcher.quoteReplacement(
                        quoted(thing(context, found.group(1)).name())));
    }

    private Stake typed(Context context, String words, String options) {
        return new Stake("holdfast " + named(context, words) + options, body(context));
    }

    /** For commands with many options: the body says which. */
    private static Stake withBody(Context context, String command) {
        ObjectNode body = body(context);
        return new Stake(
                body.isEmpty() ? command : command + " " + AuditTrail.withoutSecrets(context.bodyAsBytes()), body);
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

    /** As one word of a shell. */
    private static String quoted(String text) {
        return text.matches("[\\w.:/,=-]+")
                ? text
                : "'" + text.replaceAll("\\p{Cntrl}", " ").replace("'", "'\\''") + "'";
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
        return new Stake(withBody(context, "holdfast audit settings").command(), asked);
    }

    /** Its backups would be out of reach, or could be deleted from then on. */
    private @Nullable Stake repository(Context context) {
        Repository before = backups.records().all(BackupRecords.REPOSITORY).get(context.pathParam("repository"));
        Fields fields = Fields.of(context.body());
        boolean weaker = before != null
                && (!fields.text("location").equals(before.location())
                        || (before.appendOnly() && !fields.flag("appendOnly", false)));
        return weaker ? withBody(context, named(context, "holdfast repository add {repository}")) : null;
    }

    private @Nullable Stake policy(Context context) {
        BackupPolicy wanted = backups.policy(context);
        BackupPolicy before = backups.records().all(BackupRecords.POLICY).get(wanted.name());
        if (before == null || !wanted.keepsLessThan(before)) {
            return null;
        }
        // As it would be stored: the command line and the console leave out different fields.
        ObjectNode asked = (ObjectNode) BackupSettingsRoutes.view(wanted).json();
        JsonNode present = BackupSettingsRoutes.view(before).json();
        StringBuilder command = new StringBuilder("holdfast vm-backup-policy set " + wanted.name());
        asked.forEachEntry((field, value) -> {
            if (!value.equals(present.get(field))) {
                String option = field.equals("bytesPerSecond") ? "bandwidth" : field.replaceAll("([A-Z])", "-$1");
                command.append(" --")
                        .append(option.toLowerCase(Locale.ROOT))
                        .append(' ')
                        .append(quoted(value.asText()));
            }
        });
        return new Stake(command.toString(), asked);
    }

    private Stake recovery(Context context) {
        String cluster = Fields.of(context.body()).text("cluster", "");
        ObjectNode asked = body(context)
                .put(
                        "cluster",
                        directory
                                .cluster("cluster", cluster.isEmpty() ? directory.usualCluster() : cluster)
                                .cluster()
                                .value());
        String words = named(context, "holdfast recovery-plan recover {plan} --confirm {plan}");
        return new Stake(cluster.isEmpty() ? words : words + " --cluster " + quoted(cluster), asked);
    }

    private Stake failover(Context context) {
        Fields fields = Fields.of(context.body());
        boolean withoutProof = fields.flag("withoutProof", false);
        long beforeMillis = RecoveryPlanJson.before(fields);
        String command = named(context, "holdfast recovery-plan failover {plan} --confirm {plan}")
                + (withoutProof ? " --without-proof" : "")
                + (beforeMillis == 0 ? "" : " --before " + Instant.ofEpochMilli(beforeMillis));
        // The command line and the console write these two differently.
        return new Stake(
                command, body(context).put("withoutProof", withoutProof).put("before", beforeMillis));
    }

    private Stake replica(Context context) {
        Fields fields = Fields.of(context.body());
        long beforeMillis = RecoveryPlanJson.before(fields);
        String name = fields.text("newName", "");
        String options = (beforeMillis == 0 ? "" : " --before " + Instant.ofEpochMilli(beforeMillis))
                + (name.isEmpty() ? "" : " --as " + quoted(name))
                + (fields.flag("withoutProof", false) ? " --without-proof" : "")
                + (fields.flag("start", false) ? " --start" : "");
        return new Stake(
                named(context, "holdfast replica recover {vm}") + options,
                JsonNodeFactory.instance.objectNode().put("options", options));
    }

    private Stake revert(Context context, String words) {
        var body = body(context);
        String options = "";
        if ("true".equals(context.queryParam("settings"))) {
            body.put("settings", true);
            options += " --settings";
        }
        long beforeMillis = Instants.millis("before", context.queryParam("before"));
        if (beforeMillis != 0) {
            body.put("before", beforeMillis);
            options += " --before " + Instant.ofEpochMilli(beforeMillis);
        }
        return new Stake(typed(context, words, options).command(), body);
    }

    private @Nullable Stake retention(Context context) {
        Retention wanted = retention.get().changedBy(Fields.of(context.body()));
        return retention.wouldKeepLess(wanted)
                ? new Stake(
                        "holdfast replica retention --hours " + wanted.hours() + " --days " + wanted.days()
                                + " --minutes " + wanted.minutes() + " --budget " + wanted.budgetBytes(),
                        body(context)
                                .put("hours", wanted.hours())
                                .put("days", wanted.days())
                                .put("minutes", wanted.minutes())
                                .put("budgetBytes", wanted.budgetBytes()))
                : null;
    }

    private @Nullable Stake planRemoval(Context context) {
        return "true".equals(context.queryParam("force"))
                ? typed(context, "recovery-plan remove {plan}", " --force")
                : null;
    }

    private @Nullable Stake newCluster(Context context) {
        return weakens(context, ClusterSettings.DEFAULT) ? withBody(context, "holdfast cluster add") : null;
    }

    private @Nullable Stake cluster(Context context) {
        State state = directory.cluster("cluster", context.pathParam("cluster")).state();
        return weakens(context, state.cluster().settings())
                ? withBody(context, named(context, "holdfast cluster set {cluster}"))
                : null;
    }

    private static boolean weakens(Context context, ClusterSettings before) {
        ClusterSettings after = ClusterChange.read(Fields.of(context.body())).apply(before);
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
        Set<String> names = new TreeSet<>();
        Set<String> ids = new TreeSet<>();
        for (String given : fields.has("poweredOff") ? fields.texts("poweredOff") : List.<String>of()) {
            Host host = directory.host(given).thing();
            names.add(host.name());
            ids.add(host.id().value());
        }
        if (ids.isEmpty()) {
            return null;
        }
        Stake stake = typed(
                context,
                "cluster adopt {cluster} --confirm {cluster}",
                " --powered-off " + String.join(" --powered-off ", names));
        return new Stake(stake.command(), body(context).put("poweredOff", ids.toString()));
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
        return weaker ? withBody(context, named(context, "holdfast host set {host}")) : null;
    }

    private Stake isolation(Context context) {
        String reason = Fields.of(context.body()).text("reason");
        Stake stake = typed(context, "host confirm-isolation {host} --confirm {host}", " --reason " + quoted(reason));
        // That field says who asks.
        return new Stake(stake.command(), body(context).without("operator"));
    }

    private @Nullable Stake datastore(Context context) {
        int before = directory.datastore(context.pathParam("datastore")).thing().inFlightMillis();
        int wanted = Fields.of(context.body()).integer("inFlightMillis", before);
        ObjectNode body = body(context);
        boolean moves =
                body.has("sharedPath") || body.has("iscsi") || body.path("nfs").has("server");
        return wanted < before || moves
                ? withBody(context, named(context, "holdfast datastore set {datastore}"))
                : null;
    }

    /** Without the name it only says what would go. */
    private @Nullable Stake lostDatastore(Context context) {
        return body(context).has("confirm")
                ? typed(context, "datastore forget {datastore} --confirm {datastore}", "")
                : null;
    }

    /** What is unfinished, or given up already, holds nobody's data. */
    private @Nullable Stake volume(Context context) {
        Volume volume = directory.volumeToDelete(context).thing();
        boolean holds = volume.stage() == Volume.Stage.READY || volume.readsBackup();
        return holds ? typed(context, "volume delete {volume}", "") : null;
    }

    private @Nullable Stake snapshot(Context context) {
        Snapshot.Stage stage = directory
                .snapshot(context.pathParam("vm"), context.pathParam("snapshot"))
                .thing()
                .stage();
        boolean holds = stage == Snapshot.Stage.READY || stage == Snapshot.Stage.REVERTING;
        return holds ? typed(context, "snapshot delete {vm} {snapshot}", "") : null;
    }

    private @Nullable Stake snapshotPlan(Context context) {
        var found = directory.vm(context.pathParam("vm"));
        State state = found.loop().state();
        Fields fields = Fields.of(context.body());
        SnapshotPlan wanted =
                new SnapshotPlan(found.thing().id(), fields.integer("everyMinutes"), fields.integer("keep"));
        if (!wanted.keepsLessThan(
                state.snapshotPlans().get(wanted.vm()), state.snapshots().values())) {
            return null;
        }
        return wanted.everyMinutes() % 60 == 0
                ? typed(
                        context,
                        "snapshot plan {vm}",
                        " --hours " + wanted.everyMinutes() / 60 + " --keep " + wanted.keep())
                : withBody(context, named(context, "PUT /vms/{vm}/snapshot-plan"));
    }

    private @Nullable Stake pair(Context context) {
        return Fields.of(context.body()).flag("withoutPeer", false)
                ? typed(context, "ha disable --without-peer", "")
                : null;
    }
}
