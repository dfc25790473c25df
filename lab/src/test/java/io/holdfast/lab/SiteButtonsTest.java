package io.holdfast.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The buttons that need two sites are pressed, in real Chromium, by {@code console/e2e/sites.mjs}. */
final class SiteButtonsTest {

    @Test
    void aPersonPairsDrillsSwitchesOverAndFailsOver() throws Exception {
        TwoSites sites = TwoSites.of(BuiltSite.Kind.DIRECTORY, BuiltSite.Kind.DIRECTORY, 1);
        new SiteGuest(sites, "web", NumberedGuest.SMALL).start(0);
        Map<String, Runnable> deeds = Map.of(
                "ASK witness",
                sites::addWitness,
                "ASK cut",
                SiteLinks::cut,
                "ASK blackout",
                ((BuiltSite) sites.west())::powerCut,
                "ASK power",
                () -> {
                    sites.west().powerOn();
                    sites.west().awaitManager();
                },
                "ASK mend",
                SiteLinks::mend);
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
        try (ConsoleScript trials = new ConsoleScript(List.of(), LabPaths.INSIDE, "sites", environment)) {
            trials.lines().forEach(line -> {
                System.out.println(line);
                said.add(line);
                if (deeds.get(line) instanceof Runnable deed) {
                    deed.run();
                    trials.answer("done");
                }
            });
        }
        sites.both().forEach(site -> site.keepView("buttons"));
        assertThat(said).as("the trials (pictures: lab/target/console-shots)").contains("RESULT passed");
    }

    private static String access(String host, LabSite site) {
        return "https://" + host + ":" + Pipe.door(site::connect) + " " + site.key() + " " + site.console();
    }
}
