package io.holdfast.cli;

import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.cli.client.ApiException;
import io.holdfast.cli.command.Holdfast;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** The names that the manager knows for the word under the cursor. The completion for bash asks for them. */
final class NameCompletion {
    /** Comes before the words of the line, of which the last is being typed. */
    static final String OPTION = "--complete";

    /** Follows picocli's script, which completes commands and options. A silent manager must not hang the shell. */
    static final String BASH = """

            function _complete_holdfast_names() {
              local name
              COMPREPLY=()
              if ((COMP_CWORD > 1)) && [[ ${COMP_WORDS[COMP_CWORD]} != -* ]]; then
                while IFS= read -r name; do
                  printf -v name %q "$name"
                  COMPREPLY+=("$name")
                done < <(timeout 3 holdfast --complete "${COMP_WORDS[@]:1:COMP_CWORD}" 2>/dev/null </dev/null)
              fi
              ((${#COMPREPLY[@]})) || _complete_holdfast "$@"
            }
            complete -F _complete_holdfast_names -o default holdfast
            """;

    private NameCompletion() {}

    /** Returns nothing where no name belongs, or where the manager does not tell. */
    static List<String> complete(Holdfast root, CommandLine whole, List<String> words) {
        // Bash cuts an address into several words, so the names would be those of another manager.
        if (words.contains("--server")) {
            return List.of();
        }
        String typed = words.getLast().replaceAll("\\\\(.)", "$1");
        try {
            return findKinds(whole, words.subList(0, words.size() - 1)).stream()
                    .distinct()
                    .flatMap(kind -> fetchNames(root.session().api(), kind, typed))
                    .filter(name -> name.startsWith(typed))
                    .distinct()
                    .sorted()
                    .toList();
        } catch (ApiException | CommandLine.ParameterException unanswered) {
            return List.of();
        }
    }

    /** Returns what the next word may name, such as {@code vm}. */
    private static List<String> findKinds(CommandLine whole, List<String> before) {
        CommandLine command = whole;
        @Nullable OptionSpec open = null;
        int position = 0;
        for (String word : before) {
            if (open != null) {
                open = null;
            } else if (word.startsWith("-")) {
                open = command.getCommandSpec().findOption(word) instanceof OptionSpec option
                                && option.arity().min() > 0
                        ? option
                        : null;
            } else if (position == 0 && command.getSubcommands().get(word) instanceof CommandLine below) {
                command = below;
            } else {
                position++;
            }
        }
        if (open != null) {
            return List.of(
                    open.longestName().replaceFirst("^--((with|in|on|add|remove)-)?", ""), kindOf(open.paramLabel()));
        }
        for (PositionalParamSpec parameter : command.getCommandSpec().positionalParameters()) {
            if (parameter.index().contains(position)) {
                return findKinds(command, parameter);
            }
        }
        return List.of();
    }

    private static List<String> findKinds(CommandLine command, PositionalParamSpec parameter) {
        String label = kindOf(parameter.paramLabel());
        // In "VM... LAST", each word but the first may be either.
        if (parameter.hideParamSyntax()) {
            return List.of("vm", label);
        }
        boolean exists = String.join(" ", parameter.description()).matches("Names? or ids?.*");
        return List.of(label.equals("name") && exists ? command.getParent().getCommandName() : label);
    }

    private static String kindOf(String label) {
        return label.replaceAll("[\\[\\].]", "").toLowerCase(Locale.ROOT);
    }

    private static Stream<String> fetchNames(ApiClient api, String kind, String typed) {
        return switch (kind) {
            case "vm" ->
                api.read(ApiClient.query("/vms", Map.of("search", typed)), Api.ListVmsAnswer::new).items().stream()
                        .map(Api.Vm::name);
            case "tag" ->
                api.read("/vms", Api.ListVmsAnswer::new).items().stream().flatMap(vm -> vm.tags().stream());
            case "host" ->
                api.read("/hosts", Api.ListHostsAnswer::new).items().stream().map(Api.Host::name);
            case "datastore" ->
                api.read("/datastores", Api.ListDatastoresAnswer::new).items().stream()
                        .map(Api.Datastore::name);
            case "cluster" ->
                api.read("/clusters", Api.ListClustersAnswer::new).items().stream()
                        .map(Api.Cluster::name);
            case "folder" ->
                api.read("/folders", Api.FolderList::new).items().stream().map(Api.Folder::path);
            case "template", "image" -> fetchVolumes(api, Map.of(kind, "true"));
            case "volume" -> fetchVolumes(api, Map.of("search", typed));
            default -> Stream.empty();
        };
    }

    private static Stream<String> fetchVolumes(ApiClient api, Map<String, String> query) {
        return api.read(ApiClient.query("/volumes", query), Api.ListVolumesAnswer::new).items().stream()
                .map(Api.Volume::name);
    }
}
