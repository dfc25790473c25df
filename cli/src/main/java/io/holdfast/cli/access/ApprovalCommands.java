package io.holdfast.cli.access;

import com.fasterxml.jackson.databind.JsonNode;
import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.cli.command.Holdfast;
import io.holdfast.cli.command.Session;
import io.holdfast.cli.command.View;
import io.holdfast.cli.output.Cell;
import io.holdfast.cli.output.Table;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code holdfast approval …}. */
@Command(name = "approval", description = "Requests that wait for a second person; approve or reject them")
public final class ApprovalCommands implements Runnable {
    private static final String APPROVALS = "/approvals";
    private static final String ID = "From approval list";

    private final Holdfast root;

    public ApprovalCommands(Holdfast root) {
        this.root = root;
    }

    @Override
    public void run() {
        throw root.wrong("approval.whatToDo");
    }

    @Command(name = "list", description = "Who asks for what")
    int list() {
        Session session = root.session();
        return session.show(session.api().get(APPROVALS), Api.ListApprovalsAnswer::new, answer -> {
            Table table = session.table("id", "ends", "what");
            for (Api.Approval approval : answer.items()) {
                table.row(
                        View.value(approval.id()),
                        Cell.of(View.instant(approval.until())),
                        Cell.of(text(session, approval)));
            }
            table.print(session.terminal(), session.words().of("approval.none"));
        });
    }

    private static String text(Session session, Api.Approval approval) {
        return session.words().text(approval.text())
                + approval.settings().stream()
                        .map(setting -> "; " + session.words().text(setting))
                        .collect(Collectors.joining());
    }

    @Command(name = "approve", description = "Carries out another person's request")
    int approve(
            @Parameters(paramLabel = "ID", description = ID) String id,
            @Option(
                            names = "--file",
                            paramLabel = "FILE",
                            description =
                                    "Holds the recovery key, if the request confirms one; default: it is asked for")
                    @Nullable
                    Path file)
            throws IOException {
        Session session = root.session();
        // The manager says why a request is not in the list.
        Optional<Api.Approval> approval = session.api().read(APPROVALS, Api.ListApprovalsAnswer::new).items().stream()
                .filter(each -> each.id().equals(id))
                .findFirst();
        approval.ifPresent(found -> session.forPeople().line(text(session, found)));
        JsonNode key = approval.filter(found -> found.needsRecoveryKey() && found.mayApprove())
                        .isPresent()
                ? new EncryptionCommands(root).recoveryKey(session, file)
                : null;
        String answer = session.api().post(ApiClient.path("approvals", id, "actions", "approve"), key);
        return answer.isBlank()
                ? session.removed("approval.approved", id)
                : session.done(answer, "approval.approved", id);
    }

    @Command(name = "reject", description = "Rejects a request, or withdraws your own")
    int reject(@Parameters(paramLabel = "ID", description = ID) String id) {
        Session session = root.session();
        session.api().delete(ApiClient.path("approvals", id));
        return session.removed("approval.rejected", id);
    }
}
