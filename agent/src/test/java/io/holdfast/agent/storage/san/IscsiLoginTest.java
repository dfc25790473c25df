package io.holdfast.agent.storage.san;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class IscsiLoginTest {
    private static final Path DEVICE = Path.of("/sys/devices/platform/host7/session4/target7:0:0/7:0:0:12");

    @TempDir
    Path classes;

    private void attribute(String file, String value) throws IOException {
        Files.createDirectories(classes.resolve(file).getParent());
        Files.writeString(classes.resolve(file), value + "\n");
    }

    @Test
    void aFurtherSessionLogsInAsTheKernelHas() throws IOException {
        attribute("iscsi_connection/connection4:0/persistent_address", "fd00::2");
        attribute("iscsi_connection/connection4:0/persistent_port", "3260");
        attribute("iscsi_session/session4/targetname", "iqn.2026-11.com.example:array");
        attribute("iscsi_session/session4/initiatorname", "iqn.2026-11.com.example:host1");
        attribute("iscsi_session/session4/username", "(null)");
        IscsiLogin login = IscsiLogin.of(DEVICE, classes);
        assertThat(login.lun()).isEqualTo(12);
        assertThat(login.initiator()).isEqualTo("iqn.2026-11.com.example:host1");
        assertThat(login.target().getPortal()).isEqualTo("[fd00::2]:3260");
        assertThat(login.target().getTarget()).isEqualTo("iqn.2026-11.com.example:array");
        assertThat(login.target().getChapUser()).isEmpty();

        attribute("iscsi_session/session4/username", "host1");
        attribute("iscsi_session/session4/password", "twelve-letters");
        assertThat(IscsiLogin.of(DEVICE, classes).target().getChapPassword()).isEqualTo("twelve-letters");
    }

    @Test
    void aPathOfFibreChannelHasNone() {
        Path fibre = Path.of("/sys/devices/pci0000:00/host3/rport-3:0-1/target3:0:0/3:0:0:1");
        assertThatIOException().isThrownBy(() -> IscsiLogin.of(fibre, classes));
    }
}
