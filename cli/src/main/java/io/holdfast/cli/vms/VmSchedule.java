package io.holdfast.cli.vms;

import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.cli.client.Json;
import io.holdfast.cli.command.Holdfast;
import io.holdfast.cli.command.Session;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import picocli.CommandLine.Option;

/** The options of {@code holdfast vm schedule}. */
final class VmSchedule {
    private static final List<String> WEEK =
            List.of("monday", "tuesday", "wednesday", "thursday", "friday", "saturday", "sunday");

    @Option(names = "--start", paramLabel = "HH:MM")
    String start = "";

    @Option(names = "--stop", paramLabel = "HH:MM", description = "Earlier than the start: on the next morning")
    String stop = "";

    @Option(names = "--days", paramLabel = "DAYS", description = "Such as mon-fri or sat,sun; default: every day")
    String days = "mon-sun";

    @Option(names = "--time-zone", paramLabel = "ZONE", description = "Such as Asia/Shanghai; default: this machine's")
    String timeZone = "";

    @Option(names = "--off", description = "Removes the schedule")
    boolean off;

    int write(Holdfast root, String vm) {
        if (off != (start + stop).isEmpty()) {
            throw root.wrong("vm.whichSchedule");
        }
        List<String> chosen = new ArrayList<>();
        for (String range : days.toLowerCase(Locale.ROOT).split(",", -1)) {
            String[] ends = range.split("-", 2);
            int first = day(root, ends[0]);
            int more = Math.floorMod(day(root, ends[ends.length - 1]) - first, WEEK.size());
            IntStream.rangeClosed(first, first + more).forEach(day -> chosen.add(WEEK.get(day % WEEK.size())));
        }
        Api.PowerSchedule schedule = new Api.PowerSchedule()
                .start(start)
                .stop(stop)
                .timeZone(timeZone.isEmpty() ? ZoneId.systemDefault().getId() : timeZone)
                .days(chosen);
        Session session = root.session();
        String answer = session.api()
                .patch(
                        ApiClient.path("vms", vm),
                        new Api.VmChange().schedule(schedule).json());
        return session.done(
                answer, off ? "vm.changed" : "vm.scheduled", vm, shown(session, Json.parse(answer, Api.Vm::new)));
    }

    private static int day(Holdfast root, String word) {
        return IntStream.range(0, WEEK.size())
                .filter(day -> word.length() >= 3 && WEEK.get(day).startsWith(word))
                .findFirst()
                .orElseThrow(() -> root.wrong("vm.dayForm", word));
    }

    /** Empty for a VM without a schedule. */
    static String shown(Session session, Api.Vm vm) {
        Api.PowerSchedule schedule = vm.schedule();
        List<String> parts = new ArrayList<>();
        if (!schedule.start().isEmpty()) {
            parts.add(session.words().of("schedule.start", schedule.start()));
        }
        if (!schedule.stop().isEmpty()) {
            parts.add(session.words().of("schedule.stop", schedule.stop()));
        }
        schedule.days().forEach(day -> parts.add(session.words().code(day)));
        return parts.isEmpty() ? "" : String.join(" ", parts) + " (" + schedule.timeZone() + ")";
    }
}
