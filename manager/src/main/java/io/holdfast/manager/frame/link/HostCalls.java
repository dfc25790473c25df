package io.holdfast.manager.frame.link;

import io.holdfast.core.State;
import io.holdfast.core.datastores.Copies;
import io.holdfast.core.health.Suspicion;
import io.holdfast.core.health.Verdict;
import io.holdfast.core.inventory.AdminState;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.Disk;
import io.holdfast.core.inventory.Host;
import io.holdfast.manager.frame.work.ManagerClock;
import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.CommandResult;
import io.holdfast.protocol.agent.DiskContent;
import io.holdfast.protocol.agent.InspectDisk;
import io.holdfast.protocol.agent.ManagerMessage;
import io.holdfast.protocol.agent.Outcome;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The one way in which work outside the core has a host do something, and waits for its answer. */
public final class HostCalls {
    private static final String NOT_CONNECTED = "it is not connected";
    private static final String RUN_ELSEWHERE = "the virtual machine is just starting, stopping or migrating";
    private static final String PREFIX = "probe-";
    private static final Duration LOOK = Duration.ofMillis(20);
    /** A change of a SAN's volume group may have to wait until the lease of a dead host has expired. */
    private static final Duration SAN_LIMIT = Duration.ofSeconds(100);

    /** A first mount may take a slow server 20 s. */
    private static final Duration NFS_LIMIT = Duration.ofSeconds(30);

    /** The host runs two tools, and gives each 10 s. */
    private static final Duration INSPECTION_LIMIT = Duration.ofSeconds(30);

    private final AgentLink link;
    private final Duration timeLimit;
    private final ManagerClock clock;
    private final Map<String, Asked> pending = new ConcurrentHashMap<>();
    private final Map<String, String> bootIds = new ConcurrentHashMap<>();

    private record Asked(String hostId, CompletableFuture<CommandResult> answer) {}

    /** @param timeLimit for one host's answer; iSCSI logins to a silent portal take seconds */
    public HostCalls(AgentLink link, Duration timeLimit, ManagerClock clock) {
        this.link = link;
        this.timeLimit = timeLimit;
        this.clock = clock;
    }

    ManagerClock clock() {
        return clock;
    }

    long nanos() {
        return clock.get().monotonicNanos();
    }

    /** It is known before the limit that no answer will come. */
    private static final class NoAnswerException extends Exception {
        private final String reason;

        NoAnswerException(String reason) {
            super(reason);
            this.reason = reason;
        }
    }

    /** What a host says of a disk. */
    public sealed interface Look {
        /** What the disk holds. */
        record Seen(DiskContent content) implements Look {}

        /** No host is connected that has the datastore. */
        record NoHost() implements Look {}

        /** It isn't there, or can't be read. */
        record Failed(String host, String reason) implements Look {}
    }

    /**
     * Has a connected host look at a disk. Blocks until it has answered or its time is up. @param boots also whether it
     * can be booted from
     */
    public Look look(State state, Datastore datastore, Disk disk, boolean boots) {
        Host host = reaching(state, datastore);
        if (host == null) {
            return new Look.NoHost();
        }
        Work work = work(
                state,
                host,
                Command.newBuilder()
                        .setInspectDisk(InspectDisk.newBuilder()
                                .setDatastore(AgentCommands.datastore(datastore))
                                .setDisk(AgentCommands.disk(disk))
                                .setBoots(boots)),
                INSPECTION_LIMIT);
        return switch (work) {
            case Work.Done(CommandResult result) -> new Look.Seen(result.getDiskContent());
            case Work.Failed failed -> new Look.Failed(host.name(), failed.reason());
            case Work.NoHost _ -> new Look.NoHost();
        };
    }

    /** What came of something that a host was to do in a datastore. */
    public sealed interface Work {
        record Done(CommandResult result) implements Work {}

        /** No host is connected that has the datastore. */
        record NoHost() implements Work {}

        /** @param refused it is certain that the host has done nothing */
        record Failed(String host, String reason, boolean refused) implements Work {
            public Failed(String host, String reason) {
                this(host, reason, false);
            }

            /** The command was never sent. */
            public boolean notConnected() {
                return reason.equals(NOT_CONNECTED);
            }

            /** The host does not have the VM's run at this moment. */
            public boolean runIsElsewhere() {
                return reason.equals(RUN_ELSEWHERE);
            }
        }
    }

    /** Has a connected host do something there. Blocks until it has answered or its time is up. */
    public Work work(State state, Datastore datastore, Command.Builder command) {
        Host host = reaching(state, datastore);
        return host == null ? new Work.NoHost() : work(state, host, command, limitFor(datastore));
    }

    /** How long a host may take to change something in this datastore. */
    public Duration limitFor(Datastore datastore) {
        if (datastore.location() instanceof Datastore.Location.SharedPath shared && shared.nfs() != null) {
            return NFS_LIMIT;
        }
        return datastore.location() instanceof Datastore.Location.San ? SAN_LIMIT : timeLimit;
    }

    /** Has this host do something. Blocks until it has answered or its time is up. */
    public Work work(State state, Host host, Command.Builder command) {
        return work(state, host, command, timeLimit);
    }

    /** The same within this limit. */
    public Work work(State state, Host host, Command.Builder command, Duration limit) {
        return outcome(host, ask(state, host, command), limit, limit);
    }

    /** Has all these hosts do it at once. Blocks until all have answered, or the one limit is over. */
    public Map<Host, Work> workOfEach(State state, Collection<Host> hosts, Command.Builder command, Duration limit) {
        long end = nanos() + limit.toNanos();
        Map<Host, CompletableFuture<CommandResult>> answers = new LinkedHashMap<>();
        hosts.forEach(host -> answers.put(host, ask(state, host, command)));
        Map<Host, Work> outcomes = new LinkedHashMap<>();
        answers.forEach(
                (host, answer) -> outcomes.put(host, outcome(host, answer, Duration.ofNanos(end - nanos()), limit)));
        return outcomes;
    }

    /**
     * @param wait how much longer the answer is awaited
     * @param limit the whole time that the host has had
     */
    Work outcome(Host host, CompletableFuture<CommandResult> answer, Duration wait, Duration limit) {
        CommandResult result = await(answer, wait);
        if (answer.state() == Future.State.FAILED && answer.exceptionNow() instanceof NoAnswerException known) {
            return new Work.Failed(host.name(), known.reason);
        }
        String failure = failure(result, limit);
        return failure != null || result == null
                ? new Work.Failed(
                        host.name(), String.valueOf(failure), result != null && result.getOutcome() == Outcome.REFUSED)
                : new Work.Done(result);
    }

    /** What this host answers; null: nothing in time. */
    public @Nullable CommandResult answer(State state, Host host, Command.Builder command) {
        return await(ask(state, host, command));
    }

    /** The same within this limit. */
    public @Nullable CommandResult answer(State state, Host host, Command.Builder command, Duration limit) {
        return await(ask(state, host, command), limit);
    }

    /** A connected host that holds the leases of these datastores; null: none. */
    public static @Nullable Host reaching(State state, Datastore... datastores) {
        List<Host> all = allReaching(state, datastores);
        if (all.isEmpty()) {
            all = reachingAmong(connected(state).stream().filter(host -> mayAnswer(state, host)), state, datastores);
        }
        // One in maintenance may be reset or switched off at any moment.
        if (all.stream().anyMatch(host -> host.admin() != AdminState.MAINTENANCE)) {
            all = all.stream()
                    .filter(host -> host.admin() != AdminState.MAINTENANCE)
                    .toList();
        }
        // Not always the same one: it would carry every copy and upload, and a second try would fail as the first.
        return all.isEmpty() ? null : all.get(ThreadLocalRandom.current().nextInt(all.size()));
    }

    /** Waits until a new datastore can be used, so that the next request finds a host. Gives up after the limit. */
    public void awaitLease(Supplier<State> now, Datastore datastore, Duration limit) {
        boolean _ = awaitThat(() -> reaching(now.get(), datastore) != null, limit);
    }

    /** Waits for what follows from a host's answer or report. False: the limit came first. */
    public boolean awaitThat(BooleanSupplier holds, Duration limit) {
        long begun = nanos();
        try {
            while (!holds.getAsBoolean()) {
                if (nanos() - begun >= limit.toNanos()) {
                    return false;
                }
                clock.sleep(LOOK);
            }
            return true;
        } catch (InterruptedException stop) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** The hosts that can be given work. */
    public static List<Host> answering(State state) {
        return connected(state).stream().filter(host -> answers(state, host)).toList();
    }

    /** The connected hosts that hold the leases of these datastores. */
    public static List<Host> allReaching(State state, Datastore... datastores) {
        return reachingAmong(answering(state).stream(), state, datastores);
    }

    private static List<Host> reachingAmong(Stream<Host> hosts, State state, Datastore... datastores) {
        return hosts.filter(
                        candidate -> Arrays.stream(datastores).allMatch(datastore -> has(state, candidate, datastore)))
                .toList();
    }

    /**
     * Only its lease shows that a host has the storage, and not a bare mount point. A full filer refuses the lease too,
     * but a deletion may help there.
     */
    static boolean has(State state, Host host, Datastore datastore) {
        var health = state.health().get(host.id());
        var lease = health == null ? null : health.lease(datastore.id());
        return lease != null
                && !new Copies(state.stored(), state.health()).astray(host.id(), datastore.id())
                && (lease.renews()
                        || (lease.legs().full() && !(datastore.location() instanceof Datastore.Location.San)));
    }

    /** The connection of a host that lost its power stands for a while. */
    static boolean answers(State state, Host host) {
        var health = state.health().get(host.id());
        return health != null && health.suspicion() == null;
    }

    /** One late report makes a host suspect, and a pause of this manager makes them all. Only a verdict counts here. */
    static boolean mayAnswer(State state, Host host) {
        var health = state.health().get(host.id());
        return health != null
                && (!(health.suspicion() instanceof Suspicion suspicion)
                        || suspicion.verdict() == null
                        || suspicion.verdict() == Verdict.MANAGER_SIDE);
    }

    /** Also those that are suspect. */
    public static List<Host> connected(State state) {
        return state.hosts().values().stream()
                .filter(host -> {
                    var health = state.health().get(host.id());
                    return health != null && health.connected();
                })
                .toList();
    }

    CompletableFuture<CommandResult> ask(State state, Host host, Command.Builder command) {
        String operation = PREFIX + UUID.randomUUID();
        CompletableFuture<CommandResult> answer = new CompletableFuture<>();
        pending.put(operation, new Asked(host.id().value(), answer));
        answer.whenComplete((result, failure) -> pending.remove(operation));
        ManagerMessage message = ManagerMessage.newBuilder()
                .setCommand(command.setOperationId(operation).setEpoch(state.epoch()))
                .build();
        if (!link.send(host.id().value(), message)) {
            answer.completeExceptionally(new NoAnswerException(NOT_CONNECTED));
        }
        return answer;
    }

    @Nullable
    CommandResult await(CompletableFuture<CommandResult> answer) {
        return await(answer, timeLimit);
    }

    @Nullable
    CommandResult await(CompletableFuture<CommandResult> answer, Duration limit) {
        try {
            return clock.await(answer, limit);
        } catch (InterruptedException stop) {
            Thread.currentThread().interrupt();
            return null;
        } catch (ExecutionException | TimeoutException | CancellationException silent) {
            answer.cancel(false);
            return null;
        }
    }

    /** Why it is not done, in the host's words; null: it is. */
    public @Nullable String failure(@Nullable CommandResult result) {
        return failure(result, timeLimit);
    }

    public static @Nullable String failure(@Nullable CommandResult result, Duration limit) {
        if (result == null) {
            return "no answer within " + limit.toSeconds() + " s";
        }
        if (result.getOutcome() == Outcome.REFUSED && result.getReasonCode().equals("not-here")) {
            return RUN_ELSEWHERE;
        }
        if (result.getOutcome() != Outcome.DONE) {
            return result.getMessage().isEmpty() ? "it failed without a reason" : result.getMessage();
        }
        return null;
    }

    /** Takes a result when it belongs to a call of this class. */
    public boolean resulted(String hostId, CommandResult result) {
        if (!result.getOperationId().startsWith(PREFIX)) {
            return false;
        }
        Asked asked = pending.get(result.getOperationId());
        if (asked != null) {
            asked.answer().complete(result);
        }
        return true;
    }

    /** A host that has booted answers nothing that it was asked before, so nobody waits out the limit. */
    public void connected(String hostId, String bootId) {
        String former = bootIds.put(hostId, bootId);
        if (former != null && !former.equals(bootId)) {
            pending.values().stream()
                    .filter(asked -> asked.hostId().equals(hostId))
                    .forEach(asked -> asked.answer().completeExceptionally(new NoAnswerException("it has rebooted")));
        }
    }
}
