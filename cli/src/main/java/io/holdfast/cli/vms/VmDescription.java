package io.holdfast.cli.vms;

import io.holdfast.api.Api;
import io.holdfast.cli.command.Details;
import io.holdfast.cli.command.Names;
import io.holdfast.cli.command.View;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** What people write about a VM, as options of {@code vm set} and as lines of {@code vm show}. */
final class VmDescription {
    @Option(names = "--tag", paramLabel = "WORD", description = "Replaces all its tags; may be repeated; \"\" for none")
    @Nullable
    List<String> tags;

    @Option(names = "--add-tag", paramLabel = "WORD", description = "Its other tags stay; may be repeated")
    @Nullable
    List<String> addedTags;

    @Option(names = "--remove-tag", paramLabel = "WORD", description = "Its other tags stay; may be repeated")
    @Nullable
    List<String> removedTags;

    @Option(names = "--notes", paramLabel = "TEXT")
    @Nullable
    String notes;

    @Option(names = "--contact", paramLabel = "TEXT", description = "Whom to ask about it")
    @Nullable
    String contact;

    @Option(names = "--display-name", paramLabel = "TEXT", description = Names.DISPLAY)
    @Nullable
    String displayName;

    @Option(names = "--folder", paramLabel = "FOLDER", description = Names.FOLDER)
    @Nullable
    String folder;

    Api.VmChange given() {
        // A folder that is null would take the VM out of its own.
        Api.VmChange change = folder == null ? new Api.VmChange() : new Api.VmChange().folder(folder);
        return change.displayName(displayName)
                .tags(
                        tags == null
                                ? null
                                : tags.stream().filter(tag -> !tag.isEmpty()).toList())
                .addTags(addedTags)
                .removeTags(removedTags)
                .notes(notes)
                .contact(contact);
    }

    static Details show(Details details, Api.Vm vm) {
        return details.add("created", View.instant(vm.createdAt()))
                .add("template", (vm.template().name() + " " + vm.template().version()).strip())
                .add("tags", String.join(" ", vm.tags()))
                .add("contact", vm.contact())
                .add("notes", vm.notes());
    }
}
