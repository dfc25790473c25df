package io.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.cli.client.ExitCode;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The {@code install.sh} beside the packages installs only when somebody has said so. apt is a stand-in. */
class InstallScriptTest {
    @TempDir
    private Path folder = Path.of("");

    @BeforeEach
    void packages() throws Exception {
        Files.copy(Path.of("../packaging/debian/install"), folder.resolve("install.sh"));
        script("bin/apt-get", """
                case $* in
                  *--simulate*) [ -e installed ] || printf 'Inst qemu-utils (1)\\nInst holdfast-cli (1)\\nConf qemu-utils\\n' ;;
                  *) touch installed ;;
                esac
                """);
        script("bin/holdfast", "echo \"installed holdfast $* of $HOLDFAST_INSTALLER\"");
        script("package/usr/share/holdfast/1/bin/holdfast", "echo \"unpacked holdfast $*\"");
        Files.createDirectory(folder.resolve("package/DEBIAN"));
        Files.writeString(
                folder.resolve("package/DEBIAN/control"),
                "Package: holdfast-cli\nVersion: 1\nArchitecture: all\nMaintainer: t\nDescription: t\n");
        assertThat(typed("chmod 755 package/DEBIAN; dpkg-deb --build package holdfast-cli_1_amd64.deb", "")
                        .exitCode())
                .isZero();
    }

    @Test
    void helpAndPreviewInstallNothing() throws Exception {
        assertThat(typed("sh install.sh join --help", "").out()).isEqualTo("unpacked holdfast join --help\n");
        Run preview = typed("sh install.sh setup --yes --preview", "");

        assertThat(preview.exitCode()).isZero();
        assertThat(preview.out())
                .contains("these 2 packages", "holdfast-cli qemu-utils", "7480", "Nothing was changed");
        assertThat(folder.resolve("installed")).doesNotExist();
    }

    @Test
    void itAsksFirst() throws Exception {
        assertThat(typed("sh install.sh setup", "").exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(typed("sh install.sh setup", "\n").exitCode()).isZero();
        assertThat(folder.resolve("installed")).doesNotExist();

        assertThat(typed("sh install.sh setup", "y\n").out())
                .endsWith("installed holdfast setup of " + folder.toRealPath().resolve("install.sh") + "\n");
        assertThat(folder.resolve("installed")).exists();
        assertThat(typed("sh install.sh setup --preview", "").out()).startsWith("installed holdfast setup --preview");
    }

    @Test
    void withYesItAsksNothing() throws Exception {
        assertThat(typed("sh install.sh join 10.0.0.1 --yes", "").out()).startsWith("installed holdfast join 10.0.0.1");
        assertThat(folder.resolve("installed")).exists();
    }

    @Test
    void anArmServerTakesOnlyItsOwnPackages() throws Exception {
        script("bin/dpkg", "echo arm64");
        Run without = typed("sh install.sh setup --yes", "");
        assertThat(without.exitCode()).isEqualTo(100);
        assertThat(without.out()).contains("This server is arm64", "package --arm64");

        script("arm64/holdfast-cli_1_arm64.deb", "");
        assertThat(typed("sh install.sh setup --yes", "").exitCode()).isZero();
        assertThat(folder.resolve("arm64/installed")).exists();
        assertThat(folder.resolve("installed")).doesNotExist();
    }

    private void script(String name, String text) throws IOException {
        Path file = folder.resolve(name);
        Files.createDirectories(file.resolveSibling(".").normalize());
        Files.writeString(file, "#!/bin/sh\n" + text);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    private Run typed(String line, String input) throws IOException, InterruptedException {
        Process process = new ProcessBuilder("sh", "-c", "PATH=$PWD/bin:$PATH; " + line)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .start();
        try (OutputStream keyboard = process.getOutputStream()) {
            keyboard.write(input.getBytes(StandardCharsets.UTF_8));
        }
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Run(process.waitFor(), said, "");
    }
}
