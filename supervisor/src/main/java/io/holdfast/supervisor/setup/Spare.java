package io.holdfast.supervisor.setup;

import io.holdfast.protocol.join.JoinCode;
import io.holdfast.supervisor.node.Programs;
import io.holdfast.supervisor.node.ServiceControl;
import io.holdfast.supervisor.node.SupervisorSettings.Control;
import io.holdfast.supervisor.node.Template;
import java.io.IOException;
import java.net.BindException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * This machine as a spare: a service waits until the leader makes it a management node. It asks for nothing, and holds
 * nothing of the cluster until then. Its code outlives a boot.
 */
final class Spare {

    private static final Duration SYNC_LIMIT = Duration.ofSeconds(60);
    private static final Duration PORT_PAUSE = Duration.ofMillis(500);
    private static final int PORT_TRIES = 20;

    private final NodeSettings node;
    private final Path folder;

    Spare(NodeSettings node) {
        this.node = node;
        this.folder = node.state().resolve("spare");
    }

    /** Begins to wait at this address, or goes on. @return its {@code name} and {@code code} */
    Map<String, String> offer(String address) throws IOException, InterruptedException {
        Map<String, String> offer = read();
        if (offer.isEmpty() && new NodeJournal(node.state()).any()) {
            throw new IOException(SetupProblem.REMAINS.english(List.of("this machine")));
        }
        Files.createDirectories(node.run());
        if (!address.equals(offer.get("address"))) {
            service().ask(PORT_PAUSE.multipliedBy(PORT_TRIES));
            Files.createDirectories(
                    folder, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
            offer = Map.of("address", address, "code", JoinServer.newKey(key()).toString());
            Files.writeString(file(), RemoteNode.write(offer));
            Programs.check(SYNC_LIMIT, List.of("sync", key().toString(), file().toString(), folder.toString()));
        }
        if (unit().isPresent()) {
            Files.writeString(unit().get(), Template.SPARE_UNIT.read());
            Configuration.reloadUnits(node);
        }
        LocalNode.enable(node.spare());
        if (!service().alive()) {
            service().start(List.of());
        }
        String name = new FactFinder(node, false, System::currentTimeMillis).name(FactFinder.Role.SPARE);
        return Map.of("name", name, "code", offer.getOrDefault("code", ""));
    }

    /** The service itself. Returns when this machine has become a node. */
    int await() throws IOException, InterruptedException {
        Map<String, String> offer = read();
        if (offer.isEmpty()) {
            return 0;
        }
        LocalNode operations = new LocalNode(node);
        if (new NodeJournal(node.state()).has(NodeJournal.Fact.DONE)) {
            operations.perform(Task.TAKE_OVER, Map.of()); // It was interrupted.
            return 0;
        }
        JoinCode code = JoinCode.parse(offer.getOrDefault("code", ""), JoinServer.COMMAND);
        String address = offer.getOrDefault("address", "");
        for (int tries = 1; ; tries++) {
            try (JoinServer server = JoinServer.waiting(FactFinder.Role.SPARE, address, operations, key(), code)) {
                server.await();
                return 0;
            } catch (IOException e) {
                // On a node that is being retired, the process that does so has the port for a moment longer.
                if (!(e.getCause() instanceof BindException) || tries == PORT_TRIES) {
                    throw e;
                }
                Thread.sleep(PORT_PAUSE);
            }
        }
    }

    /** This machine is no spare after its next boot. A service that runs goes on. */
    void withdraw() throws IOException, InterruptedException {
        if (unit().filter(Files::exists).isPresent()) {
            LocalNode.disable(node.spare());
            Files.delete(unit().get());
        }
        NodeJournal.empty(folder);
    }

    /** This machine is no spare from now on. */
    void end() throws IOException, InterruptedException {
        if (Files.exists(file())) {
            service().end();
            withdraw();
        }
    }

    private Map<String, String> read() throws IOException {
        return Files.exists(file()) ? RemoteNode.read(Files.readString(file())) : Map.of();
    }

    private ServiceControl service() {
        return node.spare().control("spare", node.run());
    }

    private Optional<Path> unit() {
        return node.spare() instanceof Control.Unit(String name)
                ? Optional.of(node.units().resolve(name))
                : Optional.empty();
    }

    private Path file() {
        return folder.resolve("offer.properties");
    }

    private Path key() {
        return folder.resolve("key.p12");
    }
}
