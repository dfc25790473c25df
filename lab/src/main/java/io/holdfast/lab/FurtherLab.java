package io.holdfast.lab;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.holdfast.lab.system.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A process has only one lab. A bench that needs another one starts itself again. */
public final class FurtherLab {

    private FurtherLab() {}

    /**
     * Runs {@code ./holdfast lab bench} with these arguments, and adds its JSON to the figures.
     *
     * @return its exit code
     */
    public static int bench(List<String> arguments, Map<String, Object> figures)
            throws IOException, InterruptedException {
        Path part = Files.createTempFile("holdfast-bench", ".json");
        try {
            List<String> command = new ArrayList<>(
                    List.of(Programs.here().home().resolve("holdfast").toString(), "lab", "bench"));
            command.addAll(arguments);
            command.add("--json=" + part);
            int code = new ProcessBuilder(command).inheritIO().start().waitFor();
            new ObjectMapper().readTree(part.toFile()).forEachEntry(figures::put);
            return code;
        } finally {
            Files.delete(part);
        }
    }
}
