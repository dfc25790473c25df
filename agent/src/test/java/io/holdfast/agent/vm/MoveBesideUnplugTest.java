package io.holdfast.agent.vm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.holdfast.agent.lease.KeeperView;
import io.holdfast.agent.lease.Leases;
import io.holdfast.agent.state.EpochMemory;
import io.holdfast.agent.state.RunJournal;
import io.holdfast.agent.state.StatusBoard;
import io.holdfast.agent.vm.live.Devices;
import io.holdfast.agent.vm.migration.MigrationSource;
import io.holdfast.agent.vm.migration.PeerTunnels;
import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.CommandResult;
import io.holdfast.protocol.agent.EndCause;
import io.holdfast.protocol.agent.MigrateVm;
import io.holdfast.protocol.agent.Nic;
import io.holdfast.protocol.agent.Outcome;
import io.holdfast.protocol.agent.UnplugDevice;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A move that read the guest's definition with a card that is about to go would fail. */
class MoveBesideUnplugTest {
    private static final String MAC = "52:54:00:00:00:01";
    private static final String CARD = "<interface><mac address='" + MAC + "'/></interface>";

    private final CountDownLatch asked = new CountDownLatch(1);
    private final List<String> happened = new CopyOnWriteArrayList<>();
    private volatile boolean hasCard = true;

    @Test
    void moveBeginsWhenTheGuestHasLetGoOfItsCard(@TempDir Path folder) throws Exception {
        VmCommands.Parts parts = host(folder);
        PeerTunnels tunnels = (_, _, _) -> {
            happened.add(hasCard ? "moved with the card" : "moved without it");
            throw new IOException("enough");
        };
        MigrationSource source = new MigrationSource(
                parts, tunnels, Map::of, Runnable::run, new MigrationSource.OldQemu(true, false), _ -> false);
        Command unplug = Command.newBuilder()
                .setUnplugDevice(UnplugDevice.newBuilder()
                        .setVmId("vm")
                        .setRun(1)
                        .setNic(Nic.newBuilder().setMac(MAC)))
                .build();
        Command migrate = Command.newBuilder()
                .setMigrateVm(MigrateVm.newBuilder().setVmId("vm").setRun(1).setTargetRun(2))
                .build();

        CompletableFuture<CommandResult> unplugged = CompletableFuture.supplyAsync(
                () -> new Devices(parts).carryOut(unplug),
                task -> Thread.ofPlatform().start(task));
        assertThat(asked.await(10, TimeUnit.SECONDS)).isTrue();
        Thread move = Thread.ofPlatform().start(() -> source.migrate(migrate));
        await().until(() -> move.getState() == Thread.State.WAITING || !move.isAlive());
        hasCard = false;
        move.join();

        assertThat(unplugged.join().getOutcome()).isEqualTo(Outcome.DONE);
        assertThat(happened).containsExactly("moved without it");
    }

    @Test
    void aGuestWithADeviceOfItsHostNeitherLeavesNorArrivesWithItsMemory(@TempDir Path folder) throws Exception {
        VmCommands.Parts parts = host(folder);
        LocalRun run = parts.localRuns()
                .change("vm", 1, r -> r.holding(List.of("usb-99-1")))
                .orElseThrow();
        PeerTunnels tunnels = (_, _, _) -> {
            throw new IOException("it has begun");
        };
        MigrationSource source = new MigrationSource(
                parts, tunnels, Map::of, Runnable::run, new MigrationSource.OldQemu(true, false), _ -> false);
        Command.Builder command = Command.newBuilder();
        command.getMigrateVmBuilder().setVmId("vm").setRun(1).setTargetRun(2);
        assertThat(source.migrate(command.build()).getMessage()).contains(LocalRun.TIED_TO_DEVICE);
        command.getSaveMemoryBuilder().setVmId("vm").setRun(1);
        assertThat(parts.localRuns()
                        .turns()
                        .carryOut(command.build(), _ -> CommandResult.getDefaultInstance())
                        .getMessage())
                .contains(LocalRun.TIED_TO_DEVICE);

        command.getStartVmBuilder().setVmId("vm").setRun(1).addDevicesBuilder().setLabel("key");
        assertThatThrownBy(() -> new Admission(parts)
                        .admit(
                                0,
                                command.getStartVm(),
                                run,
                                RunJournal.Phase.INCOMING,
                                parts.environment().get()))
                .hasMessageContaining("must boot");
    }

    /** With one guest that runs. */
    @SuppressWarnings("NullAway") // What neither command uses is left out.
    private VmCommands.Parts host(Path folder) throws IOException {
        LocalRuns runs = new LocalRuns();
        runs.add(new LocalRun(
                "vm",
                1,
                "web",
                "uuid",
                Set.of(),
                LocalRun.Phase.RUNNING,
                1,
                1,
                EndCause.END_CAUSE_NONE,
                "",
                0,
                false,
                LocalRun.Transfer.NONE,
                false,
                List.of()));
        RunJournal journal = new RunJournal(folder);
        journal.running(RunJournal.Entry.open("vm", 1, "web", Set.of(), "boot", RunJournal.Phase.RUNNING, 0));
        KeeperView keeper = new KeeperView(new StatusBoard(folder, "host", "boot"), System::nanoTime);
        Leases leases = new Leases("host", 0, null, keeper, stub(Leases.Listener.class, (_, _, _) -> null));
        Hypervisor libvirt = stub(Hypervisor.class, (_, method, _) -> switch (method.getName()) {
            case "liveXml" -> "<domain>" + (hasCard ? CARD : "") + "</domain>";
            case "unplug" -> {
                asked.countDown();
                yield null;
            }
            case "jobActive" -> false;
            case "pause" -> Hypervisor.Pause.NOT;
            default -> null;
        });
        DomainXml.Environment environment = new DomainXml.Environment("host", false, "", "", Map.of(), Map.of());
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
