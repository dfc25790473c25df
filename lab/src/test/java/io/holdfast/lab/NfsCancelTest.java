package io.holdfast.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.lab.kernels.HostSystem;
import io.holdfast.lab.kernels.NfsServer;
import io.holdfast.lab.kernels.SmallVm;
import io.holdfast.lab.pauses.NfsCluster;
import io.holdfast.lab.system.Programs;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What parking on NFS assumes of the kernel and of QEMU, on both Debian releases (docs/decisions/nfs.md). */
class NfsCancelTest {
    private static final String SERVER = """
        tar -C %s -c . | tar -C / -x --keep-directory-symlink
        modprobe -a nfsd nfsv3 sch_tbf
        mkdir -p /export /var/lib/nfs /run/rpcbind
        touch /var/lib/nfs/etab /var/lib/nfs/rmtab
        mount -t tmpfs tmpfs /export
        mount -t nfsd nfsd /proc/fs/nfsd
        grep -q ^_rpc: /etc/passwd || echo _rpc:x:990:65534::/run/rpcbind:/usr/sbin/nologin >>/etc/passwd
        rpcbind
        exportfs -i -o rw,sync,no_root_squash,no_subtree_check,fsid=1 127.0.0.1:/export
        rpc.mountd
        rpc.nfsd --no-nfs-version 4 1
        head -c 2M /dev/zero | tr '\\0' A >/export/disk
        ip link set lo mtu 1500
        mount.nfs 127.0.0.1:/export /mnt -o vers=3,proto=tcp,nolock,hard,timeo=50,retrans=1,rsize=4096,wsize=4096
        """;

    private static final String VERSION_4 = """
        umount /mnt
        modprobe nfsv4
        rpc.nfsd 0
        exportfs -i -o rw,sync,no_root_squash,no_subtree_check,fsid=0 127.0.0.1:/export
        rpc.nfsd --nfs-version 4 --nfs-version 4.2 --grace-time 10 1
        mount.nfs 127.0.0.1:/ /mnt -o vers=4.2,proto=tcp,hard,rsize=4096,wsize=4096
        """;

    /** One request of QEMU becomes 512 of NFS, on a link that needs minutes for them. It goes on when some are done. */
    private static final String HALF_DONE = """
        done_of() { awk -v op=$1: '$1 == op { print $2 }' /proc/self/mountstats; }
        exec 3<>/mnt/disk
        before=$(done_of %2$s)
        tc qdisc add dev lo root tbf rate 200kbit burst 10k limit 4m
        %1$s -f raw -t none -i native -c '%3$s 0 2M' /mnt/disk &
        until [ $(done_of %2$s) -gt $((before + 8)) ]; do sleep 0.2; done
        """;

    private static final String CANCEL = """
        umount -cif /mnt || true
        tc qdisc del dev lo root
        wait
        """;

    private static final String TOUCH = """
        touch -a - >&3 &
        until grep -q 'D (' /proc/$!/status && grep nfs_setattr /proc/$!/stack; do sleep 0.2; done
        cat /proc/$!/stack
        """;

    /** With a write of a killed process under way, and then with none and a server that is silent. */
    private static final String EMPTY_WRITE = """
        kill -9 $!
        until grep -q exit_aio /proc/$!/task/*/stack; do sleep 0.2; done
        [ "$(ls -l /proc/$!/task/*/fd | grep -c /mnt/disk)" -ge 2 ]
        perl -e 'syswrite STDOUT, ""' >&3 &
        until grep -q 'D (' /proc/$!/status && grep nfs_file_write /proc/$!/stack; do sleep 0.2; done
        cat /proc/$!/stack
        tc qdisc del dev lo root
        wait
        %s -f raw -t none -i native -c 'write 0 4k' /mnt/disk
        ip link set lo down
        perl -e 'defined syswrite STDOUT, "" or die $!' >&3
        ip link set lo up
        """;

    @ParameterizedTest
    @ValueSource(strings = {"bookworm", "trixie"})
    void aCancelledReadGivesZerosOnlyInTheOlderQemuAndBothQuestionsWaitForWrites(String release) {
        Programs programs = Programs.here();
        Instance.prepareGuest(programs);
        NfsCluster.prepare();
        HostSystem system = HostSystem.named(programs, release);
        String qemuIo = qemuIo(system);
        try (SmallVm vm = new SmallVm(programs, system.kernel(), List.of("512"))) {
            vm.run(SERVER.formatted(
                    Programs.quoted(List.of(NfsServer.packages(programs).toString()))));
            String read = vm.run(HALF_DONE.formatted(qemuIo, "READ", "read -P 65") + CANCEL);
            assertThat(read).contains("read 2097152/2097152 bytes");
            assertThat(read.contains("Pattern verification failed")).as(read).isEqualTo(release.equals("bookworm"));
            assertThat(vm.run(HALF_DONE.formatted(qemuIo, "WRITE", "write -P 66") + TOUCH + CANCEL))
                    .contains("inode_dio_wait");
            String emptyWrite = HALF_DONE.formatted(qemuIo, "WRITE", "write -P 67") + EMPTY_WRITE.formatted(qemuIo);
            assertThat(vm.run(emptyWrite)).contains("inode_dio_wait");
            vm.run(VERSION_4);
            assertThat(vm.run(emptyWrite)).contains("inode_dio_wait");
        }
    }

    /** That of another release runs with its own libraries. */
    private static String qemuIo(HostSystem system) {
        if (!system.foreign()) {
            return "qemu-io";
        }
        List<String> layers = List.of(system.layers().split(":", -1));
        String libraries = "/usr/lib/x86_64-linux-gnu";
        return Programs.quoted(List.of(
                layers.getLast() + libraries + "/ld-linux-x86-64.so.2",
                "--library-path",
                String.join(libraries + ":", layers) + libraries,
                layers.getFirst() + "/usr/bin/qemu-io"));
    }
}
