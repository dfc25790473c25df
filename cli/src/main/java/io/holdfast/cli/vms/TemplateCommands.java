package io.holdfast.cli.vms;

import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.cli.client.ApiException;
import io.holdfast.cli.client.ExitCode;
import io.holdfast.cli.client.Json;
import io.holdfast.cli.client.Problem;
import io.holdfast.cli.command.Holdfast;
import io.holdfast.cli.command.Names;
import io.holdfast.cli.command.Session;
import io.holdfast.cli.command.View;
import io.holdfast.cli.output.Bytes;
import io.holdfast.cli.output.NameOrder;
import io.holdfast.cli.output.Table;
import io.holdfast.cli.tasks.TaskCommands;
import io.holdfast.cli.volumes.EncryptionOption;
import io.holdfast.cli.volumes.VolumeProgress;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code holdfast template …}. */
@Command(name = "template", description = "Templates: the disks and settings of a VM, from which new ones are deployed")
public final class TemplateCommands implements Runnable {
    private final Holdfast root;

    public TemplateCommands(Holdfast root) {
        this.root = root;
    }

    @Override
    public void run() {
        throw root.wrong("template.whatToDo");
    }

    @Command(name = "list", description = "All templates")
    int list(@Option(names = "--cluster", paramLabel = "NAME", defaultValue = "") String cluster) {
        Session session = root.session();
        String path = ApiClient.query("/volumes", Map.of("cluster", cluster, "template", "true"));
        return session.show(session.api().get(path), Api.ListVolumesAnswer::new, answer -> {
            Table table = session.table(
                    "name", "version", ">vms", ">cpu", ">memory", ">disks", ">size", "datastore", "stage");
            for (Api.Volume image : NameOrder.byName(answer.items(), Api.Volume::name)) {
                List<Api.TemplateDisk> others = image.template().otherDisks();
                table.row(
                        Names.both(image.name(), image.displayName()),
                        View.value(image.template().version()),
                        View.value(image.template().vmCount()),
                        View.value(image.template().cpuCores()),
                        View.size(image.template().memoryBytes()),
                        View.value(1 + others.size()),
                        View.size(image.sizeBytes()
                                + others.stream()
                                        .mapToLong(Api.TemplateDisk::sizeBytes)
                                        .sum()),
                        View.value(image.datastore().name()),
                        View.code(
                                session,
                                image.stage().equals("ready")
                                                && !others.stream().allMatch(Api.TemplateDisk::ready)
                                        ? "creating"
                                        : image.stage().equals("ready")
                                                        && image.template().deprecated()
                                                ? "deprecated"
                                                : image.stage()));
            }
            table.print(session.terminal(), session.words().of("none.templates"));
        });
    }

    @Command(
            name = "create",
            description = "Copies all disks and the settings of a VM that is off; the VM stays",
            footer = {"", "Example: template create web1 web-2026"})
    int create(
            @Parameters(paramLabel = "VM", description = "Name or id") String vm,
            @Parameters(paramLabel = "NAME", description = "Of the template") String name,
            @Option(names = "--datastore", paramLabel = "NAME", description = "Default: that of the first disk")
                    @Nullable
                    String datastore,
            @Mixin TemplateDescription description) {
        Session session = root.session();
        Api.Vm original = session.api().read(ApiClient.path("vms", vm), Api.Vm::new);
        Api.Disk first = original.disks().stream().findFirst().orElseGet(Api.Disk::new);
        Api.NewVolume body = new Api.NewVolume()
                .cluster(original.cluster().id())
                .datastore(datastore == null ? first.datastore().id() : datastore)
                .name(Names.isDisplayName(name) ? null : name)
                .displayName(Names.isDisplayName(name) ? name : null)
                .templateOf(original.id());
        body.setAll(description.given());
        Api.Volume image = Json.parse(session.api().post("/volumes", body.json()), Api.Volume::new);
        String answer = VolumeProgress.followWithParts(session, image, name);
        return VolumeProgress.made(answer)
                ? session.done(
                        answer,
                        "template.created",
                        name,
                        1 + image.template().otherDisks().size(),
                        image.name())
                : VolumeProgress.end(session, answer, name);
    }

    @Command(
            name = "deploy",
            description = "Makes a VM with copies of all disks of a template, and with its settings",
            footer = {
                "",
                "Example: template deploy web-2026 web7 --customize --address 192.0.2.7/24 --gateway 192.0.2.1 --start"
            })
    int deploy(
            @Parameters(paramLabel = "TEMPLATE", description = "Name or id") String template,
            @Parameters(paramLabel = "NAME", description = Names.OF_NEW) String name,
            @Mixin VmNaming naming,
            @Option(names = "--datastore", paramLabel = "NAME", description = "Default: that of the template") @Nullable
                    String datastore,
            @Option(names = "--cpu", paramLabel = "CORES") @Nullable Integer cpuCores,
            @Option(names = "--memory", paramLabel = "SIZE") @Nullable String memory,
            @Option(names = "--disk-size", paramLabel = "SIZE", description = "A larger first disk") @Nullable
                    String diskSize,
            @Option(
                            names = "--nic",
                            paramLabel = "NETWORK[=MAC]",
                            description = "Instead of the template's network adapters; may be repeated")
                    @Nullable
                    List<String> nics,
            @Mixin VmFirmware state,
            @Mixin EncryptionOption encryption,
            @Mixin VmGuest guest,
            @Mixin ImageVmStart then) {
        if (guest.image != null) {
            throw root.wrong("template.withImage");
        }
        Session session = root.session();
        Api.Volume image = find(session, template);
        Api.NewVm body = naming.body(name)
                .cluster(image.template().cluster())
                .template(image.id())
                .datastore(datastore)
                .cpuCores(cpuCores)
                .memoryBytes(memory == null ? null : root.size("--memory", memory, Bytes::ofDevice))
                .firstDiskBytes(diskSize == null ? null : root.size("--disk-size", diskSize, Bytes::ofDevice))
                .nics(nics == null ? null : nics.stream().map(VmCommands::nic).toList());
        state.put(body);
        body.encrypted(encryption.given());
        guest.put(root, session, body);
        return then.create(session, body);
    }

    @Command(name = "show", description = "One template with its version, notes and tags")
    int show(@Parameters(paramLabel = "TEMPLATE", description = "Name or id") String template) {
        Session session = root.session();
        return session.show(
                find(session, template).toString(),
                Api.Volume::new,
                image -> session.details()
                        .add("name", Names.both(image.name(), image.displayName()))
                        .add("version", image.template().version())
                        .add("deprecated", View.yesNo(session, image.template().deprecated()))
                        .add("vms", View.value(image.template().vmCount()))
                        .add("datastore", image.datastore().name())
                        .add("tags", String.join(" ", image.template().tags()))
                        .add("notes", image.template().notes())
                        .print());
    }

    @Command(
            name = "set",
            description = "Changes what is said about it; what is not given stays",
            footer = {"", "Example: template set web-2026 --deprecated true --notes 'Use web-2027'"})
    int set(
            @Parameters(paramLabel = "TEMPLATE", description = "Name or id") String template,
            @Option(names = "--display-name", paramLabel = "TEXT", description = Names.DISPLAY) @Nullable
                    String displayName,
            @Option(
                            names = "--deprecated",
                            paramLabel = "true|false",
                            arity = "1",
                            description = "Deployments get a warning")
                    @Nullable
                    Boolean deprecated,
            @Mixin TemplateDescription description) {
        Api.VolumeChange body = description.given().displayName(displayName).deprecated(deprecated);
        if (body.json().isEmpty()) {
            throw root.wrong("template.whatToChange");
        }
        Session session = root.session();
        String path = ApiClient.path("volumes", find(session, template).id());
        return session.done(session.api().patch(path, body.json()), "template.changed", template);
    }

    @Command(
            name = "migrate",
            description = "Takes templates with all their disks to another cluster, one after the other",
            footer = {"", "Example: template migrate --in-cluster default --cluster gen2"})
    int migrate(
            @Parameters(paramLabel = "TEMPLATE", arity = "0..*", description = "Name or id") @Nullable
                    List<String> templates,
            @Option(names = "--in-cluster", paramLabel = "CLUSTER", description = "All templates of this cluster")
                    @Nullable
                    String from,
            @Option(names = "--cluster", paramLabel = "CLUSTER", required = true, description = "Where they go")
                    String cluster,
            @Option(
                            names = "--datastore",
                            paramLabel = "NAME",
                            description = "Default: the one with the most free space")
                    @Nullable
                    String datastore,
            @Option(
                            names = "--network",
                            paramLabel = "FORMER=NEW",
                            description = "A network that has another name there; repeatable")
                    @Nullable
                    List<String> networks) {
        if ((templates == null) == (from == null)) {
            throw root.wrong("template.which");
        }
        Session session = root.session();
        List<Api.Volume> images = templates != null
                ? templates.stream().map(each -> find(session, each)).toList()
                : session.api()
                        .read(
                                ApiClient.query(
                                        "/volumes", Map.of("cluster", String.valueOf(from), "template", "true")),
                                Api.ListVolumesAnswer::new)
                        .items();
        if (images.isEmpty()) {
            session.forPeople().line(session.words().of("none.templatesIn", String.valueOf(from)));
        }
        Api.ChangeTemplateClusterRequest body = new Api.ChangeTemplateClusterRequest()
                .cluster(cluster)
                .datastore(datastore)
                .networks(networks);
        for (Api.Volume image : images) {
            String answer =
                    session.api().post(ApiClient.path("volumes", image.id(), "actions", "change-cluster"), body.json());
            int code = TaskCommands.follow(
                    session,
                    Json.parse(answer, Api.ChangeTemplateClusterAnswer::new).taskId(),
                    null);
            if (code != ExitCode.OK) {
                return code;
            }
        }
        return ExitCode.OK;
    }

    @Command(name = "rename", hidden = true, description = "Changes its display name")
    int rename(
            @Parameters(paramLabel = "TEMPLATE", description = "Name or id") String template,
            @Parameters(paramLabel = "TEXT", description = Names.DISPLAY) String displayName) {
        Session session = root.session();
        String path = ApiClient.path("volumes", find(session, template).id());
        Api.VolumeChange body = new Api.VolumeChange().displayName(displayName);
        return session.done(session.api().patch(path, body.json()), "template.renamed", template, displayName);
    }

    @Command(name = "delete", description = "Deletes it with all its disks; deployed VMs keep theirs")
    int delete(@Parameters(paramLabel = "TEMPLATE", description = "Name or id") String template) {
        Session session = root.session();
        session.api().delete(ApiClient.path("volumes", find(session, template).id()));
        return session.removed("template.deleted", template);
    }

    private Api.Volume find(Session session, String template) {
        Api.Volume image;
        try {
            image = session.api().read(ApiClient.path("volumes", template), Api.Volume::new);
        } catch (ApiException refused) {
            Problem problem = refused.problem();
            if (!problem.code().equals("not-found")) {
                throw refused;
            }
            String detail = session.words().of("template.unknown", template);
            throw ApiException.refused(
                    new Problem(problem.status(), problem.title(), detail, problem.field(), "", problem.code()));
        }
        if (!image.template().exists()) {
            throw root.wrong("template.isNone", template);
        }
        return image;
    }
}
