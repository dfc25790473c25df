package io.holdfast.lab.system;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.holdfast.lab.machines.LabHost;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The file that a story's {@code --json} names, if any. */
public final class StoryResult {
    private final Optional<Path> file;

    public StoryResult(@Nullable Path json) {
        file = Optional.ofNullable(json).map(Path::toAbsolutePath);
        file.ifPresent(StoryResult::checkWritable);
        // A lab that can't be built must not leave the result of an earlier one.
        write(Map.of("passed", false));
    }

    public void write(Map<String, ?> figures) {
        file.ifPresent(path ->
                LabHost.write(path, new ObjectMapper().valueToTree(figures).toPrettyString() + "\n"));
    }

    public static void checkWritable(Path file) {
        Path folder = file.getParent();
        if (folder == null || !Files.isDirectory(folder) || Files.isDirectory(file)) {
            throw new LabException("" + file + ": the file can't be written; name one in a folder that exists");
        }
    }
}
