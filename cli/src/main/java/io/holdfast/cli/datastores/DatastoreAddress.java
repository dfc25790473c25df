package io.holdfast.cli.datastores;

import io.holdfast.api.Api;
import io.holdfast.cli.client.Given;
import io.holdfast.cli.command.Holdfast;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that give a datastore a new address. */
final class DatastoreAddress {
    @Option(names = "--path", paramLabel = "PATH", description = "New directory of a datastore whose VMs are stopped")
    @Nullable
    String path;

    @Option(names = "--nfs", paramLabel = "SERVER:/EXPORT", description = "The same for an NFS export")
    @Nullable
    String nfs;

    @Option(names = "--iscsi", paramLabel = "ADDRESS:PORT/IQN", description = "The same for an iSCSI target")
    @Nullable
    String iscsi;

    @Option(
            names = "--lease-lun",
            paramLabel = "N",
            description = "With --iscsi, if the lease area has another LUN there")
    @Nullable
    Integer leaseLun;

    @Option(names = "--accept-older", description = "Take a copy that lacks later runs or volumes")
    boolean acceptOlder;

    /** Says whether an address was given. */
    boolean addTo(Holdfast root, Api.DatastoreChange body, @Nullable String nfsVersion) {
        long given = Stream.of(path, nfs, iscsi).filter(Objects::nonNull).count();
        if (given > 1) {
            throw root.wrong("datastore.oneAddress");
        }
        if (leaseLun != null && iscsi == null) {
            throw root.wrong("datastore.leaseLunAlone");
        }
        if (acceptOlder && given == 0) {
            throw root.wrong("datastore.acceptOlderAlone");
        }
        if (path != null) {
            body.sharedPath(new Api.DatastoreChange.SharedPath().path(path));
        } else if (nfs != null) {
            body.nfs(new Api.DatastoreChange.Nfs(
                    DatastorePlace.nfs(root, nfs, nfsVersion).json()));
        } else if (iscsi != null) {
            body.iscsi(new Api.DatastoreChange.Iscsi(
                            DatastorePlace.iscsi(root, iscsi).json())
                    .leaseLun(leaseLun));
        }
        body.acceptOlder(Given.flag(acceptOlder));
        return given == 1;
    }
}
