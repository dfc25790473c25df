package io.holdfast.lab;

import io.holdfast.cli.output.Terminal;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The console's buttons for encryption, with PyKMIP's server, and for passthrough, with a made-up sysfs. */
final class MoreButtonsTest {
    @Test
    void vmsAreEncryptedAndGetDevices() throws Exception {
        Lab lab = Session.begin(new LabOptions(2, 1, true, "standard").forPeople(), Terminal.plain(System.out))
                .lab();
        ButtonsTest.press(lab, Map.of("HOLDFAST_TRIALS", "encryption,passthrough"));
    }
}
