package io.holdfast.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.lab.daily.ConsoleScript;
import io.holdfast.lab.sites.LabSite;
import io.holdfast.lab.sites.TwoSites;
import io.holdfast.lab.system.LabPaths;
import io.holdfast.lab.system.Pipe;
import io.holdfast.lab.system.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/** Runs a script that works the consoles of two sites in real Chromium; see {@code console/e2e/site-desks.mjs}. */
final class SiteConsoles {
    private static final String ASK = "ASK ";

    private SiteConsoles() {}

    /** @param deeds does what the script asks for, and gives the answer */
    static void play(TwoSites sites, String script, UnaryOperator<String> deeds) throws IOException {
        Path shots = Files.createDirectories(Programs.here().home().resolve("lab/target/console-shots"));
        // Two host names, because a cookie knows no port.
        Map<String, String> environment = Map.of(
                "HOLDFAST_SHOTS",
                shots.toString(),
                "HOLDFAST_REPOSITORY",
                LabPaths.INSIDE.management("east").resolve("repository").toString(),
                "HOLDFAST_EAST",
                access("localhost", sites.east()),
                "HOLDFAST_WEST",
                access("127.0.0.1", sites.west()));

        List<String> said = new ArrayList<>();
        try (ConsoleScript trials = new ConsoleScript(List.of(), LabPaths.INSIDE, script, environment)) {
            trials.lines().forEach(line -> {
                System.out.println(line);
                said.add(line);
                if (line.startsWith(ASK)) {
                    trials.answer(deeds.apply(line.substring(ASK.length())));
                }
            });
        }
        assertThat(said).as("the trials (pictures: lab/target/console-shots)").contains("RESULT passed");
    }

    private static String access(String host, LabSite site) {
        return "https://" + host + ":" + Pipe.door(site::connect) + " " + site.key() + " " + site.console();
    }
}
