package io.holdfast.cli.vms;

import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.cli.command.Session;
import io.holdfast.cli.output.Cell;
import io.holdfast.cli.output.Table;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** {@code holdfast vm operations}. */
@Command(name = "operations", description = "Shows what can be done with a VM now, and why not the rest")
final class VmOperationList implements Callable<Integer> {
    @ParentCommand
    @Nullable
    VmCommands parent;

    @Parameters(paramLabel = "NAME", description = "Name or id")
    String name = "";

    @Override
    public Integer call() {
        Session session = Objects.requireNonNull(parent).root.session();
        String answer = session.api().get(ApiClient.path("vms", name, "operations"));
        return session.show(answer, Api.ListVmOperationsAnswer::new, all -> {
            Table table = session.table("vmOperation", "possible", "because");
            for (Api.VmOperation each : all.items()) {
                table.row(
                        Cell.of(session.words().text(each.title())),
                        Cell.of(session.words().of("vm.operation." + each.verdict())),
                        Cell.of(session.words().text(each.condition())));
            }
            table.print(session.terminal(), "");
        });
    }
}
