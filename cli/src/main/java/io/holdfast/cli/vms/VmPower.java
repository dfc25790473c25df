package io.holdfast.cli.vms;

import com.fasterxml.jackson.databind.JsonNode;
import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.cli.client.Json;
import io.holdfast.cli.command.Holdfast;
import io.holdfast.cli.command.Session;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code vm start}, {@code vm stop} and {@code vm reboot}. */
final class VmPower {
    private VmPower() {}

    private static String ask(Session session, String vm, String action, @Nullable JsonNode body) {
        return VmStart.warned(session, session.api().post(ApiClient.path("vms", vm, "actions", action), body));
    }

    static final class Start {
        @Parameters(paramLabel = "NAME", arity = "0..*", description = VmSelector.NAMES)
        List<String> names = new ArrayList<>();

        @Option(names = "--host", paramLabel = "HOST", description = "For this start only; see vm targets --start")
        @Nullable
        String host;

        /** A VM waits only for a dependency that is wanted already, so those are asked for first. */
        int run(Holdfast root, VmSelector selector) {
            JsonNode body =
                    host == null ? null : new Api.StartVmRequest().host(host).json();
            VmSet set = selector.select(root, names);
            set.sortByStartOrder(false);
            return set.run(
                    "start", name -> set.confirmOrAwait(ask(set.session(), name, "start", body), "vm.started", name));
        }
    }

    static final class Stop {
        @Parameters(paramLabel = "NAME", arity = "0..*", description = VmSelector.NAMES)
        List<String> names = new ArrayList<>();

        @Option(names = "--force", description = "Kill them at once")
        boolean force;

        @Option(names = "--kill", description = "Kill those that outlive their grace time")
        boolean kill;

        @Option(names = "--no-kill", description = "Never kill them, even those set to --may-power-off")
        boolean noKill;

        @Option(names = "--grace-millis", paramLabel = "N", description = "Default: each VM's own grace time")
        @Nullable
        Integer graceMillis;

        /** The manager keeps the order, so it holds when this command has ended. */
        int run(Holdfast root, VmSelector selector) {
            if (force && (noKill || graceMillis != null)) {
                throw root.wrong("vm.forceAndGrace");
            }
            if (kill && noKill) {
                throw root.wrong("vm.killOrNot");
            }
            VmSet set = selector.select(root, names);
            set.sortByStartOrder(true);
            JsonNode body = new Api.StopVmRequest()
                    .force(force)
                    .kill(kill || noKill ? kill : null)
                    .graceMillis(graceMillis)
                    .sequence(set.several() ? UUID.randomUUID().toString() : null)
                    .json();
            return set.run(
                    "stop", name -> set.confirmOrAwait(ask(set.session(), name, "stop", body), "vm.stopped", name));
        }
    }

    static final class Reboot {
        @Parameters(paramLabel = "NAME", arity = "0..*", description = VmSelector.NAMES)
        List<String> names = new ArrayList<>();

        @Option(names = "--kill", description = "Cut the power of a guest that outlives its grace time")
        boolean kill;

        @Option(names = "--grace-millis", paramLabel = "N", description = "Default: each VM's own grace time")
        @Nullable
        Integer graceMillis;

        @Option(names = "--no-wait", description = "Do not wait until they run again")
        boolean noWait;

        int run(Holdfast root, VmSelector selector) {
            if (noWait && selector.waits) {
                throw root.wrong("vm.waitOrNot");
            }
            selector.waits = !noWait;
            JsonNode body = new Api.RestartVmRequest()
                    .kill(kill)
                    .graceMillis(graceMillis)
                    .json();
            VmSet set = selector.select(root, names);
            return set.run("restart", name -> {
                String answer = ask(set.session(), name, "restart", body);
                return set.confirmOrAwait(
                        answer,
                        "vm.rebooting",
                        name,
                        Json.parse(answer, Api.Vm::new).taskId());
            });
        }
    }
}
