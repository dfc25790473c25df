package io.holdfast.core.decision.operations;

/** A trait, a state or running work of a VM. Of several that refuse an operation, the first is named. */
public enum VmCondition {
    TEST_COPY("It is a copy for a test failover", "它是容灾演练的副本"),
    REPLICA("It is a replica", "它是备站点的副本"),
    SHARED_DISK("It has a shared disk", "它有共享磁盘"),
    ENCRYPTED("It is encrypted", "它已加密"),
    KEY_LOCKED("Its encryption key is locked", "它的加密密钥已锁定"),
    HOST_DEVICE("It has a host device", "它有直通设备"),
    REPLICATED("It is replicated", "它正复制到备站点"),
    COLD_ONLY("Its live migration is switched off", "它的热迁移已关闭"),
    UNMANAGED("It is disabled or ignored", "它已停用或被忽略"),
    NO_BOOT_DEVICE("It has nothing to boot from", "它没有可启动的设备"),
    FENCED("A fence order keeps it off", "隔离指令使它保持关机"),
    DISK_MIGRATING("A disk of it is migrating", "它的磁盘正在迁移"),
    COPYING_BACK("It still reads from a backup or from vSphere", "它仍在从备份或 vSphere 读取数据"),
    SNAPSHOT_WORK("It is off, and a snapshot is being taken, deleted or reverted to", "它已关机，且正在创建、删除或还原快照"),
    STARTING("It is being started or recovered", "它正在启动或恢复"),
    DOWN("It should run, but is down", "它应当运行，但已停机"),
    MIGRATING("It is migrating, or waits for that", "它正在迁移或等待迁移"),
    STOP_ORDERED("It runs, but should be off", "它仍在运行，但应当关机"),
    STOPPING("Its host is stopping it", "主机正在停止它"),
    UNVERIFIED("Its record is from a restored database, and is not verified", "它的记录来自恢复的数据库，尚未核实"),
    HALF_REVERTED("A revert has failed half way", "快照还原中途失败"),
    DISK_UNFINISHED("A disk of it is still being made", "它的磁盘仍在创建"),
    RAW_DISK("It writes to a whole LUN or a raw file", "它写入整个 LUN 或 raw 文件"),
    OFF("It is off", "它已关机"),
    SUSPENDED("It is suspended", "它已挂起"),
    RESTARTING("It is being restarted", "它正在重启"),
    SAVING_MEMORY("Its memory is being saved", "正在保存它的内存"),
    BLOCK_STORAGE("It writes to Ceph, a SAN or a LUN", "它写入 Ceph、SAN 或 LUN"),
    HAS_SNAPSHOTS("It has snapshots", "它有快照"),
    RUNNING("It runs", "它正在运行"),
    IN_BACKUP("It is being backed up", "它正在备份"),
    IN_DISK_EXPORT("Its disks are exported to a backup product", "它的磁盘正导出给备份软件");

    public final String english;
    public final String chinese;

    VmCondition(String english, String chinese) {
        this.english = english;
        this.chinese = chinese;
    }

    public Cell cell(VmOperation operation) {
        return switch (this) {
            case TEST_COPY -> TraitRules.testCopy(operation);
            case REPLICA -> TraitRules.replica(operation);
            case SHARED_DISK -> TraitRules.sharedDisk(operation);
            case ENCRYPTED -> TraitRules.encrypted(operation);
            case KEY_LOCKED -> StateRules.keyLocked(operation);
            case HOST_DEVICE -> TraitRules.hostDevice(operation);
            case REPLICATED -> TraitRules.replicated(operation);
            case COLD_ONLY -> TraitRules.coldOnly(operation);
            case UNMANAGED -> StateRules.unmanaged(operation);
            case NO_BOOT_DEVICE -> TraitRules.noBootDevice(operation);
            case FENCED -> StateRules.fenced(operation);
            case DISK_MIGRATING -> WorkRules.diskMigrating(operation);
            case COPYING_BACK -> WorkRules.copyingBack(operation);
            case SNAPSHOT_WORK -> WorkRules.snapshotWork(operation);
            case STARTING -> WorkRules.starting(operation);
            case DOWN -> StateRules.down(operation);
            case MIGRATING -> WorkRules.migrating(operation);
            case STOP_ORDERED -> StateRules.stopOrdered(operation);
            case STOPPING -> WorkRules.stopping(operation);
            case UNVERIFIED -> StateRules.unverified(operation);
            case HALF_REVERTED -> StateRules.halfReverted(operation);
            case DISK_UNFINISHED -> WorkRules.diskUnfinished(operation);
            case RAW_DISK -> TraitRules.rawDisk(operation);
            case OFF -> StateRules.off(operation);
            case SUSPENDED -> StateRules.suspended(operation);
            case RESTARTING -> WorkRules.restarting(operation);
            case SAVING_MEMORY -> WorkRules.savingMemory(operation);
            case BLOCK_STORAGE -> TraitRules.blockStorage(operation);
            case HAS_SNAPSHOTS -> TraitRules.hasSnapshots(operation);
            case RUNNING -> StateRules.running(operation);
            case IN_BACKUP -> WorkRules.inBackup(operation);
            case IN_DISK_EXPORT -> WorkRules.inDiskExport(operation);
        };
    }
}
