package io.holdfast.lab;

import io.holdfast.cli.output.Terminal;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The console's buttons for keys and encrypted VMs, with PyKMIP's server. */
final class EncryptionButtonsTest {
    @Test
    void keysAreLookedAfterAndVmsAreEncrypted() throws Exception {
        Lab lab = Session.begin(new LabOptions(2, 1, true, "standard").forPeople(), Terminal.plain(System.out))
                .lab();
        ButtonsTest.press(lab, Map.of("HOLDFAST_TRIALS", "encryption"));
    }
}
