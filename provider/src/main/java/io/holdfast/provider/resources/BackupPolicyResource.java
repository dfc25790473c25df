package io.holdfast.provider.resources;

import static io.holdfast.provider.schema.Attribute.number;
import static io.holdfast.provider.schema.Attribute.text;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.provider.schema.Block;
import io.holdfast.provider.schema.Change;
import io.holdfast.provider.schema.Values;
import org.jspecify.annotations.Nullable;

/** {@code holdfast_backup_policy}. */
record BackupPolicyResource(Connection manager) implements Resource {
    private static final Block SCHEMA = Block.of(
            "holdfast_backup_policy",
            "When virtual machines are backed up, and what is kept. Its backups outlive it.",
            text("id", "Its name.").computed(),
            Names.name(),
            text("repository", "The name of a repository.").required().at("/repository"),
            text("tag", "Only VMs with this tag; empty: all.").orElse("").at("/tag"),
            text("start", "Time of day.").orElse("01:00").at("/start"),
            text("time_zone", "Such as Asia/Shanghai.").orElse("UTC").at("/timeZone"),
            number("every_hours", "A divisor of 24.").orElse(24).at("/everyHours"),
            number("window_hours", "So long after each start, backups may begin. Default: every_hours.")
                    .at("/windowHours"),
            number("keep_last", "The newest backups that are kept.").orElse(3).at("/keepLast"),
            number("keep_daily", "Days of which one is kept.").orElse(7).at("/keepDaily"),
            number("keep_weekly", "Weeks of which one is kept.").orElse(4).at("/keepWeekly"),
            number("keep_monthly", "Months of which one is kept.").orElse(6).at("/keepMonthly"),
            number("keep_yearly", "Years of which one is kept.").orElse(0).at("/keepYearly"),
            number(
                            "keep_deleted_days",
                            "So long after its last backup, a deleted VM loses its backups. Default: never.")
                    .at("/keepDeletedDays"),
            number("bytes_per_second", "For each backup; 0: no limit.")
                    .orElse(0)
                    .at("/bytesPerSecond"),
            number("test_every_days", "Restore tests; 0: none.").orElse(0).at("/testEveryDays"));

    @Override
    public Block schema() {
        return SCHEMA;
    }

    @Override
    public void plan(Change change) {
        change.replaceOn("name");
    }

    @Override
    public void create(Change change) {
        if (read(change.planned()) != null) {
            throw Names.taken("backup policy", change.name());
        }
        update(change);
        change.made(change.name());
    }

    @Override
    public void update(Change change) {
        manager.send("PUT", path(change), SCHEMA.request(change.planned()));
    }

    @Override
    public void delete(Change change) {
        manager.delete(path(change));
    }

    @Override
    public @Nullable JsonNode read(JsonNode known) {
        for (Api.BackupPolicy policy : new Api.ListBackupPoliciesAnswer(manager.get("/backup-policies")).items()) {
            if (policy.name().equals(Values.text(known, "name"))) {
                ObjectNode state = SCHEMA.state(policy.json(), known);
                if (Values.absent(known.path("keep_deleted_days"))
                        && policy.keepDeletedDays().orElse(0) == 0) {
                    state.putNull("keep_deleted_days");
                }
                boolean usual =
                        Values.absent(known.path("window_hours")) && policy.windowHours() == policy.everyHours();
                return usual ? state.putNull("window_hours") : state;
            }
        }
        return null;
    }

    @Override
    public JsonNode imported(String id) {
        return Values.object().put("id", id).put("name", id);
    }

    private static String path(Change change) {
        return ApiClient.path("backup-policies", change.name());
    }
}
