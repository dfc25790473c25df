package io.holdfast.cli.datastores;

import io.holdfast.api.Api;
import io.holdfast.cli.client.Given;
import io.holdfast.cli.command.Holdfast;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that say where a datastore is, and how hosts log in there. */
final class DatastorePlace {
    static final String CHAP_HELP = "CHAP login at the target; the password is read from HOLDFAST_CHAP_PASSWORD";

    static final String CEPH_HELP = "User at Ceph; the key is read from HOLDFAST_CEPH_KEY";

    @Option(names = "--cluster", paramLabel = "NAME", defaultValue = "")
    String cluster = "";

    @Option(
            names = "--san",
            paramLabel = "WWID",
            description = "A LUN that every host reaches over several paths; see multipath -ll")
    @Nullable
    String san;

    @Option(names = "--thick", description = "With --san: each disk and snapshot takes its whole size at once")
    boolean thick;

    @Option(
            names = "--reservations",
            negatable = true,
            description =
                    "With --san: lock a failed host out by a SCSI-3 reservation. Default: where the array passes a trial")
    @Nullable
    Boolean reservations;

    @Option(
            names = "--iscsi",
            paramLabel = "ADDRESS:PORT/IQN",
            description = "Portal and target of an IP-SAN, for example 10.0.2.2:3260/iqn.2026-11.com.example:san")
    @Nullable
    String iscsi;

    @Option(
            names = "--lease-lun",
            paramLabel = "N",
            description = "LUN of the lease area, 16 MiB, used by nothing else")
    @Nullable
    Integer leaseLun;

    @Option(names = "--path", paramLabel = "PATH", description = "Directory that every host sees under the same path")
    @Nullable
    String path;

    @Option(names = "--local", description = "With --path: a folder of the only host. Its VMs are not protected")
    boolean local;

    @Option(
            names = "--nfs",
            paramLabel = "SERVER:/EXPORT",
            description = "An NFS export; every host mounts it by itself")
    @Nullable
    String nfs;

    @Option(
            names = "--nfs-version",
            paramLabel = "3|4.0|4.1|4.2",
            description = "Default: 3 if the server has it, else the newest")
    @Nullable
    String nfsVersion;

    @Option(
            names = "--ceph",
            paramLabel = "MONITORS/POOL",
            description = "A Ceph pool, for example 10.0.2.1,10.0.2.2,10.0.2.3/vms")
    @Nullable
    String ceph;

    @Option(names = "--ceph-username", paramLabel = "NAME", description = CEPH_HELP)
    @Nullable
    String cephUser;

    @Option(names = "--chap-username", paramLabel = "NAME", description = CHAP_HELP)
    @Nullable
    String chapUser;

    /** @param needed it must have a location */
    Api.NewDatastore body(Holdfast root, String name, boolean needed) {
        Api.NewDatastore body = new Api.NewDatastore().name(name).cluster(Given.text(cluster));
        long places =
                Stream.of(san, iscsi, ceph, path, nfs).filter(Objects::nonNull).count();
        if (places > 1 || (needed && places == 0)) {
            throw root.wrong("datastore.where");
        }
        if ((ceph == null) != (cephUser == null)) {
            throw root.wrong("datastore.cephAndUser");
        }
        if (reservations != null && san == null) {
            throw root.wrong("datastore.reservationsAlone");
        }
        if (nfsVersion != null && nfs == null) {
            throw root.wrong("datastore.nfsVersionAlone");
        }
        if (local && path == null) {
            throw root.wrong("datastore.localAlone");
        }
        if (thick && san == null) {
            throw root.wrong("datastore.thickAlone");
        }
        if (ceph != null) {
            if (!ceph.matches("[^/]+/[^/]+")) {
                throw root.wrong("datastore.cephForm", ceph);
            }
            int slash = ceph.indexOf('/');
            Api.NewDatastore.Ceph pool = new Api.NewDatastore.Ceph().pool(ceph.substring(slash + 1));
            pool.setAll(cephAccess(root, ceph.substring(0, slash), cephUser));
            body.ceph(pool);
        }
        if (path != null) {
            body.sharedPath(new Api.NewDatastore.SharedPath().path(path)).local(Given.flag(local));
        } else if (nfs != null) {
            body.nfs(nfs(root, nfs, nfsVersion));
        } else if (san != null) {
            body.san(new Api.NewDatastore.San().wwid(san).thin(!thick).reservations(reservations));
        } else if (iscsi != null) {
            body.iscsi(iscsi(root, iscsi).leaseLun(leaseLun));
            if (leaseLun == null) {
                throw root.wrong("datastore.iscsiAlone");
            }
        }
        if (chapUser != null) {
            if (iscsi == null) {
                throw root.wrong("datastore.chapAlone");
            }
            body.iscsi().chap(chap(root, chapUser));
        }
        return body;
    }

    static Api.NewDatastore.Nfs nfs(Holdfast root, String source, @Nullable String nfsVersion) {
        int colon = source.indexOf(":/");
        if (colon <= 0 || source.startsWith("://", colon)) {
            throw root.wrong("datastore.nfsForm", source);
        }
        return new Api.NewDatastore.Nfs()
                .server(source.substring(0, colon))
                .export(source.substring(colon + 1))
                .version(nfsVersion);
    }

    static Api.NewDatastore.Iscsi iscsi(Holdfast root, String target) {
        int slash = target.indexOf('/');
        if (slash <= 0 || slash == target.length() - 1) {
            throw root.wrong("datastore.iscsiForm", target);
        }
        return new Api.NewDatastore.Iscsi().portal(target.substring(0, slash)).target(target.substring(slash + 1));
    }

    static Api.DatastoreChange.Ceph cephAccess(Holdfast root, @Nullable String monitors, @Nullable String user) {
        Api.DatastoreChange.Ceph ceph =
                new Api.DatastoreChange.Ceph().monitors(monitors == null ? null : List.of(monitors.split(",", -1)));
        if (user != null) {
            String key = root.environment("HOLDFAST_CEPH_KEY");
            if (key.isEmpty()) {
                throw root.wrong("datastore.noCephKey");
            }
            ceph.username(user).key(key);
        }
        return ceph;
    }

    static Api.Chap chap(Holdfast root, String user) {
        String password = root.environment("HOLDFAST_CHAP_PASSWORD");
        if (password.isEmpty()) {
            throw root.wrong("datastore.noChapPassword");
        }
        return new Api.Chap().username(user).password(password);
    }
}
