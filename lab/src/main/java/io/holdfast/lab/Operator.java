package io.holdfast.lab;

import io.holdfast.cli.Main;
import io.holdfast.cli.output.Terminal;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.stream.Stream;

/** Types commands of the real command line against the lab's manager. */
final class Operator {
    private Operator() {}

    /**
     * Returns what the command printed.
     *
     * @param more further arguments, which may hold blanks
     * @throws LabException when the command fails
     */
    static String type(Lab lab, String command, String... more) {
        return typeAt(lab.manager().address() + ":" + ManagerNode.REST_PORT, command, more);
    }

    /** The same on the node that leads. */
    static String typeOnNode(Lab lab, String command) {
        return typeAt("127.0.0.1:" + Pipe.door(lab.manager()::connectOnNode), command);
    }

    /** What a command prints whose exit code is a verdict. */
    static String answer(Lab lab, String command) {
        try {
            return type(lab, command);
        } catch (LabException verdict) {
            return String.valueOf(verdict.getMessage());
        }
    }

    /** The command must fail with these words. */
    static void refused(Runnable command, String words) {
        try {
            command.run();
        } catch (LabException refusal) {
            SanTrials.require(
                    String.valueOf(refusal.getMessage()).contains(words), "expected '" + words + "': " + refusal);
            return;
        }
        throw new LabException("a command has succeeded that must be refused with '" + words + "'");
    }

    private static String typeAt(String server, String command, String... more) {
        ByteArrayOutputStream said = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(said, true, StandardCharsets.UTF_8);
        Map<String, String> environment =
                Map.of("HOLDFAST_SERVER", "http://" + server, "HOLDFAST_TOKEN", RootKey.value());
        String[] words = Stream.concat(Stream.of(command.split(" ", -1)), Stream.of(more))
                .toArray(String[]::new);
        if (Main.run(Terminal.plain(out), out, name -> environment.getOrDefault(name, ""), words) != 0) {
            throw new LabException(
                    "holdfast " + String.join(" ", words) + ": " + said.toString(StandardCharsets.UTF_8));
        }
        return said.toString(StandardCharsets.UTF_8);
    }
}
