package io.holdfast.cli.hosts;

import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.cli.client.Given;
import io.holdfast.cli.client.Json;
import io.holdfast.cli.command.Holdfast;
import io.holdfast.cli.command.ListFormat;
import io.holdfast.cli.command.Session;
import io.holdfast.cli.tasks.TaskCommands;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code holdfast host …}. */
@Command(name = "host", description = "Hosts: their state on each plane, power, agent")
public final class HostCommands implements Runnable {

    private final Holdfast root;

    public HostCommands(Holdfast root) {
        this.root = root;
    }

    @Override
    public void run() {
        throw root.wrong("host.whatToDo");
    }

    @Command(name = "list", description = "All hosts")
    int list(
            @Option(names = "--cluster", paramLabel = "NAME", defaultValue = "") String cluster,
            @Mixin ListFormat format) {
        Session session = format.session(root);
        return session.show(
                session.api().get(ApiClient.query("/hosts", Map.of("cluster", cluster))),
                Api.ListHostsAnswer::new,
                answer -> format.print(session, HostView.table(session, answer.items()), "none.hosts"));
    }

    @Command(name = "show", description = "One host with everything known about it")
    int show(@Parameters(paramLabel = "NAME", description = "Name or id") String name) {
        Session session = root.session();
        return session.show(
                session.api().get(ApiClient.path("hosts", name)),
                Api.Host::new,
                host -> HostView.details(session, host));
    }

    @Command(
            name = "add",
            description = "Adds a host to the inventory; next: host enrol",
            footer = {
                "",
                "The BMC's password is better not typed as an argument: leave --bmc-password out and set",
                "HOLDFAST_BMC_PASSWORD instead.",
                "Example: host add host1 --address 10.0.1.11 --bmc-address 10.0.9.11 --bmc-username admin \\",
                "         --network business=vmbr0:bond0 --enrol"
            })
    int add(
            @Parameters(paramLabel = "NAME") String name,
            @Option(
                            names = "--address",
                            required = true,
                            paramLabel = "ADDRESS",
                            description = "Management address; address:port if the agent's probe port is not 7420")
                    String address,
            @Option(names = "--cluster", paramLabel = "NAME", defaultValue = "") String cluster,
            @Mixin BmcOptions bmc,
            @Option(
                            names = "--network",
                            paramLabel = "NAME=BRIDGE[:UPLINK,…]",
                            description =
                                    "A network, the bridge that carries it here, and the uplinks to watch; may be repeated")
                    @Nullable
                    List<String> networks,
            @Option(
                            names = "--enrol",
                            description =
                                    "Enrol it at once: its agent's files are brought to its address by ssh as root (directly if that is this machine)")
                    boolean enrol)
            throws IOException {
        HostFields fields = new HostFields(root);
        Api.NewHost body = new Api.NewHost()
                .name(name)
                .address(address)
                .cluster(Given.text(cluster))
                .bmc(fields.bmc(bmc))
                .networks(fields.networks(networks));
        Session session = root.session();
        String added = session.api().post("/hosts", body.json());
        if (!enrol) {
            return session.done(added, "host.added", name);
        }
        Api.Enrolment enrolment =
                Json.parse(session.api().post(ApiClient.path("hosts", name) + "/enrolment", null), Api.Enrolment::new);
        String scp = root.environment("HOLDFAST_SCP");
        if (!new EnrolmentDelivery(scp.isEmpty() ? "scp" : scp, address).bring(enrolment)) {
            throw new IOException(session.words().of("host.not-reached", name, address));
        }
        return session.done(added, "host.joined", name);
    }

    @Command(
            name = "set",
            description = "Changes the name, address, BMC, rack, site or networks of a host; what is not given stays",
            footer = {
                "",
                "The networks given replace all that it had.",
                "Example: HOLDFAST_BMC_PASSWORD=secret holdfast host set host1 --bmc-address 10.0.9.11 --bmc-username admin"
            })
    int set(
            @Parameters(paramLabel = "NAME", description = "Name or id") String name,
            @Option(names = "--name", paramLabel = "NAME", description = "Its new name") @Nullable String newName,
            @Option(names = "--address", paramLabel = "ADDRESS", description = "Management address") @Nullable
                    String address,
            @Mixin BmcOptions bmc,
            @Option(names = "--rack", paramLabel = "NAME", description = "Its rack; \"\" for none") @Nullable
                    String rack,
            @Option(
                            names = "--site",
                            paramLabel = "NAME",
                            description = "Its site in a stretched cluster; \"\" for none")
                    @Nullable
                    String site,
            @Option(names = "--no-bmc", description = "It has no BMC any more") boolean noBmc,
            @Option(names = "--network", paramLabel = "NAME=BRIDGE[:UPLINK,…]", description = "May be repeated")
                    @Nullable
                    List<String> networks) {
        HostFields fields = new HostFields(root);
        Api.NewBmc newBmc = fields.bmc(bmc);
        if (noBmc && newBmc != null) {
            String other = bmc.address == null ? "the options for a BMC or outlets" : "--bmc-address";
            throw root.wrong("bmc.noneAndOne", other);
        }
        Api.HostChange body =
                new Api.HostChange().name(newName).address(address).rack(rack).site(site);
        if (noBmc || newBmc != null) {
            body.bmc(newBmc);
        }
        body.networks(fields.networks(networks));
        if (body.json().isEmpty()) {
            throw root.wrong("host.whatToChange", name);
        }
        Session session = root.session();
        return session.done(session.api().patch(ApiClient.path("hosts", name), body.json()), "host.changed", name);
    }

    @Command(name = "remove", description = "Removes a host on which no VM is placed")
    int remove(@Parameters(paramLabel = "NAME", description = "Name or id") String name) {
        Session session = root.session();
        session.api().delete(ApiClient.path("hosts", name));
        return session.removed("host.removed", name);
    }

    @Command(name = "enrol", description = "Makes the certificate and configuration of the host's agent")
    int enrol(
            @Parameters(paramLabel = "NAME", description = "Name or id") String name,
            @Option(
                            names = "--out",
                            paramLabel = "FOLDER",
                            required = true,
                            description =
                                    "Where agent.properties and the PEM files go; copy them into /etc/holdfast of the host")
                    Path folder,
            @Option(
                            names = "--force",
                            description =
                                    "Also if its agent is connected: the present certificate stops counting at once")
                    boolean force)
            throws IOException {
        Session session = root.session();
        EnrolmentFolder out = new EnrolmentFolder(folder);
        out.checkEmpty();
        if (!force
                && session.api()
                        .read(ApiClient.path("hosts", name), Api.Host::new)
                        .agent()
                        .state()
                        .equals("connected")) {
            throw root.wrong("host.enrolConnected", name);
        }
        return enrolInto(folder, out, name);
    }

    @Command(
            name = "replace",
            description = {
                "Gives a host's identity, lease slot and settings to new hardware, and enrols the new machine.",
                "It is refused while the former machine shows a sign of life, or may still run a VM.",
                "Without --bmc-address the host has no BMC afterwards. 'holdfast join --replace' on the new",
                "machine does all this, and sets the machine up too."
            })
    int replace(
            @Parameters(paramLabel = "NAME", description = "Name or id") String name,
            @Option(
                            names = "--out",
                            paramLabel = "FOLDER",
                            required = true,
                            description = "Where the files for /etc/holdfast of the new machine go")
                    Path folder,
            @Option(names = "--address", paramLabel = "ADDRESS", description = "Management address, if it differs")
                    @Nullable
                    String address,
            @Mixin BmcOptions bmc)
            throws IOException {
        Api.HostChange body = new Api.HostChange().address(address);
        if (new HostFields(root).bmc(bmc) instanceof Api.NewBmc newBmc) {
            body.bmc(newBmc);
        }
        EnrolmentFolder out = new EnrolmentFolder(folder);
        out.checkEmpty();
        root.session().api().post(ApiClient.path("hosts", name) + "/actions/replace", body.json());
        return enrolInto(folder, out, name);
    }

    private int enrolInto(Path folder, EnrolmentFolder out, String name) throws IOException {
        Session session = root.session();
        String answer = session.api().post(ApiClient.path("hosts", name) + "/enrolment", null);
        out.write(Json.parse(answer, Api.Enrolment::new));
        return session.done(
                "{\"folder\":" + Json.object().textNode(folder.toString()) + "}", "host.enrolled", name, folder);
    }

    @Command(
            name = "maintenance",
            description = "Migrates a host's VMs away live and keeps it out of placement, or ends that: they come back")
    int maintenance(
            @Parameters(paramLabel = "NAME", description = "Name or id") String name,
            @Parameters(paramLabel = "on|off") String onOrOff,
            @Option(names = "--no-drain", description = "Its VMs stay; only no others come") boolean noDrain,
            @Option(names = "--wait", description = "Wait until its VMs have left") boolean waits) {
        if (!onOrOff.equals("on") && !onOrOff.equals("off")) {
            throw root.wrong("host.maintenanceForm", onOrOff);
        }
        boolean enabled = onOrOff.equals("on");
        Session session = root.session();
        String answer = session.api()
                .post(
                        ApiClient.path("hosts", name) + "/actions/maintenance",
                        new Api.SetMaintenanceRequest()
                                .enabled(enabled)
                                .drain(!noDrain)
                                .json());
        String done = !enabled ? "host.maintenance.off" : noDrain ? "host.maintenance.closed" : "host.maintenance.on";
        String task = Json.parse(answer, Api.Host::new).taskId();
        return waits && !task.isEmpty() ? TaskCommands.follow(session, task, null) : session.done(answer, done, name);
    }

    @Command(
            name = "shutdown",
            description = {
                "Prepares an orderly shutdown: its VMs are treated by the cluster's shutdown policy.",
                "It may be switched off when host show says that no VM is left; nothing here switches it off."
            })
    int shutdown(@Parameters(paramLabel = "NAME", description = "Name or id") String name) {
        return goingDown(name, false);
    }

    @Command(
            name = "reboot",
            description = {
                "Prepares an orderly reboot: its VMs are treated by the cluster's shutdown policy.",
                "It may be rebooted when host show says that no VM is left; nothing here reboots it."
            })
    int reboot(@Parameters(paramLabel = "NAME", description = "Name or id") String name) {
        return goingDown(name, true);
    }

    private int goingDown(String name, boolean reboot) {
        Session session = root.session();
        String answer = session.api()
                .post(
                        ApiClient.path("hosts", name) + "/actions/shutdown",
                        new Api.ShutDownHostRequest().reboot(reboot).json());
        return session.done(answer, "host.goingDown", name);
    }

    @Command(name = "power-on", description = "Switches a host on by its outlets and its BMC, as after a fencing")
    int powerOn(@Parameters(paramLabel = "NAME", description = "Name or id") String name) {
        Session session = root.session();
        String answer = session.waitingFor(
                name, () -> session.api().post(ApiClient.path("hosts", name) + "/actions/power-on", null));
        return session.done(answer, "host.poweredOn", name);
    }

    @Command(name = "move", description = "Gives an empty host to another cluster, without a new enrolment")
    int move(
            @Parameters(paramLabel = "NAME", description = "Name or id") String name,
            @Option(names = "--cluster", required = true, paramLabel = "CLUSTER", description = "Where it goes")
                    String cluster) {
        Session session = root.session();
        Api.ChangeHostClusterRequest body = new Api.ChangeHostClusterRequest().cluster(cluster);
        return session.done(
                session.api().post(ApiClient.path("hosts", name, "actions", "change-cluster"), body.json()),
                "host.changedCluster",
                name,
                cluster);
    }

    @Command(name = "lift-hold", description = "Lets a host that went and came back too often take VMs again at once")
    int liftHold(@Parameters(paramLabel = "NAME", description = "Name or id") String name) {
        Session session = root.session();
        return session.done(
                session.api().post(ApiClient.path("hosts", name) + "/actions/lift-hold", null), "host.lifted", name);
    }

    @Command(
            name = "confirm-isolation",
            description = {
                "States that a failed host runs nothing and writes nowhere, as proof for its failover.",
                "Only say so when you have made sure, for example by pulling both power feeds: if it's wrong, two",
                "virtual machines may write to one disk. The statement is recorded with its reason.",
                "It is refused while the host renews its lease or answers another host, and when no failover waits."
            })
    int confirmIsolation(
            @Parameters(paramLabel = "NAME", description = "Name of the host") String name,
            @Option(names = "--confirm", required = true, paramLabel = "NAME", description = "The name, once more")
                    String confirm,
            @Option(names = "--reason", required = true, paramLabel = "TEXT", description = "How you made sure")
                    String reason,
            @Option(
                            names = "--operator",
                            paramLabel = "NAME",
                            description = "Who says so; default: the user who runs this")
                    @Nullable
                    String operator) {
        if (!confirm.equals(name)) {
            throw root.wrong("host.confirmDiffers", confirm, name);
        }
        String person = operator == null ? System.getProperty("user.name", "") : operator;
        Api.ConfirmIsolationRequest body =
                new Api.ConfirmIsolationRequest().host(confirm).reason(reason).operator(person);
        Session session = root.session();
        String answer = session.api().post(ApiClient.path("hosts", name) + "/confirm-isolation", body.json());
        return session.done(answer, "host.confirmed", name);
    }
}
