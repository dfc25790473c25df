package io.holdfast.agent.storage.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.agent.storage.QemuUser;
import io.holdfast.agent.storage.drivers.Drivers;
import io.holdfast.agent.system.Mount;
import io.holdfast.protocol.agent.Datastore;
import io.holdfast.protocol.agent.Disk;
import io.holdfast.protocol.agent.DiskFormat;
import io.holdfast.protocol.agent.NfsMount;
import io.holdfast.protocol.agent.SharedPath;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The options and statistics have the form that Linux 6.1 prints. */
class NfsChecksTest {
    private static final QemuUser QEMU = new QemuUser(64055, 64055);

    private static Mount mount(String type, String options) {
        return new Mount("/srv/vm disks", type, List.of(options.split(",", -1)));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ' ',
            value = {
                "nfs vers=3,hard,nolock,local_lock=all SAFE",
                "nfs vers=3,hard,local_lock=posix SAFE",
                "nfs vers=3,hard,local_lock=flock LASTING_LOCKS",
                "nfs vers=3,hard,local_lock=none LASTING_LOCKS",
                "nfs vers=3,soft,nolock,local_lock=all SOFT",
                "nfs4 vers=4.2,softerr,softreval,local_lock=none SOFT",
                "nfs4 vers=4.2,hard,softreval,local_lock=none SAFE"
            })
    void anUnsafeMountIsNamedAndRefused(String type, String options, NfsMount.Flaw flaw) throws IOException {
        Mount mount = mount(type, options);
        assertThat(NfsChecks.describe(mount, "").orElseThrow().getFlaw()).isEqualTo(flaw);
        if (flaw == NfsMount.Flaw.SAFE) {
            NfsChecks.requireSafe(mount);
        } else {
            assertThatThrownBy(() -> NfsChecks.requireSafe(mount))
                    .hasMessageEndingWith(flaw == NfsMount.Flaw.SOFT ? "option hard" : "option nolock");
        }
    }

    @Test
    void aDeadHostsLocksLastForTheLeaseOfItsOwnServer() {
        String statistics = """
                device a:/ mounted on /srv/other with fstype nfs4 statvers=1.1
                \tnfsv4:\tbm0=0xfdffbfff,sessions,pnfs=not configured,lease_time=120,lease_expired=0
                device b:/ mounted on /srv/vm\\040disks with fstype nfs4 statvers=1.1
                \topts:\trw,vers=4.1
                \tnfsv4:\tbm0=0xfdffbfff,sessions,pnfs=not configured,lease_time=30,lease_expired=0
                """;
        assertThat(NfsChecks.describe(mount("nfs4", "vers=4.1,hard"), statistics))
                .contains(NfsMount.newBuilder()
                        .setVersion("4.1")
                        .setLockMillis(30_000)
                        .build());
        assertThat(NfsChecks.describe(mount("ext4", "rw"), statistics)).isEmpty();
    }

    @Test
    void onlyVersion4SwitchesTheRecoveryOfLocksOnAndAFailureIsTold(@TempDir Path folder) throws IOException {
        Path parameter = folder.resolve("recover_lost_locks");
        Mount four = mount("nfs4", "vers=4.1,hard");
        assertThat(NfsChecks.prepare(four, parameter).orElseThrow().getRecoversLocks())
                .isFalse();

        Files.writeString(parameter, "N\n");
        NfsChecks.prepare(mount("nfs", "vers=3,hard,nolock"), parameter);
        assertThat(parameter).hasContent("N");
        assertThat(NfsChecks.prepare(four, parameter).orElseThrow().getRecoversLocks())
                .isTrue();
        assertThat(parameter).hasContent("Y");
    }

    @Test
    void aDirectoryThatQemuCannotEnterIsRefusedAndKeepsNoFile(@TempDir Path folder) throws IOException {
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwx------"));
        assertThatThrownBy(() -> NfsChecks.requireUsable(folder, "nas:/vms", QEMU))
                .hasMessageContaining("chmod o+x");
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwx-----x"));
        NfsChecks.requireUsable(folder, "nas:/vms", QEMU);
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void theAgentGivesAGuestsDiskToQemuAndLibvirtLeavesItsOwnerAlone(@TempDir Path folder) throws IOException {
        Datastore store = Datastore.newBuilder()
                .setSharedPath(SharedPath.newBuilder().setPath(folder.toString()))
                .build();
        Disk disk = Disk.newBuilder().setVolume("disk").build();
        Disk firmware = Disk.newBuilder()
                .setVolume("tpm")
                .setFormat(DiskFormat.DISK_FIRMWARE)
                .build();
        QemuUser stranger = new QemuUser(4711, 4711);
        stranger.own(Files.createFile(folder.resolve("disk")));
        stranger.own(Files.createFile(folder.resolve("tpm")));

        new Drivers().open(List.of(disk, firmware), Map.of("", store));
        assertThat(QemuUser.ownerOf(folder.resolve("disk"))).isEqualTo(QemuUser.ofThisHost());
        assertThat(QemuUser.ownerOf(folder.resolve("tpm"))).isEqualTo(stranger);
        assertThat(Drivers.of(store).diskSource(disk, List.of(store), "").xml().toString())
                .contains("<seclabel model='dac' relabel='no'/>");
    }

    /** Such a setting gives the unit a table of mounts of its own, and the others would not see what it mounts. */
    @Test
    void agentAndKeeperShareTheHostsMounts() throws IOException {
        for (String unit : List.of("agentd", "keeper")) {
            assertThat(Files.readString(Path.of("../packaging/distribution/holdfast-" + unit + ".service")))
                    .doesNotContainPattern(
                            "(?m)^(Private(Tmp|Devices|Mounts|Users)|Protect(System|Home|Kernel|Control|Proc)"
                                    + "|ProcSubset|\\w+Paths=|TemporaryFileSystem|MountFlags|DynamicUser)");
        }
    }
}
