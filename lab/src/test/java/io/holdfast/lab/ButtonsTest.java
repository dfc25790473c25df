package io.holdfast.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.cli.output.Terminal;
import io.holdfast.lab.daily.ConsoleScript;
import io.holdfast.lab.machines.LabHost;
import io.holdfast.lab.system.Programs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/**
 * Every button of the console that writes is pressed, in real Chromium, by {@code console/e2e/buttons.mjs}. The trials
 * change accounts, certificates and policies, so they have a lab of their own, with HTTPS and sign-in.
 */
final class ButtonsTest {
    /** The real virt-v2v needs minutes under emulation. This one waits until its import is cancelled. */
    private static final String ENDLESS_CONVERTER = """
            mkdir /run/converter && cd /run/converter
            printf '#!/bin/sh\\nexec sleep 3600\\n' | tee virt-v2v nbdkit >nbdcopy
            chmod 755 . *
            mount -t overlay overlay -o lowerdir=/run/converter:/usr/bin /usr/bin
            """;

    @Test
    void everyButtonThatWritesSucceeds() throws Exception {
        Lab lab = Session.begin(new LabOptions(2, 1, true, "standard").forPeople(), Terminal.plain(System.out))
                .lab();
        for (LabHost host : lab.hosts()) {
            host.run("sh", "-ec", LabHost.OPEN_VSWITCH + ENDLESS_CONVERTER);
        }

        press(lab, Map.of());
    }

    /** @param settings of {@code buttons.mjs} */
    static void press(Lab lab, Map<String, String> settings) throws Exception {
        Path shots = Files.createDirectories(Programs.here().home().resolve("lab/target/console-shots"));
        Map<String, String> environment = new HashMap<>(settings);
        environment.put("HOLDFAST_SHOTS", shots.toString());
        try (ConsoleScript trials = new ConsoleScript(lab, "buttons", environment)) {
            String said = trials.lines().peek(System.out::println).collect(Collectors.joining("\n"));
            // The summary of a whole run shows only a failure's first lines.
            String failures = said.replaceAll("(?m)^OK .*\\n", "");
            assertThat(trials.exitCode())
                    .as("the trials (pictures: lab/target/console-shots)%n%s", failures)
                    .isZero();
            assertThat(said).contains("RESULT passed");
        }
    }
}
