package io.holdfast.manager.availability.qualify;

import io.holdfast.core.Request;
import io.holdfast.core.State;
import io.holdfast.core.health.HostFacts;
import io.holdfast.core.health.HostHealth;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.Qualification;
import io.holdfast.manager.frame.Frame;
import io.holdfast.manager.frame.commit.Commits;
import io.holdfast.manager.frame.engine.ClusterLoop;
import io.holdfast.manager.frame.link.HostCalls;
import io.holdfast.manager.frame.problem.ProblemException;
import io.holdfast.manager.frame.problem.ProblemText;
import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.CommandResult;
import io.holdfast.protocol.agent.Measure;
import io.holdfast.protocol.agent.Measured;
import io.holdfast.protocol.agent.Outcome;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;

/** The host that is being qualified, as the leader of one epoch sees it. */
record Candidate(Frame frame, ClusterLoop loop, HostId id, long epoch) {
    private static final Duration ANSWER = Duration.ofSeconds(60);
    private static final Duration LOOK = Duration.ofMillis(100);

    /** This manager leads no more, or stops. */
    static final class Deposed extends RuntimeException {}

    /** Every step begins here, so none is taken after the leadership is lost. */
    State state() {
        State state = loop.state();
        if (!frame.leadership().mayAct(epoch) || Thread.currentThread().isInterrupted()) {
            throw new Deposed();
        }
        return state;
    }

    Host host() {
        Host host = state().hosts().get(id);
        if (host == null) {
            throw ProblemException.of(ProblemText.NOT_FOUND, "host", id.value());
        }
        return host;
    }

    HostHealth health() {
        return health(id);
    }

    HostHealth health(HostId of) {
        return Objects.requireNonNullElseGet(state().health().get(of), () -> HostHealth.unknown(of, 0));
    }

    /** Empty: it never reported. */
    String bootId() {
        return state().facts().get(id) instanceof HostFacts facts ? facts.bootId() : "";
    }

    String machine() {
        return state().facts().get(id) instanceof HostFacts facts ? facts.machine() : "";
    }

    boolean bootedSince(String boot) {
        return health().reporting() && !bootId().equals(boot);
    }

    long millis() {
        return frame.workers().nanos() / 1_000_000;
    }

    Measured measure(Measure.Builder measure) {
        return measure(host(), measure);
    }

    /** @throws ProblemException with the host's words */
    Measured measure(Host by, Measure.Builder measure) {
        return done(by, ask(by, Command.newBuilder().setMeasure(measure)))
                .result()
                .getMeasured();
    }

    /** By the host's own word. Storage that it serves stands only in the way of a reset. */
    void requireNoGuest() {
        Command.Builder look =
                Command.newBuilder().setMeasure(Measure.newBuilder().setBeEmpty(true));
        CommandResult result = frame.calls().answer(state(), host(), look, ANSWER);
        if (result == null) {
            throw QualifyText.SILENT.refusal(host().name());
        }
        if (result.getOutcome() != Outcome.DONE && !result.getReasonCode().equals("serves-storage")) {
            throw QualifyText.HOST_SAYS.refusal(host().name(), result.getMessage());
        }
    }

    HostCalls.Work ask(Host by, Command.Builder command) {
        return frame.calls().work(state(), by, command, ANSWER);
    }

    static HostCalls.Work.Done done(Host by, HostCalls.Work work) {
        if (work instanceof HostCalls.Work.Done done) {
            return done;
        }
        throw QualifyText.HOST_SAYS.refusal(by.name(), work instanceof HostCalls.Work.Failed no ? no.reason() : "");
    }

    void store(String actor, Qualification measured) {
        Commits.store(loop, actor, "QualifyHost", List.of(new Request.QualifyHost(id, measured)));
    }

    /** False: the limit came first. */
    boolean await(Duration limit, BooleanSupplier holds) {
        return await(limit, LOOK, holds);
    }

    boolean await(Duration limit, Duration pause, BooleanSupplier holds) {
        long end = millis() + limit.toMillis();
        while (!holds.getAsBoolean()) {
            if (millis() > end) {
                return false;
            }
            pause(pause);
        }
        return true;
    }

    void pause(Duration pause) {
        try {
            frame.workers().sleep(pause);
        } catch (InterruptedException stop) {
            Thread.currentThread().interrupt();
        }
        State _ = state();
    }
}
