package io.holdfast.lab;

import java.nio.file.Path;
import java.util.List;

/** Linux' NFS server in a small VM, on the storage network. Its disk is a file that the lab can read. */
final class NfsServer implements AutoCloseable {
    /** Where san-host.sh mounts it. */
    static final String MOUNTED = "/srv/vms";

    private static final String PACKAGES = "nfs-kernel-server nfs-common libevent-core-2.1-7 libwrap0";
    private static final String PORT = "nfs";
    private static final int ADDRESS = 3;

    private final Programs programs;
    private final Path disk;
    private final SmallVm vm;

    /** Begins to boot. */
    NfsServer(Lab lab) {
        programs = lab.programs();
        Path folder = programs.mountPoint();
        Shell.run("mount", "-t", "tmpfs", "tmpfs", folder.toString());
        disk = folder.resolve("nfs.img");
        // In clusters of 64 KiB, because the lab looks for the guest's count at such places.
        Shell.run("mkfs.ext4", "-q", "-O", "bigalloc", "-C", "65536", disk.toString(), "1G");
        lab.fabric().plugTap(PORT, Network.STORAGE);
        String card = Network.STORAGE.port(PORT) + "," + Network.STORAGE.mac(ADDRESS);
        vm = new SmallVm(programs, List.of("384", card, "if=virtio,format=raw,file=" + disk));
    }

    /** Downloads and unpacks the packages, once. The lab itself has no network for that. */
    static void fetchPackages(Programs programs) {
        SanHost.unpack(PACKAGES, packages(programs));
    }

    private static Path packages(Programs programs) {
        return programs.home().resolve(".tools/lab/nfs-packages");
    }

    /** Returns when it serves. */
    String start() {
        vm.run("""
                tar -C %s -c . | tar -C / -x --keep-directory-symlink
                modprobe -a virtio_net virtio_blk ext4 nfsd
                ip addr add %s/24 dev eth0
                ip link set eth0 up
                mkdir -p /export /var/lib/nfs/nfsdcld /var/lib/nfs/rpc_pipefs /run/rpc_pipefs
                touch /var/lib/nfs/etab /var/lib/nfs/rmtab
                mount /dev/vda /export
                mount -t nfsd nfsd /proc/fs/nfsd
                mount -t rpc_pipefs rpc_pipefs /var/lib/nfs/rpc_pipefs
                mount -t rpc_pipefs rpc_pipefs /run/rpc_pipefs
                exportfs -i -o rw,sync,no_root_squash,no_subtree_check,fsid=0 %s/24:/export
                nfsdcld
                rpc.mountd --no-nfs-version 3
                """.formatted(
                        Programs.quoted(List.of(packages(programs).toString())),
                        Network.STORAGE.address(ADDRESS),
                        Network.STORAGE.address(0)));
        serve();
        return "NFS 4.2, in a VM with Debian's kernel";
    }

    void serve() {
        vm.run("rpc.nfsd --no-nfs-version 3 4");
    }

    /** The service ends, and forgets its clients' state. */
    void stop() {
        vm.run("rpc.nfsd 0");
    }

    Path disk() {
        return disk;
    }

    @Override
    public void close() {
        vm.close();
    }
}
