package io.holdfast.cli.imports;

import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.cli.client.ExitCode;
import io.holdfast.cli.client.Json;
import io.holdfast.cli.client.Waiting;
import io.holdfast.cli.command.Holdfast;
import io.holdfast.cli.command.Session;
import io.holdfast.cli.output.Cell;
import java.io.IOException;
import java.util.Set;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code holdfast wave …}. */
@Command(name = "wave", description = "VMs that leave vSphere together: plan, check, test and cut over")
public final class WaveCommands implements Runnable {
    /** In these stages a wave waits for a person. */
    private static final Set<String> RESTING = Set.of("planned", "testing", "done");

    private final Holdfast root;

    public WaveCommands(Holdfast root) {
        this.root = root;
    }

    @Override
    public void run() {
        throw root.wrong("wave.whatToDo");
    }

    @Command(
            name = "set",
            description = "Plans a wave, or replaces its whole plan",
            footer = {
                "",
                VsphereOptions.PASSWORD_HINT,
                "Example: wave set shop --vcenter vc.example.com --user mover@vsphere.local --vm db --vm web --after web=db"
            })
    int set(@Parameters(paramLabel = "NAME") String name, @Mixin VsphereOptions login, @Mixin WaveOptions plan)
            throws IOException {
        Session session = root.session();
        String answer = login.send(
                root, session, plan.body(root, session), body -> session.api().put(path(name), body));
        return session.done(answer, "wave.set", name);
    }

    @Command(name = "list", description = "All waves")
    int list() {
        Session session = root.session();
        return session.show(
                session.api().get("/waves"),
                Api.ListWavesAnswer::new,
                answer -> new WaveReport(session).list(answer.items()));
    }

    @Command(name = "show", description = "The plan of a wave, and how each VM has fared")
    int show(@Parameters(paramLabel = "NAME") String name) {
        Session session = root.session();
        return session.show(session.api().get(path(name)), Api.Wave::new, new WaveReport(session)::show);
    }

    @Command(name = "check", description = "Shows what speaks against the cut-over, and changes nothing")
    int check(@Parameters(paramLabel = "NAME") String name) {
        Session session = root.session();
        String answer = session.waitingFor(name, () -> session.api().post(path(name) + "/preview", null));
        session.show(answer, Api.WaveCheck::new, check -> new WaveReport(session).check(name, check));
        return Json.parse(answer, Api.WaveCheck::new).ready() ? ExitCode.OK : ExitCode.NOT_WELL;
    }

    @Command(name = "test", description = "Boots copies of the VMs in the test network, while the originals run on")
    int test(@Parameters(paramLabel = "NAME") String name) {
        return act(root.session(), name, "test", "testing");
    }

    @Command(name = "end-test", description = "Powers the copies off, and deletes them")
    int endTest(@Parameters(paramLabel = "NAME") String name) {
        return act(root.session(), name, "end-test", "planned");
    }

    @Command(name = "cut-over", description = "Shuts the originals down, and starts the VMs here; asks first")
    int cutOver(
            @Parameters(paramLabel = "NAME") String name,
            @Option(names = "--yes", description = "Do it without asking") boolean yes)
            throws IOException {
        Session session = root.session();
        if (!yes) {
            String vms = session.api().read(path(name), Api.Wave::new).vms().stream()
                    .map(Api.WaveVm::vm)
                    .collect(Collectors.joining(", "));
            if (!Consent.possible(session)) {
                throw root.wrong("wave.confirmShutdown", Cell.of(vms).text());
            }
            if (!Consent.given(
                    session, session.words().of("wave.ask", Cell.of(vms).text()))) {
                session.terminal().line(session.words().of("wave.unchanged"));
                return ExitCode.REFUSED;
            }
        }
        return act(session, name, "cut-over", "done");
    }

    @Command(name = "cancel", description = "Gives a cut-over up before its first start, and powers the originals on")
    int cancel(@Parameters(paramLabel = "NAME") String name) {
        return act(root.session(), name, "cancel", "planned");
    }

    @Command(name = "delete", description = "Forgets a wave that is planned or done; its VMs stay")
    int delete(@Parameters(paramLabel = "NAME") String name) {
        Session session = root.session();
        session.api().delete(path(name));
        return session.removed("wave.deleted", name);
    }

    private static String path(String name) {
        return ApiClient.path("waves", name);
    }

    /** Begins an action, follows it until the wave rests, and prints the report. */
    private static int act(Session session, String name, String action, String goal) {
        String accepted = session.waitingFor(name, () -> session.api().post(path(name) + "/actions/" + action, null));
        Api.Wave begun = Json.parse(accepted, Api.Wave::new);
        WaveReport report = new WaveReport(session);
        Api.Wave end;
        boolean well;
        try (Steps steps = new Steps(session)) {
            report.progress(steps, begun);
            end = Waiting.endless()
                    .patiently()
                    .until(
                            () -> session.api().read(path(name), Api.Wave::new),
                            now -> RESTING.contains(now.stage()),
                            now -> report.progress(steps, now));
            // A wave keeps the failure of a test that is being ended, and a cancellation counts as one.
            well = end.stage().equals(goal)
                    && end.failure().json().equals(begun.failure().json());
            if (well) {
                steps.done();
            } else {
                steps.failed("");
            }
        }
        session.show(end.toString(), Api.Wave::new, report::show);
        if (end.stage().equals("testing")) {
            session.forPeople().line(session.words().of(well ? "wave.testRuns" : "wave.testLeft", name));
        } else if (end.vms().stream().anyMatch(vm -> vm.state().equals("copying-behind"))) {
            session.forPeople().line(session.words().of("wave.goesOn", name));
        }
        return well ? ExitCode.OK : ExitCode.FAILED;
    }
}
