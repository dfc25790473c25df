package io.holdfast.lab.setups;

import com.fasterxml.jackson.databind.JsonNode;
import io.holdfast.cli.client.Json;
import io.holdfast.lab.evidence.DiskJournal;
import io.holdfast.lab.evidence.JournalCheck;
import io.holdfast.lab.installation.DebianServer;
import io.holdfast.lab.installation.FormerRelease;
import io.holdfast.lab.system.LabException;
import io.holdfast.lab.system.LabPaths;
import io.holdfast.lab.system.Programs;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine.Command;

/**
 * The east is the set-up {@code ceph}, and the west is one server with a folder. Both are installed from the last
 * release. The east goes to this build by that release's own {@code holdfast upgrade}, and the west by hand.
 */
@Command(
        name = "release-upgrade",
        mixinStandardHelpOptions = true,
        description = "The last release with Ceph, an encrypted VM and a second site is upgraded to this build.")
public final class ReleaseUpgradeStory extends SetupStory {
    /** What that release recommends, and needs for an encrypted upload. */
    private static final String RECOMMENDED = "recommended";

    private static final String ENCRYPTED = "vault";
    private static final List<String> REPLICATED = List.of("ledger", ENCRYPTED);
    private static final String RECOVERY_KEY = """
            holdfast encryption create-recovery-key --output recovery.key
            holdfast encryption confirm-recovery-key --file recovery.key
            """;

    @Override
    public boolean formerRelease() {
        return true;
    }

    @Override
    boolean restartsGuests() {
        return true;
    }

    @Override
    void fetch() {
        fetchPackages(RECOMMENDED, "libnbd0");
        Path home = Programs.here().home();
        FormerRelease.prepare(Programs.here(), FormerRelease.last(home), home.resolve("target/packages"));
    }

    @Override
    List<Map.Entry<String, Supplier<String>>> steps(ReferenceCluster cluster, SetupGuests guests) {
        Sites sites = new Sites(cluster, guests, cluster.newServer(4));
        return List.of(
                Map.entry("a second site", sites::pair),
                Map.entry("a plain and an encrypted VM are replicated", sites::replicate),
                Map.entry("the east is upgraded", () -> sites.upgrade(cluster.server(cluster.leader()))),
                Map.entry("the west is upgraded", sites::upgradeWest),
                Map.entry("no guest has restarted", sites::requireSameBoots),
                Map.entry("the host of the encrypted VM loses power", sites::cutPower),
                Map.entry("the west has every write", sites::switchOver));
    }

    private final class Sites {
        private final ReferenceCluster east;
        private final SetupGuests guests;
        private final DebianServer west;
        private long beganMillis;

        Sites(ReferenceCluster east, SetupGuests guests, DebianServer west) {
            this.east = east;
            this.guests = guests;
            this.west = west;
        }

        String pair() {
            west.powerOn();
            west.awaitBoot();
            Stream.concat(east.servers().stream(), Stream.of(west))
                    .forEach(server -> installPackages(RECOMMENDED, server));
            west.type("""
                    sh /media/holdfast/install.sh setup --yes --no-bmc
                    mkdir /srv/vms
                    holdfast datastore add store --path /srv/vms
                    """ + RECOVERY_KEY);
            String said =
                    east.first().type(RECOVERY_KEY + "holdfast peer-site add west https://" + west.address() + ":7480");
            Matcher code = Pattern.compile("--code (\\S+)").matcher(said);
            LabException.require(code.find(), "peer-site add prints no code: " + said);
            west.type("holdfast peer-site add east https://" + ReferenceCluster.VIRTUAL_IP + ":7480 " + code.group());
            east.await(
                    () -> east.client()
                            .get("/peer-sites")
                            .at("/items/0/state")
                            .asText()
                            .equals("connected"),
                    "the sites do not reach each other");
            figures.put("from", version(west));
            return "both have " + version(west);
        }

        String replicate() {
            for (String vm : REPLICATED) {
                guests.define(vm, setup().datastore(), vm.equals(ENCRYPTED));
                east.first().type("holdfast vm start " + vm);
                east.await(() -> guests.timeline(vm).last().isPresent(), vm + " does not write");
            }
            east.first()
                    .type("holdfast recovery-plan set shop --site west --datastore store --wait-seconds 10 --group "
                            + String.join(",", REPLICATED));
            awaitNewPoints();
            // The same figure must be 0 after an upgrade.
            LabException.require(
                    replicas().allMatch(vm -> vm.path("comparedBytes").asLong() > 0),
                    "a first copy does not show in comparedBytes: " + replicas().toList());
            beganMillis = SetupGuests.now();
            figures.put("firstCopyComparedBytes", comparedBytes());
            return "the first copies have compared " + comparedBytes() + " bytes";
        }

        /** That release's command refuses a single host, whose lease nobody else reads. */
        String upgradeWest() {
            west.type(
                    "DEBIAN_FRONTEND=noninteractive apt-get -qq -y --no-install-recommends install /media/holdfast/next/holdfast-{cli,host,manager}_*.deb");
            east.await(
                    () -> west.type("holdfast host list").contains(west.name()), "the west's manager does not answer");
            return upgrade(west);
        }

        /** The counters begin anew with each agent of the east, so any comparison since its upgrade shows. */
        String upgrade(DebianServer leader) {
            leader.type("holdfast upgrade /media/holdfast/next");
            String wanted = leader.type("dpkg-deb --field /media/holdfast/next/holdfast-cli_*.deb Version")
                    .strip();
            JsonNode hosts = Json.parseOrMissing(leader.type("holdfast host list --json"))
                    .path("items");
            LabException.require(
                    !hosts.isEmpty()
                            && hosts.valueStream()
                                    .allMatch(host ->
                                            host.at("/agent/version").asText().equals(wanted)),
                    "not every host has " + wanted + ": " + hosts);
            awaitNewPoints();
            LabException.require(
                    comparedBytes() == 0,
                    "a replica was copied anew: " + replicas().toList());
            figures.put("to", wanted);
            figures.put("comparedBytesAfterUpgrade", comparedBytes());
            return wanted + "; recovery points go on, and no disk was read anew";
        }

        String requireSameBoots() {
            List<String> all = Stream.concat(
                            REPLICATED.stream(), east.hypervisors().stream().map(SetupGuests::vm))
                    .toList();
            long now = SetupGuests.now();
            east.await(
                    () -> all.stream()
                            .allMatch(vm ->
                                    guests.timeline(vm).last().orElseThrow().at() > now),
                    "not every guest writes");
            List<String> restarted = all.stream()
                    .filter(vm -> !guests.timeline(vm).bootsAfter(beganMillis).isEmpty())
                    .toList();
            LabException.require(restarted.isEmpty(), restarted + " have restarted");
            figures.put("guestsRestarted", restarted.size());
            return all.size() + " guests; " + longestGap(east, guests, beganMillis);
        }

        /** The lease keepers are still those of the release, because their hosts were never empty. */
        String cutPower() {
            east.awaitWell();
            DebianServer host = east.server(guests.host(ENCRYPTED));
            long cut = SetupGuests.now();
            host.powerLoss();
            east.await(() -> !guests.timeline(ENCRYPTED).bootsAfter(cut).isEmpty(), ENCRYPTED + " does not restart");
            host.restorePower();
            east.awaitWell();
            awaitNewPoints();
            long millis = guests.timeline(ENCRYPTED).bootsAfter(cut).getFirst().at() - cut;
            figures.put("firstWriteMillis", millis);
            return "it writes again after " + millis + " ms";
        }

        /** These guests ignore the power button, so they are stopped first. */
        String switchOver() {
            DebianServer leader = east.server(east.leader());
            REPLICATED.forEach(vm -> leader.type("holdfast vm stop --force " + vm));
            leader.type("holdfast recovery-plan switch-over shop --confirm shop");
            long writes = REPLICATED.stream().mapToLong(this::checkInWest).sum();
            west.keepJournal();
            figures.put("replicatedWritesChecked", writes);
            return writes + " writes, none lost";
        }

        private long checkInWest(String vm) {
            west.type("""
                    holdfast vm export %1$s %1$s.ova --decrypt
                    tar -xf %1$s.ova
                    qemu-img convert -O raw %1$s-*.vmdk /mnt/backup/%1$s.raw
                    """.formatted(vm));
            JournalCheck check = new DiskJournal(
                            vm, LabPaths.INSIDE.root().resolve("backup/" + vm + ".raw"), SectorGuest.JOURNAL_BEGIN)
                    .check(LabPaths.INSIDE.root().resolve("hosts"));
            LabException.require(check.clean() && check.records() > 0, "the replica of " + vm + " differs: " + check);
            return check.records();
        }

        private void awaitNewPoints() {
            Instant now = Instant.now();
            east.await(
                    () -> replicas()
                                    .filter(vm -> vm.path("stage").asText().equals("steady")
                                            && vm.path("pointAt").isTextual()
                                            && Instant.parse(vm.path("pointAt").asText())
                                                    .isAfter(now))
                                    .count()
                            == REPLICATED.size(),
                    "the west gets no new recovery points");
        }

        private long comparedBytes() {
            return replicas().mapToLong(vm -> vm.path("comparedBytes").asLong()).sum();
        }

        private Stream<JsonNode> replicas() {
            return east.client()
                    .get("/recovery-plans")
                    .at("/items/0/replication/vms")
                    .valueStream();
        }

        private static String version(DebianServer server) {
            return server.type("cat /usr/lib/holdfast/VERSION").strip();
        }
    }
}
