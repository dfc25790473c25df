package io.holdfast.cli.vms;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.cli.client.ExitCode;
import io.holdfast.cli.client.Json;
import io.holdfast.cli.client.Waiting;
import io.holdfast.cli.command.Session;
import io.holdfast.cli.volumes.VolumeProgress;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** For {@code vm create}: starts the new VM at once, and waits until it runs. */
public final class VmStart {
    private static final Duration LIMIT = Duration.ofMinutes(1);

    @Option(names = "--start", description = "Start it when its disks are ready, and wait until it runs")
    boolean start;

    @Option(
            names = "--on",
            paramLabel = "HOST",
            description = "Prefer this host; may be repeated. Makes the rule NAME-hosts, see: rule hosts --help")
    @Nullable
    List<String> hosts;

    public boolean prefersHosts() {
        return hosts != null;
    }

    /** Makes the VM, and does the rest. */
    public int create(Session session, Api.NewVm body) {
        return follow(session, session.api().post("/vms", body.json()));
    }

    /** @param created the VM as the API has answered */
    public int follow(Session session, String created) {
        Api.Vm vm = Json.parse(created, Api.Vm::new);
        String name = vm.name();
        if (hosts != null) {
            ObjectNode rule = Json.object().put("kind", "vm-host").put("strict", false);
            rule.putArray("vms").add(name);
            hosts.forEach(host -> rule.withArray("hosts").addObject().put("host", host));
            session.api().putNew(ApiClient.path("clusters", vm.cluster().id(), "rules", name + "-hosts"), rule);
        }
        if (!start) {
            return session.done(created, "vm.created", name);
        }
        String path = ApiClient.path("vms", vm.id());
        ask(session, path);
        return untilItRuns(session, name, path);
    }

    /** Waits for the VM at this path, whose start has been asked for, and gives the exit code. */
    public static int untilItRuns(Session session, String name, String path) {
        String answer = await(session, name, path, Waiting.atMost(LIMIT));
        while (!runs(answer) && awaitsDisk(answer)) {
            String volume = Json.parse(answer, Api.Vm::new)
                    .recovery()
                    .waiting()
                    .arguments()
                    .getFirst();
            String made = VolumeProgress.follow(session, volume, volume);
            if (!VolumeProgress.usable(made)) {
                return VolumeProgress.end(session, made, volume);
            }
            answer = await(session, name, path, Waiting.atMost(LIMIT).afterPause());
        }
        Api.Vm now = Json.parse(answer, Api.Vm::new);
        if (runs(answer)) {
            return session.done(answer, "vm.runs", name, now.host().name());
        }
        String why = session.words().text(now.recovery().waiting());
        session.done(
                answer,
                "vm.notYet",
                name,
                LIMIT.toSeconds(),
                why.isEmpty() ? session.words().code(now.state()) : why);
        return ExitCode.FAILED;
    }

    private static String await(Session session, String name, String path, Waiting waiting) {
        return session.waitingFor(
                name, () -> waiting.until(() -> session.api().get(path), now -> runs(now) || awaitsDisk(now)));
    }

    private static boolean runs(String answer) {
        return Json.parse(answer, Api.Vm::new).state().equals("running");
    }

    private static boolean awaitsDisk(String answer) {
        return Json.parse(answer, Api.Vm::new).recovery().waiting().code().equals("wait-disk-unfinished");
    }

    /** Asks for the start of the VM at this path, and warns a person if the reserve is gone. Returns the answer. */
    static String ask(Session session, String path) {
        return warned(session, session.api().post(path + "/actions/start", null));
    }

    /** The same warning for the answer to another request that starts a VM. */
    static String warned(Session session, String answer) {
        Api.Text warning = new Api.Vm(Json.parseOrMissing(answer)).reserveWarning();
        if (warning.exists() && !session.json()) {
            session.terminal()
                    .line(session.words()
                            .of(
                                    warning.code().startsWith("service-") ? "service.warning" : "check.reserveWarning",
                                    session.words().text(warning)));
        }
        return answer;
    }
}
