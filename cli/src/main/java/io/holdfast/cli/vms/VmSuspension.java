package io.holdfast.cli.vms;

import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.cli.client.Json;
import io.holdfast.cli.client.Waiting;
import io.holdfast.cli.command.Holdfast;
import io.holdfast.cli.command.Session;
import io.holdfast.cli.tasks.TaskCommands;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** {@code holdfast vm suspend}, {@code resume} and {@code discard-memory}. */
abstract class VmSuspension implements Callable<Integer> {
    @ParentCommand
    @Nullable
    VmCommands parent;

    @Parameters(paramLabel = "NAME", description = "Name or id")
    String name = "";

    /** The word for its state. The API calls a replica and a suspended VM stopped, for older programs. */
    static String state(Api.Vm vm) {
        if (vm.replica()) {
            return "replica";
        }
        return vm.suspended() && vm.state().equals("stopped") ? "suspended" : vm.state();
    }

    Holdfast root() {
        return Objects.requireNonNull(parent).root;
    }

    String path() {
        return ApiClient.path("vms", name);
    }

    @Command(name = "suspend", description = "Saves the memory of a running VM on its datastore, and frees its host")
    static final class Suspend extends VmSuspension {
        @Override
        public Integer call() {
            Session session = root().session();
            MemoryPause.warn(session, name);
            String begun = session.api().post(path() + "/actions/suspend", null);
            return TaskCommands.follow(
                    session, Json.parse(begun, Api.VmSnapshot::new).taskId(), null);
        }
    }

    @Command(name = "resume", description = "Lets a suspended VM go on, and waits until it runs")
    static final class Resume extends VmSuspension {
        @Override
        public Integer call() {
            Session session = root().session();
            if (!session.api().read(path(), Api.Vm::new).suspended()) {
                throw root().wrong(name + " is not suspended; to boot it, use vm start");
            }
            String begun = VmStart.ask(session, path());
            // A large guest needs minutes. One that waits for a host is told of as after any start.
            Waiting.endless()
                    .until(
                            () -> session.api().read(path(), Api.Vm::new),
                            vm -> !vm.suspended()
                                    || !vm.desired().equals("started")
                                    || vm.recovery().hasWaiting());
            return VmStart.untilItRuns(session, Json.parse(begun, Api.Vm::new).name(), path());
        }
    }

    @Command(
            name = "discard-memory",
            description = "Gives up the saved memory of a suspended VM; it then boots as after a power cut")
    static final class Discard extends VmSuspension {
        @Override
        public Integer call() {
            Session session = root().session();
            String answer = session.api().post(path() + "/actions/discard-memory", null);
            String task = new Api.VmSnapshot(Json.parseOrMissing(answer)).taskId();
            return task.isEmpty()
                    ? session.removed("vm.memoryDiscarded", name)
                    : TaskCommands.follow(session, task, null);
        }
    }
}
