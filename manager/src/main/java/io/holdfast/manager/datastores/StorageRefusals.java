package io.holdfast.manager.datastores;

import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.volumes.Definitions;
import io.holdfast.manager.problem.ProblemException;
import io.holdfast.manager.problem.Words;
import io.holdfast.protocol.agent.StorageAnswer;
import org.jspecify.annotations.Nullable;

/** Why a storage is not added or imported. None advises erasing it: nobody here knows who needs its data. */
final class StorageRefusals {
    private StorageRefusals() {}

    static ProblemException blank(Datastore asked) {
        return refusal(
                asked,
                "datastore-blank",
                "The storage of %s holds no datastore of Holdfast. Check its address and its mount, or add it as a new datastore.",
                "%s 的存储上没有 Holdfast 数据存储。请检查地址和挂载，或将其作为新的数据存储添加。");
    }

    static ProblemException foreign(Datastore asked, String what) {
        return refusal(
                asked,
                "datastore-foreign",
                "The storage of %s is not blank: %s. Nothing was written there. Check its address, or use another one.",
                "%s 的存储不是空白的：%s。未写入任何内容。请检查地址，或改用其他存储。",
                what);
    }

    static ProblemException alive(Datastore asked, StorageAnswer seen) {
        return refusal(
                asked,
                "datastore-alive",
                "The storage of %s is in use: hosts renew their leases there, for the datastore with the id %s. Nothing was written there. Use another storage. If their manager is lost, shut their guests down, switch those hosts off, and import it.",
                "%s 的存储正在使用中：有主机在其上为 ID 为 %s 的数据存储续租。未写入任何内容。请改用其他存储。如果这些主机的管理节点已丢失，请关闭其虚拟机和主机后再导入。",
                seen.getDatastoreId().isEmpty() ? "?" : seen.getDatastoreId());
    }

    static ProblemException still(Datastore asked, StorageAnswer seen, @Nullable Definitions found) {
        return refusal(
                asked,
                "datastore-still",
                "The storage of %s holds the datastore %s of Holdfast, and no host uses it now. Virtual machines there: %s. Nothing was written there. Import it with `holdfast datastore import`, or use another storage.",
                "%s 的存储上已有 Holdfast 数据存储 %s，目前没有主机使用。其上的虚拟机数量：%s。未写入任何内容。请用 `holdfast datastore import` 导入，或改用其他存储。",
                found == null ? seen.getDatastoreId() : found.storage().name(),
                found == null ? "?" : String.valueOf(found.machines().size()));
    }

    static ProblemException watched(Datastore asked, long seconds) {
        return refusal(
                asked,
                "datastore-watched",
                "The storage of %s holds a datastore of Holdfast. Its leases must stand still for %s s more before it counts as unused. Ask again then.",
                "%s 的存储上已有 Holdfast 数据存储。其租约还需静止 %s 秒才能认定无人使用。请届时重试。",
                String.valueOf(seconds));
    }

    static ProblemException unreadable(Datastore asked, String why) {
        return refusal(
                asked,
                "definitions-unreadable",
                "The storage of %s holds a datastore of Holdfast, but its definitions can't be read: %s. Nothing was written there.",
                "%s 的存储上已有 Holdfast 数据存储，但无法读取其中的定义：%s。未写入任何内容。",
                why);
    }

    static ProblemException known(Datastore asked, String name, String cluster) {
        return refusal(
                asked,
                "datastore-known",
                "The storage of %s is the datastore %s of cluster %s, or a copy of it. Remove that datastore first, or use another storage.",
                "%1$s 的存储就是集群 %3$s 的数据存储 %2$s，或是它的副本。请先移除该数据存储，或改用其他存储。",
                name,
                cluster);
    }

    static ProblemException unreached(Datastore asked, String why) {
        Words words = Words.fill(
                "datastore-unreached",
                "Datastore {0} was not imported: {1}. Every connected host must reach the same storage. Mend that, then import it again.",
                "未导入数据存储 {0}：{1}。每台已连接的主机都必须能访问同一存储。请排除问题后重新导入。",
                asked.name(),
                NfsFields.reason(why));
        return ProblemException.said(409, words.code(), DatastoreRoutes.field(asked), words.english(), words.chinese());
    }

    static ProblemException missingDisk(String vm, String file) {
        return ProblemException.refused(
                "import-disk-missing",
                "The disk %s of %s is not on the storage. Put it back and import again, or restore the virtual machine from a backup."
                        .formatted(file, vm),
                "存储上没有 %s 的磁盘 %s。请放回该磁盘后重新导入，或从备份恢复虚拟机。".formatted(vm, file));
    }

    static ProblemException otherDisks(String vm) {
        return ProblemException.refused(
                "import-other-disks",
                "This storage names other disks for %s than the cluster does. One of the two is out of date: compare the volumes before you start it."
                        .formatted(vm),
                "此存储记录的 %s 的磁盘与集群中的不同，其中一方已过时。启动前请先核对各卷。".formatted(vm));
    }

    static ProblemException unconfirmed() {
        return ProblemException.said(
                422,
                "former-hosts",
                "formerHostsOff",
                "A host that is only cut off from the storage would write again when it returns. Switch all former hosts off, or have them join anew, and confirm that.",
                "仅与存储断开的主机在恢复连接后会再次写入。请关闭所有原主机或让其重新加入集群，然后确认。");
    }

    private static ProblemException refusal(
            Datastore asked, String code, String english, String chinese, String... more) {
        Object[] arguments = new Object[more.length + 1];
        arguments[0] = asked.name();
        System.arraycopy(more, 0, arguments, 1, more.length);
        return ProblemException.said(
                409, code, DatastoreRoutes.field(asked), english.formatted(arguments), chinese.formatted(arguments));
    }
}
