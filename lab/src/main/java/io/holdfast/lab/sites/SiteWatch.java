package io.holdfast.lab.sites;

import io.holdfast.lab.Instance;
import io.holdfast.lab.machines.Fabric;
import io.holdfast.lab.machines.LabHost;
import io.holdfast.lab.machines.Machine;
import io.holdfast.lab.machines.Network;
import io.holdfast.lab.system.LabException;
import io.holdfast.lab.system.Programs;
import io.holdfast.lab.system.Waiting;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Runs {@code sites/watch.pl} on the hosts of one site, and hands its lines to the oracle. */
record SiteWatch(SitesOracle oracle, String site) {
    private static final String PROGRAM = "sites/watch.pl";

    /** In each boot of that host, until the lab ends. No cable lies in between. */
    void follow(LabHost host) {
        Thread.ofPlatform().daemon().name("watch " + host.name()).start(() -> {
            while (true) {
                host.machine().filter(_ -> host.libvirtd().isPresent()).ifPresent(this::follow);
                Waiting.pause(500);
            }
        });
    }

    private void follow(Machine machine) {
        ProcessBuilder watch = new ProcessBuilder(
                "nsenter",
                "-t",
                String.valueOf(machine.pid()),
                "--mount",
                "--pid",
                "--cgroup",
                "perl",
                "-e",
                Instance.text(PROGRAM),
                "0.03");
        read(() -> watch.redirectError(ProcessBuilder.Redirect.DISCARD).start().getInputStream());
    }

    /** A script that starts the watch on any other host. It reports over the management network. */
    String script() {
        String address = Network.MANAGEMENT.address(Fabric.OPERATOR);
        try {
            ServerSocket server = new ServerSocket();
            server.bind(new InetSocketAddress(address, 0));
            Thread.ofPlatform()
                    .daemon()
                    .name("watch " + site)
                    .start(() -> read(() -> {
                        try (server) {
                            return server.accept().getInputStream();
                        }
                    }));
            String watch = "exec perl -e \"$0\" 0.15 >/dev/tcp/" + address + "/" + server.getLocalPort();
            return Programs.quoted(List.of("setsid", "bash", "-c", watch, Instance.text(PROGRAM)))
                    + " </dev/null >/dev/null 2>&1 &";
        } catch (IOException e) {
            throw new LabException("the lab can't listen on " + address + ": " + e.getMessage(), e);
        }
    }

    private interface Source {
        InputStream open() throws IOException;
    }

    private void read(Source source) {
        SitesOracle.Host host = oracle.hostAt(site);
        try (BufferedReader lines =
                new BufferedReader(new InputStreamReader(source.open(), StandardCharsets.ISO_8859_1))) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                host.take(line, SitesOracle.now());
            }
        } catch (IOException powerCut) {
            // As at the end of its lines.
        } finally {
            host.lost();
        }
    }
}
