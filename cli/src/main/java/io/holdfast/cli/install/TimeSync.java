package io.holdfast.cli.install;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.holdfast.api.Api;
import io.holdfast.cli.client.Environment;
import io.holdfast.cli.client.Json;
import io.holdfast.cli.client.RootShell;
import io.holdfast.cli.client.Waiting;
import io.holdfast.cli.command.Session;
import io.holdfast.cli.output.NameOrder;
import io.holdfast.cli.output.Progress;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * {@code holdfast cluster sync-time}. Three servers run chrony in orphan mode: they agree on one of their clocks while
 * no time server answers.
 */
public record TimeSync(Session session, Environment environment) {
    private static final int SOURCES = 3;
    private static final Duration LIMIT = Duration.ofMinutes(3);

    /** The package chrony would replace that service, and forget its servers. */
    private static final String FOLLOWS_OUTSIDE =
            "if ! command -v chronyd && timedatectl show | grep -qx NTP=yes && timedatectl show | grep -qx NTPSynchronized=yes; then echo outside; fi";

    private static final String INSTALL = """
        set -eu
        command -v chronyd || holdfast-packages add time </dev/null
        if ufw status 2>/dev/null | grep -q 'Status: active'; then
          ufw allow 123/udp comment holdfast
        elif firewall-cmd --state >/dev/null 2>&1; then
          for lasting in --permanent -q; do firewall-cmd $lasting --add-port=123/udp; done
        fi
        cat >/etc/chrony/conf.d/holdfast.conf <<'X'
        %s
        X
        systemctl enable --quiet chrony
        systemctl restart chrony
        """;

    public int run() throws IOException {
        Map<String, String> servers = servers();
        for (var server : servers.entrySet()) {
            if (RootShell.at(environment, server.getKey())
                    .run(FOLLOWS_OUTSIDE)
                    .lines()
                    .anyMatch("outside"::equals)) {
                throw new IOException(session.words().of("time.outside", server.getValue()));
            }
        }
        List<String> sources = servers.values().stream().limit(SOURCES).toList();
        try (Progress progress = new Progress(session.forPeople())) {
            for (var server : servers.entrySet()) {
                Progress.Step step =
                        progress.begin(session.words().of("time.step", server.getValue(), String.join(", ", sources)));
                RootShell.at(environment, server.getKey())
                        .run(INSTALL.formatted(settings(server.getKey(), List.copyOf(servers.keySet()))));
                step.done();
            }
            Progress.Step step = progress.begin(session.words().of("time.wait"));
            List<String> free =
                    Waiting.atMost(LIMIT).until(() -> followingNobody(servers), names -> agree(names, sources));
            if (!agree(free, sources)) {
                throw new IOException(session.words().of("time.late", String.join(", ", free)));
            }
            step.done();
        }
        ObjectNode answer = Json.object();
        sources.forEach(answer.putArray("sources")::add);
        return session.done(answer.toString(), "time.done");
    }

    private static boolean agree(List<String> followingNobody, List<String> sources) {
        return followingNobody.size() <= 1 && sources.containsAll(followingNobody);
    }

    /** Their names by their IP addresses, the nodes of a pair first. */
    private Map<String, String> servers() throws IOException {
        Map<String, String> servers = new LinkedHashMap<>();
        Api.ManagementStatus management = session.api().read("/management", Api.ManagementStatus::new);
        for (Api.ManagementNode node :
                management.mode().equals("pair") ? management.nodes() : List.<Api.ManagementNode>of()) {
            servers.put(ip(node.address()), node.name());
        }
        if (management.mode().equals("pair")) {
            // The witness of two hosts has a monitor of Ceph, and is the third source.
            Api.ArbiterState arbiter = session.api().read("/management/arbiter", Api.ArbiterState::new);
            String machine = arbiter.kind().equals("host") ? "" : arbiter.address();
            if (!machine.isEmpty() && RootShell.at(environment, machine).holds("command -v holdfast-packages")) {
                servers.put(ip(machine), machine);
            }
        }
        for (Api.Host host : NameOrder.byName(
                session.api().read("/hosts", Api.ListHostsAnswer::new).items(), Api.Host::name)) {
            servers.put(ip(host.address()), host.name());
        }
        return servers;
    }

    private static String ip(String address) throws IOException {
        return InetAddress.getByName(RootShell.withoutPort(address)).getHostAddress();
    }

    static String settings(String own, List<String> all) {
        List<String> lines = new ArrayList<>(List.of("# Written by: holdfast cluster sync-time"));
        all.stream()
                .limit(SOURCES)
                .filter(source -> !source.equals(own))
                .forEach(source -> lines.add("server " + source + " iburst minpoll 2 maxpoll 5"));
        if (all.indexOf(own) < SOURCES) {
            lines.add("local stratum 10 orphan");
            all.forEach(client -> lines.add("allow " + client));
        }
        return String.join("\n", lines);
    }

    private List<String> followingNobody(Map<String, String> servers) throws IOException {
        List<String> names = new ArrayList<>();
        for (var server : servers.entrySet()) {
            if (!RootShell.at(environment, server.getKey()).holds("chronyc waitsync 1")) {
                names.add(server.getValue());
            }
        }
        return names;
    }
}
