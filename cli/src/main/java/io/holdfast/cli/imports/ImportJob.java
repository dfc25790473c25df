package io.holdfast.cli.imports;

import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.cli.client.ExitCode;
import io.holdfast.cli.client.Json;
import io.holdfast.cli.client.Waiting;
import io.holdfast.cli.command.Session;
import io.holdfast.cli.output.Words;
import io.holdfast.cli.vms.VmStart;

/** An import that the manager carries out. It goes on without this terminal. */
final class ImportJob {
    private ImportJob() {}

    /**
     * Waits for its end, and gives the exit code. A VM that has come without its drivers is no full success.
     *
     * @param begun the import as the API has answered
     */
    static int follow(Session session, String begun, VmStart then) {
        String name = Json.parse(begun, Api.Import::new).name();
        Api.Import job = await(session, name, false);
        if (!job.state().equals("done")) {
            session.done(job.toString(), "import.notDone", name);
            return ExitCode.FAILED;
        }
        int code = then.follow(session, session.api().get(ApiClient.path("vms", job.vmId())));
        return code == ExitCode.OK && job.hasWarning() ? ExitCode.NOT_WELL : code;
    }

    /** Waits until the VM runs here, which is before its disks have come. */
    static int followToStart(Session session, String begun) {
        String name = Json.parse(begun, Api.Import::new).name();
        Api.Import job = await(session, name, true);
        if (!job.state().equals("done") && !copiesBehind(job)) {
            session.done(job.toString(), "import.notStarted", name);
            return ExitCode.FAILED;
        }
        int code = VmStart.untilItRuns(session, name, ApiClient.path("vms", job.vmId()));
        if (copiesBehind(job)) {
            session.forPeople().line(session.words().of("import.goesOn"));
        }
        return code;
    }

    /** The VM is here, so the import can't be given up any more. */
    static boolean copiesBehind(Api.Import job) {
        return job.state().equals("running") && job.step().equals("copy-behind");
    }

    private static Api.Import await(Session session, String name, boolean atOnce) {
        Words words = session.words();
        try (Steps steps = new Steps(session)) {
            steps.enter(words.of("import.copying", name));
            Api.Import job = Waiting.endless()
                    .patiently()
                    .until(
                            () -> session.api().read(ApiClient.path("imports", name), Api.Import::new),
                            now -> !now.state().equals("running") || copiesBehind(now),
                            now -> {
                                if (now.step().equals("shutdown")) {
                                    steps.enter(words.of("import.shuttingDown"));
                                }
                                steps.detail(atOnce ? "" : state(session, now));
                                steps.note(words.text(now.note()));
                            });
            if (copiesBehind(job) || (job.state().equals("done") && !job.hasWarning())) {
                steps.done();
            } else {
                steps.failed(job.hasNote() ? words.text(job.note()) : state(session, job));
            }
            return job;
        }
    }

    /** How far it is, or how it has ended, in words. */
    static String state(Session session, Api.Import job) {
        Words words = session.words();
        String percent = String.valueOf(job.percent()) + " %";
        return switch (job.state()) {
            case "running" ->
                switch (job.step()) {
                    case "drivers" -> words.of("import.drivers", percent);
                    case "shutdown" -> words.of("import.shutdown");
                    case "copy-behind" -> words.of("import.copyBehind", percent);
                    default -> percent;
                };
            case "done" ->
                job.hasWarning() ? words.of("import.noDrivers", words.text(job.warning())) : words.of("import.done");
            case "cancelled" -> words.of("import.cancelled");
            default -> words.text(job.failure());
        };
    }
}
