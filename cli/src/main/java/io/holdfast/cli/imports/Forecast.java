package io.holdfast.cli.imports;

import io.holdfast.api.Api;
import io.holdfast.cli.command.Session;
import io.holdfast.cli.output.Bytes;
import io.holdfast.cli.output.Elapsed;
import java.util.List;

/** What a person should know before a VM leaves vSphere. */
record Forecast(Session session) {
    void notes(String vm, List<Api.Text> notes) {
        notes.forEach(
                note -> session.forPeople().line(vm + ": " + session.words().text(note)));
    }

    void duration(Api.CopyEstimate estimate) {
        session.terminal()
                .line(session.words()
                        .of(
                                estimate.measured() ? "import.takes" : "import.mayTake",
                                Elapsed.text(estimate.millis()),
                                Bytes.text(estimate.bytesPerSecond())));
    }
}
