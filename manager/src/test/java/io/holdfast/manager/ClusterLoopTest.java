package io.holdfast.manager;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.core.Change;
import io.holdfast.core.Command;
import io.holdfast.core.Event;
import io.holdfast.core.Now;
import io.holdfast.core.State;
import io.holdfast.core.StoredState;
import io.holdfast.core.health.Hello;
import io.holdfast.core.health.Report;
import io.holdfast.core.inventory.AdminState;
import io.holdfast.core.inventory.Cluster;
import io.holdfast.core.inventory.ClusterId;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.inventory.HostId;
import io.holdfast.manager.frame.engine.ClusterLoop;
import io.holdfast.manager.frame.engine.Clusters;
import io.holdfast.manager.frame.link.AgentReports;
import io.holdfast.manager.frame.store.DeposedException;
import io.holdfast.manager.frame.store.Ledger;
import io.holdfast.manager.frame.store.StorageException;
import io.holdfast.manager.frame.store.TimelineRecord;
import io.holdfast.manager.frame.store.Transaction;
import java.lang.reflect.Proxy;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** What the shell round the core keeps when a commit fails. */
class ClusterLoopTest {
    private static final HostId HOST = new HostId("h1");
    private final AtomicBoolean deposed = new AtomicBoolean();

    private final List<Transaction> commits = new CopyOnWriteArrayList<>();
    private volatile StoredState stored = restored().stored();
    private volatile int answerLostAt = -1;

    private List<TimelineRecord> commit(Transaction transaction) {
        commits.add(transaction);
        stored = stored.apply(transaction.changes());
        if (commits.size() == answerLostAt) {
            throw new StorageException("no answer", new IllegalStateException());
        }
        return List.of();
    }

    /** Three boots and a tick wait when the loop begins. */
    private State afterABurst(Shell shell) throws Exception {
        try (ClusterLoop loop = new ClusterLoop(restored(), ledger(), () -> new Now(System.nanoTime(), 0), shell)) {
            loop.takeOver(5, null);
            List.of("boot-1", "boot-2", "boot-3").forEach(boot -> loop.learn(now -> connected(now, boot)));
            loop.tick(0);
            loop.start();
            assertThat(loop.mark().get(10, TimeUnit.SECONDS)).isTrue();
            return loop.state();
        }
    }

    private static String boot(State state) {
        return Objects.requireNonNull(
                        Objects.requireNonNull(state.health().get(HOST)).hello())
                .bootId();
    }

    @Test
    void eventsThatWaitShareATransactionAndNothingIsToldBeforeIt() throws Exception {
        Shell shell = new Shell();
        assertThat(afterABurst(shell).stored()).isEqualTo(stored);
        assertThat(commits).extracting(Transaction::cause).containsExactly("BecameLeader", "HostConnected");
        assertThat(shell.toldUnstored).isFalse();
    }

    @Test
    void aGroupWhoseOutcomeIsUnknownIsRememberedButNotDecidedAgain() throws Exception {
        answerLostAt = 2;
        Shell shell = new Shell();
        shell.nextEpoch = OptionalLong.of(6);
        State state = afterABurst(shell);
        assertThat(state.leading()).isTrue();
        assertThat(boot(state)).isEqualTo("boot-3");
        assertThat(commits)
                .extracting(Transaction::cause)
                .containsExactly("BecameLeader", "HostConnected", "BecameLeader");
    }

    @Test
    void soItIsForOneOfAPairThatThenStandsBy() throws Exception {
        answerLostAt = 2;
        State state = afterABurst(new Shell());
        assertThat(state.leading()).isFalse();
        assertThat(boot(state)).isEqualTo("boot-3");
    }

    @Test
    void reportsNeverPushAHelloOut() throws Exception {
        Report report = AgentReports.report(io.holdfast.protocol.agent.Report.getDefaultInstance(), Map.of());
        try (ClusterLoop loop = new ClusterLoop(restored(), ledger(), () -> new Now(1, 0), new Shell())) {
            for (int count = 0; count < 30_000; count++) {
                loop.learn(now -> new Event.HostReported(now, HOST, report));
            }
            loop.learn(now -> connected(now, "boot-1"));
            loop.start();
            assertThat(loop.mark().get(10, TimeUnit.SECONDS)).isTrue();
            assertThat(boot(loop.state())).isEqualTo("boot-1");
        }
    }

    private Ledger ledger() {
        return (Ledger) Proxy.newProxyInstance(
                Ledger.class.getClassLoader(), new Class<?>[] {Ledger.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("commit") && deposed.get()) {
                        throw new DeposedException("This process", 5);
                    }
                    if (method.getName().equals("commit")) {
                        return commit((Transaction) arguments[0]);
                    }
                    if (method.getName().equals("clusters")) {
                        return List.of(stored.cluster().id());
                    }
                    return method.getName().equals("load") ? stored : null;
                });
    }

    private static State restored() {
        Host host = new Host(HOST, "h1", "10.0.0.1", 0, 0, null, 0, List.of(), List.of(), AdminState.ENABLED);
        return State.restore(StoredState.empty(Cluster.of(new ClusterId("c"), "c"))
                .apply(List.of(new Change.BeginEpoch(4), new Change.PutHost(host))));
    }

    private static Event connected(Now now, String boot) {
        return new Event.HostConnected(now, HOST, new Hello(boot, 1, "1", 0, 8, 64L << 30, "KVM"));
    }

    /**
     * Found by the simulator: whoever forgot the present boot took it for a later one when it led again, and had the
     * host's VMs started a second time.
     */
    @Test
    void aManagerThatIsDeposedWhileItTakesInABootKnowsOfIt() throws Exception {
        try (ClusterLoop loop =
                new ClusterLoop(restored(), ledger(), () -> new Now(System.nanoTime(), 0), new Shell())) {
            loop.lead(5);
            loop.learn(now -> connected(now, "boot-1"));
            assertThat(loop.mark().get(10, TimeUnit.SECONDS)).isTrue();
            deposed.set(true);
            loop.learn(now -> connected(now, "boot-2"));
            assertThat(loop.mark().get(10, TimeUnit.SECONDS)).isTrue();
            assertThat(loop.state().leading()).isFalse();
            Hello known =
                    Objects.requireNonNull(loop.state().health().get(HOST)).hello();
            assertThat(Objects.requireNonNull(known).bootId()).isEqualTo("boot-2");
        }
    }

    @Test
    void ticksGoOnAfterOneWasDroppedFromAFullQueue() {
        AtomicLong events = new AtomicLong();
        try (ClusterLoop loop =
                new ClusterLoop(restored(), ledger(), () -> new Now(events.incrementAndGet(), 0), new Shell())) {
            while (events.get() < 20_000) {
                loop.learn(Event.LostLeadership::new);
            }
            loop.tick(0);
            loop.tick(0);
            assertThat(events).as("the second tick is tried too").hasValue(20_002);
        }
    }

    @Test
    void aLoopThatIsBehindTakesTheFirstAndTheLastReportBetweenTicks() throws Exception {
        AtomicLong nanos = new AtomicLong(1);
        Shell shell = new Shell();
        Report report = AgentReports.report(
                io.holdfast.protocol.agent.Report.getDefaultInstance(),
                restored().vms());
        try (ClusterLoop loop = new ClusterLoop(restored(), ledger(), () -> new Now(nanos.get(), 0), shell)) {
            loop.learn(now -> connected(now, "boot-1"));
            for (int instant = 2; instant <= 100; instant++) {
                nanos.set(instant);
                loop.learn(now -> new Event.HostReported(now, HOST, report));
                if (instant == 60) {
                    loop.tick(0);
                }
            }
            loop.start();
            assertThat(loop.mark().get(10, TimeUnit.SECONDS)).isTrue();
        }
        assertThat(shell.heardNanos).containsExactly(1L, 2L, 60L, 61L, 100L);
    }

    @Test
    void aHostThatWasRemovedHasNoCluster() throws Exception {
        try (ClusterLoop loop = new ClusterLoop(restored(), ledger(), () -> new Now(1, 0), new Shell())) {
            Clusters clusters = new Clusters();
            clusters.add(loop);
            assertThat(clusters.of(HOST)).contains(loop);
            loop.follow(stored.apply(new Change.RemoveHost(HOST)));
            loop.start();
            assertThat(loop.mark().get(10, TimeUnit.SECONDS)).isTrue();
            assertThat(clusters.of(HOST)).isEmpty();
        }
    }

    private final class Shell implements ClusterLoop.Shell {
        OptionalLong nextEpoch = OptionalLong.empty();
        boolean toldUnstored;
        final Set<Long> heardNanos = new LinkedHashSet<>();

        @Override
        public void carryOut(ClusterLoop loop, Command command) {}

        @Override
        public void stepped(ClusterLoop loop, State state, List<Change> changes, List<TimelineRecord> lines) {
            toldUnstored |= state.stored().commit() > stored.commit();
            state.health().values().forEach(host -> heardNanos.add(host.heardNanos()));
        }

        @Override
        public boolean mayAct(long epoch) {
            return true;
        }

        @Override
        public OptionalLong retakeLeadership(ClusterLoop asking, long epoch) {
            return nextEpoch;
        }

        @Override
        public void deposed(long epoch, DeposedException cause) {}
    }
}
