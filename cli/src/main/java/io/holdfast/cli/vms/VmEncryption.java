package io.holdfast.cli.vms;

import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.cli.client.Json;
import io.holdfast.cli.command.Session;
import io.holdfast.cli.output.Style;
import io.holdfast.cli.tasks.TaskCommands;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** {@code holdfast vm encrypt}. */
@Command(
        name = "encrypt",
        description = "Encrypts the disks and the TPM state of a VM that is off and has no snapshots",
        footer = {"", "Each disk is copied and compared. Then its unencrypted original is erased."})
final class VmEncryption implements Callable<Integer> {
    @ParentCommand
    @Nullable
    VmCommands parent;

    @Parameters(paramLabel = "NAME", description = "Name or id")
    String name = "";

    @Override
    public Integer call() {
        Session session = Objects.requireNonNull(parent).root.session();
        String path = ApiClient.path("vms", name);
        Api.Vm begun = Json.parse(session.api().post(path + "/actions/encrypt", null), Api.Vm::new);
        int code = begun.taskId().isEmpty()
                ? session.show(begun.toString(), Api.Vm::new, _ -> {})
                : TaskCommands.follow(session, begun.taskId(), null);
        Api.Vm vm = session.api().read(path, Api.Vm::new);
        if (vm.encryption().equals("full")) {
            session.forPeople().line(session.words().of("vm.encrypted", name));
        }
        printOriginals(session, vm);
        return code;
    }

    /** Empty for a plain VM. */
    static String shown(Session session, Api.Vm vm) {
        return switch (vm.encryption()) {
            case "full" -> session.words().of("yes");
            case "partial" -> session.words().of("vm.partlyEncrypted");
            default -> "";
        };
    }

    static void printOriginals(Session session, Api.Vm vm) {
        printOriginals(session, vm, "vm.plainOriginal");
    }

    static void printOriginals(Session session, Api.Vm vm, String words) {
        for (String original : vm.plainOriginals()) {
            session.forPeople()
                    .line(session.terminal()
                            .paint(Style.WARNING, session.words().of(words, original)));
        }
    }
}
