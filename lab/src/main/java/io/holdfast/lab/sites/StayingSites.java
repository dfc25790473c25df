package io.holdfast.lab.sites;

import io.holdfast.cli.output.Terminal;
import io.holdfast.lab.ControlServer;
import io.holdfast.lab.Instance;
import io.holdfast.lab.Session;
import io.holdfast.lab.machines.LabHost;
import io.holdfast.lab.system.LabException;
import io.holdfast.lab.system.LabPaths;
import io.holdfast.lab.system.Pipe;
import io.holdfast.lab.system.Shell;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** {@code lab bench sites --stay}: two paired sites with a replicated guest, for a person. */
final class StayingSites {
    private static final String WEST_SOCKET = "west.sock";
    private static final String WEST_CONSOLE = "west-console";

    private StayingSites() {}

    /** Outside of the lab: opens a port that leads to the west's manager. The east's has the lab's usual one. */
    static void openPort() {
        Path folder = Instance.folder();
        int port = Pipe.door(() -> SocketChannel.open(UnixDomainSocketAddress.of(folder.resolve(WEST_SOCKET))));
        LabHost.write(new LabPaths(folder).log().resolve(WEST_CONSOLE), "https://127.0.0.1:" + port + "/");
    }

    /** Returns after {@code lab down}. */
    static void stay(ReplicationLab lab, Terminal terminal) {
        TwoSites sites = lab.sites();
        LabPaths paths = LabPaths.INSIDE;
        CompletableFuture<Boolean> down = new CompletableFuture<>();
        String consoles = invitation(sites.east(), Session.consoleAddress()) + "\n"
                + invitation(
                        sites.west(),
                        Shell.run("cat", paths.log().resolve(WEST_CONSOLE).toString()));
        ControlServer.lead(paths.root().resolve(WEST_SOCKET), sites.west()::connect);
        new ControlServer(paths, words -> {
                    switch (String.join(" ", words)) {
                        case "status" -> {
                            return consoles;
                        }
                        case "fault switch-down management" -> SiteLinks.cut();
                        case "fault switch-up management" -> SiteLinks.mend();
                        // The answer leaves before the lab ends.
                        case "down" -> down.completeOnTimeout(true, 200, TimeUnit.MILLISECONDS);
                        default ->
                            throw new LabException(
                                    "this lab's faults are switch-down management and switch-up management");
                    }
                    return "done";
                })
                .start(sites.east()::connect);
        terminal.line(consoles);
        terminal.line("Plan      " + lab.plan(false).guest().name());
        terminal.line(
                "The link  ./holdfast lab fault switch-down management · ./holdfast lab fault switch-up management");
        terminal.line("End       Ctrl-C");
        down.join();
    }

    private static String invitation(LabSite site, String console) {
        return site.name() + "      " + console + site.api().signInPath().substring(1)
                + "  (this link signs you in once)\n" + "          export HOLDFAST_SERVER=" + console
                + " HOLDFAST_TOKEN=" + site.key();
    }
}
