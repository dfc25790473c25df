package io.holdfast.cli.vms;

import io.holdfast.api.Api;
import io.holdfast.cli.command.Names;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** What a new VM is called, and where it lies. */
final class VmNaming {
    @Option(names = "--display-name", paramLabel = "TEXT", description = "In any script, with blanks")
    @Nullable
    String displayName;

    @Option(names = "--folder", paramLabel = "FOLDER", description = Names.FOLDER)
    @Nullable
    String folder;

    @Option(names = "--tag", paramLabel = "WORD", description = "Besides those of a template; may be repeated")
    @Nullable
    List<String> tags;

    Api.NewVm body(String typed) {
        Api.NewVm body = folder == null ? new Api.NewVm() : new Api.NewVm().folder(folder);
        body.tags(tags);
        return displayName == null && Names.isDisplayName(typed)
                ? body.displayName(typed)
                : body.name(typed).displayName(displayName);
    }
}
