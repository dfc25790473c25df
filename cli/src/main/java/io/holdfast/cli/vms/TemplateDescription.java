package io.holdfast.cli.vms;

import io.holdfast.api.Api;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** What people say about a template, as options of {@code template create} and {@code template set}. */
final class TemplateDescription {
    @Option(names = "--template-version", paramLabel = "TEXT", description = "Such as 2027.01; each VM remembers it")
    @Nullable
    String version;

    @Option(names = "--notes", paramLabel = "TEXT")
    @Nullable
    String notes;

    @Option(
            names = "--tag",
            paramLabel = "WORD",
            description = "All tags that its new VMs get; may be repeated; \"\" for none")
    @Nullable
    List<String> tags;

    Api.VolumeChange given() {
        return new Api.VolumeChange()
                .version(version)
                .notes(notes)
                .tags(
                        tags == null
                                ? null
                                : tags.stream().filter(tag -> !tag.isEmpty()).toList());
    }
}
