package io.holdfast.manager;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.protocol.agent.PinBackup;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What the manager makes of the hosts' checks. The agent's tests have the real restic. */
class BackupReadBackTest extends BackupRoutesRig {
    private static final String CHECK = NAS + "/actions/check";

    @Test
    void appendOnlyRepositoryIsMarkedAndRepairedOnlyWhenThatIsLifted() {
        String spoilt = ended(backUp(), "done");
        send(200, "PUT", NAS, ACCESS + ", 'appendOnly': true, 'readBackDays': 2}");
        assertThat(text(NAS + "/backups")).contains("\"readBack\":false");
        job(CHECK, "{}", "done");
        assertThat(agents.repository.sharesRead).containsExactly("1/2", "2/2");
        assertThat(text(NAS + "/backups")).contains("\"readBack\":true");

        agents.repository.rot(spoilt);
        assertThat(job(CHECK, "{}", "failed")).contains("lift append-only");
        assertThat(text(NAS + "/backups")).contains("\"damaged\":true", "\"readBack\":false");
        send(409, "POST", NAS + "/backups/" + spoilt + "/actions/restore", "{'name': 'copy'}");
        until(() -> text("/alarms").contains("alarm-repository-damaged"));

        send(200, "PUT", NAS, ACCESS + "}");
        job(CHECK, "{'repair': false}", "failed");
        assertThat(job(CHECK, "{}", "done")).contains("repaired", "can't be restored: 1");
        List<String> wrong = new ArrayList<>();
        DOCUMENT.check(
                "BackupRepository", manager.get("/backup-repositories").items().get(0), wrong);
        assertThat(wrong).isEmpty();
    }

    @Test
    void vmWithNearlyTooManyBackupsHasAnAlarmUntilItsPolicyHasANewRepository() {
        agents.repository.nearLimit = true;
        send(200, "PUT", "/backup-policies/nightly", "{'repository': 'nas'}");
        until(() -> text("/alarms").contains("alarm-vm-backup-limit"));

        agents.repository.nearLimit = false;
        send(200, "PUT", "/backup-repositories/next", ACCESS.replace("/mnt/nas", "/mnt/next") + "}");
        send(200, "PUT", "/backup-policies/nightly", "{'repository': 'next'}");
        until(() -> !text("/alarms").contains("alarm-vm-backup-limit"));
    }

    @Test
    void lineIsGreenOnlyAfterReadingBackAndASpoiltBackupIsMadeAgain() {
        agents.repository.slowCheck = true;
        agents.repository.unfrozen = true;
        send(200, "PUT", "/backup-policies/nightly", "{'repository': 'nas'}");
        until(() -> text("/readiness").contains("vm-backups-unread"));
        until(() -> text("/alarms").contains("alarm-vm-backup-unfrozen"));
        String first = manager.get(NAS + "/backups").items().at("/0/id").asText();
        agents.repository.rot(first);
        agents.repository.slowCheck = false;

        until(() -> manager.get(NAS + "/backups").items().size() == 2);
        until(() -> text("/alarms").contains("alarm-backups-damaged")
                && text("/alarms").contains("alarm-repository-repaired"));
        job(NAS + "/backups/" + first + "/actions/delete", "", "done");
        until(() -> !text("/alarms").contains("alarm-backups-damaged"));
        job(CHECK, "{}", "done");
        assertThat(text("/readiness")).contains("vm-backups-fresh");

        agents.repository.restic = "0.14.0";
        send(200, "PUT", NAS, ACCESS.replace("/mnt/nas", "s3:https://s3.example/nas") + "}");
        until(() -> text("/readiness").contains("vm-backups-old-restic"));
    }

    @Test
    void startAtOncePinsItsBackupUntilTheCopyIsOver() {
        String id = ended(backUp(), "done");
        agents.repository.slowCopy = true;
        send(202, "POST", NAS + "/backups/" + id + "/actions/restore", "{'name': 'copy', 'startAtOnce': true}");
        until(() -> agents.repository.pins.size() == 1);
        assertThat(agents.repository.pins.getFirst().getUntilWallMillis()).isGreaterThan(System.currentTimeMillis());
        agents.repository.slowCopy = false;
        until(() -> agents.repository.pins.size() == 2);
        assertThat(agents.repository.pins).extracting(PinBackup::getBackupId).containsOnly(id);
        assertThat(agents.repository.pins.getLast().getUntilWallMillis()).isZero();
    }
}
