package io.holdfast.manager.datastores;

import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.volumes.Definitions;
import io.holdfast.manager.problem.ProblemException;
import io.holdfast.manager.problem.Words;
import io.holdfast.protocol.agent.StorageAnswer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Why a storage is not added or imported. None advises erasing it: nobody here knows who needs its data. */
final class StorageRefusals {
    private static final int MOST_NAMES = 20;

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
                "The storage of %s holds a datastore of Holdfast. It counts as unused only if no host writes a heartbeat to it for %s s more. Try again then.",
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
                "The storage of %s is the datastore %s of cluster %s, or a copy of it. To give that datastore this address, use `holdfast datastore set %2$s`. To import it anew, first use `holdfast datastore forget %2$s`.",
                "%1$s 的存储就是集群 %3$s 的数据存储 %2$s，或是它的副本。要让该数据存储改用此地址，请用 `holdfast datastore set %2$s`；要重新导入，请先用 `holdfast datastore forget %2$s`。",
                name,
                cluster);
    }

    static ProblemException otherKind(Datastore asked) {
        return refusal(
                asked,
                "datastore-other-kind",
                "Datastore %1$s is of another kind than that address. Migrate its disks to another datastore, or use `holdfast datastore forget %1$s` and import the copy.",
                "数据存储 %1$s 与该地址不是同一类型。请将其磁盘迁移到其他数据存储，或先用 `holdfast datastore forget %1$s` 再导入副本。");
    }

    static ProblemException notThere(Datastore asked, Words why) {
        Words words = Words.fill(
                "datastore-not-there",
                "Datastore {0} keeps its address: {1}. Every host must find it at the new one. Copy all of it, also the hidden files or the lease LUN, and let every host reach it.",
                "数据存储 {0} 的地址未更改：{1}。每台主机都必须能在新地址找到它。请完整复制（包括隐藏文件或租约 LUN），并确保每台主机都能访问。",
                asked.name(),
                why);
        return ProblemException.said(409, words.code(), DatastoreRoutes.field(asked), words.english(), words.chinese());
    }

    static ProblemException older(Datastore asked, String names) {
        return refusal(
                asked,
                "datastore-older",
                "The copy of %s at that address is older than the datastore: it lacks the latest data of %s. Nothing was changed. Copy it again. If there is no newer one, accept the loss with --accept-older.",
                "该地址上的 %s 副本比数据存储旧：缺少 %s 的最新数据。未做任何更改。请重新复制；若没有更新的副本，请用 --accept-older 接受数据丢失。",
                names);
    }

    static ProblemException notForgotten(Datastore asked, String vms, int volumes) {
        String english =
                "Forgetting %1$s deletes these virtual machines from the inventory: %2$s. Volumes that are forgotten with it: %3$d. Volumes on other datastores stay, and nothing on the storage is erased. To keep a virtual machine, take its disks there off it first. To go on, confirm with the name: --confirm %1$s";
        String chinese =
                "放弃 %1$s 会从清单中删除这些虚拟机：%2$s。一并放弃的卷：%3$d 个。其他数据存储上的卷保留，存储上的内容不会被擦除。若要保留某台虚拟机，请先移除它在此处的磁盘。确认请输入名称：--confirm %1$s";
        return ProblemException.said(
                422,
                "datastore-not-confirmed",
                "confirm",
                english.formatted(asked.name(), vms, volumes),
                chinese.formatted(asked.name(), vms, volumes));
    }

    /** The first few, for a sentence. */
    static String some(List<String> names) {
        return names.isEmpty()
                ? "-"
                : String.join(", ", names.subList(0, Math.min(names.size(), MOST_NAMES)))
                        + (names.size() > MOST_NAMES ? " … (" + names.size() + ")" : "");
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
                "Before the datastore is imported, its former hosts must be off: a host that is only cut off from the storage would write again when it returns. Switch all former hosts off, or join them to this manager, and confirm that.",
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
