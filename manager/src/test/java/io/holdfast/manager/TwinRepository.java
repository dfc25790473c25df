package io.holdfast.manager;

import io.holdfast.protocol.agent.BackupProgress;
import io.holdfast.protocol.agent.BackupSignal;
import io.holdfast.protocol.agent.BackupWork;
import io.holdfast.protocol.agent.CommandResult;
import io.holdfast.protocol.agent.Outcome;
import io.holdfast.protocol.agent.StoredBackup;
import io.holdfast.protocol.agent.StoredDisk;
import io.holdfast.protocol.agent.TakeBackup;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** What twin hosts do for {@code BackupWork}, with one repository in memory. */
final class TwinRepository {
    static final String PASSWORD = "correct horse battery";

    final Map<String, TakeBackup> backups = new ConcurrentHashMap<>();
    final Map<String, TakeBackup> underWay = new ConcurrentHashMap<>();
    /** Backups and restores make no progress. */
    volatile boolean slow;

    volatile boolean full;
    private final Map<String, BackupWork> jobs = new ConcurrentHashMap<>();
    private final Set<String> files;

    TwinRepository(Set<String> files) {
        this.files = files;
    }

    void answer(BackupWork asked, CommandResult.Builder result) {
        BackupWork work = jobs.computeIfAbsent(asked.getJobId(), id -> asked);
        if (!work.getRepository().getPassword().equals(PASSWORD) || (full && work.hasTake())) {
            result.setOutcome(Outcome.FAILED).setMessage(full ? "no space left" : "wrong password");
            return;
        }
        BackupProgress.Builder progress = result.getBackupProgressBuilder().setFinished(true);
        switch (work.getKindCase()) {
            case TAKE -> {
                StoredBackup backup = work.getTake().getBackup();
                underWay.put(backup.getBackupId(), work.getTake());
                progress.setAwaitsCommit(!slow)
                        .setFinished(asked.getSignal() == BackupSignal.BACKUP_COMMIT)
                        .addBackups(backup);
                if (progress.getFinished()) {
                    backups.put(backup.getBackupId(), work.getTake());
                }
            }
            case LIST ->
                backups.forEach((id, take) -> {
                    if (id.startsWith(work.getList().getBackupId())) {
                        progress.setDefinition(take.getDefinition())
                                .addBackups(take.getBackup().toBuilder()
                                        .addDisks(StoredDisk.newBuilder()
                                                .setDiskId("disk0")
                                                .setSizeBytes(1 << 20)));
                    }
                });
            case RESTORE -> {
                files.add(work.getRestore().getFile());
                progress.setFinished(!slow);
            }
            case PRUNE -> work.getPrune().getBackupIdsList().forEach(backups::remove);
            default -> {}
        }
    }
}
