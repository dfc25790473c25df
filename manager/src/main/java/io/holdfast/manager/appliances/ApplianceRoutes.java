package io.holdfast.manager.appliances;

import io.holdfast.core.State;
import io.holdfast.manager.frame.Frame;
import io.holdfast.manager.http.Answers;
import io.holdfast.manager.http.Directory;
import io.holdfast.manager.http.FrontDoor;
import io.holdfast.manager.http.Route;
import io.holdfast.manager.problem.ProblemException;
import io.holdfast.manager.problem.ProblemText;
import io.holdfast.manager.view.Fields;
import io.javalin.http.Context;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Tells what a caller's files would become. It changes and keeps nothing. */
public final class ApplianceRoutes {
    /** The largest descriptor in Base64, and the headers of more than a thousand members. */
    private static final int MOST_BODY_BYTES = 2 * Appliance.LARGEST_TEXT;

    private final Directory directory;

    private ApplianceRoutes(Directory directory) {
        this.directory = directory;
    }

    public static void add(Frame frame) {
        frame.serve(List.of(Route.post(FrontDoor.LARGE_BODY, new ApplianceRoutes(frame.directory())::preview)));
    }

    private void preview(Context context) {
        Fields fields = Fields.of(body(context));
        State state = directory.clusterOf(fields).state();
        List<String> files = fields.texts("files");
        Parts parts = new Parts(fields.objects("parts"));
        String size = fields.text("size", "");
        fields.end();
        if (files.isEmpty()) {
            throw ProblemException.about("files", ProblemText.FIELD_REQUIRED, "files");
        }
        Set<String> macs = new HashSet<>();
        state.vms().values().forEach(vm -> vm.nics().forEach(nic -> macs.add(nic.mac())));
        Answers.json(context, new Appliance(parts, size, macs).read(files));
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
