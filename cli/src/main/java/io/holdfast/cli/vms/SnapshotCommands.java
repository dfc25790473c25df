package io.holdfast.cli.vms;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.cli.client.ExitCode;
import io.holdfast.cli.client.Json;
import io.holdfast.cli.client.Waiting;
import io.holdfast.cli.command.Holdfast;
import io.holdfast.cli.command.ListFormat;
import io.holdfast.cli.command.Names;
import io.holdfast.cli.command.Session;
import io.holdfast.cli.command.TimeRange;
import io.holdfast.cli.command.View;
import io.holdfast.cli.output.Cell;
import io.holdfast.cli.output.Dialogue;
import io.holdfast.cli.output.Table;
import io.holdfast.cli.tasks.TaskCommands;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.text.Normalizer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code holdfast snapshot …}. */
@Command(name = "snapshot", description = "What a VM's disks held at one instant, to go back to")
public final class SnapshotCommands implements Runnable {
    /** For a host to begin. The work itself takes as long as the disks are large. */
    private static final long LIMIT_SECONDS = 120;

    private final Holdfast root;

    public SnapshotCommands(Holdfast root) {
        this.root = root;
    }

    @Override
    public void run() {
        throw root.wrong("snapshot.whatToDo");
    }

    @Command(
            name = "list",
            description = "The snapshots of a VM, or those of all VMs with their sizes; the oldest first")
    int list(
            @Parameters(paramLabel = "VM", arity = "0..1", description = "Name or id") @Nullable String vm,
            @Option(names = "--sizes", description = "For one VM too") boolean sizes,
            @Mixin TimeRange range,
            @Mixin ListFormat format) {
        if (vm == null || sizes || range.given() || format.csv()) {
            return SnapshotListing.print(root, vm == null ? "" : vm, range, format);
        }
        Session session = root.session();
        return session.show(session.api().get(of(vm)), Api.ListSnapshotsAnswer::new, answer -> {
            Table table = session.table("name", "time", "stage", "frozen", "problem", "description", "memory");
            for (Api.VmSnapshot snapshot : answer.items()) {
                table.row(
                        Names.both(snapshot.name(), snapshot.displayName()),
                        Cell.of(View.instant(snapshot.takenAt())),
                        View.code(session, snapshot.stage()),
                        View.yesNo(session, snapshot.frozen()),
                        Cell.of(session.words().text(snapshot.problem())),
                        Cell.of(snapshot.description().replaceAll("\\s+", " ")),
                        View.yesNo(session, snapshot.holdsMemory()));
            }
            table.print(session.terminal(), session.words().of("none.snapshots"));
            answer.items().stream()
                    .filter(its -> its.history().exists())
                    .forEach(its -> printHistory(session, vm, its));
        });
    }

    private static void printHistory(Session session, String vm, Api.VmSnapshot snapshot) {
        session.terminal().line("");
        session.terminal()
                .line(session.words()
                        .of(
                                "snapshot.history",
                                snapshot.name(),
                                View.instant(snapshot.history().allSince()),
                                vm));
        Table table = session.table("point", "pointName");
        snapshot.history().kept().forEach(point -> table.row(View.time(point.at()), View.value(point.name())));
        table.print(session.terminal(), session.words().of("none.points"));
    }

    @Command(
            name = "create",
            description = "Takes one of all disks at one instant, also while the VM runs",
            footer = {
                "",
                "Example: snapshot create web1 before-upgrade",
                "Example: snapshot create --with-tag patch before-patch"
            })
    int create(
            @Parameters(index = "0", paramLabel = "[VM...]", description = VmSelector.NAMES) String first,
            @Parameters(index = "1..*", paramLabel = "NAME", hideParamSyntax = true, description = Names.OF_NEW)
                    @Nullable
                    List<String> rest,
            @Mixin VmSelector selector,
            @Option(names = "--description", paramLabel = "TEXT") @Nullable String description,
            @Option(names = "--memory", description = "With the memory of the guest, which is paused meanwhile")
                    boolean memory) {
        List<String> arguments = VmCommands.join(first, rest);
        String name = arguments.getLast();
        VmSet set = select(selector, arguments);
        Session session = set.session();
        ObjectNode body = Json.object().put(Names.field(name), name);
        if (memory) {
            body.put("memory", true);
        }
        if (description != null) {
            body.put("description", description);
        }
        return set.run(memory ? "memory-snapshot" : "snapshot", vm -> {
            if (memory) {
                MemoryPause.warn(session, vm);
            }
            String answer = session.api().post(of(vm), body);
            String given = Names.isDisplayName(name)
                    ? Json.parse(answer, Api.VmSnapshot::new).name()
                    : name;
            return () -> whenDone(session, answer, vm, "snapshot.created", given);
        });
    }

    /** A name with blanks that lacks its quotes looks like a list of VMs, and must change nothing. */
    private VmSet select(VmSelector selector, List<String> arguments) {
        VmSet set = selector.selectBeforeLast(root, arguments, "the snapshot's NAME");
        if (!selector.selects(root)) {
            set.requireAllExist();
        }
        return set;
    }

    /** Of the VMs that options select, only those count that have this snapshot. */
    private VmSet selectHolders(VmSelector selector, List<String> arguments) {
        VmSet set = select(selector, arguments);
        if (selector.selects(root)) {
            set.retain(
                    vm -> find(set.session(), vm, arguments.getLast()).isPresent(),
                    "set.noSnapshot",
                    arguments.getLast());
        }
        return set;
    }

    @Command(name = "set", description = "Changes its display name or its description")
    int set(
            @Parameters(paramLabel = "VM", description = "Name or id") String vm,
            @Parameters(paramLabel = "NAME", description = "Name or id") String name,
            @Option(names = "--display-name", paramLabel = "TEXT", description = Names.DISPLAY) @Nullable
                    String displayName,
            @Option(names = "--description", paramLabel = "TEXT") @Nullable String description) {
        if (displayName == null && description == null) {
            throw root.wrong("snapshot.whatToChange");
        }
        Session session = root.session();
        Api.SnapshotChange body =
                new Api.SnapshotChange().displayName(displayName).description(description);
        return session.done(
                session.api().patch(ApiClient.path("vms", vm, "snapshots", name), body.json()),
                "snapshot.changed",
                vm,
                name);
    }

    @Command(name = "revert", description = "Takes the disks of a VM back to it; what they hold now is lost")
    int revert(
            @Parameters(index = "0", paramLabel = "[VM...]", description = VmSelector.NAMES) String first,
            @Parameters(index = "1..*", paramLabel = "NAME", hideParamSyntax = true, description = "Name or id")
                    @Nullable
                    List<String> rest,
            @Mixin VmSelector selector,
            @Option(names = "--give-up", description = "After one that broke off: leave the disks as they are now")
                    boolean giveUp,
            @Option(names = "--restart", description = "If the VM runs: power it off first, and start it afterwards")
                    boolean restart,
            @Option(names = "--settings", description = "vCPUs, memory, hardware and network adapters go back too")
                    boolean settings,
            @Option(
                            names = "--before",
                            paramLabel = "TIME",
                            description = "For the snapshot of a former replica: its last recovery point up to "
                                    + TimeRange.FORMS)
                    @Nullable
                    String before,
            @Option(names = "--yes", description = "Do not ask before a disk is detached or attached") boolean yes) {
        List<String> arguments = VmCommands.join(first, rest);
        VmSet set = selectHolders(selector, arguments);
        RevertOptions options = new RevertOptions(giveUp, restart, settings, before, yes);
        // The table refuses to revert a running VM, which --restart stops first.
        return set.run(
                giveUp || restart ? "" : "revert", vm -> beginRevert(set.session(), vm, arguments.getLast(), options));
    }

    private record RevertOptions(
            boolean giveUp,
            boolean restart,
            boolean settings,
            @Nullable String before,
            boolean yes) {}

    private IntSupplier beginRevert(Session session, String vm, String name, RevertOptions options) {
        boolean restart = options.restart();
        boolean settings = options.settings();
        String before = options.before();
        String actions = ApiClient.path("vms", vm, "snapshots", name) + "/actions/";
        if (options.giveUp()) {
            String answer = session.api().post(actions + "give-up-revert", null);
            return () -> session.done(answer, "snapshot.givenUp", vm, name);
        }
        String path = ApiClient.query(
                actions + "revert",
                new TreeMap<>(Map.of(
                        "restart",
                        restart ? "true" : "",
                        "settings",
                        settings ? "true" : "",
                        "before",
                        before == null
                                ? ""
                                : TimeRange.instant(root, "--before", before).toString())));
        if (before != null
                && find(session, vm, name)
                        .filter(its -> !its.history().exists())
                        .isPresent()) {
            throw root.wrong("snapshot.beforeWithoutPoints", vm);
        }
        Optional<Dialogue> person =
                options.yes() || session.json() ? Optional.empty() : Dialogue.here(session.terminal());
        if (person.isPresent()) {
            Optional<Api.VmSnapshot> snapshot = find(session, vm, name);
            if (snapshot.isPresent() && !agreed(session, person.get(), snapshot.get())) {
                session.terminal().line(session.words().of("snapshot.declined"));
                return () -> ExitCode.FAILED;
            }
        }
        if (restart) {
            String begun = session.api().post(path, null);
            return () -> TaskCommands.follow(
                    session, Json.parse(begun, Api.VmSnapshot::new).taskId(), null);
        }
        String answer = session.api().post(path, null);
        boolean memory = Json.parse(answer, Api.VmSnapshot::new).holdsMemory();
        return () -> whenDone(session, answer, vm, memory ? "snapshot.revertedSuspended" : "snapshot.reverted", name);
    }

    /** Asks only if the VM would lose or get a disk. */
    static boolean agreed(Session session, Dialogue person, Api.VmSnapshot snapshot) {
        snapshot.diskChanges()
                .forEach(change -> session.terminal().line(session.words().text(change)));
        try {
            return snapshot.diskChanges().isEmpty()
                    || person.ask(session.words().of("snapshot.question"), "n").matches("(?i)y|yes|是");
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable.getMessage(), unreadable);
        }
    }

    @Command(name = "delete", description = "Deletes one, also an older one while the VM runs; the VM stays as it is")
    int delete(
            @Parameters(index = "0", paramLabel = "[VM...]", description = VmSelector.NAMES) String first,
            @Parameters(index = "1..*", paramLabel = "NAME", hideParamSyntax = true, description = "Name or id")
                    @Nullable
                    List<String> rest,
            @Mixin VmSelector selector) {
        List<String> arguments = VmCommands.join(first, rest);
        String name = arguments.getLast();
        VmSet set = selectHolders(selector, arguments);
        return set.run("delete-snapshot", vm -> {
            set.session().api().delete(ApiClient.path("vms", vm, "snapshots", name));
            return () -> whenDone(set.session(), "{}", vm, "snapshot.deleted", name);
        });
    }

    @Command(
            name = "plan",
            description = "Takes them regularly while the VM runs, and deletes the oldest; without options: shows how",
            footer = {"", "Example: snapshot plan web1 --hours 24 --keep 7"})
    int plan(
            @Parameters(paramLabel = "VM", description = "Name or id") String vm,
            @Option(names = "--hours", paramLabel = "HOURS", description = "From one to the next") @Nullable
                    Integer hours,
            @Option(names = "--keep", paramLabel = "COUNT", defaultValue = "7", description = "Of those taken by plan")
                    int keep,
            @Option(names = "--off", description = "Take no more; those that there are stay") boolean off) {
        Session session = root.session();
        String path = ApiClient.path("vms", vm, "snapshot-plan");
        if (off) {
            session.api().delete(path);
            return session.removed("snapshot.unplanned", vm);
        }
        String answer = hours == null
                ? session.api().get(path)
                : session.api()
                        .put(path, Json.object().put("everyMinutes", hours * 60).put("keep", keep));
        Api.SnapshotPlan plan = Json.parse(answer, Api.SnapshotPlan::new);
        return session.done(answer, "snapshot.planned", vm, plan.everyMinutes() / 60, String.valueOf(plan.keep()));
    }

    private static String of(String vm) {
        return ApiClient.path("vms", vm, "snapshots");
    }

    /** Where the VM is off, or its disks are large, a host does the work after the answer. */
    private static int whenDone(Session session, String answer, String vm, String word, String name) {
        Waiting waiting = Waiting.atMost(Duration.ofSeconds(LIMIT_SECONDS));
        Api.VmSnapshot snapshot = session.waitingFor(
                        name,
                        () -> waiting.until(() -> find(session, vm, name), SnapshotCommands::isOver, now -> {
                            if (!isOver(now)
                                    && session.api()
                                            .read(ApiClient.path("vms", vm), Api.Vm::new)
                                            .hasHost()) {
                                waiting.renew();
                            }
                        }))
                .orElse(null);
        String task = Json.parse(answer, Api.VmSnapshot::new).taskId();
        if (snapshot == null && !task.isEmpty()) {
            // One that could not be taken is removed, and only its task says why.
            return TaskCommands.follow(session, task, null);
        }
        if (snapshot == null || snapshot.stage().equals("ready")) {
            return session.done(snapshot == null ? answer : snapshot.toString(), word, vm, name);
        }
        String problem = session.words().text(snapshot.problem());
        String why = problem.isEmpty() ? session.words().of("snapshot.late", vm, name) : problem;
        session.done(snapshot.toString(), "snapshot.unfinished", why);
        return ExitCode.FAILED;
    }

    private static boolean isOver(Optional<Api.VmSnapshot> snapshot) {
        return snapshot.map(its -> its.stage().equals("ready") || its.hasProblem())
                .orElse(true);
    }

    /** As the manager finds it: a name wins over a display name. */
    private static Optional<Api.VmSnapshot> find(Session session, String vm, String name) {
        List<Api.VmSnapshot> all =
                session.api().read(of(vm), Api.ListSnapshotsAnswer::new).items();
        String composed = Normalizer.normalize(name, Normalizer.Form.NFC);
        return all.stream()
                .filter(snapshot ->
                        snapshot.name().equals(name) || snapshot.id().equals(name))
                .findFirst()
                .or(() -> all.stream()
                        .filter(snapshot -> snapshot.displayName().equals(composed))
                        .findFirst());
    }
}
