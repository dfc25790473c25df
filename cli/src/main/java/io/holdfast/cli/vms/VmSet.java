package io.holdfast.cli.vms;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.cli.client.ApiException;
import io.holdfast.cli.client.ExitCode;
import io.holdfast.cli.client.Json;
import io.holdfast.cli.client.Problem;
import io.holdfast.cli.command.Holdfast;
import io.holdfast.cli.command.Session;
import io.holdfast.cli.command.View;
import io.holdfast.cli.output.Cell;
import io.holdfast.cli.output.Table;
import io.holdfast.cli.output.Words;
import io.holdfast.cli.tasks.TaskCommands;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.Predicate;

/** One command's work on several VMs. One refusal does not stop the others, and each VM gets its outcome. */
public final class VmSet {
    private static final int NOT_FOUND = 404;
    private static final int UNAUTHORIZED = 401;

    private final Holdfast root;
    private final Session session;
    private final VmSelector options;
    private final List<String> names;

    /** By name; empty: the set has no order. */
    private final Map<String, Integer> steps = new HashMap<>();

    private final List<String> failed = new ArrayList<>();
    private int exitCode = ExitCode.OK;

    VmSet(Holdfast root, Session session, List<String> names, VmSelector options) {
        this.root = root;
        this.session = session;
        this.names = new ArrayList<>(names);
        this.options = options;
        requireAny("set.empty");
    }

    public Session session() {
        return session;
    }

    /** Whether it has more than one VM. */
    public boolean several() {
        return names.size() > 1;
    }

    /** Whether it calls one of its VMs so. */
    boolean has(String name) {
        return names.contains(name);
    }

    private void requireAny(String key, Object... arguments) {
        if (names.isEmpty()) {
            Words words = session.words();
            throw ApiException.refused(
                    new Problem(NOT_FOUND, words.of(key, arguments), "", "", words.of(key + "Remedy"), "not-found"));
        }
    }

    /** Leaves out the VMs that do not fit. If none is left, the words of this key and of its remedy say why. */
    void retain(Predicate<String> fits, String key, Object... arguments) {
        names.removeIf(fits.negate());
        requireAny(key, arguments);
    }

    /** Fails before anything is changed if one of several names is no VM. */
    void requireAllExist() {
        if (several()) {
            names.forEach(name -> session.api().get(ApiClient.path("vms", name)));
        }
    }

    /** Puts the VMs into the order of their priorities and dependencies, or into its reverse. */
    void sortByStartOrder(boolean reversed) {
        if (!several()) {
            return;
        }
        List<Api.StartStep> all = session.api()
                .read("/start-order", Api.ListStartOrderAnswer::new)
                .items();
        Map<String, Integer> known = new HashMap<>();
        // As in the manager, an id wins over a name, and a name over a display name.
        for (Function<Api.StartStep, String> key : List.<Function<Api.StartStep, String>>of(
                Api.StartStep::displayName, Api.StartStep::name, Api.StartStep::id)) {
            all.forEach(vm -> known.put(key.apply(vm), Math.toIntExact(reversed ? -vm.step() : vm.step())));
        }
        names.sort(Comparator.comparingInt(name -> known.getOrDefault(name, Integer.MAX_VALUE)));
        Map<Integer, Integer> renumbered = new HashMap<>();
        for (String name : names) {
            renumbered.putIfAbsent(known.getOrDefault(name, Integer.MAX_VALUE), renumbered.size() + 1);
            steps.put(name, renumbered.size());
        }
    }

    /** For work that is over with its answer. */
    int apply(String operation, Consumer<String> work) {
        return run(operation, name -> {
            work.accept(name);
            return () -> ExitCode.OK;
        });
    }

    /** Confirms a request that has begun a task, or, with {@code --wait}, returns what follows that task. */
    IntSupplier confirmOrAwait(String answer, String key, Object... arguments) {
        if (options.waits) {
            return () ->
                    TaskCommands.follow(session, Json.parse(answer, Api.Vm::new).taskId(), null);
        }
        session.done(answer, key, arguments);
        return () -> ExitCode.OK;
    }

    /**
     * Asks for all VMs before it waits for the first. The exit code is that of the first failure, else of a warning.
     *
     * @param operation its name in the table of operations, which a dry run asks; empty: it has none
     * @param begin sends the request for one VM, and returns what waits for its end and gives its exit code
     */
    public int run(String operation, Function<String, IntSupplier> begin) {
        return run(name -> judge(name, operation), begin);
    }

    /**
     * What a dry run has found for one VM.
     *
     * @param verdict as in the table of operations
     * @param reasons each gets a row
     */
    record Verdict(String verdict, List<String> reasons, JsonNode answer) {}

    /** The same for work with a preview of its own. */
    int run(Function<String, Verdict> judge, Function<String, IntSupplier> begin) {
        if (options.dryRun) {
            return preview(judge);
        }
        Map<String, IntSupplier> begun = new LinkedHashMap<>();
        boolean answers = forEach(names, "vm.notTried", name -> begun.put(name, begin.apply(name)))
                && forEach(
                        List.copyOf(begun.keySet()),
                        "set.notAwaited",
                        name -> note(
                                name,
                                begun.getOrDefault(name, () -> ExitCode.OK).getAsInt()));
        if (several() && answers) {
            Words words = session.words();
            session.forPeople()
                    .line(
                            failed.isEmpty()
                                    ? words.of("set.noFailure", names.size())
                                    : words.of("set.failures", names.size(), failed.size(), String.join(" ", failed)));
        }
        return exitCode;
    }

    /** Returns false if it gave up, because there is no manager or no sign-in. The rest is then only named. */
    private boolean forEach(List<String> some, String restKey, Consumer<String> work) {
        for (int index = 0; index < some.size(); index++) {
            String name = some.get(index);
            try {
                work.accept(name);
            } catch (ApiException failure) {
                report(name, failure);
                if (failure.leaderAway() || failure.problem().status() == UNAUTHORIZED) {
                    if (index + 1 < some.size()) {
                        root.warn(session.words().of(restKey, String.join(" ", some.subList(index + 1, some.size()))));
                    }
                    return false;
                }
            }
        }
        return true;
    }

    private void report(String name, ApiException failure) {
        note(name, failure.exitCode());
        if (session.json()) {
            root.warnProgram(new Api.Problem(((ObjectNode) failure.problem().document()).put("vm", name)));
            return;
        }
        if (several()) {
            root.warn(session.words().of("vm.failed", name));
        }
        root.report(failure);
    }

    private void note(String name, int code) {
        if (code != ExitCode.OK && code != ExitCode.NOT_WELL) {
            failed.add(name);
        }
        if (code != ExitCode.OK && (exitCode == ExitCode.OK || exitCode == ExitCode.NOT_WELL)) {
            exitCode = code;
        }
    }

    private Verdict judge(String name, String operation) {
        Api.VmOperation judged =
                session
                        .api()
                        .read(ApiClient.path("vms", name, "operations"), Api.ListVmOperationsAnswer::new)
                        .items()
                        .stream()
                        .filter(each -> each.operation().equals(operation))
                        .findFirst()
                        .orElseGet(() -> new Api.VmOperation().verdict(Api.VmOperation.VERDICT_ALLOWED));
        return new Verdict(judged.verdict(), List.of(session.words().text(judged.condition())), judged.json());
    }

    private int preview(Function<String, Verdict> judge) {
        Table table = session.table(">step", "vm", "possible", "because");
        boolean _ = forEach(names, "vm.notTried", name -> {
            Verdict judged = judge.apply(name);
            int step = steps.getOrDefault(name, 1);
            note(name, judged.verdict().equals(Api.VmOperation.VERDICT_REFUSED) ? ExitCode.REFUSED : ExitCode.OK);
            if (session.json()) {
                session.terminal()
                        .line(((ObjectNode) judged.answer())
                                .put("vm", name)
                                .put("step", step)
                                .toString());
            }
            for (String reason : judged.reasons()) {
                table.row(
                        View.value(step),
                        View.value(name),
                        Cell.of(session.words().of("vm.operation." + judged.verdict())),
                        Cell.of(reason));
            }
        });
        table.print(session.forPeople(), "");
        session.forPeople().line(session.words().of("set.dryRun", names.size()));
        return exitCode;
    }
}
