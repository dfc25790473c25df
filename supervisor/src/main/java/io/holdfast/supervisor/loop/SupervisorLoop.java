package io.holdfast.supervisor.loop;

import io.holdfast.supervisor.node.PeerTls;
import io.holdfast.supervisor.node.SupervisorSettings;
import io.holdfast.supervisor.rule.Action;
import io.holdfast.supervisor.rule.Observation;
import io.holdfast.supervisor.rule.Supervision;
import io.holdfast.supervisor.rule.SupervisionState;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The shell around {@link Supervision}: one thread takes observations from one queue, steps, and carries out. The same
 * thread writes the heartbeat and feeds systemd's watchdog, so a hung decision is a dead supervisor.
 */
public final class SupervisorLoop {

    private static final Logger LOG = LoggerFactory.getLogger(SupervisorLoop.class);
    private static final Duration TICK = Duration.ofMillis(200);
    private static final Duration BEAT_EVERY = Duration.ofMillis(500);
    /** Enough for the first handshake of a cold process, and well below the watchdog's time. */
    private static final Duration FIRST_QUESTION_LIMIT = Duration.ofSeconds(2);

    private static final String ALIVE = "WATCHDOG=1";

    /**
     * This starts systemd's watchdog, so it waits until the probes run. On a busy node, loading their classes takes
     * longer than the watchdog allows.
     */
    private static final String READY = "READY=1\n" + ALIVE;

    /**
     * An operator's order is a file of this name in the run directory: only root can write there, and it works with
     * everything else broken.
     */
    public static final String ORDER_FILE = "serve-with-this-copy";

    private final SupervisorSettings settings;
    private final PeerTls tls;
    /** For people only: nothing is decided by it, so it is no part of the state. */
    private final Map<Integer, PeerDetails> peerDetails = new ConcurrentHashMap<>();

    private final Services services;
    private final HealthFile files;
    private final Optional<SystemdNotify> systemd;
    private final LinkedBlockingQueue<Probes.Seen> queue = new LinkedBlockingQueue<>();
    private volatile SupervisionState state;
    private long lastBeatNanos;

    public SupervisorLoop(SupervisorSettings settings, PeerTls tls, Optional<SystemdNotify> systemd)
            throws IOException {
        this.settings = settings;
        this.tls = tls;
        this.services = new Services(settings);
        this.systemd = systemd;
        Files.createDirectories(settings.run());
        this.files = new HealthFile(settings.run());
        boolean healthyBefore = healthyBefore(settings.run().resolve("health"));
        files.health(healthyBefore);
        this.state = SupervisionState.started(
                settings.node(),
                settings.peerAddresses(),
                settings.manager().equals(settings.consoleService()),
                settings.patience(),
                healthyBefore,
                System.nanoTime());
    }

    private static boolean healthyBefore(Path health) {
        try {
            return Files.readString(health, StandardCharsets.US_ASCII).strip().equals("0");
        } catch (IOException e) {
            return false;
        }
    }

    /** What the other nodes have told for people lately, by their place in the settings. */
    public Map<Integer, PeerDetails> peerDetails() {
        return Map.copyOf(peerDetails);
    }

    public SupervisionState state() {
        return state;
    }

    /**
     * Runs until interrupted. An error in here ends the process, and the VIP moves: better no supervisor than one that
     * can't write its files.
     */
    public void run() throws IOException, InterruptedException {
        beat(ALIVE);
        waitWhileReplaced();
        Prober.start(settings, tls, services, queue::add, peerDetails);
        while (!Thread.currentThread().isInterrupted()) {
            Probes.@Nullable Seen seen = queue.poll(TICK.toMillis(), TimeUnit.MILLISECONDS);
            long nowNanos = System.nanoTime();
            step(seen == null ? new Observation.Tick(nowNanos) : seen.at(nowNanos));
            if (nowNanos - lastBeatNanos >= BEAT_EVERY.toNanos()) {
                beat(READY);
                takeOrder(nowNanos);
            }
        }
    }

    /**
     * A node that was replaced while it was off starts nothing, so its database joins nobody. It waits here until the
     * leader dismisses it. A supervisor that finds its database running has no time to ask. One of many nodes goes on
     * if any other one still knows it: the one that refuses may only be late with its list.
     */
    private void waitWhileReplaced() throws IOException, InterruptedException {
        if (services.database().alive()) {
            return;
        }
        HttpProbe peer = new HttpProbe(tls.context());
        boolean replaced = false;
        while (true) {
            Set<Integer> answers = new HashSet<>();
            for (InetSocketAddress other : settings.peers()) {
                if (peer.get(Probes.reportOf(other), FIRST_QUESTION_LIMIT)
                        instanceof HttpProbe.Result.Answer(int status, String _)) {
                    answers.add(status);
                }
                beat(ALIVE);
            }
            boolean refused = answers.equals(Set.of(StatusServer.REPLACED));
            if (refused && !replaced) {
                LOG.warn("{} has another peer now: this node is retired, and starts nothing", settings.peerAddresses());
                files.health(false);
            }
            replaced = answers.isEmpty() ? replaced : refused;
            if (!replaced) {
                return;
            }
            beat(READY);
            Thread.sleep(BEAT_EVERY);
        }
    }

    private void step(Observation observation) throws IOException {
        Supervision.Step step = Supervision.step(state, observation);
        state = step.state();
        for (Action action : step.actions()) {
            switch (action) {
                case Action.WriteHealth(boolean healthy, String cause) -> {
                    files.health(healthy);
                    LOG.info("this node {} hold the VIP: {}", healthy ? "may" : "may not", cause);
                }
                // Before the file: the address must never be missing in between.
                case Action.AnswerLate(Duration howLong) -> services.answerLate(howLong);
                case Action.Note(String text) -> LOG.info("{}", text);
                default -> {
                    LOG.info("{}", action);
                    services.carryOut(action, queue::add);
                }
            }
        }
    }

    private void beat(String message) throws IOException {
        lastBeatNanos = System.nanoTime();
        files.beat();
        if (systemd.isPresent()) {
            systemd.get().send(message);
        }
    }

    private void takeOrder(long nowNanos) throws IOException {
        if (Files.deleteIfExists(settings.run().resolve(ORDER_FILE))) {
            LOG.warn("an operator orders this node to serve with its copy");
            step(new Observation.OperatorOrder(nowNanos));
        }
    }
}
