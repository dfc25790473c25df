package io.holdfast.agent.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MachineTest {
    @TempDir
    Path directory;

    private Path file(String name, String content) throws IOException {
        return Files.writeString(directory.resolve(name), content);
    }

    @Test
    void libvirtGoesByTheUuidInItsSettings(@TempDir Path settings) throws IOException {
        Machine board = new Machine("00020003-0004-0005-0006-000700080009");
        Path file = settings.resolve("libvirtd.conf");
        Files.writeString(file, "#host_uuid = \"00000000-0000-0000-0000-000000000000\"\n");
        assertThat(board.libvirtUuid(file)).isEqualTo("00020003000400050006000700080009");
        Files.writeString(file, "host_uuid = \"11111111-1111-4111-8111-11111111111A\"\n");
        assertThat(board.libvirtUuid(file)).isEqualTo("1111111111114111811111111111111a");
    }

    @Test
    void firmwareWithoutANumberIsNoIdentity() throws IOException {
        Path real = file("real", "4C4C4544-0042-3510-8053-B7C04F4D3432\n");
        Path zeros = file("zeros", "00000000-0000-0000-0000-000000000000\n");
        Path ones = file("ones", "FFFFFFFF-FFFF-FFFF-FFFF-FFFFFFFFFFFF\n");
        Path disk = file("machine-id", "0123456789abcdef0123456789abcdef\n");
        assertThat(Machine.read(List.of(real, disk)).id()).isEqualTo("4c4c4544-0042-3510-8053-b7c04f4d3432");
        assertThat(Machine.read(List.of(zeros, disk)).id()).isEqualTo("0123456789abcdef0123456789abcdef");
        assertThat(Machine.read(List.of(ones, disk)).id()).isEqualTo("0123456789abcdef0123456789abcdef");
        assertThat(Machine.read(List.of(directory.resolve("none"))).mark()).isZero();
    }

    @Test
    void thisMachineHasOne() {
        assertThat(Machine.read().mark()).isNotZero().isEqualTo(Machine.read().mark());
    }
}
