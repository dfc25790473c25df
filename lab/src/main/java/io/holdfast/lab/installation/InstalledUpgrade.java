package io.holdfast.lab.installation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.holdfast.lab.system.LabException;
import io.holdfast.lab.system.LabPaths;
import io.holdfast.lab.system.Waiting;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.zip.ZipFile;

/**
 * A pair with a guest on each server, installed from the packages of a former commit, goes to this build by that
 * commit's own {@code holdfast upgrade}.
 */
final class InstalledUpgrade {
    private static final long LIMIT_MILLIS = 300_000;
    private static final ObjectMapper MAPPER = new ObjectMapper();

    private final List<DebianServer> servers;
    private Map<String, String> guests = Map.of();
    private Map<String, String> keepers = Map.of();
    private String former = "";
    private boolean upgraded;
    /** Empty: the story has not come so far. */
    private OptionalInt restarted = OptionalInt.empty();

    InstalledUpgrade(List<DebianServer> servers) {
        this.servers = servers;
    }

    /** The lab's second server has from the start what only a manager needs. A real one has not. */
    String makeSecondPlain() {
        second().type("apt-get purge -qq -y gpg gpg-agent osinfo-db");
        return "without gpg and osinfo-db";
    }

    /** They have no system and wait in their firmware. Their disks lie on a second kind of datastore. */
    String startGuests() {
        first().type("mkdir -m 755 /mnt/backup/store; holdfast datastore add store --path /mnt/backup/store");
        for (DebianServer server : servers) {
            first().type("holdfast vm create idle%d --cpu 1 --memory 64MiB --disk store:16MiB --on %s --start"
                    .formatted(server.number(), server.name()));
        }
        Waiting.until(
                () -> items("vm").stream()
                        .allMatch(vm -> vm.path("state").asText().equals("running")),
                2000,
                LIMIT_MILLIS,
                () -> "not every guest runs:\n" + first().answer("holdfast vm list"));
        guests = guests();
        keepers = keepers();
        former = first().type("cat /usr/lib/holdfast/VERSION").strip();
        if (guests.size() != servers.size() + 1) {
            throw new LabException("these are the guests' processes: " + guests);
        }
        return String.join(", ", guests.keySet()) + " under " + former;
    }

    String upgrade() {
        first().type("holdfast upgrade /media/holdfast/next");
        String wanted = first().type("dpkg-deb --field /media/holdfast/next/holdfast-cli_*.deb Version")
                .strip();
        JsonNode nodes = json("ha status").path("nodes");
        if (wanted.equals(former)
                || nodes.size() != 2
                || !nodes.valueStream()
                        .allMatch(node -> node.path("version").asText().equals(wanted))
                || !items("host").stream()
                        .allMatch(host -> host.at("/agent/version").asText().equals(wanted))) {
            throw new LabException("not everything has gone from " + former + " to " + wanted + ":\n"
                    + first().answer("holdfast ha status; holdfast host list"));
        }
        for (DebianServer node : List.of(first(), second())) {
            String log = node.type("journalctl --no-pager -u keepalived");
            LabException.require(
                    log.contains("VRRP_Script(holdfast_supervisor_alive) succeeded"),
                    "keepalived does not watch the supervisor of " + node.name() + ":\n" + log);
        }
        upgraded = true;
        return wanted;
    }

    /** After an upgrade the second node leads. It never had the package of the manager. */
    String secondManages() {
        second().type("""
                holdfast ha status | grep 'LEADER *server2'
                ls /var/lib/holdfast-manager/before-migration-*.db || [ "$(cat /opt/holdfast/*/SCHEMA | uniq | wc -l)" = 1 ]
                holdfast backup schedule /mnt/backup
                (holdfast check --json || true) | grep -o backup-fresh
                holdfast vm create desk1 --os win11 --disk store --nic vmbr0
                """);
        // Without a system they ignore the power button, and a shutdown of the cluster would wait for them.
        servers.forEach(
                server -> second().type("holdfast vm set idle%d --may-power-off true".formatted(server.number())));
        String refused = first().type("holdfast setup --yes 2>&1 || echo exit code $?");
        if (!refused.contains("exit code 4") || !refused.contains(second().name()) || refused.contains("--code")) {
            throw new LabException("setup on the standby does not send people to the leader:\n" + refused);
        }
        return "a backup, and a VM for Windows 11";
    }

    /** @throws LabException a guest has another process than before the upgrade, or none */
    String compareGuests() {
        Map<String, String> now = guests();
        int count = (int) guests.entrySet().stream()
                .filter(guest -> !guest.getValue().equals(now.get(guest.getKey())))
                .count();
        restarted = OptionalInt.of(count);
        if (count > 0) {
            throw new LabException(count + " guests have not lived through the upgrade. Before: " + guests + ", now: "
                    + now + "\n" + first().answer("holdfast event list"));
        }
        return "the same " + now.size() + " processes, under "
                + (keepers().equals(keepers) ? "the former lease keepers" : "other lease keepers");
    }

    /** The second server manages and is a host, so its part has the logs of both. */
    String supportBundle() {
        first().type("holdfast support bundle /mnt/backup/support.zip");
        Path file = LabPaths.INSIDE.root().resolve("backup/support.zip");
        try (ZipFile zip = new ZipFile(file.toFile());
                InputStream part = zip.getInputStream(zip.getEntry("default/hosts/server2.txt"))) {
            String text = new String(part.readAllBytes(), StandardCharsets.UTF_8);
            for (String wanted : List.of("holdfast-host", "command SUPPORT_REPORT", "holdfast-manager[", "mariadb")) {
                if (!text.contains(wanted)) {
                    throw new LabException("the part of server2 in " + file + " lacks '" + wanted + "'");
                }
            }
            return zip.size() + " files, " + (Files.size(file) >> 10) + " KiB";
        } catch (IOException e) {
            throw new LabException("the support bundle can't be read: " + e.getMessage(), e);
        }
    }

    /** Adds to the lab's report. */
    void report(Map<String, Object> result) {
        result.put("upgraded", upgraded);
        restarted.ifPresent(count -> result.put("guestsRestarted", count));
    }

    /** Server and process of each guest, as the kernels tell it. */
    private Map<String, String> guests() {
        Map<String, String> found = new TreeMap<>();
        for (DebianServer server : servers) {
            server.type("""
                    for file in $(grep -lsa 'name=opt/io.holdfast/placemen[t]' /proc/[0-9]*/cmdline); do
                      name=$(tr '\\0,' '\\n\\n' <$file | sed -En 's/-[0-9a-f-]{36}$//; s/^guest=//p')
                      [ -z "$name" ] || echo $name $(cut -d' ' -f1,22 ${file%cmdline}stat | tr ' ' @)
                    done
                    """)
                    .lines()
                    .map(line -> line.split(" ", 2))
                    .forEach(words -> found.put(words[0], server.name() + ":" + words[1]));
        }
        return found;
    }

    private Map<String, String> keepers() {
        Map<String, String> found = new TreeMap<>();
        servers.forEach(
                server -> found.put(server.name(), server.type("systemctl show --value -p MainPID holdfast-keeper")));
        return found;
    }

    private List<JsonNode> items(String kind) {
        return json(kind + " list").path("items").valueStream().toList();
    }

    private JsonNode json(String command) {
        try {
            return MAPPER.readTree(first().type("holdfast " + command + " --json"));
        } catch (IOException e) {
            throw new LabException("holdfast " + command + " --json prints no JSON", e);
        }
    }

    private DebianServer first() {
        return servers.getFirst();
    }

    private DebianServer second() {
        return servers.get(1);
    }
}
