package io.holdfast.agent.transfer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.holdfast.agent.storage.DiskTools;
import io.holdfast.agent.system.QemuProcesses;
import io.holdfast.agent.volume.DiskInspection;
import io.holdfast.agent.volume.LaidOut;
import io.holdfast.agent.volume.VolumeFiles;
import io.holdfast.agent.volume.VolumeFilesTest;
import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.CommandResult;
import io.holdfast.protocol.agent.ConvertGuest;
import io.holdfast.protocol.agent.CopyVolume;
import io.holdfast.protocol.agent.Datastore;
import io.holdfast.protocol.agent.Outcome;
import io.holdfast.protocol.agent.SharedPath;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A script stands in for virt-v2v, which needs minutes under emulation. {@code lab run import} runs the real one. */
class GuestConversionTest {
    private static final String CONVERTS = """
            qemu-img convert -f qcow2 -O raw source0 guest-sda
            echo "<target dev='vda' bus='virtio'/><model type='e1000'/>" >guest.xml
            """;

    @TempDir
    Path folder;

    private final CompletableFuture<CommandResult> answer = new CompletableFuture<>();

    /** Everybody may read all of it, as far as the modes say. */
    @BeforeEach
    void makeDisk() throws IOException {
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
        LaidOut.at(Files.createDirectories(store()), "store");
        Files.writeString(store().resolve("old"), "o".repeat(1 << 20));
    }

    private Path store() {
        return folder.resolve("store");
    }

    private Path scratch() {
        return folder.resolve("scratch");
    }

    private GuestConversion conversion(String script, long spareBytes) throws IOException {
        Path programs = Files.createDirectories(folder.resolve("bin"));
        Files.createSymbolicLink(programs.resolve("nbdkit"), Path.of("/usr/bin/true"));
        Files.createSymbolicLink(programs.resolve("nbdcopy"), Path.of("/usr/bin/true"));
        Files.setPosixFilePermissions(
                Files.writeString(programs.resolve("virt-v2v"), "#!/bin/bash\ncd $TMPDIR\n" + script),
                PosixFilePermissions.fromString("rwxr-xr-x"));
        Datastore datastore = Datastore.newBuilder()
                .setDatastoreId("store")
                .setSharedPath(SharedPath.newBuilder().setPath(store().toString()))
                .build();
        Command command = Command.newBuilder()
                .setOperationId("op")
                .setConvertGuest(ConvertGuest.newBuilder()
                        .addDisks(CopyVolume.newBuilder()
                                .setSourceDatastore(datastore)
                                .setSourceVolume("old")
                                .setDatastore(datastore)
                                .setFile("new")
                                .setSizeBytes(1 << 20)))
                .build();
        GuestConversion conversion = new GuestConversion(
                command,
                new VolumeFiles(new DiskInspection("host1"), () -> List.of(datastore)),
                new VirtV2v(programs, scratch(), spareBytes, false, Runnable::run),
                answer::complete);
        conversion.beforeStart(new VolumeFilesTest.SilentCall());
        return conversion;
    }

    private CommandResult run(String script) throws IOException {
        conversion(script, 0).run();
        assertThat(scratch()).isEmptyDirectory();
        return answer.join();
    }

    @Test
    void theNewVolumeHoldsWhatWasConvertedAndTheOldOneStays() throws Exception {
        CommandResult result = run(CONVERTS + "printf n | dd of=guest-sda conv=notrunc");
        assertThat(result.getOutcome()).as(result.getMessage()).isEqualTo(Outcome.DONE);
        assertThat(result.getConverted().getVirtioDisks()).isTrue();
        assertThat(result.getConverted().getVirtioCards()).isFalse();
        Path raw = folder.resolve("raw");
        DiskTools.run(List.of("qemu-img", "convert", "-f", "qcow2", store() + "/new", raw.toString()));
        assertThat(Files.readString(raw)).startsWith("nooo").hasSize(1 << 20);
        assertThat(Files.readString(store().resolve("old"))).startsWith("oooo");
    }

    @Test
    void aGuestThatHasTakenVirtV2vOverReachesNeitherOtherDisksNorTheNetwork() throws IOException {
        String message = run("""
                echo "virt-v2v: error: $(printf '\\033')"
                exec 3<%1$s/old
                exec 3>/tmp/holdfast-escaped
                exec 3<>/dev/udp/127.0.0.1/9
                exit 1""".formatted(store())).getMessage();
        assertThat(message)
                .contains("old: Permission denied", "escaped: Permission denied", "socket: Operation not permitted")
                .doesNotContain("\033");
        assertThat(store().resolve("new")).doesNotExist();
    }

    @Test
    void whatWindowsNeedsIsMissedBeforeAnyDiskIsCopied() throws IOException {
        conversion(CONVERTS, 0);
        VirtV2v tool = new VirtV2v(folder.resolve("bin"), scratch(), 0, false, Runnable::run);
        tool.check(false);
        assertThatThrownBy(() -> tool.check(true)).hasMessageContaining("rhsrvany.exe");

        Files.createFile(
                Files.createDirectories(folder.resolve("share/virt-tools")).resolve("rhsrvany.exe"));
        tool.check(true);
    }

    @Test
    void aLinkToAFileOfTheHostIsNoConvertedDisk() throws IOException {
        CommandResult result = run(CONVERTS + "ln -sf " + store() + "/old guest-sda");
        assertThat(result.getMessage()).contains("no file that virt-v2v has written");
        assertThat(store().resolve("new")).doesNotExist();
    }

    @Test
    void aConversionThatIsGivenUpLeavesNoProcessAndNoFile() throws IOException {
        GuestConversion conversion = conversion("setsid sleep 600 & echo $! >child.new; mv child.new child; wait", 0);
        Thread.ofPlatform().start(conversion);
        Path child = await().atMost(Duration.ofSeconds(90))
                .ignoreExceptions()
                .until(() -> scratch().resolve(scratch().toFile().list()[0] + "/work/child"), Files::exists);
        int pid = Integer.parseInt(Files.readString(child).strip());
        conversion.onCompleted();
        assertThat(answer.join().getMessage()).contains("given up");
        assertThat(QemuProcesses.startTicks(pid)).isEmpty();
        assertThat(scratch()).isEmptyDirectory();
    }

    @Test
    void theHostsOwnDiskIsNotFilled() throws IOException {
        conversion(CONVERTS, Long.MAX_VALUE).run();
        assertThat(answer.join().getMessage()).contains("nearly full");
    }
}
