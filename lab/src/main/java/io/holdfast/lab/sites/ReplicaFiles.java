package io.holdfast.lab.sites;

import static io.holdfast.lab.sites.SitesOracle.now;
import static io.holdfast.lab.system.LabException.require;

import com.fasterxml.jackson.databind.JsonNode;
import io.holdfast.lab.sites.NumberedGuest.Content;
import io.holdfast.lab.sites.SitesFigures.Harm;
import io.holdfast.lab.sites.SitesOracle.Boot;
import io.holdfast.lab.system.LabException;
import io.holdfast.lab.system.LabPaths;
import io.holdfast.lab.system.Shell;
import io.holdfast.lab.system.Waiting;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The files of a replica in a directory, which the lab reads behind the back of their receiver. */
final class ReplicaFiles {
    private static final long QUIET_MILLIS = 300;

    /** A state that is torn for so long is no longer taken for the middle of an apply. */
    private static final long SUSPECT_MILLIS = 2_000;

    private static final long SURELY_APPLIED_MILLIS = 20_000;

    private static final String SPOIL = """
            cluster=$(qemu-img map -U "$1" | awk '$1 == "0" { print $3 }')
            printf x | dd of="$1" bs=1 seek=$((${cluster:?} + $2)) conv=nocreat,notrunc,fsync
            """;

    private final SitePlan plan;
    private final List<Path> disks = new ArrayList<>();

    ReplicaFiles(SitePlan plan) {
        this.plan = plan;
        BuiltSite site = (BuiltSite) plan.standby();
        for (JsonNode disk : site.api().get(plan.guest().path()).path("disks")) {
            if (!disk.path("id").asText().equals("journal")) {
                disks.add(site.directory().resolve(disk.path("volume").asText()));
            }
        }
    }

    static boolean readable(LabSite site) {
        return site instanceof BuiltSite built && built.kind() == BuiltSite.Kind.DIRECTORY;
    }

    List<Path> disks() {
        return disks;
    }

    long sizeBytes() {
        return journal().toFile().length()
                + disks.stream().mapToLong(disk -> disk.toFile().length()).sum();
    }

    Path journal() {
        return plan.standby().api().items("/volumes").stream()
                .filter(volume -> volume.path("vms")
                        .findValuesAsText("name")
                        .contains(plan.guest().name()))
                .map(volume ->
                        disks.getFirst().resolveSibling(volume.path("file").asText()))
                .filter(file -> !disks.contains(file))
                .findFirst()
                .orElseThrow(() -> new LabException("the replica has no journal"));
    }

    /** Judges each point that arrives within that time. Gives the highest age that the newest one has reached. */
    long follow(long millis, SitesOracle oracle, SitesFigures figures) {
        Boot boot = plan.guest().boot();
        long end = now() + millis;
        long oldest = 0;
        long seen = 0;
        int points = 0;
        Optional<Content> newest = Optional.empty();
        for (; now() < end || (points < 2 && now() < end + LabSite.LIMIT_MILLIS); Waiting.pause(100)) {
            long changed = changed();
            long quiet = System.currentTimeMillis() - changed;
            if (changed == seen || quiet < QUIET_MILLIS) {
                continue;
            }
            long applied = now() - quiet;
            Optional<Content> read = read().filter(oracle::whole);
            if (read.isPresent()) {
                oldest = Math.max(oldest, age(newest, boot, applied));
                newest = read;
                seen = changed;
                points++;
            } else if (quiet > SUSPECT_MILLIS && changed == changed() && staysTorn(oracle)) {
                figures.harm(Harm.TORN_POINTS, "the replica's disks stay torn: " + read());
                break;
            }
        }
        figures.note("pointsRead", points);
        require(points > 1, "no whole points arrive on the replica's disks");
        return Math.max(oldest, age(newest, boot, now()));
    }

    private static long age(Optional<Content> point, Boot boot, long at) {
        return point.map(content -> at - SitesOracle.firstMissing(content, boot).orElse(at))
                .orElse(0L);
    }

    /** Without the link, no later point can hide it. */
    private boolean staysTorn(SitesOracle oracle) {
        SiteLinks.cut();
        Waiting.pause(SURELY_APPLIED_MILLIS);
        boolean torn = read().filter(oracle::whole).isEmpty();
        SiteLinks.mend();
        return torn;
    }

    /** Changes a byte in the first cluster of the first disk, as a faulty storage would: past the tables of QCOW2. */
    void spoil(int offset) {
        Shell.run("sh", "-ec", SPOIL, "sh", disks.getFirst().toString(), String.valueOf(offset));
    }

    /** In that block of the first disk. */
    void requireZeros(int offset) {
        Shell.run(
                "qemu-io",
                "-rU",
                "-c",
                "read -P 0 " + offset + " 4k",
                disks.getFirst().toString());
    }

    private long changed() {
        return disks.stream()
                .mapToLong(disk -> disk.toFile().lastModified())
                .max()
                .orElseThrow();
    }

    /** Empty when QEMU can't read them, as may happen while they are written. */
    Optional<Content> read() {
        NumberedGuest program = plan.guest().program();
        List<Path> copies = new ArrayList<>();
        for (Path disk : disks) {
            copies.add(LabPaths.INSIDE.san().resolve("replica-" + copies.size()));
            String image = "driver=raw,size=" + program.diskBytes()
                    + ",file.driver=qcow2,file.file.locking=off,file.file.filename=" + disk;
            try {
                Shell.run(
                        "qemu-img",
                        "convert",
                        "-O",
                        "raw",
                        "--image-opts",
                        image,
                        copies.getLast().toString());
            } catch (LabException midWrite) {
                return Optional.empty();
            }
        }
        return Optional.of(program.survey(copies));
    }
}
