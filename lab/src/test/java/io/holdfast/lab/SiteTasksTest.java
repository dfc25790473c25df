package io.holdfast.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.lab.sites.BuiltSite;
import io.holdfast.lab.sites.NumberedGuest;
import io.holdfast.lab.sites.SiteGuest;
import io.holdfast.lab.sites.SitesFigures.Harm;
import io.holdfast.lab.sites.TwoSites;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** An administrator's tasks of disaster recovery are done by {@code console/e2e/site-tasks.mjs}, with real guests. */
final class SiteTasksTest {
    private final TwoSites sites = TwoSites.of(BuiltSite.Kind.DIRECTORY, BuiltSite.Kind.DIRECTORY, 2);

    @Test
    void eachTaskEndsWithWholeDisksAtOneSite() throws Exception {
        for (String vm : List.of("db", "web", "files", "mail", "vault")) {
            guest(vm).start(0);
        }
        sites.pair();
        try {
            SiteConsoles.play(sites, "site-tasks", this::answer);
        } finally {
            sites.both().forEach(site -> site.keepView("tasks"));
        }
        // The script ends guests and goes back to older points on purpose.
        List<Harm> meant = List.of(Harm.GUESTS_ENDED, Harm.LOST_WRITES);
        List<String> harms = new ArrayList<>();
        sites.oracle().judge((harm, what) -> {
            if (!meant.contains(harm)) {
                harms.add(what);
            }
        });
        assertThat(harms).isEmpty();
    }

    private SiteGuest guest(String vm) {
        return new SiteGuest(sites, vm, NumberedGuest.SMALL);
    }

    private String answer(String deed) {
        if (deed.equals("lose east")) {
            ((BuiltSite) sites.east()).powerCut();
            return "done";
        }
        String[] words = deed.split(" ", -1);
        assertThat(words).hasSize(3).startsWith("writes");
        SiteGuest guest = guest(words[1]);
        sites.until(() -> guest.boot().site.equals(words[2]), () -> guest.boot() + " is its last");
        guest.awaitWriting();
        assertThat(sites.oracle().whole(guest.boot().found))
                .as("%s has whole disks", guest.boot())
                .isTrue();
        return guest.boot().found.highest() + " " + guest.boot().last();
    }
}
