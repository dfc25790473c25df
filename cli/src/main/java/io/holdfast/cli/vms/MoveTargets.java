package io.holdfast.cli.vms;

import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.cli.command.Session;
import io.holdfast.cli.command.View;
import io.holdfast.cli.output.Bytes;
import io.holdfast.cli.output.Cell;
import io.holdfast.cli.output.Table;
import java.util.Map;

/** {@code holdfast vm targets}. */
final class MoveTargets {
    private MoveTargets() {}

    static int show(Session session, String vm, boolean start, boolean live) {
        String path = start
                ? ApiClient.path("vms", vm, "start-targets")
                : ApiClient.query(ApiClient.path("vms", vm, "move-targets"), Map.of("live", String.valueOf(live)));
        return session.show(session.api().get(path), Api.MoveTargets::new, targets -> {
            Table table = session.table("host", "fits", ">free", "whyNot");
            for (Api.MoveTarget target : targets.items()) {
                table.row(
                        View.value(target.host().name()),
                        View.yesNo(session, target.fits()),
                        Cell.of(Bytes.text(target.freeMemoryBytes())),
                        Cell.of(session.words().text(target.hasWarning() ? target.warning() : target.reason())));
            }
            table.print(session.terminal(), session.words().of("none.otherHosts"));
        });
    }
}
