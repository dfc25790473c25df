package io.holdfast.cli.vms;

import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.cli.client.Json;
import io.holdfast.cli.client.Waiting;
import io.holdfast.cli.command.Holdfast;
import io.holdfast.cli.command.Session;
import io.holdfast.cli.tasks.TaskCommands;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** {@code holdfast vm suspend}, {@code resume} and {@code discard-memory}. */
abstract class VmSuspension implements Callable<Integer> {
    @ParentCommand
    @Nullable
    VmCommands parent;

    @Parameters(paramLabel = "NAME", arity = "0..*", description = VmSelector.NAMES)
    List<String> names = new ArrayList<>();

    @Mixin
    VmSelector selector = new VmSelector();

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

    @Command(name = "suspend", description = "Saves the memory of running VMs on their datastores, and frees the hosts")
    static final class Suspend extends VmSuspension {
        @Override
        public Integer call() {
            VmSet set = selector.select(root(), names);
            Session session = set.session();
            return set.run("suspend", name -> {
                MemoryPause.warn(session, name);
                String begun = session.api().post(ApiClient.path("vms", name, "actions", "suspend"), null);
                return () -> TaskCommands.follow(
                        session, Json.parse(begun, Api.VmSnapshot::new).taskId(), null);
            });
        }
    }

    @Command(name = "resume", description = "Lets suspended VMs go on, and waits until they run")
    static final class Resume extends VmSuspension {
        @Override
        public Integer call() {
            VmSet set = selector.select(root(), names);
            Session session = set.session();
            set.retain(
                    name -> {
                        boolean suspended = session.api()
                                .read(ApiClient.path("vms", name), Api.Vm::new)
                                .suspended();
                        if (!suspended && !names.isEmpty()) {
                            throw root().wrong("vm.notSuspended", name);
                        }
                        return suspended;
                    },
                    "set.noneSuspended");
            set.sortByStartOrder(false);
            return set.run("start", name -> {
                String path = ApiClient.path("vms", name);
                String begun = VmStart.ask(session, path);
                return () -> awaitResume(session, Json.parse(begun, Api.Vm::new).name(), path);
            });
        }

        private static int awaitResume(Session session, String name, String path) {
            // A large guest needs minutes. One that waits for a host is told of as after any start.
            Waiting.endless()
                    .until(
                            () -> session.api().read(path, Api.Vm::new),
                            vm -> !vm.suspended()
                                    || !vm.desired().equals("started")
                                    || vm.recovery().hasWaiting());
            return VmStart.untilItRuns(session, name, path);
        }
    }

    @Command(
            name = "discard-memory",
            description = "Gives up the saved memory of suspended VMs; they then boot as after a power cut")
    static final class Discard extends VmSuspension {
        @Override
        public Integer call() {
            VmSet set = selector.select(root(), names);
            Session session = set.session();
            return set.run("", name -> {
                String answer = session.api().post(ApiClient.path("vms", name, "actions", "discard-memory"), null);
                String task = new Api.VmSnapshot(Json.parseOrMissing(answer)).taskId();
                return () -> task.isEmpty()
                        ? session.removed("vm.memoryDiscarded", name)
                        : TaskCommands.follow(session, task, null);
            });
        }
    }
}
