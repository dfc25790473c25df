package io.holdfast.cli.vms;

import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.cli.command.Holdfast;
import io.holdfast.cli.command.Session;
import io.holdfast.cli.output.NameOrder;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * The options with which a command takes a set of VMs. They are not called {@code --tag}, {@code --folder} and
 * {@code --host}, because those say what {@code vm set} and {@code vm start} are to do.
 */
public final class VmSelector {
    /** The description of a command's VMs. */
    public static final String NAMES = "Names or ids; or select with --with-tag, --in-folder and so on";

    @Option(names = "--with-tag", paramLabel = "TAG", description = "Select the VMs with this tag; repeated: with all")
    List<String> tags = new ArrayList<>();

    @Option(names = "--in-folder", paramLabel = "FOLDER", description = "Select those in it and its subfolders")
    @Nullable
    String folder;

    @Option(names = "--on-host", paramLabel = "HOST", description = "Select those placed there")
    @Nullable
    String host;

    @Option(names = "--on-datastore", paramLabel = "DATASTORE", description = "Select those with a disk there")
    @Nullable
    String datastore;

    @Option(names = "--in-cluster", paramLabel = "CLUSTER", description = "Select those of this cluster")
    @Nullable
    String cluster;

    @Option(names = "--from-template", paramLabel = "TEMPLATE", description = "Select those deployed from it")
    @Nullable
    String template;

    @Option(names = "--in-state", paramLabel = "STATE", description = "Select those in this state, as in vm list")
    @Nullable
    String state;

    @Option(names = "--dry-run", description = "Change nothing: list the VMs, and what would refuse each")
    boolean dryRun;

    @Option(names = "--wait", description = "Wait for each VM's outcome; snapshots, backups and reboots always do")
    boolean waits;

    /** Returns the VMs that are named, or else those that fit all options. */
    public VmSet select(Holdfast root, @Nullable List<String> names) {
        Map<String, String> query = buildQuery(root);
        boolean named = names != null && !names.isEmpty();
        if (named && !query.isEmpty()) {
            throw root.wrong("vm.namedAndSelected");
        }
        if (!named && query.isEmpty()) {
            throw root.wrong("vm.noneNamed");
        }
        Session session = root.session();
        if (names != null && named) {
            return new VmSet(root, session, names.stream().distinct().toList(), this);
        }
        List<Api.Vm> found = session.api().read(ApiClient.query("/vms", query), Api.ListVmsAnswer::new).items().stream()
                .filter(vm -> !vm.replica() && vm.tags().containsAll(tags))
                .toList();
        return new VmSet(
                root,
                session,
                NameOrder.byName(found, Api.Vm::name).stream().map(Api.Vm::name).toList(),
                this);
    }

    /** The same for a command whose last argument is no VM, but what the usage calls {@code label}. */
    VmSet selectBeforeLast(Holdfast root, List<String> arguments, String label) {
        if (arguments.size() == 1 && !selects(root)) {
            throw root.wrong("vm.lastMissing", label);
        }
        return select(root, arguments.subList(0, arguments.size() - 1));
    }

    boolean selects(Holdfast root) {
        return !buildQuery(root).isEmpty();
    }

    private Map<String, String> buildQuery(Holdfast root) {
        Map<String, String> query = new LinkedHashMap<>();
        tags.forEach(tag -> put(root, query, "--with-tag", "tag", tag));
        put(root, query, "--in-folder", "folder", folder);
        put(root, query, "--on-host", "host", host);
        put(root, query, "--on-datastore", "datastore", datastore);
        put(root, query, "--in-cluster", "cluster", cluster);
        put(root, query, "--from-template", "template", template);
        put(root, query, "--in-state", "state", state);
        if (folder != null && !folder.equals("/")) {
            query.put("subfolders", "true");
        }
        if (state != null) {
            VmListing.requireState(root, "--in-state", state);
        }
        return query;
    }

    /** An empty value is mostly a script's unset variable, and must not select every VM. */
    private static void put(
            Holdfast root, Map<String, String> query, String option, String parameter, @Nullable String value) {
        if (value != null && value.isBlank()) {
            throw root.wrong("option.empty", option);
        } else if (value != null) {
            query.put(parameter, value);
        }
    }
}
