package io.holdfast.cli.ceph;

import io.holdfast.cli.client.RootShell;
import io.holdfast.cli.output.Failure;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * A host that runs Ceph's daemons, or is to run them. Each call runs one function of ceph-host.sh or of the scripts
 * beside it there.
 *
 * @param disks the disks that a person has named for it
 * @param survey what was found there before any change
 */
record CephHost(
        String name, String site, String rack, RootShell shell, List<String> disks, Map<String, String> survey) {
    /** Looks at the host and its disks, and changes nothing. */
    static CephHost look(String name, String site, String rack, RootShell shell, List<String> disks)
            throws IOException {
        return new CephHost(
                name,
                site,
                rack,
                shell,
                disks,
                new CephHost(name, site, rack, shell, disks, Map.of()).call("survey", disks.toArray(String[]::new)));
    }

    /** Empty if the survey says nothing about it. */
    String found(String topic) {
        return survey.getOrDefault(topic, "");
    }

    boolean isMember() {
        return survey.containsKey("fsid");
    }

    /** Its IPv4 address in a network, with the length of the prefix; empty if it has none. */
    String addressIn(String network) throws IOException {
        return ask("address", "address_in", network);
    }

    String ask(String topic, String function, String... arguments) throws IOException {
        String answer = call(function, arguments).get(topic);
        if (answer == null) {
            throw new Failure("ceph.noAnswer", name, function);
        }
        return answer;
    }

    /** The arguments travel on standard input, so a key stands on no command line. */
    Map<String, String> call(String function, String... arguments) throws IOException {
        // The braces keep a call from running if the connection breaks in the middle of it.
        StringBuilder script = new StringBuilder(functions()).append("{ ").append(function);
        for (String argument : arguments) {
            script.append(" '").append(argument.replace("'", "'\\''")).append('\'');
        }
        Map<String, String> answers = new HashMap<>();
        try {
            shell.run(script + "; } </dev/null\n")
                    .lines()
                    .filter(line -> line.startsWith("= "))
                    .map(line -> (line + " ").split(" ", 3))
                    .forEach(words -> answers.put(words[1], words[2].strip()));
        } catch (Failure e) {
            throw new Failure(e, "about", name, e.sentence());
        } catch (IOException e) {
            throw new Failure(e, "about", name, String.valueOf(e.getMessage()).replaceAll("(?m)^= .*", ""));
        }
        return answers;
    }

    static String functions() throws IOException {
        return script("ceph-host.sh") + script("ceph-mgr.sh") + script("ceph-care.sh") + script("ceph-keys.sh");
    }

    private static String script(String name) throws IOException {
        try (InputStream in = Objects.requireNonNull(CephHost.class.getResourceAsStream(name))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
