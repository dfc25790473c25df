package io.holdfast.lab;

import io.holdfast.lab.sites.BuiltSite;
import io.holdfast.lab.sites.NumberedGuest;
import io.holdfast.lab.sites.SiteGuest;
import io.holdfast.lab.sites.SiteLinks;
import io.holdfast.lab.sites.TwoSites;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** The buttons that need two sites are pressed, in real Chromium, by {@code console/e2e/sites.mjs}. */
final class SiteButtonsTest {

    @Test
    void aPersonPairsDrillsSwitchesOverAndFailsOver() throws Exception {
        TwoSites sites = TwoSites.of(BuiltSite.Kind.DIRECTORY, BuiltSite.Kind.DIRECTORY, 1);
        new SiteGuest(sites, "web", NumberedGuest.SMALL).start(0);
        Map<String, Runnable> deeds = Map.of(
                "witness",
                sites::addWitness,
                "cut",
                SiteLinks::cut,
                "blackout",
                ((BuiltSite) sites.west())::powerCut,
                "power",
                () -> {
                    sites.west().powerOn();
                    sites.west().awaitManager();
                },
                "mend",
                SiteLinks::mend);
        try {
            SiteConsoles.play(sites, "sites", deed -> {
                Objects.requireNonNull(deeds.get(deed), deed).run();
                return "done";
            });
        } finally {
            sites.both().forEach(site -> site.keepView("buttons"));
        }
    }
}
