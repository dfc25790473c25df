package io.holdfast.cli.selftest;

import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiException;
import io.holdfast.cli.client.Waiting;
import io.holdfast.cli.output.Progress;
import io.holdfast.cli.output.Words;
import io.holdfast.cli.walk.Bilingual;
import io.holdfast.cli.walk.Requests;
import io.holdfast.cli.walk.WalkFailure;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Shows the steps of a self-test, and stores them at the manager. */
final class Journal implements AutoCloseable {
    /** The manager takes 30 s of silence for an interruption. */
    private static final Duration HEARTBEAT = Duration.ofSeconds(10);

    private static final Duration FORMER_FALLS_SILENT = Duration.ofSeconds(35);
    private static final int LONGEST_TEXT = 2000;
    /** A task that has failed tells its host only in its text. */
    private static final Pattern FAILED_ON = Pattern.compile(" failed on host (\\S+): ");

    private final Requests requests;
    private final String path;
    private final Progress progress;
    private final Words words;
    private final Api.Selftest begun;
    private final Thread heartbeat;
    private int steps;

    /** Where a step takes place. Either name may be empty. */
    record Place(String host, String datastore) {
        static final Place CLUSTER = new Place("", "");

        /** Any host may do the work on a volume. Then the step's own host is not the one at fault. */
        Place of(Bilingual cause) {
            Matcher named = FAILED_ON.matcher(cause.english());
            return named.find() ? new Place(named.group(1), datastore) : this;
        }
    }

    Journal(Requests requests, String path, boolean cleanUp, Progress progress, Words words) {
        this.requests = requests;
        this.path = path;
        this.progress = progress;
        this.words = words;
        requests.find(path, Api.Selftest::new)
                .filter(former -> former.result().equals(Api.Selftest.RESULT_RUNNING))
                .ifPresent(former -> progress.line(words.of("selftest.awaitsFormer", former.actor())));
        begun = new Api.Selftest(Waiting.endless()
                .every(HEARTBEAT.dividedBy(2))
                .bearing(refused -> refused.problem().code().equals("selftest-runs"), FORMER_FALLS_SILENT)
                .answer(() -> requests.send("POST", path, new Api.BeginSelftestRequest().cleanUp(cleanUp))));
        heartbeat = Thread.ofVirtual().name("selftest").start(this::beat);
    }

    private void beat() {
        try {
            Waiting.endless()
                    .every(HEARTBEAT)
                    .afterPause()
                    .reaches(() ->
                            !send(new Api.AdvanceSelftestRequest()).result().equals(Api.Selftest.RESULT_RUNNING));
        } catch (CancellationException | ApiException over) {
            // The next step meets the same failure, and reports it.
        }
    }

    List<Api.SelftestObject> leftovers() {
        return begun.objects();
    }

    void store(List<Api.SelftestObject> objects) {
        send(new Api.AdvanceSelftestRequest().objects(objects));
    }

    /** Says whether it has passed. A lack of room is no fault of the host, so it only skips the step. */
    boolean step(Bilingual title, Place place, Runnable work) {
        Progress.Step shown = progress.begin(ReportView.located(place.host, place.datastore, title.in(words)));
        try {
            work.run();
        } catch (WalkFailure | ApiException failure) {
            if (Thread.currentThread().isInterrupted()) {
                throw new CancellationException("interrupted");
            }
            Bilingual cause = Bilingual.of(failure);
            shown.failed(cause.in(words));
            boolean noRoom = failure instanceof ApiException refused
                    && refused.problem().code().equals("start-needs-reserve");
            String result = noRoom ? Api.SelftestStep.RESULT_SKIPPED : Api.SelftestStep.RESULT_FAILED;
            note(title, place.of(cause), result, cause);
            return false;
        }
        shown.done();
        note(title, place, Api.SelftestStep.RESULT_PASSED, null);
        return true;
    }

    void skip(Bilingual title, Place place, Bilingual cause) {
        note(title, place, Api.SelftestStep.RESULT_SKIPPED, cause);
    }

    private void note(Bilingual title, Place place, String result, @Nullable Bilingual cause) {
        send(new Api.AdvanceSelftestRequest()
                .step(new Api.SelftestStep()
                        .number(++steps)
                        .title(both(title))
                        .result(result)
                        .host(place.host)
                        .datastore(place.datastore)
                        .cause(cause == null ? null : both(cause))));
    }

    Api.Selftest end(boolean finished) {
        close();
        return send(new Api.AdvanceSelftestRequest()
                .end(finished ? Api.AdvanceSelftestRequest.END_FINISHED : Api.AdvanceSelftestRequest.END_INTERRUPTED));
    }

    private Api.Selftest send(Api.AdvanceSelftestRequest news) {
        return new Api.Selftest(requests.send("PATCH", path, news.id(begun.id())));
    }

    private static Api.TaskWords both(Bilingual text) {
        return new Api.TaskWords().en(cut(text.english())).zh(cut(text.chinese()));
    }

    private static String cut(String text) {
        return text.substring(0, Math.min(text.length(), LONGEST_TEXT));
    }

    @Override
    public void close() {
        heartbeat.interrupt();
    }
}
