package io.holdfast.lab.sites;

import io.holdfast.lab.system.LabException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * {@link TwoSites} as the lab of the {@link ReplicationCase}s. They share one guest and its plan while all goes well.
 */
final class ReplicationLab implements SitesLab {
    private final TwoSites sites;
    private final int atMostSeconds;
    private final List<SiteGuest> guests = new ArrayList<>();
    private final List<SitePlan> plans = new ArrayList<>();
    private Optional<SitePlan> shared = Optional.empty();
    private boolean sharedHasWitness;
    private int made;

    ReplicationLab(TwoSites sites, int atMostSeconds) {
        this.sites = sites;
        this.atMostSeconds = atMostSeconds;
        sites.pair();
    }

    @Override
    public void trial(String name, SitesFigures figures) {
        boolean through = false;
        try {
            sites.mend();
            tidy(figures);
            ReplicationCase.named(name).play().accept(this, figures);
            shared.ifPresent(plan -> plan.guest().awaitWriting());
            through = true;
        } finally {
            sites.oracle().judge(figures::harm);
            if (!through || !figures.well()) {
                shared = Optional.empty();
                sites.both().forEach(site -> site.keepView(name));
                sites.both().forEach(LabSite::keepLogs);
            }
        }
    }

    /** Ends all plans and guests but the shared one. What a failed case has left must not stop the next one. */
    private void tidy(SitesFigures figures) {
        List<Runnable> work = new ArrayList<>();
        shared.ifPresent(plan -> {
            plans.remove(plan);
            guests.remove(plan.guest());
        });
        plans.forEach(plan -> work.add(plan::remove));
        guests.forEach(guest -> work.add(guest::stop));
        plans.clear();
        guests.clear();
        shared.ifPresent(plan -> {
            plans.add(plan);
            guests.add(plan.guest());
        });
        for (Runnable step : work) {
            try {
                step.run();
            } catch (LabException refused) {
                figures.fault("a former plan or guest does not end: " + refused.getMessage());
            }
        }
    }

    /** Ends every plan and guest. */
    void clear(SitesFigures figures) {
        sites.oracle().judge(figures::harm);
        shared = Optional.empty();
        tidy(figures);
    }

    TwoSites sites() {
        return sites;
    }

    /** The guest that these hosts can bear. */
    NumberedGuest usual() {
        return sites.slow() ? NumberedGuest.SLOW : NumberedGuest.USUAL;
    }

    /** Starts a guest for this trial. */
    SiteGuest guest(NumberedGuest program, long secondDiskBytes) {
        SiteGuest guest = new SiteGuest(sites, "guest" + ++made, program);
        guests.add(guest);
        guest.start(secondDiskBytes);
        return guest;
    }

    /** Replicates these guests for this trial. */
    SitePlan plan(List<SiteGuest> members) {
        SitePlan plan = new SitePlan(sites, members);
        plans.add(plan);
        plan.set(false);
        return plan;
    }

    /** The shared plan, at whichever site its guest runs by now. */
    SitePlan plan(boolean witness) {
        if (shared.isEmpty()) {
            shared = Optional.of(plan(List.of(guest(usual(), 0))));
            sharedHasWitness = false;
        }
        SitePlan plan = shared.orElseThrow();
        if (witness != sharedHasWitness) {
            sites.addWitness();
            plan.set(witness);
            sharedHasWitness = witness;
        }
        sites.until(
                () -> plan.view(plan.standby()).path("failoverProof").asText().equals("witness") == witness,
                () -> "the plan's proof is not as it was set: " + plan.view(plan.standby()));
        plan.newlyCompared();
        return plan;
    }

    /** So many seconds in milliseconds, or what {@code --at-most} leaves of them. */
    long lasting(int seconds, SitesFigures figures) {
        if (atMostSeconds < seconds) {
            figures.note("shortenedToSeconds", atMostSeconds);
        }
        return TimeUnit.SECONDS.toMillis(Math.min(seconds, atMostSeconds));
    }

    @Override
    public void close() {
        sites.both().forEach(LabSite::keepLogs);
    }
}
