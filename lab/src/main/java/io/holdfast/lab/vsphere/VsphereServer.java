package io.holdfast.lab.vsphere;

import io.holdfast.lab.Lab;
import io.holdfast.lab.machines.Fabric;
import io.holdfast.lab.machines.Network;
import io.holdfast.lab.system.LabException;
import io.holdfast.lab.system.Programs;
import io.holdfast.lab.system.Shell;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** VMware's simulator of a vCenter on the management network, behind a link that can be slow or break. */
final class VsphereServer {
    private static final List<String> SOURCES = List.of("vcsim.go", "front.go");

    private static final int REQUEST_MILLIS = 100;

    private final Process process;
    private final Map<String, Object> login;

    /** Outside the lab, once. */
    static void build(Programs programs) {
        List<String> command = new ArrayList<>(List.of(
                "env",
                "GO111MODULE=off",
                "GOPATH=/usr/share/gocode",
                "GOCACHE=" + programs.home().resolve(".tools/go-cache"),
                "go",
                "build",
                "-gcflags=github.com/...=-N -l -dwarf=false",
                "-ldflags=-s -w",
                "-o",
                program(programs).toString()));
        SOURCES.forEach(file -> command.add(programs.home()
                .resolve("lab/src/main/resources/io/holdfast/lab/vsphere/" + file)
                .toString()));
        Shell.patiently(command);
    }

    private static Path program(Programs programs) {
        return programs.home().resolve(".tools/lab/vcsim");
    }

    /** It ends with the lab. */
    VsphereServer(Lab lab) throws IOException {
        ProcessBuilder builder =
                new ProcessBuilder(program(lab.programs()).toString(), Network.MANAGEMENT.address(Fabric.OPERATOR));
        builder.environment().put("TMPDIR", lab.paths().root().toString());
        process = builder.redirectError(lab.paths().log().resolve("vcsim.log").toFile())
                .start();
        String[] said = answer().split(" ", -1);
        login = new TreeMap<>(
                Map.of("url", "https://" + said[0], "thumbprint", said[1], "user", "reader", "password", "s<&>t"));
        ask("latency", REQUEST_MILLIS);
    }

    void changePassword(String password) {
        ask("password", password);
        login.put("password", password);
    }

    /** The body of a request: the login, and these fields. */
    Map<String, Object> request(Map<String, ?> fields) {
        Map<String, Object> body = new TreeMap<>(login);
        body.putAll(fields);
        return body;
    }

    /** One of the orders that {@code vcsim.go} lists. */
    String ask(Object... words) {
        try {
            process.outputWriter()
                    .append(Stream.of(words).map(String::valueOf).collect(Collectors.joining(",", "", "\n")))
                    .flush();
            return answer();
        } catch (IOException gone) {
            throw new LabException("the simulator of vSphere has ended; see vcsim.log", gone);
        }
    }

    private String answer() throws IOException {
        String line = process.inputReader().readLine();
        if (line == null) {
            throw new LabException("the simulator of vSphere has ended; see vcsim.log");
        }
        return line;
    }

    /** When each shutdown, start, snapshot and break happened since the last call, by WHAT:VM, in wall milliseconds. */
    Map<String, List<Long>> deeds() {
        Map<String, List<Long>> deeds = new LinkedHashMap<>();
        for (String deed : ask("deeds").split(",", -1)) {
            int colon = deed.lastIndexOf(':');
            if (colon > 0) {
                deeds.computeIfAbsent(deed.substring(0, colon), _ -> new ArrayList<>())
                        .add(Long.parseLong(deed.substring(colon + 1)));
            }
        }
        return deeds;
    }
}
