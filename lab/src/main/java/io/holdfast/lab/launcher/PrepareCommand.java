package io.holdfast.lab.launcher;

import io.holdfast.cli.output.Progress;
import io.holdfast.cli.output.Terminal;
import io.holdfast.lab.Cluster;
import io.holdfast.lab.Instance;
import io.holdfast.lab.guests.RealGuestCommands;
import io.holdfast.lab.installation.FormerRelease;
import io.holdfast.lab.installation.InstallationMedia;
import io.holdfast.lab.kernels.NfsServer;
import io.holdfast.lab.kernels.SanHost;
import io.holdfast.lab.setups.ReferenceCluster;
import io.holdfast.lab.system.Parallel;
import io.holdfast.lab.system.Programs;
import java.util.List;
import picocli.CommandLine.Command;

/**
 * {@code ./holdfast lab prepare}. A story makes whatever it lacks by itself, but mostly on one core. Here the same work
 * uses all cores.
 */
@Command(
        name = "prepare",
        mixinStandardHelpOptions = true,
        description = "Makes the systems, images and packages for the stories of the gate, side by side.")
final class PrepareCommand implements Runnable {
    @Override
    public void run() {
        Programs programs = Programs.here();
        Parallel.run(List.of(
                () -> {
                    Instance.prepareGuest(programs);
                    SanHost.fetchPackages(programs);
                    NfsServer.fetchPackages(programs);
                },
                () -> step("Debian 13", () -> InstallationMedia.makeDebian(programs, "trixie", List.of())),
                () -> step("Debian 13 with Ceph", () -> ReferenceCluster.makeDebian(programs)),
                () -> step("Holdfast's packages", () -> InstallationMedia.makePackages(programs)),
                () -> step(
                        "the packages of the last release",
                        () -> FormerRelease.build(programs, FormerRelease.last(programs.home()))),
                RealGuestCommands::makeImage));
    }

    private static void step(String title, Runnable work) {
        try (Progress progress = new Progress(Terminal.standard())) {
            Cluster.step(progress, title, _ -> {
                work.run();
                return "made";
            });
        }
    }
}
