package io.holdfast.cli.volumes;

import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.cli.client.ExitCode;
import io.holdfast.cli.client.Json;
import io.holdfast.cli.client.Waiting;
import io.holdfast.cli.command.Session;
import io.holdfast.cli.output.Progress;

/** Shows how far a volume is that the manager has made of something else. */
public final class VolumeProgress {
    private VolumeProgress() {}

    /**
     * Waits until a VM can use the volume; the answer that says so.
     *
     * @throws ApiException it can't be made, or somebody has deleted it
     */
    public static String follow(Session session, String volume, String name) {
        try (Progress progress = session.progress()) {
            Progress.Step step = progress.begin(session.words().of("volume.making", name));
            String answer = Waiting.endless()
                    .until(
                            () -> session.api().get(ApiClient.path("volumes", volume)),
                            now -> (usable(now) && !switches(now))
                                    || !failure(session, now).isEmpty(),
                            now -> step.detail(String.valueOf(Json.parse(now, Api.Volume::new)
                                            .progress()
                                            .percent()) + " %"));
            if (usable(answer)) {
                step.done();
            } else {
                step.failed(failure(session, answer));
            }
            return answer;
        }
    }

    /** The same for a volume that may be a template, which is whole only with its other disks. */
    public static String followWithParts(Session session, Api.Volume volume, String name) {
        for (Api.TemplateDisk disk : volume.template().otherDisks()) {
            String answer = follow(session, disk.id(), disk.name());
            if (!made(answer)) {
                return answer;
            }
        }
        return follow(session, volume.id(), name);
    }

    /** The copy of a disk that moves is ready before its guest goes on. Until then, the VM takes no other work. */
    private static boolean switches(String answer) {
        return made(answer) && Json.parse(answer, Api.Volume::new).json().hasNonNull("progress");
    }

    private static String failure(Session session, String answer) {
        return session.words()
                .text(Json.parse(answer, Api.Volume::new).progress().failure().text());
    }

    public static boolean made(String answer) {
        return Json.parse(answer, Api.Volume::new).stage().equals("ready");
    }

    /** It is made, or reads from its backup what it still lacks. */
    public static boolean usable(String answer) {
        return made(answer) || Json.parse(answer, Api.Volume::new).progress().usable();
    }

    /** Tells how it ended, and gives the exit code. */
    public static int end(Session session, String answer, String name) {
        boolean made = made(answer);
        int code = session.done(answer, made ? "volume.created" : "volume.failed", name);
        return made ? code : ExitCode.FAILED;
    }
}
