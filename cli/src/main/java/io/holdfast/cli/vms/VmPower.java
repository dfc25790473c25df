package io.holdfast.cli.vms;

import com.fasterxml.jackson.databind.JsonNode;
import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.cli.client.ExitCode;
import io.holdfast.cli.client.Json;
import io.holdfast.cli.command.Holdfast;
import io.holdfast.cli.command.Session;
import io.holdfast.cli.tasks.TaskCommands;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code vm start} and {@code vm reboot}. */
final class VmPower {
    private VmPower() {}

    private static String ask(Session session, String vm, String action, @Nullable JsonNode body) {
        return VmStart.warned(session, session.api().post(ApiClient.path("vms", vm, "actions", action), body));
    }

    static final class Start {
        @Parameters(paramLabel = "NAME", arity = "1..*", description = "Names or ids")
        List<String> names = new ArrayList<>();

        @Option(names = "--host", paramLabel = "HOST", description = "For this start only; see vm targets --start")
        @Nullable
        String host;

        int run(Holdfast root) {
            Session session = root.session();
            JsonNode body =
                    host == null ? null : new Api.StartVmRequest().host(host).json();
            return EachVm.of(
                    root, session, names, name -> session.done(ask(session, name, "start", body), "vm.started", name));
        }
    }

    static final class Reboot {
        @Parameters(paramLabel = "NAME", arity = "1..*", description = "Names or ids")
        List<String> names = new ArrayList<>();

        @Option(names = "--kill", description = "Cut the power of a guest that outlives its grace time")
        boolean kill;

        @Option(names = "--grace-millis", paramLabel = "N", description = "Default: each VM's own grace time")
        @Nullable
        Integer graceMillis;

        @Option(names = "--no-wait", description = "Do not wait until they run again")
        boolean noWait;

        /** All are asked before the first is waited for. A failure counts before a warning. */
        int run(Holdfast root) {
            Session session = root.session();
            JsonNode body = new Api.RestartVmRequest()
                    .kill(kill)
                    .graceMillis(graceMillis)
                    .json();
            List<String> tasks = new ArrayList<>();
            int exitCode = EachVm.of(root, session, names, name -> {
                String answer = ask(session, name, "restart", body);
                String task = Json.parse(answer, Api.Vm::new).taskId();
                if (noWait) {
                    session.done(answer, "vm.rebooting", name, task);
                } else {
                    tasks.add(task);
                }
            });
            for (String task : tasks) {
                int ended = TaskCommands.follow(session, task, null);
                boolean open = exitCode == ExitCode.OK || exitCode == ExitCode.NOT_WELL;
                exitCode = open && ended != ExitCode.OK ? ended : exitCode;
            }
            return exitCode;
        }
    }
}
