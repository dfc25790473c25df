package io.holdfast.agent.volume;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.stub.ClientCallStreamObserver;
import io.holdfast.agent.storage.DiskTools;
import io.holdfast.agent.transfer.VolumeCopy;
import io.holdfast.protocol.agent.Carried;
import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.CommandResult;
import io.holdfast.protocol.agent.CopyVolume;
import io.holdfast.protocol.agent.CreateVolume;
import io.holdfast.protocol.agent.Datastore;
import io.holdfast.protocol.agent.DeleteVolume;
import io.holdfast.protocol.agent.DiskFormat;
import io.holdfast.protocol.agent.MakeSeed;
import io.holdfast.protocol.agent.Outcome;
import io.holdfast.protocol.agent.SharedPath;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

public class VolumeFilesTest {
    @TempDir
    Path folder;

    @BeforeEach
    void layOut() throws IOException {
        LaidOut.at(folder, "store");
    }

    private Datastore datastore() {
        return Datastore.newBuilder()
                .setDatastoreId("store")
                .setSharedPath(SharedPath.newBuilder().setPath(folder.toString()))
                .build();
    }

    private VolumeFiles volumes() {
        return new VolumeFiles(new DiskInspection("host1"), () -> List.of(datastore()));
    }

    private CommandResult create(String file) {
        return volumes()
                .create(Command.newBuilder()
                        .setOperationId("op")
                        .setCreateVolume(CreateVolume.newBuilder()
                                .setDatastore(datastore())
                                .setFile(file)
                                .setSizeBytes(1 << 20)
                                .setFormat(DiskFormat.DISK_QCOW2))
                        .build());
    }

    private CommandResult delete(String file) {
        return volumes()
                .delete(Command.newBuilder()
                        .setOperationId("op")
                        .setDeleteVolume(DeleteVolume.newBuilder()
                                .setDatastore(datastore())
                                .setFile(file))
                        .build());
    }

    private List<String> files() throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(file -> String.valueOf(file.getFileName()))
                    .filter(name -> !name.equals(".holdfast-leases"))
                    .toList();
        }
    }

    @Test
    void volumeIsMadeWholeAndRemovedWithWhatBrokeOff() throws IOException {
        CommandResult made = create("a.qcow2");
        assertThat(made.getOutcome()).as(made.getMessage()).isEqualTo(Outcome.DONE);
        assertThat(made.getDiskContent().getFormat()).isEqualTo("qcow2");
        assertThat(made.getDiskContent().getSizeBytes()).isEqualTo(1 << 20);
        assertThat(create("a.qcow2").getOutcome())
                .as("asked again, since the answer was lost")
                .isEqualTo(Outcome.DONE);
        assertThat(files()).containsExactly("a.qcow2");
        Files.writeString(folder.resolve(".holdfast-new-a.qcow2-earlier"), "half");
        assertThat(delete("a.qcow2").getOutcome()).isEqualTo(Outcome.DONE);
        assertThat(delete("a.qcow2").getOutcome()).isEqualTo(Outcome.DONE);
        assertThat(files()).isEmpty();
    }

    @Test
    void finishedUploadOutlastsAPauseOfItsStorage() throws IOException, InterruptedException {
        // While this lease is held, every other process waits in its open().
        String pause = """
                $SIG{IO} = 'IGNORE'; $| = 1;
                open F, '+<', shift or die; fcntl F, 1024, 1 or die; print "held\\n"; sleep 12""";
        try (VolumeFiles.Draft draft = volumes().draft(datastore(), "late", "op", true)) {
            Path upload = Files.write(draft.path(), new byte[1 << 20]);
            Process holder = new ProcessBuilder("perl", "-e", pause, upload.toString()).start();
            assertThat(holder.inputReader().readLine()).isEqualTo("held");

            assertThat(draft.finish("op").getDiskContent().getSizeBytes()).isEqualTo(1 << 20);
        }
        assertThat(files()).containsExactly("late");
    }

    @Test
    void seedIsADiskThatCloudInitReads() throws IOException, InterruptedException {
        MakeSeed.Builder seed = MakeSeed.newBuilder()
                .setDatastore(datastore())
                .setFile("seed")
                .putContents("user-data", "#cloud-config\n{}\n")
                .putContents("meta-data", "{\"instance-id\": \"1\"}");
        CommandResult made = volumes()
                .create(Command.newBuilder()
                        .setOperationId("op")
                        .setMakeSeed(seed)
                        .build());
        assertThat(made.getOutcome()).as(made.getMessage()).isEqualTo(Outcome.DONE);
        String image = folder.resolve("seed").toString();
        assertThat(Files.getPosixFilePermissions(Path.of(image))).doesNotContain(PosixFilePermission.OTHERS_READ);
        assertThat(DiskTools.run(List.of("mdir", "-i", image, "-b", "::"))).contains("user-data", "meta-data");
        assertThat(DiskTools.run(List.of("mtype", "-i", image, "::user-data"))).isEqualTo("#cloud-config\n{}");
        assertThat(DiskTools.run(List.of("mlabel", "-i", image, "-s", "::"))).containsIgnoringCase("cidata");
        Command foreign = Command.newBuilder()
                .setMakeSeed(seed.setFile("other").putContents("../passwd", ""))
                .build();
        assertThat(volumes().create(foreign).getOutcome()).isEqualTo(Outcome.FAILED);
        assertThat(files()).containsExactly("seed");
    }

    @Test
    void answerFileForWindowsLiesInTheRootOfAnIso(@TempDir Path read) throws IOException, InterruptedException {
        Command command = Command.newBuilder()
                .setOperationId("op")
                .setMakeSeed(MakeSeed.newBuilder()
                        .setDatastore(datastore())
                        .setFile("answers.iso")
                        .putContents("Autounattend.xml", "<unattend>密码</unattend>"))
                .build();
        CommandResult made = volumes().create(command);
        assertThat(made.getOutcome()).as(made.getMessage()).isEqualTo(Outcome.DONE);
        Path image = folder.resolve("answers.iso");
        assertThat(Files.getPosixFilePermissions(image)).doesNotContain(PosixFilePermission.OTHERS_READ);
        // Windows reads the names of Joliet, not those of Rock Ridge.
        for (String name : List.of("Autounattend.xml", "unattend.xml")) {
            String extract =
                    "osirrox -read_fs norock -indev " + image + " -extract /" + name + " " + read.resolve(name);
            DiskTools.run(List.of(extract.split(" ")));
            assertThat(Files.readString(read.resolve(name))).isEqualTo("<unattend>密码</unattend>");
        }
        assertThat(volumes().create(command).getOutcome()).as("repeated").isEqualTo(Outcome.DONE);
        assertThat(files()).containsExactly("answers.iso");
    }

    private CommandResult copy(String source, long size, boolean givenUp) {
        List<CommandResult> answers = new ArrayList<>();
        VolumeCopy copy = new VolumeCopy(
                Command.newBuilder()
                        .setOperationId("op")
                        .setCopyVolume(CopyVolume.newBuilder()
                                .setDatastore(datastore())
                                .setFile("copy.qcow2")
                                .setSourceDatastore(datastore())
                                .setSourceVolume(source)
                                .setSourceFormat(DiskFormat.DISK_QCOW2)
                                .setSizeBytes(size)
                                .setVariablesOf("vm-1")
                                .setVariablesTo("vm-2"))
                        .build(),
                volumes(),
                answers::add);
        copy.beforeStart(new SilentCall());
        copy.greet();
        if (givenUp) {
            copy.onCompleted();
        }
        copy.run();
        return answers.getFirst();
    }

    @Test
    void aRawCopyHasTheSameBytes() throws IOException {
        byte[] content = new byte[3 * 2048];
        Arrays.fill(content, 2048, 4096, (byte) 7);
        Files.write(folder.resolve("a.iso"), content);
        List<CommandResult> answers = new ArrayList<>();
        CopyVolume.Builder asked = CopyVolume.newBuilder()
                .setDatastore(datastore())
                .setFile("b.iso")
                .setSourceDatastore(datastore())
                .setSourceVolume("a.iso")
                .setSourceFormat(DiskFormat.DISK_RAW)
                .setSizeBytes(content.length)
                .setRaw(true);
        VolumeCopy copy = new VolumeCopy(
                Command.newBuilder().setOperationId("op").setCopyVolume(asked).build(), volumes(), answers::add);
        copy.beforeStart(new SilentCall());
        copy.greet();
        copy.run();

        assertThat(answers.getFirst().getDiskContent().getFormat())
                .as(answers.getFirst().getMessage())
                .isEqualTo("raw");
        assertThat(folder.resolve("b.iso")).hasBinaryContent(content);
    }

    @Test
    void copyIsWholeAndAsLargeAsAskedOrNothingIsLeft() throws IOException, InterruptedException {
        create("a.qcow2");
        String source = folder.resolve("a.qcow2").toString();
        DiskTools.run(List.of("qemu-io", "-f", "qcow2", "-c", "write -P 7 4096 4096", source));
        assertThat(copy("a.qcow2", 1 << 21, true).getMessage()).contains("given up");
        assertThat(copy("a.qcow2", 1 << 19, false).getOutcome())
                .as("smaller than what it is made of")
                .isEqualTo(Outcome.FAILED);
        assertThat(copy("../a.qcow2", 1 << 21, false).getOutcome()).isEqualTo(Outcome.FAILED);
        assertThat(files()).containsExactly("a.qcow2");
        Files.writeString(folder.resolve(".holdfast-uefi-vm-1"), "boot entries");
        Path half = Files.writeString(folder.resolve(".holdfast-new-copy.qcow2-earlier"), "of a host that died");
        CommandResult made = copy("a.qcow2", 1 << 21, false);
        assertThat(half).doesNotExist();
        assertThat(folder.resolve(".holdfast-uefi-vm-2")).hasContent("boot entries");
        assertThat(made.getOutcome()).as(made.getMessage()).isEqualTo(Outcome.DONE);
        assertThat(made.getDiskContent().getSizeBytes()).isEqualTo(1 << 21);
        assertThat(copy("a.qcow2", 1 << 21, false).getOutcome())
                .as("asked again, since the answer was lost")
                .isEqualTo(Outcome.DONE);
        String file = folder.resolve("copy.qcow2").toString();
        assertThat(DiskTools.run(List.of("qemu-io", "-f", "qcow2", "-c", "read -P 7 4096 4096", file)))
                .doesNotContain("failed");
        DiskTools.run(List.of("qemu-img", "rebase", "-u", "-f", "qcow2", "-F", "raw", "-b", "/etc/shadow", source));
        Files.delete(folder.resolve("copy.qcow2"));
        assertThat(copy("a.qcow2", 1 << 21, false).getMessage()).contains("needs another file");
    }

    /** A call that nobody listens to. */
    public static class SilentCall extends ClientCallStreamObserver<Carried> {
        @Override
        public void cancel(@Nullable String message, @Nullable Throwable cause) {}

        @Override
        public boolean isReady() {
            return true;
        }

        @Override
        public void setOnReadyHandler(Runnable handler) {}

        @Override
        public void request(int count) {}

        @Override
        public void setMessageCompression(boolean enable) {}

        @Override
        public void disableAutoInboundFlowControl() {}

        @Override
        public void onNext(Carried value) {}

        @Override
        public void onError(Throwable failure) {}

        @Override
        public void onCompleted() {}
    }

    @Test
    void nothingIsOverwrittenAndNoOtherFileIsTouched() throws IOException {
        Files.writeString(folder.resolve("mine"), "precious");
        for (String name : List.of("mine", ".holdfast-leases", "../mine", "sub/mine", "")) {
            assertThat(create(name).getOutcome()).as(name).isEqualTo(Outcome.FAILED);
        }
        for (String name : List.of(".holdfast-leases", "../mine", ".holdfast-uefi-/../mine", "")) {
            assertThat(delete(name).getOutcome()).as(name).isEqualTo(Outcome.REFUSED);
        }
        assertThat(folder.resolve("mine")).hasContent("precious");
        assertThat(files()).containsExactly("mine");
        assertThat(folder.resolve(".holdfast-leases")).hasSize(4096);
    }

    @Test
    void bareMountPointGetsNoVolumeAndConfirmsNoDeletion() throws IOException {
        Files.delete(folder.resolve(".holdfast-leases"));
        assertThat(create("a.qcow2").getMessage()).contains("mount the shared storage");
        assertThat(copy("a.qcow2", 1 << 21, false).getMessage()).contains("mount the shared storage");
        assertThat(delete("a.qcow2").getOutcome()).isEqualTo(Outcome.REFUSED);
        LaidOut.at(folder, "another");
        assertThat(create("a.qcow2").getMessage()).contains("mount the shared storage");
        assertThat(files()).isEmpty();
    }

    @Test
    void volumeGetsNoNameAfterTheLeaseIsLost() throws IOException {
        AtomicBoolean held = new AtomicBoolean(true);
        VolumeFiles volumes = new VolumeFiles(
                new DiskInspection("host1"), () -> List.of(datastore()), new LeaseGate(_ -> held.get(), Duration.ZERO));
        assertThatThrownBy(() -> volumes.fill(datastore(), "a.qcow2", 1 << 20, "op", (_, _) -> held.set(false)))
                .hasMessageContaining("holds no lease");
        assertThat(files()).isEmpty();
    }
}
