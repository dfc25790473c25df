package io.holdfast.core.decision.operations;

import io.holdfast.core.volumes.Memory;

/** What can be done with a VM. The API shows these names. */
public enum VmOperation {
    START("start", "启动"),
    STOP("stop", "关机"),
    RESTART("restart", "重启"),
    RESET("reset", "重置"),
    SUSPEND("suspend", "挂起"),
    LIVE_MIGRATION("live migration", "热迁移"),
    COLD_MIGRATION("cold migration", "冷迁移"),
    SNAPSHOT("snapshot", "创建快照"),
    MEMORY_SNAPSHOT("snapshot with memory", "创建含内存的快照"),
    SNAPSHOT_PLAN("snapshot plan", "设置快照计划"),
    DELETE_SNAPSHOT("delete snapshot", "删除快照"),
    REVERT("revert", "还原快照"),
    CLONE("clone", "克隆"),
    TEMPLATE("make template", "制作模板"),
    OVA_EXPORT("OVA export", "导出 OVA"),
    BACKUP("backup", "备份"),
    DISK_EXPORT("disk export", "磁盘导出"),
    COPY_DISK("copy disk", "复制磁盘"),
    DOWNLOAD_DISK("download disk", "下载磁盘"),
    ADD_DISK("add disk", "添加磁盘"),
    ADD_ENCRYPTED_DISK("add encrypted disk", "添加加密磁盘"),
    ADD_SHARED_DISK("add shared disk", "添加共享磁盘"),
    REMOVE_DISK("remove disk", "移除磁盘"),
    RESIZE_DISK("resize disk", "扩容磁盘"),
    STORAGE_MIGRATION("storage migration", "存储迁移"),
    ADD_ADAPTER("add or change adapter", "添加或修改网卡"),
    REMOVE_ADAPTER("remove adapter", "移除网卡"),
    ADD_DEVICE("add host device", "添加直通设备"),
    ENCRYPT("encrypt", "加密"),
    REPLICATE("replicate", "复制到备站点"),
    DELETE("delete", "删除");

    public final String english;
    public final String chinese;

    VmOperation(String english, String chinese) {
        this.english = english;
        this.chinese = chinese;
    }

    public static VmOperation saving(Memory.Wish memory) {
        return switch (memory) {
            case NONE -> SNAPSHOT;
            case SAVE -> MEMORY_SNAPSHOT;
            case SUSPEND -> SUSPEND;
        };
    }
}
