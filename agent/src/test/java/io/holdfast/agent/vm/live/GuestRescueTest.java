package io.holdfast.agent.vm.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import io.holdfast.protocol.agent.CommandResult;
import io.holdfast.protocol.agent.GuestFilePart;
import io.holdfast.protocol.agent.GuestPassword;
import io.holdfast.protocol.agent.GuestProgram;
import io.holdfast.protocol.agent.Outcome;
import io.holdfast.protocol.agent.RescueAnswer;
import io.holdfast.protocol.agent.RescueGuest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** With the real guest agent. */
class GuestRescueTest extends GuestAgentRig {

    private RescueAnswer shell(String script, String input) {
        return run(GuestProgram.newBuilder()
                .addAllCommand(List.of("sh", "-c", script))
                .setInput(ByteString.copyFromUtf8(input)));
    }

    @Test
    void aProgramGetsItsInputAndTellsItsOutputAndItsEnd() {
        RescueAnswer ended = shell("cat; echo '\"数据\" <&>' >&2; exit 3", "in");
        assertThat(ended.getData().toStringUtf8()).isEqualTo("in");
        assertThat(ended.getErrors().toStringUtf8()).isEqualTo("\"数据\" <&>\n");
        assertThat(ended.getExitCode()).isEqualTo(3);
        assertThat(shell("cat; kill -9 $$", "").getExitCode()).isEqualTo(137);
        assertThat(shell("head -c 600000 /dev/zero", "").getTruncated()).isTrue();
        RescueAnswer absent = run(GuestProgram.newBuilder().addCommand("/absent"));
        assertThat(absent.getExitCode()).isEqualTo(127);
        assertThat(absent.getErrors().toStringUtf8()).contains("/absent");
    }

    @Test
    void aFloodOfOutputIsCutInTheGuestAndItsProgramRunsToItsEnd() {
        RescueAnswer ended = shell("yes | head -c 12000000; yes no | head -c 12000000 >&2; exit 5", "");

        assertThat(ended.getExitCode()).isEqualTo(5);
        assertThat(ended.getTruncated()).isTrue();
        assertThat(ended.getData().toStringUtf8()).hasSize(512 << 10).startsWith("y\ny\n");
        assertThat(ended.getErrors().toStringUtf8()).hasSize(512 << 10).startsWith("no\nno\n");
    }

    @Test
    void aGuestWithoutAShellRunsItsProgramDirectly() {
        shell("mount --bind /dev/null /bin/sh", "");

        assertThat(run(GuestProgram.newBuilder().addAllCommand(List.of("echo", "plain")))
                        .getData()
                        .toStringUtf8())
                .isEqualTo("plain\n");
        assertThat(ask(RescueGuest.newBuilder()
                                .setStart(GuestProgram.newBuilder().addCommand("/absent")))
                        .getMessage())
                .contains("No such file")
                .doesNotContain("internal error");
        long flood = done(RescueGuest.newBuilder()
                        .setStart(GuestProgram.newBuilder().addAllCommand(List.of("head", "-c5000000", "/dev/zero"))))
                .getProcess();
        assertThat(await().atMost(Duration.ofSeconds(30))
                        .until(
                                () -> ask(RescueGuest.newBuilder().setProcess(flood)),
                                result -> result.getOutcome() != Outcome.DONE)
                        .getMessage())
                .contains("output into a file");
    }

    @Test
    void aFileArrivesWholeAndANewOneIsPrivate() throws IOException {
        byte[] bytes = new byte[600_000];
        new Random(1).nextBytes(bytes);
        ByteString content = ByteString.copyFrom(bytes);
        Path file = folder.resolve("a $b");
        GuestFilePart.Builder part = GuestFilePart.newBuilder().setPath(file.toString());
        done(RescueGuest.newBuilder().setWrite(part.clone().setMore(true).setData(content.substring(0, 100))));
        assertThat(file).as("before the last part").doesNotExist();
        done(RescueGuest.newBuilder().setWrite(part.clone().setOffset(100).setData(content.substring(100))));
        assertThat(file).hasBinaryContent(bytes);
        assertThat(folder).isDirectoryNotContaining("glob:**.holdfast-part");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");

        ByteString first = done(RescueGuest.newBuilder().setRead(part)).getData();
        ByteString rest = done(RescueGuest.newBuilder().setRead(part.clone().setOffset(first.size())))
                .getData();
        assertThat(first.concat(rest).toByteArray()).isEqualTo(bytes);
        done(RescueGuest.newBuilder().setWrite(part));
        assertThat(file).isEmptyFile();

        Path directory = Files.createDirectory(folder.resolve("directory"));
        part.setPath(directory.toString());
        assertThat(ask(RescueGuest.newBuilder().setWrite(part.clone().setMore(true)))
                        .getMessage())
                .contains("is a folder");
        assertThat(folder.resolve("directory.holdfast-part")).doesNotExist();

        part.setPath("/dev/full").setData(ByteString.copyFromUtf8("x"));
        assertThat(ask(RescueGuest.newBuilder().setWrite(part)).getOutcome()).isEqualTo(Outcome.FAILED);
    }

    @Test
    void aFullDiskLeavesTheFormerFileAsItWas() {
        String prepare = "mount -t tmpfs -o size=64k none /boot && echo former >/boot/file";
        assertThat(shell(prepare, "").getExitCode()).isZero();
        GuestFilePart.Builder part = GuestFilePart.newBuilder().setPath("/boot/file");

        ask(RescueGuest.newBuilder().setWrite(part.setData(ByteString.copyFrom(new byte[100_000]))));
        assertThat(shell("cat /boot/*", "").getData().toStringUtf8()).isEqualTo("former\n");

        // The disk holds the new file once, but not twice.
        part.setData(ByteString.copyFromUtf8("x".repeat(20_000)));
        done(RescueGuest.newBuilder().setWrite(part.clone().setMore(true)));
        done(RescueGuest.newBuilder().setWrite(part.setOffset(20_000)));
        assertThat(shell("cat /boot/*", "").getData().toStringUtf8()).isEqualTo("x".repeat(40_000));
    }

    @Test
    void aReplacedFileKeepsItsOwnerItsModeAndTheLinkToIt() {
        shell("cd /boot && mkdir real && echo former >real/file && chown 7 real/file && chmod 640 real/file", "");
        shell("ln -s real/file /boot/link", "");

        done(RescueGuest.newBuilder()
                .setWrite(GuestFilePart.newBuilder().setPath("/boot/link").setData(ByteString.copyFromUtf8("new"))));

        assertThat(shell("cd /boot && stat -c '%u %a' real/file && cat real/* && readlink *", "")
                        .getData()
                        .toStringUtf8())
                .isEqualTo("7 640\nnewreal/file\n");
    }

    @Test
    void aPasswordIsSetAndNoFailureRepeatsIt() throws IOException {
        GuestPassword.Builder password =
                GuestPassword.newBuilder().setUser("rescued").setPassword("correct horse");
        done(RescueGuest.newBuilder().setPassword(password));
        assertThat(Files.readString(folder.resolve("etc/shadow"))).startsWith("rescued:$");
        CommandResult failed = ask(RescueGuest.newBuilder().setPassword(password.setUser("absent")));
        assertThat(failed.getOutcome()).isEqualTo(Outcome.FAILED);
        assertThat(failed.getMessage() + Files.readString(folder.resolve("log")))
                .doesNotContain("horse");
    }
}
