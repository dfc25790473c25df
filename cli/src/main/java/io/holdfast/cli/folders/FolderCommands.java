package io.holdfast.cli.folders;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.cli.client.ApiException;
import io.holdfast.cli.client.Json;
import io.holdfast.cli.client.Problem;
import io.holdfast.cli.command.Holdfast;
import io.holdfast.cli.command.Session;
import io.holdfast.cli.output.Bytes;
import io.holdfast.cli.output.Table;
import java.text.Normalizer;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code holdfast folder …}. */
@Command(name = "folder", description = "Folders of VMs, with their quotas")
public final class FolderCommands implements Runnable {
    private final Holdfast root;

    public FolderCommands(Holdfast root) {
        this.root = root;
    }

    @Override
    public void run() {
        throw root.wrong("folder.whatToDo");
    }

    @Command(name = "list", description = "All folders: what each holds with its subfolders, and its quota")
    int list(@Option(names = "--cluster", paramLabel = "NAME", defaultValue = "") String cluster) {
        Session session = root.session();
        return session.show(all(session, cluster), Api.FolderList::new, answer -> {
            Table table = session.table("folder", "cluster", ">vms", ">cpu", ">memory", ">disk");
            for (Api.Folder each : answer.items()) {
                List<String> use = use(each);
                table.row(each.path(), each.cluster().name(), use.get(0), use.get(1), use.get(2), use.get(3));
            }
            table.print(session.terminal(), session.words().of("none.folders"));
        });
    }

    @Command(name = "show", description = "One folder, and the datastores and networks that its VMs can have")
    int show(
            @Parameters(paramLabel = "FOLDER", description = "Path or id") String folder,
            @Option(names = "--cluster", paramLabel = "NAME", defaultValue = "") String cluster) {
        Session session = root.session();
        return session.show(session.api().get(path(session, folder, cluster)), Api.Folder::new, found -> {
            List<String> use = use(found);
            session.details()
                    .add("folder", found.path())
                    .add("id", found.id())
                    .add("cluster", found.cluster().name())
                    .add("vms", use.get(0))
                    .add("cpu", use.get(1))
                    .add("memory", use.get(2))
                    .add("disk", use.get(3))
                    .add(
                            "datastore",
                            found.datastores().stream()
                                    .map(Api.Reference::name)
                                    .sorted()
                                    .collect(Collectors.joining(", ")))
                    .add("network", String.join(", ", found.networks()))
                    .print();
        });
    }

    @Command(
            name = "create",
            description = "Adds a folder; its parent must be there",
            footer = {"", "Example: folder create '/Web shop/Test' --max-vms 20 --max-memory 64GiB"})
    int create(
            @Parameters(paramLabel = "PATH") String path,
            @Option(names = "--cluster", paramLabel = "NAME", defaultValue = "") String cluster,
            @Mixin QuotaOptions quota,
            @Mixin AllowedOptions allowed) {
        String whole = whole(path);
        int slash = whole.lastIndexOf('/');
        ObjectNode body =
                Json.object().put("name", whole.substring(slash + 1)).put("parent", whole.substring(0, slash));
        if (!cluster.isEmpty()) {
            body.put("cluster", cluster);
        }
        quota.put(root, body);
        allowed.put(body);
        Session session = root.session();
        return session.done(session.api().post("/folders", body), "folder.created", whole);
    }

    @Command(
            name = "set",
            description =
                    "Renames or moves a folder, or changes its quota, networks or datastores; what is not given stays",
            footer = {"", "Example: folder set '/Web shop' --max-cpu 64 --max-vms none"})
    int set(
            @Parameters(paramLabel = "FOLDER", description = "Path or id") String folder,
            @Option(names = "--cluster", paramLabel = "NAME", defaultValue = "") String cluster,
            @Option(names = "--name", paramLabel = "NEW") @Nullable String name,
            @Option(names = "--parent", paramLabel = "FOLDER", description = "Moves it there; / for the top") @Nullable
                    String parent,
            @Mixin QuotaOptions quota,
            @Mixin AllowedOptions allowed) {
        ObjectNode body = (ObjectNode) new Api.FolderChange().name(name).json();
        if (parent != null) {
            body.put("parent", parent);
        }
        quota.put(root, body);
        allowed.put(body);
        if (body.isEmpty()) {
            throw root.wrong("folder.whatToChange");
        }
        Session session = root.session();
        String answer = session.api().patch(path(session, folder, cluster), body);
        return session.done(
                answer, "folder.changed", Json.parse(answer, Api.Folder::new).path());
    }

    @Command(name = "delete", description = "Deletes an empty folder")
    int delete(
            @Parameters(paramLabel = "FOLDER", description = "Path or id") String folder,
            @Option(names = "--cluster", paramLabel = "NAME", defaultValue = "") String cluster) {
        Session session = root.session();
        session.api().delete(path(session, folder, cluster));
        return session.removed("folder.deleted", folder);
    }

    private static String all(Session session, String cluster) {
        return session.api().get(ApiClient.query("/folders", Map.of("cluster", cluster)));
    }

    private static String whole(String path) {
        return Normalizer.normalize(path, Normalizer.Form.NFC)
                .replaceFirst("/$", "")
                .replaceFirst("^/?", "/");
    }

    /** A folder's path can't be a part of the route, so its id is looked up. */
    private static String path(Session session, String folder, String cluster) {
        List<Api.Folder> found = Json.parse(all(session, cluster), Api.FolderList::new).items().stream()
                .filter(each -> each.id().equals(folder) || each.path().equals(whole(folder)))
                .toList();
        if (found.size() == 1) {
            return ApiClient.path("folders", found.getFirst().id());
        }
        String why = session.words().of(found.isEmpty() ? "folder.unknown" : "folder.ambiguous", folder);
        throw ApiException.refused(
                new Problem(found.isEmpty() ? 404 : 409, why, "", "", "", found.isEmpty() ? "not-found" : "ambiguous"));
    }

    /** VMs, cores, memory and disks, each with its limit. */
    private static List<String> use(Api.Folder folder) {
        Api.FolderUse used = folder.used();
        Api.Quota quota = folder.quota();
        return List.of(
                of(used.vms(), quota.vms(), String::valueOf),
                of(used.cpuCores(), quota.cpuCores(), String::valueOf),
                of(used.memoryBytes(), quota.memoryBytes(), Bytes::text),
                of(used.diskBytes(), quota.diskBytes(), Bytes::text));
    }

    private static String of(long used, OptionalLong limit, LongFunction<String> text) {
        return text.apply(used) + (limit.isPresent() ? " / " + text.apply(limit.getAsLong()) : "");
    }
}
