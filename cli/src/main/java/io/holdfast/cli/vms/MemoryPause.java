package io.holdfast.cli.vms;

import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.cli.command.Session;
import io.holdfast.cli.output.Style;

/** Tells how long a large guest stands still for its memory. docs/guides/snapshots.md explains the figures. */
final class MemoryPause {
    private static final long SAVE_SECONDS_PER_GIBIBYTE = 9;
    private static final long LOAD_SECONDS_PER_GIBIBYTE = 19;

    private MemoryPause() {}

    /** Says nothing of less than a minute. */
    static void warn(Session session, String vm) {
        long gibibytes =
                session.api().read(ApiClient.path("vms", vm), Api.Vm::new).memoryBytes() >> 30;
        long save = gibibytes * SAVE_SECONDS_PER_GIBIBYTE;
        if (save > 60) {
            String text = session.words()
                    .of(
                            "vm.memoryPause",
                            Math.ceilDiv(save, 60),
                            Math.ceilDiv(gibibytes * LOAD_SECONDS_PER_GIBIBYTE, 60));
            session.forPeople().line(session.terminal().paint(Style.WARNING, text));
        }
    }
}
