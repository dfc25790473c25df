package io.holdfast.cli.vms;

import io.holdfast.cli.client.ApiException;
import io.holdfast.cli.client.ExitCode;
import io.holdfast.cli.command.Holdfast;
import io.holdfast.cli.command.Session;
import java.util.List;
import java.util.function.Consumer;

/** A command for a list of VMs. One refusal does not stop the others. */
final class EachVm {
    private EachVm() {}

    /** The exit code is that of the first failure. Without a manager or a sign-in, the rest is only named. */
    static int of(Holdfast root, Session session, List<String> names, Consumer<String> work) {
        int exitCode = ExitCode.OK;
        for (int index = 0; index < names.size(); index++) {
            try {
                work.accept(names.get(index));
            } catch (ApiException failed) {
                if (names.size() > 1) {
                    root.warn(session.words().of("vm.failed", names.get(index)));
                }
                root.report(failed);
                exitCode = exitCode == ExitCode.OK ? failed.exitCode() : exitCode;
                List<String> rest = names.subList(index + 1, names.size());
                if ((failed.leaderAway() || failed.problem().status() == 401) && !rest.isEmpty()) {
                    root.warn(session.words().of("vm.notTried", String.join(" ", rest)));
                    break;
                }
            }
        }
        return exitCode;
    }
}
