package io.holdfast.manager;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Backups and recovery plans follow a VM, whatever becomes of its name. */
class BackupLineageTest extends BackupRoutesRig {
    private static final String PLAN = "/recovery-plans/shop";

    @Test
    void nameThatPassesToAnotherVmTakesNoBackupAlong() {
        String old = ended(backUp(), "done");
        send(200, "PUT", PLAN, "{'repository': 'nas', 'groups': [{'vms': ['web']}]}");
        until(() -> text("/readiness").contains("recovery-plans-ready"));
        send(200, "PATCH", "/vms/web", "{'name': 'web-old'}");
        assertThat(backupsOf("web")).isEmpty();
        addVm("new");
        send(200, "PATCH", "/vms/new", "{'name': 'web'}");

        assertThat(backupsOf("web")).isEmpty();
        assertThat(backupsOf("web-old")).containsExactly(old);
        assertThat(text(NAS + "/backups")).contains("\"presentName\":\"web-old\"");
        assertThat(text("/readiness")).contains("recovery-plan-name-taken");
    }

    @Test
    void secondSiteFollowsARestoredVmAndSkipsABadEntry(@TempDir Path secondSite) {
        String first = ended(backUp(), "done");
        String plan = "{'repository': 'nas', 'groups': [{'vms': ['wiki']}, {'vms': ['web']}]}";
        assertThat(send(200, "PUT", PLAN, plan).path("warnings").toString()).contains("is called wiki");
        addVm("wiki");
        assertThat(send(200, "PUT", PLAN, plan).has("warnings")).isFalse();
        until(() -> text("/readiness").contains("recovery-plan-no-backup"));
        send(204, "DELETE", "/vms/web", "");
        send(202, "POST", NAS + "/backups/" + first + "/actions/restore", "{}");
        until(() -> !text("/volumes").contains("creating"));
        send(200, "PATCH", "/vms/web", "{'priority': 'low'}");
        String second = ended(backUp(), "done");
        assertThat(backupsOf("web")).containsExactly(second, first);
        job(NAS + "/site-backups", "", "done");

        moveTo(secondSite);
        String configuration =
                manager.get(NAS + "/site-backups").items().at("/0/id").asText();
        assertThat(send(200, "POST", NAS + "/site-backups/" + configuration + "/actions/import", "")
                        .at("/items/0/lineages/0")
                        .asText())
                .startsWith("web=");
        assertThat(job(PLAN + "/actions/recover", "{'confirm': 'shop'}", "failed"))
                .contains("no verified backup of wiki");
        assertThat(text("/vms/web")).contains("\"running\"", "\"priority\":\"low\"");
        until(() -> text("/alarms").contains("alarm-recovery-plan"));
        List<String> wrong = new ArrayList<>();
        DOCUMENT.check("RecoveryPlan", manager.get("/recovery-plans").items().get(0), wrong);
        assertThat(wrong).isEmpty();
    }

    @Test
    void oldBackupFailsADrillAndOnlyWarnsARecovery() {
        String id = ended(backUp(), "done");
        agents.repository.age(id, Duration.ofDays(90), signingKey());
        send(204, "DELETE", "/vms/web", "");
        send(200, "PUT", PLAN, "{'repository': 'nas', 'groups': [{'vms': ['web']}]}");
        until(() -> text("/recovery-plans").contains("too-old"));

        assertThat(job(PLAN + "/actions/drill", "{}", "failed")).contains("2160 hours old");
        assertThat(job(PLAN + "/actions/recover", "{'confirm': 'shop'}", "done"))
                .contains("2160 hours old");
    }

    private String signingKey() {
        return send(200, "POST", "/backup-signing-key", "")
                .path("signingSecret")
                .asText();
    }

    private void addVm(String name) {
        send(
                201,
                "POST",
                "/vms",
                "{'name': '" + name
                        + "', 'cpuCores': 1, 'memoryBytes': 67108864, 'disks': [{'datastore': 'shared', 'sizeBytes': 1048576}]}");
    }

    private List<String> backupsOf(String vm) {
        List<String> ids = new ArrayList<>();
        manager.get(NAS + "/backups?vm=" + vm)
                .items()
                .forEach(item -> ids.add(item.path("id").asText()));
        return ids;
    }
}
