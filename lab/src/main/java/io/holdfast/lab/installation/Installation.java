package io.holdfast.lab.installation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.holdfast.cli.output.Progress;
import io.holdfast.cli.output.Terminal;
import io.holdfast.lab.ControlServer;
import io.holdfast.lab.evidence.DiskJournal;
import io.holdfast.lab.evidence.JournalCheck;
import io.holdfast.lab.machines.Fabric;
import io.holdfast.lab.machines.LabHost;
import io.holdfast.lab.machines.StorageServer;
import io.holdfast.lab.system.Clock;
import io.holdfast.lab.system.LabException;
import io.holdfast.lab.system.LabPaths;
import io.holdfast.lab.system.Parallel;
import io.holdfast.lab.system.Programs;
import io.holdfast.lab.system.Shell;
import io.holdfast.lab.system.Waiting;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Three clean Debian servers, on which is typed what the installation page says, word for word; then the power of the
 * one that runs the virtual machine is cut, and the machine must write again elsewhere.
 */
public final class Installation {

    /** The page. */
    public static final String PAGE = "docs/guides/installing.md";

    /** How the manager and all hosts get another version. */
    public static final Path UPGRADE_PAGE = Path.of("docs/guides/upgrade.md");

    /** Begins with the server that has just lost its power. */
    private static final Path REPLACE_PAGE = Path.of("docs/guides/replace-server.md");

    /** Makes two of the three servers manage. */
    public static final Path PAIR_PAGE = Path.of("docs/guides/management-pair.md");

    /** After it nothing of Holdfast is left. */
    private static final Path END_PAGE = Path.of("docs/guides/take-away.md");

    /** Of the packages in the folder {@code next}, for {@code holdfast upgrade}. */
    static final String NEXT_VERSION = "99.1";

    private static final int SERVERS = 3;
    private static final String VM = "web1";
    private static final long VOLUME_BYTES = 20L << 30;
    /** Where bootable.sh has the second partition begin. */
    static final long JOURNAL_BEGIN = 98_304L * 512;

    private static final long LIMIT_MILLIS = 300_000;
    private static final long SETTLED_NANOS = 15_000_000_000L;
    private static final double MILLIS_OF_MINUTE = 60_000;
    /** Its name, or its address, or that of its BMC. */
    private static final Pattern SECOND_OR_THIRD = Pattern.compile("(server|10\\.77\\.1\\.11?)([23])\\b");

    private static final ObjectMapper MAPPER = new ObjectMapper();

    private final String release;
    private final Path packages;
    private final Path page;
    private final LabPaths paths = LabPaths.INSIDE;
    private final Programs programs = Programs.here();
    private final Fabric fabric = new Fabric();
    private final StorageServer storage = new StorageServer(paths, fabric, 1, VOLUME_BYTES);
    private final DiskJournal journal = new DiskJournal(VM, storage.volume(1), JOURNAL_BEGIN);
    private final List<DebianServer> servers;
    private final List<Path> then;
    private final InstalledCeph ceph;
    private final InstalledSan san;
    private final Optional<InstalledUpgrade> upgrade;
    private final Typist typist = new Typist();

    /**
     * @param packages folder with the packages of Holdfast
     * @param page what is typed
     * @param then further pages of this checkout, which are typed on the same servers afterwards
     * @param former packages and page are a former commit's, and this build's packages follow
     */
    public Installation(String release, Path packages, Path page, List<Path> then, boolean former) {
        this.then = then;
        this.page = page;
        this.release = release;
        this.packages = packages;
        Path base = base(programs, release, then);
        // The first server has to fetch and unpack everything by itself; to see that three times would take minutes and
        // show nothing more.
        String clean = base.resolve("clean").toString();
        String ready = base.resolve("ready") + ":" + clean;
        this.servers = IntStream.rangeClosed(1, SERVERS)
                .mapToObj(n -> new DebianServer(n, n == 1 ? clean : ready, paths, fabric))
                .toList();
        ceph = new InstalledCeph(servers, new DebianServer(SERVERS + 1, ready, paths, fabric));
        san = new InstalledSan(servers, storage);
        upgrade = former ? Optional.of(new InstalledUpgrade(servers)) : Optional.empty();
    }

    /** Where a release's clean system is kept. One with the packages of further pages at hand is kept apart. */
    public static Path base(Programs programs, String release, List<Path> then) {
        String more =
                (then.contains(InstalledCeph.PAGE) ? "-ceph" : "") + (then.contains(InstalledSan.PAGE) ? "-san" : "");
        return programs.home().resolve(".tools/lab/debian").resolve(release + more);
    }

    /**
     * Does all of it.
     *
     * @param report the file that gets the result as JSON
     * @param update install the packages again, too, while the virtual machine runs
     * @return 0 when the virtual machine writes again
     */
    public int run(Optional<Path> report, boolean update, Terminal terminal) {
        try (Progress progress = new Progress(terminal)) {
            step(progress, "three servers with Debian " + release, this::build);
            upgrade.ifPresent(story -> step(progress, "server2 is a plain Debian", story::makeSecondPlain));
            List<ManualPage.Block> blocks = ManualPage.read(page);
            int commands = blocks.stream().mapToInt(ManualPage.Block::commands).sum();
            long began = Clock.bootNanos();
            blocks.forEach(block -> step(progress, block.title(), () -> type(block)));
            InstalledPages pages = new InstalledPages(servers.getFirst());
            step(progress, "the console's page", pages::console);
            step(progress, "the virtual machine writes to its disk", () -> awaitWriting(0));
            double minutes = (Clock.bootNanos() - began) / 1e6 / MILLIS_OF_MINUTE;
            step(progress, "each agent speaks over the management network", this::linksOverManagement);
            leaveTheManager();
            upgrade.ifPresent(story -> upgrade(story, progress));
            step(progress, "the manager serves its manual", pages::manual);
            InstalledSignIn signIn = new InstalledSignIn(
                    servers.get(upgrade.isPresent() ? 1 : 0), paths.root().resolve("sign-in"));
            step(progress, "a second factor", signIn::secondFactor);
            step(progress, "a directory of people", signIn::directory);
            DebianServer victim = host();
            // The page says to pull the cord, so the BMC can prove nothing.
            long cut = victim.powerLoss();
            step(progress, victim.name() + " and its BMC lose power: it writes again", () -> awaitWriting(cut));
            victim.bmc().getPower();
            if (update) {
                step(progress, "its host is updated: it runs on", this::update);
            }
            for (Path further : then) {
                before(further, progress);
                ManualPage.read(
                                programs.home().resolve(further),
                                text -> further.equals(InstalledSan.PAGE)
                                        ? InstalledSan.named(text)
                                        : named(text, victim))
                        .forEach(block -> {
                            if (further.equals(InstalledSwitchOff.PAGE)
                                    && block.text().contains("cluster start")) {
                                step(progress, "all servers off, two on", () -> InstalledSwitchOff.offAndOn(servers));
                            }
                            step(progress, block.title(), () -> type(block));
                        });
                after(further, progress);
            }
            JournalCheck check = journal.check(paths.root().resolve("hosts"));
            if (!check.clean()) {
                throw new LabException("the disk of " + VM + " had two writers: " + check);
            }
            double rounded = Math.round(minutes * 10) / 10.0;
            report.ifPresent(file -> write(file, Map.of("commands", commands, "minutes", rounded), true));
            terminal.line(String.format(
                    Locale.ROOT,
                    "Debian %s: %d commands, %.1f minutes, then a power cut survived.",
                    release,
                    commands,
                    minutes));
            return 0;
        } catch (LabException e) {
            report.ifPresent(file -> write(file, Map.of(), false));
            servers.forEach(DebianServer::keepJournal);
            throw e;
        }
    }

    private void upgrade(InstalledUpgrade story, Progress progress) {
        ManualPage.read(page.resolveSibling(PAIR_PAGE.getFileName()))
                .forEach(block -> step(progress, block.title(), () -> type(block)));
        step(progress, "a guest on each server", story::startGuests);
        step(progress, "server1# holdfast upgrade", story::upgrade);
        long upgraded = Clock.bootNanos();
        step(progress, "the second node leads", story::secondManages);
        step(progress, "a support bundle", story::supportBundle);
        step(progress, "the virtual machine writes on", () -> awaitWriting(0, upgraded + 2 * SETTLED_NANOS));
        step(progress, "no guest was restarted", story::compareGuests);
    }

    private String build() {
        DebianServer.equipLab(packages);
        if (then.contains(InstalledCeph.PAGE)) {
            ceph.addDisks();
        }
        fabric.build();
        new ControlServer(paths, this::obey).start(servers.getFirst()::connectOnNode);
        storage.start();
        Parallel.run(servers.stream()
                .<Runnable>map(server -> () -> {
                    server.bmc().start();
                    server.powerOn();
                    server.awaitBoot();
                })
                .toList());
        Path image = paths.root().resolve(VM + ".qcow2");
        Shell.run(
                "bash",
                paths.bin().resolve("bootable.sh").toString(),
                paths.guest().toString(),
                image.toString());
        servers.getFirst().bring(image);
        return "systemd runs on each";
    }

    /** What BMCs ask for. */
    private String obey(List<String> words) {
        if (!words.getFirst().equals("chassis")) {
            throw new LabException("this lab follows " + page + " and obeys nobody else");
        }
        return server(words.get(2).replace("host", "server")).chassis(words.get(1));
    }

    private DebianServer server(String name) {
        return servers.stream()
                .filter(server -> server.name().equals(name))
                .findFirst()
                .orElseThrow(() ->
                        new LabException(page + " names " + name + ", but there are server1 to server" + SERVERS));
    }

    /** As readers put in their own names: the pages call the dead server server2. */
    private static String named(String page, DebianServer dead) {
        return dead.number() != 3
                ? page
                : SECOND_OR_THIRD
                        .matcher(page)
                        .replaceAll(found -> found.group(1) + (found.group(2).equals("2") ? "3" : "2"));
    }

    private void before(Path further, Progress progress) {
        if (!further.equals(REPLACE_PAGE)) {
            step(progress, "each server has power", this::allPowered);
        }
        if (further.equals(UPGRADE_PAGE)) {
            step(progress, "no upgrade while a server is off", this::upgradeRefused);
            step(progress, "an upgrade that is killed in the middle", this::upgradeKilled);
        } else if (further.equals(END_PAGE)) {
            if (then.contains(PAIR_PAGE)) {
                step(progress, "the first node leads", this::firstLeads);
            }
            step(progress, "the packages of its host can't be taken away", this::packagesStay);
        } else if (further.equals(InstalledSan.PAGE)) {
            step(progress, "two servers boot their own kernels", san::bootOwnKernels);
        }
    }

    private String allPowered() {
        servers.forEach(DebianServer::powerOn);
        servers.forEach(DebianServer::awaitBoot);
        return "yes";
    }

    private void after(Path further, Progress progress) {
        if (further.equals(END_PAGE)) {
            step(progress, "the servers are as they were before", this::asBefore);
            return;
        }
        if (further.equals(InstalledSan.PAGE)) {
            step(progress, "a virtual machine writes to the SAN", san::startVm);
            step(progress, "its thin volume grows", san::grow);
            step(progress, "one path falls silent", san::losePath);
            step(progress, "it moves to the other host", san::move);
            step(progress, "a snapshot", san::snapshot);
            step(progress, "power cut of its host", san::hostLost);
            return;
        }
        if (further.equals(PAIR_PAGE)) {
            step(progress, "power cut of " + servers.getFirst().name() + ": the other one leads", this::otherManages);
        }
        if (further.equals(InstalledCeph.PAGE)) {
            step(progress, "a virtual machine writes to Ceph", ceph::startVm);
            step(progress, "power cut of another storage host", ceph::storageHostLost);
            step(progress, "power cut of its own host", ceph::hostLost);
            step(progress, "a disk is replaced", ceph::replaceDisk);
            step(progress, "a dead storage host is replaced", ceph::replaceHost);
            step(progress, "its journal", ceph::checkJournal);
        }
        long typed = Clock.bootNanos();
        step(progress, "the virtual machine writes on", () -> awaitWriting(0, typed));
        if (further.equals(UPGRADE_PAGE)) {
            step(progress, "each server has the new version", this::upgraded);
        }
    }

    private String type(ManualPage.Block block) {
        block.replaced().ifPresent(name -> replace(server(name)));
        return typist.type(block, name -> server(name)::type);
    }

    private void replace(DebianServer server) {
        if (server == servers.getFirst()) {
            // Something has changed since the backup: the hosts know more.
            server.type("""
                    state() { until holdfast vm show web1 | grep -q "STATE *$1"; do sleep 0.5; done; }
                    holdfast vm stop --force web1
                    state stopped
                    holdfast vm start web1
                    state running
                    """);
        }
        server.replace();
    }

    private String linksOverManagement() {
        String links = "ss -Htn state established '( sport = :7443 )' src "
                + servers.getFirst().address();
        Waiting.until(
                () -> servers.getFirst().type(links).lines().count() >= SERVERS,
                500,
                LIMIT_MILLIS,
                () -> "an agent uses another network:\n" + servers.getFirst().answer("ss -tn '( sport = :7443 )'"));
        return "yes";
    }

    /** Nobody types as fast as this: the preferred servers may not have had their leases yet. */
    private void leaveTheManager() {
        Waiting.until(
                () -> {
                    if (host() != servers.getFirst()) {
                        return true;
                    }
                    servers.getFirst().answer("holdfast vm move " + VM + " server2");
                    return false;
                },
                1_000,
                LIMIT_MILLIS,
                () -> VM + " stays on the server that manages");
    }

    private String awaitWriting(long sinceNanos) {
        return awaitWriting(sinceNanos, sinceNanos);
    }

    /** Until a boot that began later than the one instant has written since the other. */
    private String awaitWriting(long bootNanos, long sinceNanos) {
        Waiting.until(
                () -> {
                    journal.look();
                    return journal.boots().stream().anyMatch(boot -> boot.firstSeenNanos() > bootNanos)
                            && journal.lastGrownNanos() > sinceNanos;
                },
                100,
                LIMIT_MILLIS,
                () -> VM + " does not write:\n" + servers.getFirst().answer("""
                        set +e; exec 2>&1
                        holdfast vm show %s; holdfast host list; holdfast ha status; holdfast event list | tail -n 20
                        journalctl --no-pager -n 60 -u holdfast-supervisor -u holdfast-manager -u mariadb; true
                        """.formatted(VM)));
        return String.format(Locale.ROOT, "%.1f s", sinceNanos == 0 ? 0 : (Clock.bootNanos() - sinceNanos) / 1e9);
    }

    /** An agent that was away for too long ends the virtual machine only after the update. */
    private String update() {
        long began = Clock.bootNanos();
        host().type("apt-get install -y --reinstall --no-install-recommends /media/holdfast/holdfast-{cli,host}_*.deb");
        awaitWriting(0, Clock.bootNanos() + SETTLED_NANOS);
        if (journal.boots().stream().anyMatch(boot -> boot.firstSeenNanos() > began)) {
            throw new LabException("the update of its host ended " + VM);
        }
        return "the same boot writes";
    }

    private String upgradeRefused() {
        DebianServer host = host();
        DebianServer dead = servers.stream()
                .skip(1)
                .filter(server -> server != host)
                .findFirst()
                .orElseThrow();
        dead.powerCut();
        String refused = servers.getFirst().type("""
                code=0
                while [ $code = 0 ]; do holdfast upgrade /media/holdfast/next --preview || code=$?; done
                echo exit code $code
                """);
        dead.powerOn();
        dead.awaitBoot();
        if (!refused.contains("exit code 6") || !refused.contains(dead.name())) {
            throw new LabException("nothing speaks against an upgrade while " + dead.name() + " is off:\n" + refused);
        }
        return "refused, and " + dead.name() + " has power again";
    }

    /** Where it was, the same command goes on. */
    private String upgradeKilled() {
        servers.getFirst().type("""
                holdfast upgrade /media/holdfast/next --drain >/dev/null 2>&1 &
                until holdfast host list --json | grep -q '"maintenance":true'; do sleep 0.5; done
                kill -KILL $!
                """);
        return "while a host was drained";
    }

    private String upgraded() {
        String hosts = servers.getFirst().type("holdfast host list --json");
        if (hosts.split("\"version\":\"" + Pattern.quote(NEXT_VERSION) + "\"", -1).length != SERVERS + 1
                || hosts.contains("\"maintenance\":true")) {
            throw new LabException("not every host works with version " + NEXT_VERSION + ":\n" + hosts);
        }
        return NEXT_VERSION;
    }

    /** Three servers are enough to lose any one of them, also the first. */
    private String otherManages() {
        DebianServer first = servers.getFirst();
        first.powerCut();
        long cut = Clock.bootNanos();
        List<DebianServer> others = servers.subList(1, SERVERS);
        Waiting.until(
                () -> others.stream()
                        .anyMatch(server -> server.answer("holdfast host list").contains(first.name())),
                500,
                LIMIT_MILLIS,
                () -> "nobody manages without " + first.name());
        String took = String.format(Locale.ROOT, "%.1f s", (Clock.bootNanos() - cut) / 1e9);
        first.powerOn();
        first.awaitBoot();
        firstLeads();
        return took;
    }

    /** The pages are typed on the first node, and either one may lead after a start. */
    private String firstLeads() {
        DebianServer first = servers.getFirst();
        Waiting.until(
                () -> first.answer("holdfast ha status --json").matches("(?s).*\"alarms\":\\[\\].*"),
                1000,
                LIMIT_MILLIS,
                () -> "the pair is not well again:\n" + first.answer("holdfast ha status"));
        first.type("holdfast ha status | grep -q 'LEADER *server1' || holdfast ha switch-over");
        return "yes";
    }

    private String packagesStay() {
        DebianServer host = host();
        String said = host.type("apt-get remove -y holdfast-host 2>&1 || true");
        if (!said.contains("Move them away first")) {
            throw new LabException(host.name() + " lets its package be removed while " + VM + " runs there:\n" + said);
        }
        long refused = Clock.bootNanos();
        awaitWriting(0, refused);
        return "refused";
    }

    private String asBefore() {
        for (DebianServer server : servers) {
            String left = server.type("find / -xdev -path /media -prune -o -name '*holdfast*' -print");
            if (!left.isBlank()) {
                throw new LabException("of Holdfast is left on " + server.name() + ":\n" + left);
            }
        }
        // The others had them before. Small libraries stay, which other packages suggest.
        String brought = servers.getFirst()
                .type("dpkg-query --show | grep -E 'qemu|libvirt|mariadb|galera|keepalived|ipmitool' || true");
        if (!brought.isBlank()) {
            throw new LabException("what came with Holdfast is left on server1:\n" + brought);
        }
        return "nothing of Holdfast is left";
    }

    private DebianServer host() {
        return host(servers, VM);
    }

    /** The server on which the manager says that a virtual machine runs. */
    static DebianServer host(List<DebianServer> servers, String name) {
        try {
            JsonNode vm = MAPPER.readTree(servers.getFirst().type("holdfast vm show " + name + " --json"));
            return servers.stream()
                    .filter(server -> server.name().equals(vm.at("/host/name").asText()))
                    .findFirst()
                    .orElseThrow(() -> new LabException(name + " runs nowhere: " + vm));
        } catch (IOException e) {
            throw new LabException("holdfast vm show --json prints no JSON", e);
        }
    }

    private void write(Path file, Map<String, Object> figures, boolean survived) {
        Map<String, Object> result = new LinkedHashMap<>();
        result.put("release", release);
        result.putAll(new TreeMap<>(figures));
        result.put("vmRestarted", survived);
        upgrade.ifPresent(story -> story.report(result));
        try {
            LabHost.write(file, MAPPER.writerWithDefaultPrettyPrinter().writeValueAsString(result) + "\n");
        } catch (IOException e) {
            throw new LabException("the result can't be written", e);
        }
    }

    private interface Work {
        String run();
    }

    private static void step(Progress progress, String title, Work work) {
        Progress.Step step = progress.begin(title);
        try {
            step.done(work.run());
        } catch (RuntimeException e) {
            step.failed("");
            throw e;
        }
    }
}
