package io.holdfast.lab.encryption;

import io.holdfast.lab.Lab;
import io.holdfast.lab.everyday.WalkSite;
import io.holdfast.lab.machines.Machine;
import io.holdfast.lab.machines.Network;
import io.holdfast.lab.system.ProcessTable;
import io.holdfast.lab.system.Shell;
import io.holdfast.lab.system.Waiting;
import java.nio.file.Path;
import java.util.List;

/** PyKMIP's server, on a machine of its own in the management network. */
final class KeyServer {
    private static final String SCRIPT = "lab/src/main/resources/io/holdfast/lab/encryption/key-server.sh";
    private static final int ADDRESS = 8;
    private static final String PORT = "5696";

    private final Path folder;
    private final Path script;
    private final Machine machine;

    /** Starts it. */
    KeyServer(Lab lab) {
        folder = lab.paths().root().resolve("key-server");
        script = lab.programs().home().resolve(SCRIPT);
        Path log = lab.paths().log().resolve("key-server.log");
        String address = Network.MANAGEMENT.address(ADDRESS);
        machine = Machine.start(
                log,
                "bash",
                lab.paths().bin().resolve("node-init.sh").toString(),
                "keys",
                Network.MANAGEMENT.interfaceName(),
                address);
        lab.fabric().plug(machine.pid(), "keys", Network.MANAGEMENT, ADDRESS);
        await("fib_trie", address, log);
        Shell.start(log, machine.fullyInside(List.of("bash", script.toString(), folder.toString(), address, PORT)));
        await("tcp", ":%04X ".formatted(Integer.parseInt(PORT)), log);
    }

    private void await(String table, String entry, Path log) {
        Waiting.until(
                () -> Shell.run("cat", "/proc/" + machine.pid() + "/net/" + table)
                        .contains(entry),
                100,
                WalkSite.PATIENCE_MILLIS,
                () -> "the key server does not listen; see " + log);
    }

    /** For {@code encryption set-key-server}. */
    String arguments() {
        return "%s:%s --ca %3$s/ca.crt --certificate %3$s/client.crt --key %3$s/client.key"
                .formatted(Network.MANAGEMENT.address(ADDRESS), PORT, folder);
    }

    void revoke(String key) {
        Shell.run(machine.fullyInside(List.of(
                        "bash",
                        script.resolveSibling("revoke.sh").toString(),
                        folder.toString(),
                        Network.MANAGEMENT.address(ADDRESS),
                        PORT,
                        key))
                .toArray(String[]::new));
    }

    /** How many keys it has made, by its own log. */
    long keysMade() {
        return Shell.run("cat", folder + "/server.log")
                .lines()
                .filter(line -> line.contains("Created a SymmetricKey"))
                .count();
    }

    /** It takes connections, and never answers. A refused connection would cost a caller no time, and go unseen. */
    void stop() {
        ProcessTable.stopAll(machine.pidNamespace());
    }
}
