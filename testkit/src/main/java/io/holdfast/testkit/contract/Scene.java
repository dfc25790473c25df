package io.holdfast.testkit.contract;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.holdfast.testkit.contract.Hosts.Answer;
import io.holdfast.testkit.contract.Hosts.Run;
import io.holdfast.testkit.contract.Hosts.Seen;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The words in which a case is written. Real hosts serve all cases in turn and forget nothing, so each case has an
 * epoch, runs and operations of its own. It counts its runs from 1.
 */
final class Scene {
    private static final long LIMIT_MILLIS = 45_000;
    private static final long STEP_MILLIS = 50;
    /** Longer than any host's interval between two reports. */
    private static final long REPORT_MILLIS = 600;

    final Hosts hosts;
    final long epoch;
    private final long base;
    private long operation;

    Scene(Hosts hosts, int number) {
        this.hosts = hosts;
        base = 100L * number;
        epoch = base;
        operation = base;
    }

    /** A new operation, in the present epoch and generation. */
    Order order(Order.Kind kind, int host, long run) {
        return new Order(kind, host, ++operation, epoch, base + run, generation(host));
    }

    long generation(int host) {
        return hosts.seen(host).generation();
    }

    void expect(Answer answer, Order order) {
        assertEquals(Optional.of(answer), hosts.ask(order), "the answer to " + order);
    }

    /** For a command whose effect only the reports tell. */
    void tell(Order order) {
        var _ = hosts.ask(order);
    }

    /** The host comes to report just these runs, such as "1 RUNNING" and "2 ENDED COMMANDED". */
    void reports(int host, String... runs) {
        await(host, "the runs " + List.of(runs), seen -> runs(seen).equals(List.of(runs)));
    }

    /** It reports them, and still does in a later report. */
    void keepsReporting(int host, String... runs) {
        reports(host, runs);
        hosts.pass(REPORT_MILLIS);
        assertEquals(List.of(runs), runs(hosts.seen(host)), "a later report of host " + host);
    }

    void await(int host, String what, Predicate<Seen> fits) {
        for (long waited = 0; !fits.test(hosts.seen(host)); waited += STEP_MILLIS) {
            assertTrue(
                    waited < LIMIT_MILLIS,
                    () -> "host %d does not report %s, but %s in %s"
                            .formatted(host, what, runs(hosts.seen(host)), hosts.seen(host)));
            hosts.pass(STEP_MILLIS);
        }
    }

    private List<String> runs(Seen seen) {
        return seen.runs().stream()
                .sorted(Comparator.comparingLong(Run::number))
                .map(run -> (run.number() - base) + " " + run.state()
                        + (run.state().equals("ENDED") ? " " + run.cause() : ""))
                .toList();
    }
}
