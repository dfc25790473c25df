package io.holdfast.agent.vm.migration;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.agent.lease.KeeperView;
import io.holdfast.agent.lease.Leases;
import io.holdfast.agent.state.EpochMemory;
import io.holdfast.agent.state.RunJournal;
import io.holdfast.agent.state.StatusBoard;
import io.holdfast.agent.vm.DomainXml;
import io.holdfast.agent.vm.Hypervisor;
import io.holdfast.agent.vm.LocalRun;
import io.holdfast.agent.vm.LocalRuns;
import io.holdfast.agent.vm.VmCommands;
import io.holdfast.protocol.agent.CancelMigration;
import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.CommandResult;
import io.holdfast.protocol.agent.MigrateVm;
import io.holdfast.protocol.agent.Outcome;
import io.holdfast.protocol.agent.Welcome;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A migration whose libvirt answers nothing until the way to the target is closed. */
class HungMigrationTest {
    private final CountDownLatch begun = new CountDownLatch(1);
    private final CountDownLatch closed = new CountDownLatch(1);
    private final AtomicInteger hungCalls = new AtomicInteger();

    @Test
    @Timeout(30)
    void cancelHoldsNoWorkerAndEndsTheMigrationAllTheSame(@TempDir Path folder) throws Exception {
        PeerTunnels.Tunnel tunnel = stub(PeerTunnels.Tunnel.class, (_, _, _) -> {
            closed.countDown();
            return null;
        });
        MigrationSource source = new MigrationSource(
                host(folder),
                (_, _, _) -> tunnel,
                Map::of,
                Runnable::run,
                new MigrationSource.OldQemu(true, false),
                _ -> false);
        Command migrate = Command.newBuilder()
                .setMigrateVm(MigrateVm.newBuilder().setVmId("vm").setRun(1).setTargetRun(2))
                .build();
        Command cancel = Command.newBuilder()
                .setCancelMigration(
                        CancelMigration.newBuilder().setVmId("vm").setRun(1).setTargetRun(2))
                .build();
        CompletableFuture<CommandResult> answer = CompletableFuture.supplyAsync(
                () -> source.migrate(migrate),
                task -> Thread.ofPlatform().daemon().start(task));
        assertThat(begun.await(10, TimeUnit.SECONDS)).isTrue();

        for (int again = 0; again < 20; again++) {
            assertThat(source.cancel(cancel).getOutcome()).isEqualTo(Outcome.DONE);
        }

        assertThat(answer.get().getOutcome()).isEqualTo(Outcome.FAILED);
        assertThat(answer.get().getMessage())
                .as("the manager's event names VM and hosts already")
                .startsWith("on the source: ");
        assertThat(hungCalls).as("the migration's own, and one abort").hasValue(2);
    }

    @Test
    void onlyAGuestUnderKvmCountsAsOne() {
        assertThat(MigrationSource.underKvm("<domain id=\"3\" type=\"kvm\">")).isTrue();
        assertThat(MigrationSource.underKvm("<domain type='qemu'><x type='kvm'/>"))
                .isFalse();
    }

    private void hang() throws InterruptedException {
        if (closed.getCount() > 0) {
            hungCalls.incrementAndGet();
            begun.countDown();
            closed.await();
        }
    }

    @SuppressWarnings("NullAway") // What neither command uses is left out.
    private VmCommands.Parts host(Path folder) throws IOException {
        LocalRuns runs = new LocalRuns();
        runs.add(LocalRun.starting("vm", 1, "web", Set.of()).process(1, 1).in(LocalRun.Phase.RUNNING));
        RunJournal journal = new RunJournal(folder);
        journal.running(RunJournal.Entry.open("vm", 1, "web", Set.of(), "boot", RunJournal.Phase.RUNNING, 0));
        KeeperView keeper = new KeeperView(new StatusBoard(folder, "host", "boot"), System::nanoTime);
        Leases leases = new Leases("host", 0, null, keeper, stub(Leases.Listener.class, (_, _, _) -> null));
        Hypervisor libvirt = stub(Hypervisor.class, (_, method, _) -> switch (method.getName()) {
            case "migratableXml" -> {
                hang();
                throw new Hypervisor.Failure("the target is lost", false, false);
            }
            case "jobActive" -> {
                hang();
                yield false;
            }
            case "pause" -> Hypervisor.Pause.NOT;
            default -> null;
        });
        DomainXml.Environment environment = DomainXml.Environment.of("host", false, "", Welcome.getDefaultInstance());
        return new VmCommands.Parts(
                "host",
                "boot",
                runs,
                journal,
                leases,
                null,
                new EpochMemory(folder),
                libvirt,
                null,
                null,
                null,
                null,
                null,
                () -> environment,
                () -> {});
    }

    private static <T> T stub(Class<T> type, InvocationHandler answers) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, answers));
    }
}
