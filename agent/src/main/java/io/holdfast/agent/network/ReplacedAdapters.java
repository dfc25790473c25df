package io.holdfast.agent.network;

import io.holdfast.protocol.file.DurableFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Gives a new card or mainboard the networks of the one that it replaces. The files name adapters by their MAC
 * addresses, because an added card can shift the names. So an adapter is taken for a replacement only if it is new to
 * this host, and has the name of one that is gone.
 *
 * @param record a line NAME=MAC for each adapter that this host has had
 */
record ReplacedAdapters(Path record) {
    /**
     * May be repeated after an interruption.
     *
     * @return the new MAC address for each one that was replaced
     */
    Map<String, String> follow(Path folder, Adapters present, NetworkFiles.Reload reload) throws IOException {
        Map<String, String> names = read();
        Map<String, String> replaced = new TreeMap<>();
        names.forEach((mac, name) -> {
            String now = present.identity(name);
            if (!present.identities().containsValue(mac) && now.contains(":") && !names.containsKey(now)) {
                replaced.put(mac, now);
            }
        });
        NetworkFiles.replaceAdapters(folder, replaced, reload);
        // While an adapter is missing, a new one stays unknown, so that a person can still name it as the replacement.
        Map<String, String> next = new TreeMap<>(names);
        next.keySet().removeAll(replaced.keySet());
        replaced.values().forEach(now -> next.put(now, present.name(now)));
        if (present.identities().values().containsAll(NetworkFiles.macAddresses(folder))) {
            next.clear();
            present.identities().forEach((name, identity) -> next.put(identity, name));
            next.keySet().removeIf(identity -> !identity.contains(":"));
        }
        if (!next.equals(names)) {
            String lines = next.entrySet().stream()
                    .map(adapter -> adapter.getValue() + "=" + adapter.getKey() + "\n")
                    .collect(Collectors.joining());
            DurableFile.replace(record, lines.getBytes(StandardCharsets.UTF_8));
        }
        return replaced;
    }

    /** The name of each MAC address. */
    private Map<String, String> read() throws IOException {
        Map<String, String> names = new TreeMap<>();
        if (Files.exists(record)) {
            for (String line : Files.readAllLines(record)) {
                String[] adapter = line.split("=", -1);
                if (adapter.length == 2) {
                    names.put(adapter[1].strip(), adapter[0].strip());
                }
            }
        }
        return names;
    }
}
