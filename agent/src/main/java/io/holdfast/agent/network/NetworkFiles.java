package io.holdfast.agent.network;

import io.holdfast.protocol.agent.HostNetworkConfig;
import io.holdfast.protocol.agent.HostNetworkConfig.Role;
import io.holdfast.protocol.agent.HostNetworksConfig;
import io.holdfast.protocol.disk.Sha256;
import io.holdfast.protocol.file.DurableFile;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Holdfast's files in the folder of systemd-networkd. One more file says what they were made of, and has their
 * checksum. The installer of the ISO writes it too.
 */
final class NetworkFiles {
    static final String SOURCE = "50-holdfast.properties";

    private static final List<Role> ROLES = List.of(Role.MANAGEMENT, Role.STORAGE, Role.MIGRATION, Role.GUEST);
    private static final Pattern MAC = Pattern.compile("[0-9a-f]{2}(:[0-9a-f]{2}){5}");
    private static final String SECTION = "[Network]\n";
    private static final String ADDED_LINE = NetworkLayout.WITHOUT_CARRIER + "\n";

    interface Reload {
        void run() throws IOException;
    }

    private NetworkFiles() {}

    /**
     * Empty: there are none, or somebody has edited them.
     *
     * @param name of the adapter with this permanent MAC address or name
     */
    static Optional<HostNetworksConfig> read(Path folder, UnaryOperator<String> name) throws IOException {
        Map<String, String> files = unedited(folder);
        try {
            return files.isEmpty() ? Optional.empty() : Optional.of(parse(source(folder), name));
        } catch (IllegalArgumentException edited) {
            return Optional.empty();
        }
    }

    /**
     * Adds {@link NetworkLayout#WITHOUT_CARRIER} to files that an earlier release has written. The checksum changes
     * last, so a second call completes one that was interrupted.
     *
     * @param reload has systemd-networkd read the files
     */
    static void renew(Path folder, Reload reload) throws IOException {
        Map<String, String> files = unedited(folder);
        for (var file : files.entrySet()) {
            String text = file.getValue();
            if (text.contains(SECTION) && !text.contains("\nBond=") && !text.contains(ADDED_LINE)) {
                file.setValue(text.replace(SECTION, SECTION + ADDED_LINE));
                replace(folder, file.getKey(), file.getValue());
            }
        }
        String noted = files.isEmpty() ? "" : source(folder).getProperty("checksum", "");
        if (!files.isEmpty() && !noted.equals(checksum(files))) {
            reload.run();
            replace(folder, SOURCE, text(folder.resolve(SOURCE)).replace(noted, checksum(files)));
        }
    }

    /**
     * Names other adapters in unedited files. The checksum changes last, so a second call completes one that was
     * interrupted.
     *
     * @param replaced the new MAC address for each former one
     */
    static void replaceAdapters(Path folder, Map<String, String> replaced, Reload reload) throws IOException {
        if (macAddresses(folder).stream().noneMatch(replaced::containsKey)) {
            return;
        }
        Map<String, String> former = new TreeMap<>();
        replaced.forEach((old, now) -> former.put(now, old));
        Map<String, String> files = files(folder);
        files.replaceAll((_, text) -> withAddresses(text, former));
        if (!isUnedited(folder, files)) {
            return;
        }
        files.replaceAll((_, text) -> withAddresses(text, replaced));
        for (var file : files.entrySet()) {
            replace(folder, file.getKey(), file.getValue());
        }
        reload.run();
        String noted = source(folder).getProperty("checksum", "");
        replace(
                folder,
                SOURCE,
                withAddresses(text(folder.resolve(SOURCE)), replaced).replace(noted, checksum(files)));
    }

    /** Those of the adapters that the files were made for. */
    static List<String> macAddresses(Path folder) throws IOException {
        return MAC.matcher(text(folder.resolve(SOURCE)))
                .results()
                .map(MatchResult::group)
                .toList();
    }

    private static String withAddresses(String text, Map<String, String> replaced) {
        return MAC.matcher(text).replaceAll(mac -> replaced.getOrDefault(mac.group(), mac.group()));
    }

    /** The draft has another prefix, so one that is left over counts as no edit. */
    private static void replace(Path folder, String name, String text) throws IOException {
        Path draft = Files.writeString(folder.resolve(".holdfast-draft"), text, StandardCharsets.ISO_8859_1);
        Files.setPosixFilePermissions(draft, Files.getPosixFilePermissions(folder.resolve(name)));
        DurableFile.publish(draft, folder.resolve(name));
    }

    /** The content of each file by its name. Empty: there are none, or somebody has edited them. */
    private static Map<String, String> unedited(Path folder) throws IOException {
        if (!Files.exists(folder.resolve(SOURCE))) {
            return Map.of();
        }
        Map<String, String> files = files(folder);
        return isUnedited(folder, files) ? files : Map.of();
    }

    private static Map<String, String> files(Path folder) throws IOException {
        Map<String, String> files = new TreeMap<>();
        for (String file : Cards.names(folder)) {
            if (file.startsWith(NetworkLayout.PREFIX)) {
                files.put(file, Files.isDirectory(folder.resolve(file)) ? "" : text(folder.resolve(file)));
            }
        }
        return files;
    }

    private static boolean isUnedited(Path folder, Map<String, String> files) throws IOException {
        Map<String, String> beforeRenewal = new TreeMap<>(files);
        beforeRenewal.replaceAll((_, text) -> text.replace(ADDED_LINE, ""));
        String noted = source(folder).getProperty("checksum", "");
        return noted.equals(checksum(files)) || noted.equals(checksum(beforeRenewal));
    }

    /** Empty if it is malformed. */
    private static Properties source(Path folder) throws IOException {
        Properties source = new Properties();
        try {
            source.load(new StringReader(text(folder.resolve(SOURCE))));
        } catch (IllegalArgumentException edited) {
            source.clear();
        }
        return source;
    }

    private static String text(Path file) throws IOException {
        return Files.readString(file, StandardCharsets.ISO_8859_1);
    }

    private static HostNetworksConfig parse(Properties source, UnaryOperator<String> name) {
        HostNetworksConfig.Builder config = HostNetworksConfig.newBuilder()
                .setLacp("lacp".equals(source.getProperty("bond")))
                .setGateway(source.getProperty("gateway", ""));
        for (Role role : ROLES) {
            UnaryOperator<String> value = key -> source.getProperty(key(role, key), "");
            if (!value.apply("adapters").isEmpty()) {
                config.addNetworks(HostNetworkConfig.newBuilder()
                        .setRole(role)
                        .addAllAdapters(Arrays.stream(value.apply("adapters").split(" "))
                                .map(name)
                                .sorted()
                                .toList())
                        .setVlan(Integer.parseInt(value.apply("vlan")))
                        .setMtu(Integer.parseInt(value.apply("mtu")))
                        .setLinkMtu(Integer.parseInt(value.apply("link-mtu")))
                        .setAddress(value.apply("address")));
            }
        }
        return config.build();
    }

    /** The content of each file by its name. */
    static Map<String, String> of(HostNetworksConfig config, UnaryOperator<String> identity) {
        Map<String, String> files = new NetworkLayout(config).files(identity);
        StringBuilder source =
                new StringBuilder("# Holdfast leaves the networks alone once its files here are edited.\n");
        source.append("checksum=%s\nbond=%s\ngateway=%s\n"
                .formatted(checksum(files), config.getLacp() ? "lacp" : "active-backup", config.getGateway()));
        for (HostNetworkConfig network : config.getNetworksList()) {
            Map<String, Object> values = new TreeMap<>(Map.of(
                    "adapters", network.getAdaptersList().stream().map(identity).collect(Collectors.joining(" ")),
                    "vlan", network.getVlan(),
                    "mtu", network.getMtu(),
                    "link-mtu", network.getLinkMtu(),
                    "address", network.getAddress()));
            values.forEach((key, value) -> source.append(key(network.getRole(), key) + "=" + value + "\n"));
        }
        files.put(SOURCE, source.toString());
        return files;
    }

    private static String key(Role role, String key) {
        return role.name().toLowerCase(Locale.ROOT) + "." + key;
    }

    private static String checksum(Map<String, String> sorted) {
        StringBuilder all = new StringBuilder();
        sorted.forEach((name, text) -> all.append(name).append('\n').append(text));
        return Sha256.of(all.toString());
    }
}
