package io.holdfast.lab;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The file that a story's {@code --json} names, if any. */
final class StoryResult {
    private final Optional<Path> file;

    StoryResult(@Nullable Path json) {
        file = Optional.ofNullable(json).map(Path::toAbsolutePath);
        file.ifPresent(DemoCommand::checkWritable);
        // A lab that can't be built must not leave the result of an earlier one.
        write(Map.of("passed", false));
    }

    void write(Map<String, ?> figures) {
        file.ifPresent(path ->
                LabHost.write(path, new ObjectMapper().valueToTree(figures).toPrettyString() + "\n"));
    }
}
