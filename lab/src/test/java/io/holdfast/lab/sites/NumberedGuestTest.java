package io.holdfast.lab.sites;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.lab.sites.NumberedGuest.Content;
import io.holdfast.lab.system.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The real guest and the lab's own reader must both see what is planted in its disks. */
class NumberedGuestTest {
    private final NumberedGuest guest = new NumberedGuest(64, 500);
    private final SitesOracle oracle = new SitesOracle();

    @TempDir
    Path folder;

    @Test
    void aDiskOfAnotherInstantAndOneWrongByteAreTorn() throws Exception {
        Shell.run("qemu-img", "convert", guest.disk(folder).toString(), disk(0).toString());
        Files.write(disk(1), new byte[(int) guest.diskBytes()]);
        assertThat(bootFindsWholeDisks(200)).isTrue();
        byte[] earlier = Files.readAllBytes(disk(1));
        assertThat(bootFindsWholeDisks(4)).isTrue();
        byte[] first = Files.readAllBytes(disk(0));
        byte[] second = Files.readAllBytes(disk(1));
        assertThat(bootFindsWholeDisks(1)).isTrue();

        Files.write(disk(0), first);
        Files.write(disk(1), earlier);
        assertThat(bootFindsWholeDisks(1)).isFalse();

        second[second.length - 1] ^= 1;
        Files.write(disk(0), first);
        Files.write(disk(1), second);
        assertThat(bootFindsWholeDisks(1)).isFalse();
    }

    private boolean bootFindsWholeDisks(int writes) throws IOException, InterruptedException {
        Content read = guest.survey(List.of(disk(0), disk(1)));
        List<String> command =
                new ArrayList<>(List.of("qemu-system-x86_64 -nodefaults -display none -m 16 -serial stdio".split(" ")));
        for (int index = 0; index < 2; index++) {
            command.addAll(List.of("-drive", "if=none,id=d" + index + ",format=raw,cache=unsafe,file=" + disk(index)));
            // QEMU's releases differ in that size.
            command.addAll(
                    List.of("-device", "virtio-blk-pci,drive=d" + index + ",queue-size=" + (index == 0 ? 256 : 1024)));
        }
        Process qemu = new ProcessBuilder(command).start();
        try {
            SitesOracle.Host host = oracle.hostAt("east");
            qemu.inputReader().lines().limit(2L + writes).forEach(line -> host.take("0 says vm " + line, 0));
        } finally {
            qemu.destroyForcibly().waitFor();
        }
        assertThat(oracle.latest("vm").orElseThrow().found).isEqualTo(read);
        return oracle.whole(read);
    }

    private Path disk(int index) {
        return folder.resolve("disk" + index);
    }
}
