package io.holdfast.agent.vm.live;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.holdfast.protocol.agent.GuestFilePart;
import io.holdfast.protocol.agent.GuestProgram;
import io.holdfast.protocol.agent.Outcome;
import io.holdfast.protocol.agent.RescueAnswer;
import io.holdfast.protocol.agent.RescueGuest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * With the real guest agent and the real PowerShell, both for Linux. The guest has no /bin/sh, its drive C: is a small
 * file system, and a file's mode stands for its access list.
 */
class WindowsRescueTest extends GuestAgentRig {
    private static final Path PWSH = Path.of("../.tools/powershell/bin/pwsh").toAbsolutePath();
    private static final String POWERSHELL = """
            #!/bin/bash
            export HOME=$PWD POWERSHELL_TELEMETRY_OPTOUT=1 POWERSHELL_UPDATECHECK=Off
            begin='$null = New-PSDrive C FileSystem (Join-Path $PWD drive)
            function Get-Acl($LiteralPath) { stat -c %%a $LiteralPath }
            function Set-Acl($LiteralPath, $AclObject) { chmod $AclObject $LiteralPath }'
            [[ ${!#} != *'"'* ]] || exit 99 # Windows hands over one line, which would lose them.
            exec %s "${@:1:$#-1}" "$begin; \\$ExecutionContext.SessionState.LanguageMode = '%s'; ${!#}"
            """;
    private static final String FILE = "C:/it’s [a] '数据' $b";

    @BeforeEach
    void start() {
        guest.playWindows();
        String prepare = """
                mkdir drive && ln -s drive C: && mount -t tmpfs -o size=64k none drive &&
                mount --bind /dev/null /bin/sh
                """;
        assertThat(run("", "bash", "-c", prepare).getExitCode()).isZero();
    }

    private void install(String languageMode) throws IOException {
        assertThat(PWSH).as("./holdfast test windows-rescue fetches it").exists();
        Path program = folder.resolve("bin/powershell.exe");
        Files.writeString(program, POWERSHELL.formatted(PWSH, languageMode));
        Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));
    }

    private RescueAnswer run(String input, String... command) {
        return run(GuestProgram.newBuilder().addAllCommand(List.of(command)).setInput(ByteString.copyFromUtf8(input)));
    }

    @Override
    int patienceSeconds() {
        return 60;
    }

    private String shell(String script) {
        return run("", "bash", "-c", script, FILE).getData().toStringUtf8();
    }

    private static RescueGuest.Builder write(int offset, String data, boolean more) {
        return RescueGuest.newBuilder()
                .setWrite(GuestFilePart.newBuilder()
                        .setPath(FILE)
                        .setOffset(offset)
                        .setData(ByteString.copyFromUtf8(data))
                        .setMore(more));
    }

    @Test
    void aFloodOfOutputIsCutInTheGuestAndItsProgramRunsToItsEnd() throws IOException {
        install("FullLanguage");

        RescueAnswer ended = run("", "bash", "-c", "yes no | head -c 12000000 >&2; yes | head -c 12000000; exit 5");

        assertThat(ended.getExitCode()).isEqualTo(5);
        assertThat(ended.getTruncated()).isTrue();
        assertThat(ended.getData().toStringUtf8()).hasSize(512 << 10).startsWith("y\ny\n");
        assertThat(ended.getErrors().toStringUtf8()).hasSize(512 << 10).startsWith("no\nno\n");
        RescueAnswer absent = run("", "absent");
        assertThat(absent.getExitCode()).isEqualTo(127);
        assertThat(absent.getErrors().toStringUtf8()).contains("absent");
    }

    @ParameterizedTest
    @ValueSource(strings = {"FullLanguage", "ConstrainedLanguage"})
    void aProgramGetsItsArgumentsAndItsInputUnchanged(String languageMode) throws IOException {
        install(languageMode);
        String script = "cat; printf '<%s>' \"$0\" \"$@\"; exit 3";

        RescueAnswer ended = run("in", "bash", "-c", script, FILE, "", "C:\\a b\\", "\\\"q\"", "1+1%20");

        assertThat(ended.getData().toStringUtf8()).isEqualTo("in<" + FILE + "><><C:\\a b\\><\\\"q\"><1+1%20>");
        assertThat(ended.getExitCode()).isEqualTo(3);
    }

    @Test
    void aFileIsReplacedOnlyWhenItHasArrivedWholeAndKeepsItsAccessList() throws IOException {
        shell("echo former >\"$0\"; chmod 640 \"$0\"");
        install("ConstrainedLanguage");

        assertThat(ask(write(0, "x".repeat(100_000), false)).getOutcome())
                .as("the disk is full")
                .isEqualTo(Outcome.FAILED);
        assertThat(shell("cat C:/*")).isEqualTo("former\n");

        done(write(0, "one ", true));
        assertThat(shell("cat \"$0\"; stat -c %a C:/*")).isEqualTo("former\n640\n640\n");
        done(write(4, "two", false));
        assertThat(shell("cat C:/*; stat -c %a \"$0\"")).isEqualTo("one two640\n");
    }

    @Test
    void aNewFileArrivesAndAFolderIsRefused() throws IOException {
        install("FullLanguage");
        done(write(0, "new", false));
        assertThat(shell("cat C:/*; rm \"$0\"; mkdir \"$0\"")).isEqualTo("new");

        assertThat(ask(write(0, "new", false)).getMessage()).isEqualTo(FILE + " is a folder");
    }

    @Test
    void withoutPowerShellNoFileIsTouched() {
        shell("echo former >\"$0\"");

        assertThat(ask(write(0, "new", false)).getMessage()).contains("PowerShell");
        assertThat(shell("cat C:/*")).isEqualTo("former\n");
    }
}
