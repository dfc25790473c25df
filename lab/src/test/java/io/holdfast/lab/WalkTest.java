package io.holdfast.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.cli.output.Progress;
import io.holdfast.cli.output.Terminal;
import io.holdfast.lab.walk.Kind;
import io.holdfast.lab.walk.Site;
import io.holdfast.lab.walk.Walk;
import java.util.EnumSet;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A short walk beside the shared lab's own VMs. */
@ExtendWith(SharedLab.class)
class WalkTest {
    private static final long SEED = 1;
    private static final int STEPS = 25;

    /** These take long, or would disturb the other VMs. */
    private static final Set<Kind> KINDS = EnumSet.complementOf(EnumSet.of(
            Kind.UEFI,
            Kind.BACKUP,
            Kind.MAINTENANCE,
            Kind.POWER_CUT,
            Kind.REMOUNT,
            Kind.NETWORKING,
            Kind.CLOCK,
            Kind.FIREWALL,
            Kind.PLAYBOOK));

    @Test
    void guestsSeeWhatTheModelSays() {
        WalkSite site = new WalkSite(SharedLab.lab(), SharedLab.cluster(), Site.Storage.DIRECTORY);
        try (Progress progress = new Progress(Terminal.plain(System.out))) {
            Cluster.step(progress, "datastores", site::addDatastores);

            Walk.Report report = new Walk(site, SEED, KINDS).run(STEPS, false, progress, _ -> {});

            assertThat(report.violations()).isEmpty();
            assertThat(report.steps()).isEqualTo(STEPS);
        }
        Site.DATASTORES.forEach(name -> site.client().delete("/datastores/" + name));
    }
}
