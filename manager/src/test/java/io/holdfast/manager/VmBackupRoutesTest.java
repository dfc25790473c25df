package io.holdfast.manager;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.holdfast.protocol.agent.ServedDisk;
import io.holdfast.protocol.agent.StoredBackup;
import io.holdfast.protocol.agent.TakeBackup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Backups of VMs over REST, with twin hosts. */
class VmBackupRoutesTest extends BackupRoutesRig {
    @Test
    void deletedVmComesBackAsItWasAlsoWhenTheManagerRestartsInTheMiddle() {
        send(201, "POST", "/vms/web/nics", "{'network': 'business'}");
        send(200, "PATCH", "/vms/web", "{'hardware': {'bootDisks': ['disk0']}, 'patienceMillis': 12000}");
        send(200, "PATCH", "/clusters/default", "{'patienceMillis': 9000}");
        JsonNode original = manager.get("/vms/web").body();
        String restore = NAS + "/backups/" + ended(backUp(), "done") + "/actions/restore";
        send(409, "POST", restore, "{}");
        assertThat(manager.get("/volumes").items()).hasSize(2);
        send(202, "POST", restore, "{'name': 'copy'}");
        assertThat(manager.get("/vms/copy").body().get("nics")).isNotEqualTo(original.get("nics"));
        send(202, "POST", restore, "{'disk': 'disk0'}");

        send(204, "DELETE", "/vms/web?keepFirmware=false", "");
        agents.repository.slow = true;
        send(202, "POST", restore, "{}");
        send(409, "DELETE", NAS, "");
        manager.close();
        agents.detach();
        agents.repository.slow = false;
        manager = TestManager.start(directory, agents, panel);
        until(() -> !text("/volumes").contains("creating"));
        until(() -> agents.files.size() == 6);
        assertThat(manager.get("/vms/web").body().at("/firmwareVolume/volume").asText())
                .startsWith("web-firmware-")
                .isNotEqualTo(original.at("/firmwareVolume/volume").asText());
        for (String field :
                List.of("cpuCores", "memoryBytes", "priority", "patienceMillis", "hardware", "nics", "state")) {
            assertThat(manager.get("/vms/web").body().path(field)).isEqualTo(original.get(field));
        }
    }

    @Test
    void diskThatHadYetToGrowIsRestoredWithItsNewSize() {
        send(200, "POST", "/volumes/web-disk0/actions/resize", "{'sizeBytes': 3145728}");
        String restore = NAS + "/backups/" + ended(backUp(), "done") + "/actions/restore";
        send(202, "POST", restore, "{'name': 'copy'}");
        assertThat(text("/vms/copy")).contains("\"sizeBytes\":3145728");
    }

    @Test
    void restoreKeepsDisplayNameAndFolderWithinItsQuota() {
        String folder = "/folders/"
                + send(201, "POST", "/folders", "{'name': 'shop', 'quota': {'vms': 1}}")
                        .path("id")
                        .asText();
        send(200, "PATCH", "/vms/web", "{'displayName': '网上 商城', 'folder': 'shop'}");
        String restore = NAS + "/backups/" + ended(backUp(), "done") + "/actions/restore";
        assertThat(send(409, "POST", restore, "{'name': 'copy'}").path("code").asText())
                .isEqualTo("quota-vms");
        send(204, "DELETE", "/vms/web", "");
        send(202, "POST", restore, "{}");
        assertThat(text("/vms/web")).contains("网上 商城", "/shop");

        send(200, "PATCH", "/vms/web", "{'folder': null}");
        send(204, "DELETE", folder, "");
        send(202, "POST", restore, "{'name': 'copy'}");
        assertThat(text("/vms?folder=/&search=copy"))
                .contains("\"displayName\":\"copy\"")
                .doesNotContain("/shop");
    }

    @Test
    void vmStartsAtOnceFromItsBackupAndNeedsItUntilTheCopyIsOver() {
        String backup = NAS + "/backups/" + ended(backUp(), "done");
        send(422, "POST", backup + "/actions/restore", "{'disk': 'disk0', 'startAtOnce': true}");
        agents.repository.slow = true;
        send(202, "POST", backup + "/actions/restore", "{'name': 'copy', 'startAtOnce': true}");
        until(() -> text("/vms/copy").contains("vm-reads-backup"));
        assertThat(text("/volumes")).contains("\"usable\":true");
        send(409, "POST", backup + "/actions/delete", "");
        String other = manager.get("/vms/copy").body().at("/host/name").asText().equals("host1") ? "host2" : "host1";
        assertThat(send(409, "POST", "/vms/copy/actions/move", "{'host': '" + other + "'}")
                        .toString())
                .contains("still being copied");
        assertThat(servedAtNextStart().getFirst().getRepository().getPassword()).isEqualTo(TwinRepository.PASSWORD);

        manager.close();
        agents.detach();
        agents.repository.slow = false;
        manager = TestManager.start(directory, agents, panel);
        until(() -> !text("/volumes").contains("creating"));
        assertThat(servedAtNextStart()).isEmpty();
    }

    @Test
    void scheduledPruneWaitsWhileAVmNeedsItsBackup() {
        String backup = NAS + "/backups/" + ended(backUp(), "done");
        agents.repository.slowCopy = true;
        send(202, "POST", backup + "/actions/restore", "{'name': 'copy', 'startAtOnce': true}");
        until(() -> text("/vms/copy").contains("vm-reads-backup"));

        send(200, "PUT", "/backup-policies/nightly", "{'repository': 'nas'}");
        // The scheduler begins this backup in the look in which a prune becomes due.
        until(() -> text(NAS + "/site-backups").contains("configuration"));
        assertThat(text("/backup-jobs")).doesNotContain("prune");

        agents.repository.slowCopy = false;
        until(() -> text("/backup-jobs").contains("prune"));
    }

    private List<ServedDisk> servedAtNextStart() {
        int before = agents.starts().size();
        send(202, "POST", "/vms/copy/actions/stop", "{'force': true}");
        until(() -> manager.get("/vms/copy").body().path("host").isNull());
        send(202, "POST", "/vms/copy/actions/start", "");
        until(() -> agents.starts().size() > before
                && manager.get("/vms/copy").body().path("state").asText().equals("running"));
        return agents.repository.served;
    }

    @Test
    void shorterRetentionTakesTwoPeopleWhoNameTheSameNumbers() {
        manager.close();
        agents.detach();
        manager = TestManager.startWithFourEyes(directory, agents);
        String path = "/backup-policies/nightly";
        String policy = "{\"repository\": \"nas\", \"tag\": \"none\", \"keepDaily\": %d}";
        try (RestClient first = RolesTest.administrator(manager, "li.na");
                RestClient second = RolesTest.administrator(manager, "wang")) {
            assertThat(first.send("PUT", path, policy.formatted(7)).status()).isEqualTo(200);
            assertThat(first.send("PUT", path, policy.formatted(6)).code()).isEqualTo("second-person");
            assertThat(second.send("PUT", path, policy.formatted(0)).code()).isEqualTo("second-person");
            assertThat(second.send("PUT", path, policy.formatted(6)).status()).isEqualTo(200);
            assertThat(manager.get("/audit").body().at("/items/0/details/changes/0"))
                    .hasToString(
                            "{'object':'backup-policy nightly','before':{'keep':{'daily':7}},'after':{'keep':{'daily':6}}}"
                                    .replace('\'', '"'));
            assertThat(first.send("DELETE", path, null).code()).isEqualTo("second-person");
        }
    }

    @Test
    void vmThatStartsDuringItsBackupRunsAndTheBackupDoesNotCount() {
        agents.repository.slow = true;
        String job = backUp();
        until(() -> agents.repository.underWay.containsKey(job));
        send(202, "POST", "/vms/web/actions/start", "");
        until(() -> manager.get("/vms/web").body().path("state").asText().equals("running"));
        agents.repository.slow = false;
        ended(job, "failed");
        assertThat(agents.repository.backups).isEmpty();
    }

    @Test
    void nextManagerCleansUpAfterABackupThatBrokeOff() {
        ended(backUp(), "done");
        agents.repository.slow = true;
        String job = backUp();
        until(() -> agents.repository.underWay.containsKey(job));
        manager.close();
        agents.detach();
        agents.repository.slow = false;
        manager = TestManager.start(directory, agents, panel);
        ended(job, "done");
        until(() -> text("/backup-jobs").matches(".*\"cleanup\"[^}]*\"done\".*"));
        assertThat(agents.repository.cleanedUp)
                .containsOnly(manager.get("/vms/web").body().path("id").asText());
    }

    @Test
    void vmWithoutABackupIsAProblemAlsoWithoutARepositoryUnlessItNeedsNone() {
        send(204, "DELETE", NAS, "");
        assertThat(manager.get("/readiness").body().path("checks"))
                .filteredOn(line -> line.path("topic").asText().equals("vm-backup"))
                .singleElement()
                .asString()
                .contains("\"problem\"", "such as web");
        send(200, "PATCH", "/vms/web", "{'tags': ['no-backup']}");
        assertThat(text("/readiness")).doesNotContain("vm-backup");
    }

    @Test
    void aKnownRepositoryThatIsAwayIsNotCreatedAnew() {
        agents.repository.away = true;

        assertThat(send(502, "PUT", NAS, ACCESS + ", 'readBackDays': 2}").toString())
                .contains("mount it again");
        send(502, "PUT", "/backup-repositories/twin", ACCESS.replace("/mnt/nas", "/mnt//nas/") + "}");

        assertThat(agents.repository.away).isTrue();
        send(200, "PUT", NAS, ACCESS.replace("/mnt/nas", "/mnt/new") + "}");
    }

    @Test
    void badRepositoryIsRefusedNoSecretIsShownAndAnAppendOnlyOneLosesNothing() {
        send(502, "PUT", NAS, "{'location': '/mnt/other', 'password': 'battery staple'}");
        send(400, "PUT", NAS, ACCESS.replace("/mnt/nas", "sftp:host:/nas") + "}");
        send(400, "PUT", NAS, ACCESS.replace("/mnt/nas", "rest:https://me:battery@nas/") + "}");
        assertThat(text("/backup-repositories")).contains("/mnt/nas");
        send(200, "PUT", NAS, ACCESS + ", 'login': 'me', 'loginSecret': 'battery', 'appendOnly': true}");
        assertThat(text("/audit") + text("/backup-repositories"))
                .contains("loginSecret", "\"sealedPassword\":\"…\"")
                .doesNotContain("battery");
        send(409, "POST", NAS + "/backups/" + ended(backUp(), "done") + "/actions/delete", "");
    }

    @Test
    void policyBacksUpPrunesOnlyItsOwnBackupsTestsARestoreAndRaisesAnAlarm() {
        TakeBackup manual = Objects.requireNonNull(agents.repository.backups.get(ended(backUp(), "done")));
        for (String id : List.of("expired", "foreign")) {
            agents.repository.backups.put(
                    id,
                    manual.toBuilder()
                            .setBackup(manual.getBackup().toBuilder()
                                    .setBackupId(id)
                                    .setPolicy("nightly")
                                    .setTakenWallMillis(1)
                                    .setVmId(
                                            id.equals("foreign")
                                                    ? id
                                                    : manual.getBackup().getVmId()))
                            .build());
        }
        assertThat(text("/readiness")).contains("vm-backups-none");
        send(
                200,
                "PUT",
                "/backup-policies/nightly",
                "{'repository': 'nas', 'keepLast': 1, 'keepDaily': 0, 'keepWeekly': 0, 'keepMonthly': 0, 'testEveryDays': 7}");
        until(() -> manager.get("/backup-status").items().path(0).hasNonNull("testedAt"));
        assertThat(manager.get("/backup-status")
                        .items()
                        .path(0)
                        .path("testFailure")
                        .asText())
                .isEmpty();
        assertThat(agents.starts()).hasSize(1);
        until(() -> text(NAS + "/site-backups").contains("configuration"));
        until(() -> !agents.repository.backups.containsKey("expired"));
        assertThat(agents.repository.backups)
                .containsKeys("foreign", manual.getBackup().getBackupId())
                .doesNotContainKey("expired");
        until(() -> text("/readiness").contains("vm-backups-fresh"));
        assertThat(agents.repository.cleanedUp).as("no backup has failed").isEmpty();

        agents.repository.full = true;
        send(200, "PUT", "/backup-policies/other", "{'repository': 'nas'}");
        until(() -> text("/alarms").contains("no space left"));
        List<String> wrong = new ArrayList<>();
        Map.of(
                        "VmBackup",
                        NAS + "/backups",
                        "BackupJob",
                        "/backup-jobs",
                        "BackupPolicy",
                        "/backup-policies",
                        "BackupStatus",
                        "/backup-status",
                        "BackupRepository",
                        "/backup-repositories")
                .forEach((schema, path) ->
                        DOCUMENT.check(schema, manager.get(path).items().get(0), wrong));
        assertThat(wrong).isEmpty();
        send(204, "DELETE", "/backup-policies/other", "");
        until(() -> !text("/alarms").contains("vm-backup")
                && manager.get("/volumes").items().size() == 2);
        assertThat(manager.get("/vms").items()).hasSize(1);
        assertThat(agents.files).hasSize(2);
    }

    @Test
    void forgedBackupIsNotRestoredNotBuiltOnAndHidesNoTrueOne() {
        String id = ended(backUp(), "done");
        TakeBackup real = Objects.requireNonNull(agents.repository.backups.get(id));
        StoredBackup forged = real.getBackup().toBuilder().setDigest("forged").build();
        agents.repository.backups.put(
                "forged",
                real.toBuilder()
                        .setBackup(forged)
                        .setDefinition(real.getDefinition().replace("high", "low"))
                        .build());
        String restore = NAS + "/backups/" + id + "/actions/restore";
        send(202, "POST", restore, "{'name': 'copy'}");
        assertThat(manager.get("/vms/copy").body().path("priority").asText()).isEqualTo("high");

        agents.repository.backups.remove(id);
        assertThat(send(409, "POST", restore, "{'name': 'other'}").toString()).contains("backup-unverified");
        send(202, "POST", restore, "{'name': 'other', 'unverified': true}");
        agents.repository.parents = List.of(forged);
        ended(backUp(), "failed");
    }

    @Test
    void restoreTestThatWouldFillTheDatastoreMakesNothing() {
        String id = ended(backUp(), "done");
        List.of("host1", "host2").forEach(host -> cluster.host(host).datastoreBytes = 1_130_000);
        until(() -> text("/datastores").contains("1130000"));
        String job = send(202, "POST", NAS + "/backups/" + id + "/actions/test", "{}")
                .path("id")
                .asText();
        assertThat(text("/backup-jobs/" + ended(job, "failed"))).contains("no room for a copy");
        assertThat(agents.files).hasSize(2);
    }

    @Test
    void waitingPruneLetsOtherJobsPass() {
        String id = ended(backUp(), "done");
        agents.repository.slow = true;
        ended(backUp(), "running");
        String prune = send(202, "POST", NAS + "/actions/prune", "").path("id").asText();
        ended(
                send(202, "POST", NAS + "/backups/" + id + "/actions/test", "{}")
                        .path("id")
                        .asText(),
                "running");
        agents.repository.slow = false;
        ended(prune, "done");
    }

    @Test
    void secondSiteImportsThePlanDrillsItAndRecoversInOrder(@TempDir Path secondSite) throws IOException {
        send(
                201,
                "POST",
                "/vms",
                "{'name': 'db', 'cpuCores': 1, 'memoryBytes': 67108864, 'disks': [{'datastore': 'shared', 'sizeBytes': 1048576}]}");
        job("/vms/db/backups", "{'repository': 'nas'}", "done");
        ended(backUp(), "done");
        String mac = manager.get("/vms/web").body().at("/nics/0/mac").asText();
        String shop = "/recovery-plans/shop";
        String plan = "{'repository': 'nas', 'groups': [{'vms': ['db']}, {'vms': ['web']}], ";
        send(200, "PUT", shop, plan + "'addresses': ['" + mac + "=52:54:00:00:01:0a']}");
        assertThat(job(shop + "/actions/recover", "{'confirm': 'shop'}", "failed"))
                .contains("is at this site");
        Files.writeString(directory.resolve("last-backup.tar.gpg"), "[42]");
        job(NAS + "/site-backups", "", "done");
        job(NAS + "/site-backups", "", "done");

        moveTo(secondSite);
        JsonNode found = manager.get(NAS + "/site-backups").items();
        assertThat(found).hasSize(2);
        for (JsonNode item : found) {
            String path = NAS + "/site-backups/" + item.path("id").asText();
            if (item.path("kind").asText().equals("manager")) {
                assertThat(text(path + "/content")).contains("[42]");
            } else {
                send(200, "POST", path + "/actions/import", "");
            }
        }
        Map.of("'drillNetwork': 'business'}", "not isolated", "'networks': ['business=absent']}", "no network absent")
                .forEach((mistake, why) -> {
                    send(200, "PUT", "/recovery-plans/wrong", plan + mistake);
                    assertThat(job("/recovery-plans/wrong/actions/drill", "{}", "failed"))
                            .contains(why);
                });

        agents.repository.slow = true;
        String drill =
                send(202, "POST", shop + "/actions/drill", "{}").path("id").asText();
        until(() -> manager.get("/vms").items().size() == 2);
        assertThat(manager.get("/vms").items().findValues("nics")).hasSize(2).allMatch(JsonNode::isEmpty);
        agents.repository.slow = false;
        ended(drill, "done");
        until(() -> manager.get("/volumes").items().isEmpty());

        send(400, "POST", shop + "/actions/recover", "{'confirm': 'yes'}");
        job(shop + "/actions/recover", "{'confirm': 'shop'}", "done");
        job(shop + "/actions/recover", "{'confirm': 'shop'}", "done");
        JsonNode web = manager.get("/vms/web").body();
        assertThat(web.at("/nics/0/mac").asText()).isEqualTo("52:54:00:00:01:0a");
        assertThat(agents.starts())
                .hasSize(4)
                .last()
                .asString()
                .contains(web.path("id").asText());
        List<String> wrong = new ArrayList<>();
        DOCUMENT.check("RecoveryPlan", manager.get("/recovery-plans").items().get(0), wrong);
        DOCUMENT.check("SiteBackup", found.get(0), wrong);
        assertThat(wrong).isEmpty();
        assertThat(text("/audit")).as("the download of the manager's backup").contains("/content");

        manager.post("/vms/web/actions/stop", "{\"force\": true}");
        until(() -> manager.get("/vms/web").body().path("state").asText().equals("stopped"));
        assertThat(job(shop + "/actions/recover", "{'confirm': 'shop'}", "failed"))
                .contains("web is left from an earlier recovery");
    }

    @Test
    void onlyTheChangeThatTakesAVmOutOfItsLastPolicyWarns() {
        send(200, "PUT", "/backup-policies/databases", "{'repository': 'nas', 'tag': 'db'}");
        send(200, "PUT", "/backup-policies/gold", "{'repository': 'nas', 'tag': 'gold'}");
        send(200, "PATCH", "/vms/web", "{'tags': ['db', 'gold']}");
        send(422, "PATCH", "/vms/web", "{'addTags': ['db'], 'removeTags': ['db']}");

        var covered = send(200, "PATCH", "/vms/web", "{'addTags': ['tier1'], 'removeTags': ['gold', 'absent']}");
        assertThat(covered.path("tags").toString()).isEqualTo("[\"db\",\"tier1\"]");
        assertThat(covered.has("warnings")).isFalse();

        assertThat(send(200, "PATCH", "/vms/web", "{'tags': ['tier1']}")
                        .at("/warnings/0/text/en")
                        .asText())
                .contains("databases", "no longer backed up", "tag db");
        assertThat(send(200, "PATCH", "/vms/web", "{'tags': ['gold']}").has("warnings"))
                .isFalse();
        assertThat(send(200, "PUT", "/backup-policies/gold", "{'repository': 'nas', 'tag': 'silver'}")
                        .at("/warnings/0/text/en")
                        .asText())
                .contains("no longer backed up: 1", "web");
    }

    @Test
    void theAuditTellsHowABackupAndARecoveryHaveEnded() {
        send(200, "PUT", "/recovery-plans/shop", "{'repository': 'nas', 'groups': [{'vms': ['web']}]}");
        job("/recovery-plans/shop/actions/recover", "{'confirm': 'shop'}", "failed");
        ended(backUp(), "done");
        until(() -> text("/audit").contains("completed the task"));

        assertThat(manager.get("/audit")
                        .items()
                        .valueStream()
                        .map(entry -> entry.path("outcome").asText() + ": "
                                + entry.at("/text/en").asText()))
                .contains(
                        "done: root ordered a run of the recovery plan shop",
                        "failed: root tried to complete the task “Run recovery plan shop”",
                        "done: root ordered a backup of web",
                        "done: root completed the task “Back up web to nas”");
        assertThat(text("/audit?object=web")).contains("已完成任务“将 web 备份到 nas”");
    }
}
