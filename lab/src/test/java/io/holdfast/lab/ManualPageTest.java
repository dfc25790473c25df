package io.holdfast.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.lab.installation.Installation;
import io.holdfast.lab.installation.InstalledCeph;
import io.holdfast.lab.installation.ManualPage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ManualPageTest {

    @Test
    void onlyBlocksThatNameMachinesAreTyped() {
        List<ManualPage.Block> blocks = ManualPage.of("""
                Text.
                ```
                not typed
                ```
                ```sh server2 server3
                # a remark
                one \\
                  --more
                two
                ```
                <!-- server3 is a new machine -->
                ```sh server1 until a +ok
                holdfast host list
                ```
                """);

        assertThat(blocks).hasSize(2);
        assertThat(blocks.getFirst().machines()).containsExactly("server2", "server3");
        assertThat(blocks.getFirst().commands()).isEqualTo(4);
        assertThat(blocks.getFirst().until()).isEmpty();
        assertThat(blocks.getFirst().replaced()).isEmpty();
        assertThat(blocks.getLast().replaced()).contains("server3");
        assertThat(blocks.getLast().until().orElseThrow().matcher("a   ok").find())
                .isTrue();
        assertThat(blocks.getLast().text()).isEqualTo("holdfast host list\n");
    }

    @Test
    void theInstallationPageHasOneWayForNfsAndOneForIscsi() {
        Path page = Path.of("..", Installation.PAGE);

        assertThat(ManualPage.variant(page, "nfs"))
                .map(ManualPage.Block::text)
                .satisfiesExactly(
                        first -> assertThat(first).startsWith("holdfast datastore add store --nfs"),
                        second -> assertThat(second).contains("--disk store:"));
        assertThat(ManualPage.read(page)).noneMatch(block -> block.text().contains("--nfs"));
    }

    @Test
    void aGuideIsFoundWithOrWithoutItsFolder(@TempDir Path former) throws IOException {
        Path flat = Path.of("docs/ceph.md");
        Files.createDirectory(former.resolve("docs"));
        Files.createFile(former.resolve(flat));

        assertThat(ManualPage.in(Path.of(".."), flat)).isEqualTo(InstalledCeph.PAGE);
        assertThat(ManualPage.in(former, InstalledCeph.PAGE)).isEqualTo(flat);
        assertThat(ManualPage.in(Path.of(".."), Path.of("mine/ceph.md"))).isEqualTo(Path.of("mine/ceph.md"));
    }
}
