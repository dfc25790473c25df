package io.holdfast.agent;

import io.holdfast.agent.state.StateFormat;
import io.holdfast.agent.system.HostProcesses;
import io.holdfast.protocol.file.DurableFile;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Looks for everything in {@code agent.properties} that would keep an agent from starting, or from finding what the
 * present one has left, without touching anything. Nobody can manage a host whose agent doesn't come back, so this is
 * asked before the present one ends.
 */
final class ConfigurationCheck {
    private static final Logger LOG = LoggerFactory.getLogger(ConfigurationCheck.class);
    private static final Set<String> IN_MEMORY = Set.of("tmpfs", "ramfs");

    private final ConfigurationKeys keys;
    private final AgentConfiguration configuration;

    private ConfigurationCheck(ConfigurationKeys keys) {
        this.keys = keys;
        configuration = AgentConfiguration.from(keys);
    }

    /**
     * Gives what is wrong, a sentence each.
     *
     * @param accepted where the settings of the present agent are, and where these are written when nothing is wrong;
     *     may not exist yet
     */
    static List<String> accept(Path file, Path accepted) throws IOException {
        ConfigurationCheck check = new ConfigurationCheck(ConfigurationKeys.read(file));
        check.surroundings();
        if (Files.exists(accepted)) {
            try {
                check.compare(AgentConfiguration.read(accepted));
            } catch (IllegalArgumentException fromAnotherVersion) {
                // It can't say what the present agent goes by.
            }
        }
        if (check.keys.problems().isEmpty()) {
            DurableFile.replace(accepted, check.configuration.text());
        }
        return check.keys.problems();
    }

    /** Gives what is wrong, a sentence each. */
    static List<String> problems(Path file) throws IOException {
        ConfigurationCheck check = new ConfigurationCheck(ConfigurationKeys.read(file));
        check.surroundings();
        return check.keys.problems();
    }

    private void surroundings() throws IOException {
        if (keys.problems().isEmpty()) {
            TlsFiles.check(configuration, keys);
            local(AgentConfiguration.PROBE_ADDRESS, configuration.probeAddress());
            local(AgentConfiguration.MIGRATION_ADDRESS, configuration.migrationAddress());
            local(AgentConfiguration.REPLICATION_ADDRESS, configuration.replicationAddress());
            present(AgentConfiguration.WATCHDOG_PATH, configuration.watchdogPath());
            present(AgentConfiguration.EMULATOR, configuration.emulator());
            arbiter(configuration.arbiterProgram());
            present(AgentConfiguration.BOOT_ID_FILE, configuration.bootIdFile().toString());
            folder(AgentConfiguration.STATE_DIRECTORY, configuration.stateDirectory());
            StateFormat.refusal(configuration.stateDirectory())
                    .ifPresent(why -> keys.wrong(
                            AgentConfiguration.STATE_DIRECTORY,
                            configuration.stateDirectory().toString(),
                            "where " + why));
            folder(AgentConfiguration.RUN_DIRECTORY, configuration.runDirectory());
            if (keys.given(AgentConfiguration.RUN_DIRECTORY)
                    && !IN_MEMORY.contains(Files.getFileStore(existing(configuration.runDirectory()))
                            .type())) {
                keys.wrong(
                        AgentConfiguration.RUN_DIRECTORY,
                        configuration.runDirectory().toString(),
                        "which outlives a boot, but must lie in memory; use /run/holdfast");
            }
        }
    }

    /** A default that is missing is told by an alarm; what the file names must be there. */
    private void present(String key, String path) {
        if (keys.given(key) && !path.isEmpty() && !Files.exists(Path.of(path))) {
            keys.wrong(key, path, "which doesn't exist; correct it, or remove the line");
        }
    }

    /** Only the management nodes' arbiter needs it; no virtual machine may be lost for that. */
    private void arbiter(Path program) {
        if (keys.given(AgentConfiguration.ARBITER_PROGRAM) && !Files.exists(program)) {
            LOG.warn(
                    "{} is '{}', which doesn't exist: this host can't run the arbiter; install galera-arbitrator-4",
                    AgentConfiguration.ARBITER_PROGRAM,
                    program);
        }
    }

    private void folder(String key, Path path) {
        if (!Files.isDirectory(existing(path))) {
            keys.wrong(key, path.toString(), "which can't be a folder, since " + existing(path) + " is a file");
        }
    }

    private static Path existing(Path path) {
        Path there = path;
        while (!Files.exists(there)) {
            Path parent = there.getParent();
            if (parent == null) {
                break;
            }
            there = parent;
        }
        return there;
    }

    private void local(String key, String address) {
        if (address.isEmpty()) {
            return;
        }
        try {
            InetAddress wanted = InetAddress.getByName(address.substring(0, address.lastIndexOf(':')));
            if (!wanted.isAnyLocalAddress() && NetworkInterface.getByInetAddress(wanted) == null) {
                keys.wrong(key, address, "which no interface of this host has; correct it, or use 0.0.0.0");
            }
        } catch (IOException e) {
            keys.wrong(key, address, "whose name can't be resolved; use an IP address of this host");
        }
    }

    /**
     * By these an agent finds its virtual machines and its watchdog again; with others it would let them go, or kill
     * them.
     */
    private void compare(AgentConfiguration present) {
        if (new HostProcesses(present.hostId()).scan().isEmpty()) {
            return;
        }
        same(AgentConfiguration.HOST_ID, present, AgentConfiguration::hostId);
        same(AgentConfiguration.STATE_DIRECTORY, present, AgentConfiguration::stateDirectory);
        same(AgentConfiguration.RUN_DIRECTORY, present, AgentConfiguration::runDirectory);
        same(AgentConfiguration.BOOT_ID_FILE, present, AgentConfiguration::bootIdFile);
        same(AgentConfiguration.WATCHDOG_PATH, present, AgentConfiguration::watchdogPath);
        same(AgentConfiguration.WATCHDOG_IDENTITY, present, AgentConfiguration::watchdogIdentity);
    }

    private void same(String key, AgentConfiguration present, Function<AgentConfiguration, Object> value) {
        String before = value.apply(present).toString();
        String now = value.apply(configuration).toString();
        if (!before.equals(now)) {
            keys.wrong(
                    key,
                    now,
                    "but was '" + before
                            + "', and can't change while virtual machines run here; put it back, or move them away first");
        }
    }
}
