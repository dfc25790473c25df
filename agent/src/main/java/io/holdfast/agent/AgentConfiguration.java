package io.holdfast.agent;

import io.holdfast.agent.system.Architecture;
import io.holdfast.agent.system.OwnBmc;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;

/**
 * {@code agent.properties}; keys and defaults are listed in docs/reference/settings.md. Relative names of files are
 * taken from the folder in which it lies. An unknown or missing key is an error that names it.
 */
public record AgentConfiguration(
        String hostId,
        List<String> managers,
        Path certificateAuthority,
        Path certificate,
        Path key,
        String probeAddress,
        String migrationAddress,
        boolean migrationLiveEmulated,
        boolean migrationStreamsAlways,
        String replicationAddress,
        String libvirtUri,
        String watchdogPath,
        String watchdogIdentity,
        int watchdogTimeoutMillis,
        String bmcPath,
        Path stateDirectory,
        Path runDirectory,
        Path bootIdFile,
        String emulator,
        Path arbiterProgram) {
    static final String HOST_ID = "host.id";
    static final String MANAGERS = "managers";
    static final String TLS_CA = "tls.ca";
    static final String TLS_CERTIFICATE = "tls.certificate";
    static final String TLS_KEY = "tls.key";
    static final String PROBE_ADDRESS = "probe.address";
    static final String MIGRATION_ADDRESS = "migration.address";
    static final String MIGRATION_LIVE_EMULATED = "migration.live.emulated";
    static final String MIGRATION_STREAMS_ALWAYS = "migration.streams.always";
    static final String REPLICATION_ADDRESS = "replication.address";
    static final String LIBVIRT_URI = "libvirt.uri";
    static final String WATCHDOG_PATH = "watchdog.path";
    static final String WATCHDOG_IDENTITY = "watchdog.identity";
    static final String WATCHDOG_TIMEOUT = "watchdog.timeout.millis";
    static final String BMC_PATH = "bmc.path";
    static final String STATE_DIRECTORY = "state.dir";
    static final String RUN_DIRECTORY = "run.dir";
    static final String BOOT_ID_FILE = "boot.id.file";
    static final String EMULATOR = "emulator";
    static final String ARBITER_PROGRAM = "arbiter.program";
    private static final String USUAL_REPLICATION_ADDRESS = "0.0.0.0:7423";

    /** @throws IllegalArgumentException with everything that is wrong in it, a line each */
    public static AgentConfiguration read(Path file) throws IOException {
        return of(ConfigurationKeys.read(file));
    }

    static AgentConfiguration of(ConfigurationKeys keys) {
        AgentConfiguration configuration = from(keys);
        if (!keys.problems().isEmpty()) {
            throw new IllegalArgumentException(String.join("\n", keys.problems()));
        }
        return configuration;
    }

    /** What is wrong is left with the keys, and has a stand-in here. */
    static AgentConfiguration from(ConfigurationKeys keys) {
        AgentConfiguration configuration = new AgentConfiguration(
                keys.word(HOST_ID),
                keys.addresses(MANAGERS),
                keys.file(TLS_CA),
                keys.file(TLS_CERTIFICATE),
                keys.file(TLS_KEY),
                keys.address(PROBE_ADDRESS, "0.0.0.0:7420"),
                keys.addressOrNone(MIGRATION_ADDRESS, "0.0.0.0:7421"),
                keys.flag(MIGRATION_LIVE_EMULATED, false),
                keys.flag(MIGRATION_STREAMS_ALWAYS, false),
                keys.address(REPLICATION_ADDRESS, USUAL_REPLICATION_ADDRESS),
                keys.uri(LIBVIRT_URI, "qemu:///system"),
                keys.fileOrNone(WATCHDOG_PATH, "/dev/watchdog"),
                keys.take(WATCHDOG_IDENTITY, ""),
                keys.number(WATCHDOG_TIMEOUT, 0),
                keys.fileOrNone(BMC_PATH, OwnBmc.FIRST),
                keys.file(STATE_DIRECTORY, "/var/lib/holdfast"),
                keys.file(RUN_DIRECTORY, "/run/holdfast"),
                keys.file(BOOT_ID_FILE, "/proc/sys/kernel/random/boot_id"),
                keys.file(
                                EMULATOR,
                                "/usr/bin/qemu-system-" + Architecture.host().word())
                        .toString(),
                keys.file(ARBITER_PROGRAM, "/usr/bin/garbd"));
        keys.refuseRest();
        return configuration;
    }

    /** The same as a file that means this in every folder. */
    String text() {
        Properties properties = new Properties();
        properties.setProperty(HOST_ID, hostId);
        properties.setProperty(MANAGERS, String.join(",", managers));
        properties.setProperty(TLS_CA, certificateAuthority.toString());
        properties.setProperty(TLS_CERTIFICATE, certificate.toString());
        properties.setProperty(TLS_KEY, key.toString());
        properties.setProperty(PROBE_ADDRESS, probeAddress);
        properties.setProperty(MIGRATION_ADDRESS, migrationAddress);
        properties.setProperty(MIGRATION_LIVE_EMULATED, Boolean.toString(migrationLiveEmulated));
        properties.setProperty(MIGRATION_STREAMS_ALWAYS, Boolean.toString(migrationStreamsAlways));
        properties.setProperty(LIBVIRT_URI, libvirtUri);
        properties.setProperty(WATCHDOG_PATH, watchdogPath);
        if (!watchdogIdentity.isEmpty()) {
            // An older agent refuses the key.
            properties.setProperty(WATCHDOG_IDENTITY, watchdogIdentity);
        }
        properties.setProperty(WATCHDOG_TIMEOUT, Integer.toString(watchdogTimeoutMillis));
        if (!bmcPath.equals(OwnBmc.FIRST)) {
            // An older agent refuses this key, too.
            properties.setProperty(BMC_PATH, bmcPath);
        }
        if (!replicationAddress.equals(USUAL_REPLICATION_ADDRESS)) {
            // And this one.
            properties.setProperty(REPLICATION_ADDRESS, replicationAddress);
        }
        properties.setProperty(STATE_DIRECTORY, stateDirectory.toString());
        properties.setProperty(RUN_DIRECTORY, runDirectory.toString());
        properties.setProperty(BOOT_ID_FILE, bootIdFile.toString());
        properties.setProperty(EMULATOR, emulator);
        properties.setProperty(ARBITER_PROGRAM, arbiterProgram.toString());
        StringWriter text = new StringWriter();
        try {
            properties.store(
                    text, "Made of the file that was checked last; change that one, and restart holdfast-agent.");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return text.toString();
    }
}
