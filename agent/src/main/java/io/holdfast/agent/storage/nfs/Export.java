package io.holdfast.agent.storage.nfs;

import io.holdfast.agent.system.LibC;
import io.holdfast.agent.system.Mount;
import io.holdfast.agent.system.WaitingPackets;
import io.holdfast.protocol.agent.Datastore;
import io.holdfast.protocol.agent.SharedPath;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The mount of a datastore on NFS 3. No method waits for its server. */
public record Export(String point, InetSocketAddress server) {
    private static final int EBUSY = 16;
    private static final int NFS_PORT = 2049;

    /** Whether this datastore is a directory, which may lie on NFS. */
    public static boolean mayBe(Datastore datastore) {
        return datastore.hasSharedPath();
    }

    /** Whether this process can cancel requests and reset connections on this kernel. */
    public static boolean cancellable() {
        try {
            LibC.unmountByForce("/proc/self/fd");
            return false;
        } catch (LibC.NativeException e) {
            // Only a process with the privilege is told that this is no mount.
            return e.errno() == LibC.EINVAL && KernelConnections.possible();
        }
    }

    /**
     * The exports of those of these datastores that are shared paths, and mounted.
     *
     * @throws IOException also when one does not lie on NFS 3
     */
    public static List<Export> of(List<Datastore> datastores) throws IOException {
        return datastores.stream().anyMatch(Datastore::hasSharedPath)
                ? of(datastores, Mount.table("mountinfo"))
                : List.of();
    }

    static List<Export> of(List<Datastore> datastores, String mountinfo) throws IOException {
        List<Export> exports = new ArrayList<>();
        for (Datastore datastore : datastores) {
            SharedPath shared = datastore.getSharedPath();
            if (datastore.hasSharedPath()) {
                // To follow a link could mean to ask the server.
                Optional<Mount> mount = shared.hasNfs()
                        ? Mount.at(mountinfo, Path.of(shared.getPath()))
                        : Mount.in(mountinfo, shared.getPath());
                if (mount.isPresent()) {
                    exports.add(new Export(mount.get().point(), serverOf(mount.get())));
                }
            }
        }
        return exports;
    }

    private static InetSocketAddress serverOf(Mount mount) throws IOException {
        if (!mount.type().equals("nfs")
                || !mount.options().contains("vers=3")
                || mount.servers().isEmpty()
                || mount.values("proto").stream().noneMatch(protocol -> protocol.startsWith("tcp"))) {
            throw new IOException(mount.point() + " is not mounted with NFS 3 over TCP");
        }
        int port = mount.values("port").stream()
                .map(Integer::parseInt)
                .filter(given -> given != 0)
                .findFirst()
                .orElse(NFS_PORT);
        return new InetSocketAddress(
                InetAddress.ofLiteral(mount.servers().getFirst().replaceFirst("%.*", "")), port);
    }

    /** Fails every request of the mount that is under way. None of them is sent anew. The mount stays. */
    public void cancel() throws IOException {
        int keepsItBusy = LibC.open(point, LibC.O_PATH);
        try {
            LibC.unmountByForce(point);
        } catch (LibC.NativeException e) {
            if (e.errno() != EBUSY) {
                throw e;
            }
        } finally {
            LibC.close(keepsItBusy);
        }
    }

    /** Discards what was sent to the server and has not arrived. The kernel repeats the requests that still live. */
    public void disconnect() throws IOException {
        if (KernelConnections.reset(server)) {
            WaitingPackets.drop();
        }
    }
}
