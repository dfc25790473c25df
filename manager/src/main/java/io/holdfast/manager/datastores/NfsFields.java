package io.holdfast.manager.datastores;

import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.DatastoreId;
import io.holdfast.manager.problem.Words;
import io.holdfast.manager.view.Fields;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** An NFS export as fields of a body, and why a host can't use it. */
final class NfsFields {
    /** How an agent's sentence about a mount begins. */
    private static final Pattern TAG = Pattern.compile("(?:datastore \\S+: )?\\bnfs-([a-z-]+): ");

    private static final Map<String, String> CHINESE = Map.ofEntries(
            Map.entry("missing", "该主机没有 NFS 客户端，请安装 nfs-common"),
            Map.entry("name", "无法解析服务器的名称，请检查名称或改用 IP 地址"),
            Map.entry("silent", "NFS 服务器没有应答，请检查地址、网络和防火墙"),
            Map.entry("denied", "服务器未向该主机导出此目录，请将所有主机加入导出列表"),
            Map.entry("no-export", "服务器上没有此导出目录，请检查路径"),
            Map.entry("version", "服务器不支持此 NFS 版本，请选择其他版本"),
            Map.entry("squash", "服务器不允许 root 访问，请使用 no_root_squash 导出"),
            Map.entry("closed", "QEMU 的用户无法进入该目录，请将其权限设为 755"),
            Map.entry("read-only", "导出目录是只读的，请使用 rw 导出"),
            Map.entry("soft", "软挂载可能让已放弃的写入稍后生效，请使用 hard 挂载"),
            Map.entry("locks", "NFS 3 会保留故障主机的锁，请使用 nolock 挂载"));

    private NfsFields() {}

    /** The core judges the values. */
    static Datastore.Location read(DatastoreId id, Fields nfs) {
        String server = nfs.text("server").replaceFirst("^\\[(.*)]$", "$1");
        Datastore.Nfs export = new Datastore.Nfs(server, nfs.text("export"), nfs.text("version", ""));
        nfs.end();
        return Datastore.Location.SharedPath.mounted(id, export);
    }

    /** The same place under the id that its storage bears. */
    static Datastore.Location as(DatastoreId id, Datastore.Location location) {
        return location instanceof Datastore.Location.SharedPath shared && shared.nfs() instanceof Datastore.Nfs nfs
                ? Datastore.Location.SharedPath.mounted(id, nfs)
                : location;
    }

    /** What a host has said of any storage. Of a mount there are Chinese words, too. */
    static Words reason(String said) {
        Matcher tag = TAG.matcher(said);
        if (!tag.find() || !CHINESE.containsKey(tag.group(1))) {
            return Words.ofArgument(said);
        }
        String host = said.substring(0, tag.start());
        String english = said.substring(tag.end()).replaceFirst("\\.$", "");
        return new Words("nfs-" + tag.group(1), host + english, host + CHINESE.get(tag.group(1)));
    }
}
