package io.holdfast.manager.interchange.appliances;

import io.holdfast.api.Api;
import io.holdfast.core.State;
import io.holdfast.core.cpu.Architecture;
import io.holdfast.core.inventory.Nic;
import io.holdfast.manager.frame.Frame;
import io.holdfast.manager.frame.http.Answers;
import io.holdfast.manager.frame.http.FrontDoor;
import io.holdfast.manager.frame.http.HeapTurns;
import io.holdfast.manager.frame.http.Route;
import io.holdfast.manager.frame.problem.ProblemException;
import io.holdfast.manager.frame.problem.ProblemText;
import io.holdfast.manager.frame.view.Fields;
import io.javalin.http.Context;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tells what a caller's files would become. It changes and keeps nothing. */
public final class ApplianceRoutes {
    /** The largest descriptor in Base64, and the headers of more than a thousand members. */
    private static final int MOST_BODY_BYTES = 2 * Appliance.LARGEST_TEXT;

    private static final int SMALL_BODY_BYTES = 64 << 10;

    private final HeapTurns turns = new HeapTurns(1, MOST_BODY_BYTES, ApplianceText.BUSY::refusal);
    private final Frame frame;

    private ApplianceRoutes(Frame frame) {
        this.frame = frame;
    }

    public static void add(Frame frame) {
        frame.serve(List.of(Route.post(FrontDoor.LARGE_BODY, new ApplianceRoutes(frame)::preview)));
    }

    /** Reading the largest body takes a third of the smallest heap, so large ones take turns before they are read. */
    private void preview(Context context) throws InterruptedException {
        long length = context.req().getContentLengthLong();
        if (length >= 0 && length <= SMALL_BODY_BYTES) {
            read(context);
            return;
        }
        try (HeapTurns.Turn _ = turns.take(context)) {
            read(context);
        }
    }

    private void read(Context context) {
        Fields fields = Fields.of(body(context));
        State state = frame.directory().clusterOf(fields).state();
        List<String> files = fields.texts("files");
        List<String> neighbours = fields.texts("neighbours");
        Parts parts = new Parts(fields.objects("parts"));
        String size = fields.text("size", "");
        boolean diskOnly = fields.flag("diskOnly", false);
        // The console reads the files before a person chooses the datastore, and with it the cluster.
        List<State> choices =
                fields.text("datastore", "").isEmpty() ? frame.clusters().states() : List.of(state);
        fields.end();
        if (files.isEmpty()) {
            throw ProblemException.about("files", ProblemText.FIELD_REQUIRED, "files");
        }
        // Of all clusters, because they usually share their networks.
        Set<String> taken = frame.clusters().states().stream()
                .flatMap(each -> each.vms().values().stream())
                .flatMap(vm -> Stream.concat(
                        Stream.of(vm.guestUuid()), vm.nics().stream().map(Nic::mac)))
                .collect(Collectors.toSet());
        Appliance reader = new Appliance(parts, size, taken);
        Api.Appliance answer = diskOnly ? reader.readDisk(files, neighbours) : reader.read(files, neighbours);
        boolean onlyArm = choices.stream().allMatch(each -> each.cluster().architecture() == Architecture.AARCH64);
        answer.vms().forEach(new Destination(state, onlyArm)::fit);
        Answers.json(context, answer);
    }

    private static String body(Context context) {
        try {
            byte[] body = context.bodyInputStream().readNBytes(MOST_BODY_BYTES + 1);
            if (body.length > MOST_BODY_BYTES) {
                throw ApplianceText.MANY_PARTS.refusal();
            }
            return new String(body, StandardCharsets.UTF_8);
        } catch (IOException brokenOff) {
            throw ProblemException.of(ProblemText.BODY_UNREADABLE);
        }
    }
}
