package io.holdfast.manager.datastores;

import io.holdfast.core.State;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.DatastoreId;
import io.holdfast.manager.link.DatastoreProbe;
import io.holdfast.manager.link.HostCalls;
import io.holdfast.manager.problem.ProblemException;
import io.holdfast.manager.problem.ProblemText;
import io.holdfast.manager.problem.Words;
import io.holdfast.manager.view.Fields;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** An NFS export as fields of a body, and why a host can't use it. */
final class NfsFields {
    /** How an agent's sentence about a mount begins. */
    private static final Pattern TAG = Pattern.compile("(?:datastore \\S+: )?\\bnfs-([a-z3-]+): ");

    private static final Map<String, String> CHINESE = Map.ofEntries(
            Map.entry("missing", "该主机没有 NFS 客户端，请安装 nfs-common"),
            Map.entry("name", "无法解析服务器的名称，请检查名称或改用 IP 地址"),
            Map.entry("silent", "NFS 服务器没有应答，请检查地址、网络和防火墙"),
            Map.entry("silent-3", "服务器没有应答 NFS 3 请求，请放行 TCP 111 端口和 mountd 的端口，或指定 NFS 4 的某个版本"),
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
    static Datastore.Location read(DatastoreId id, Fields nfs, String usualVersion) {
        String server = nfs.text("server").replaceFirst("^\\[(.*)]$", "$1");
        Datastore.Nfs export = new Datastore.Nfs(server, nfs.text("export"), nfs.text("version", usualVersion));
        nfs.end();
        return Datastore.Location.SharedPath.mounted(id, export);
    }

    /** The same place under the id that its storage bears. */
    static Datastore.Location as(DatastoreId id, Datastore.Location location) {
        return location instanceof Datastore.Location.SharedPath shared && shared.nfs() instanceof Datastore.Nfs nfs
                ? Datastore.Location.SharedPath.mounted(id, nfs)
                : location;
    }

    /** All that can be changed of an export. */
    static @Nullable String version(@Nullable Fields nfs) {
        if (nfs == null) {
            return null;
        }
        String version = nfs.text("version");
        nfs.end();
        return version;
    }

    /** Hosts keep the mount that they have. So they try the new version at another mount point. */
    static Datastore.Location triedVersion(State state, Datastore datastore, String version, HostCalls calls) {
        if (!(datastore.location() instanceof Datastore.Location.SharedPath shared
                && shared.nfs() instanceof Datastore.Nfs nfs)) {
            throw ProblemException.about("nfs", ProblemText.VERSION_NEEDS_NFS, datastore.name());
        }
        if (version.isEmpty() || !Datastore.Nfs.VERSIONS.contains(version)) {
            throw ProblemException.about("nfs.version", ProblemText.NFS_VERSION_UNKNOWN, version);
        }
        Datastore.Nfs next = nfs.withVersion(version);
        DatastoreId trial = new DatastoreId(UUID.randomUUID().toString());
        List<String> unreached = new DatastoreProbe(calls)
                .unreachedByConnected(
                        state,
                        new Datastore(trial, datastore.name(), Datastore.Location.SharedPath.mounted(trial, next)));
        if (!unreached.isEmpty()) {
            throw ProblemException.about(
                    "nfs.version",
                    ProblemText.NFS_VERSION_REFUSED,
                    datastore.name(),
                    version,
                    Words.joined(unreached.stream().map(NfsFields::reason).toList())
                            .asArgument());
        }
        return new Datastore.Location.SharedPath(shared.path(), next);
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
