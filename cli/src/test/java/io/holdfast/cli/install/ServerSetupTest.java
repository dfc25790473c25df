package io.holdfast.cli.install;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.holdfast.cli.RecordedServer;
import io.holdfast.cli.client.ApiException;
import io.holdfast.cli.client.Json;
import io.holdfast.cli.client.Problem;
import io.holdfast.cli.command.Holdfast;
import io.holdfast.cli.output.Dialogue;
import io.holdfast.cli.output.Terminal;
import io.holdfast.cli.setup.Changes;
import io.holdfast.cli.setup.FakeServer;
import io.holdfast.cli.setup.Findings;
import io.holdfast.cli.setup.FirewallChoice;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A server becomes a host, or stays as it was. */
class ServerSetupTest {
    @TempDir
    private Path root = Path.of("");

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ServerOptions options = new ServerOptions();
    private final List<String> asked = new ArrayList<>();
    private boolean refuses;
    private boolean breaksOff;
    private int refusedLogins;
    private String power = "{\"state\":\"on\"}";
    private FakeServer server;

    private final Admission manager = new Admission() {
        @Override
        public JsonNode admit(JsonNode host) {
            asked.add(host.toString());
            if (host.has("bmc") && refusedLogins-- > 0) {
                throw ApiException.refused(new Problem(422, "Wrong password", "", "bmc.password", "", ""));
            }
            if (refuses) {
                throw ApiException.refused(new Problem(409, "The name is taken", "", "", "", ""));
            }
            return Json.parse(RecordedServer.payload("enrolment"));
        }

        @Override
        public void withdraw(String name) {
            asked.add("withdraw " + name);
        }

        @Override
        public JsonNode state(String name) {
            if (breaksOff) {
                throw ApiException.refused(new Problem(503, "The manager is gone", "", "", "", ""));
            }
            return Json.object().put("connected", true).set("power", Json.parse(power));
        }
    };

    @BeforeEach
    void bareServer() {
        server = new FakeServer(root)
                .file("/proc/sys/kernel/hostname", "server2\n")
                .file("/usr/bin/qemu-system-x86_64", "")
                .file("/sys/class/net/vmbr0/bridge/stp_state", "0")
                .file("/sys/class/net/vmbr0/brif/eno3/port_no", "0x1")
                .file("/dev/ipmi0", "")
                .says("ipmitool lan print 1", 0, "IP Address              : 10.0.9.12\n")
                .says(
                        "ipmitool -c user list 1",
                        0,
                        "2,root,true,true,true,ADMINISTRATOR\n3,,true,false,false,NO ACCESS\n")
                .says("ufw status", 0, "Status: active\n");
    }

    private ServerSetup setup(String answers) {
        Terminal terminal = Terminal.plain(new PrintStream(out, true, StandardCharsets.UTF_8));
        return new ServerSetup(
                new Holdfast(terminal, name -> ""),
                server.server(),
                options,
                Optional.of(new Dialogue(terminal, new StringReader(answers))));
    }

    private ServerSetup.Plan look(ServerSetup setup) throws IOException {
        return setup.look(Findings.of(server.server()), "10.0.1.12", List.of(7420));
    }

    private String said() {
        return out.toString(StandardCharsets.UTF_8);
    }

    @Test
    void showsWhatItFindsBeforeItChangesAnything() throws IOException {
        ServerSetup setup = setup("no\n");
        look(setup);

        assertThat(setup.wanted()).isFalse();
        assertThat(said().replaceAll(" +", " "))
                .contains("This server becomes host server2:")
                .contains("ADDRESS 10.0.1.12")
                .contains("NETWORKS vmbr0 (eno3)")
                .contains("BMC 10.0.9.12, where Holdfast makes the user holdfast for itself")
                .contains("FIREWALL ufw: ports 7420 are opened")
                .contains("Go on? [yes]");
        assertThat(server.typed()).noneMatch(command -> command.startsWith("sh "));
        assertThat(asked).isEmpty();
    }

    @Test
    void becomesAHostWithABmcUserOfItsOwn() throws IOException {
        ServerSetup setup = setup("\n");
        ServerSetup.Plan plan = look(setup);
        assertThat(setup.wanted()).isTrue();
        setup.carryOut(plan, manager);

        JsonNode host = Json.parse(asked.getFirst());
        assertThat(Json.string(host, "bmc", "username")).isEqualTo("holdfast");
        String password = Json.string(host, "bmc", "password");
        assertThat(password)
                .hasSize(16)
                .containsPattern("[A-Z]")
                .containsPattern("[a-z]")
                .containsPattern("\\d")
                .containsPattern("[^A-Za-z0-9]");
        assertThat(server.typed())
                .contains(
                        "sh -ec ipmitool exec /dev/stdin < user set name 3 holdfast\n",
                        "sh -ec ipmitool exec /dev/stdin < user set password 3 " + password + " 16\n")
                .as("no password on a command line")
                .noneMatch(command -> command.split(" < ", -1)[0].contains(password));
        assertThat(host.path("networks").get(0).path("uplinks").get(0).asText()).isEqualTo("eno3");
        assertThat(root.resolve("etc/holdfast/key.pem")).hasContent("KEY PEM");
        assertThat(said())
                .contains("Host server2 is connected.", "The manager reads the power through the BMC.")
                .doesNotContain(password);
    }

    private void setUp(String answers) throws IOException {
        ServerSetup setup = setup(answers);
        setup.carryOut(look(setup), manager);
    }

    @Test
    void aBmcThatRefusesTheUserIsLeftOutAndNobodyIsEnabledThere() throws IOException {
        server.says("sh -ec ipmitool exec", 1, "Invalid data field in request");
        setUp("");

        assertThat(asked).singleElement().asString().doesNotContain("bmc");
        assertThat(server.typed())
                .noneMatch(command -> command.contains("user enable"))
                .anyMatch(command -> command.startsWith("sh -c ipmitool user disable 3"));
        assertThat(root.resolve(Changes.NOTES.substring(1)))
                .content()
                .contains("ufw")
                .doesNotContain("ipmitool");
        assertThat(said())
                .contains("Invalid data field", "holdfast host set server2 --bmc-address 10.0.9.12", "is connected");
    }

    @Test
    void aLoginThatTheManagerCanNotUseIsTriedByIpmiAndThenLeftOut() throws IOException {
        refusedLogins = 2;
        setUp("");

        assertThat(asked).hasSize(3);
        assertThat(asked.get(1)).contains("\"port\":623");
        assertThat(asked.get(2)).doesNotContain("bmc");
        assertThat(said()).contains("Wrong password", "holdfast host set server2", "is connected");
    }

    @Test
    void ipmiOverLanIsSwitchedOnOnlyAtAPersonsWord() throws IOException {
        server.says("ipmitool channel info 1", 0, "  Volatile(active) Settings\n    Access Mode         : disabled\n");
        power = "{\"state\":\"unreachable\",\"reason\":\"no answer\"}";
        setUp("\n");
        assertThat(server.typed()).noneMatch(command -> command.contains("access on"));
        assertThat(said()).contains("through the BMC: no answer", "type here: ipmitool lan set 1 access on");

        for (String file : List.of("agent.properties", "ca.pem", "certificate.pem", "key.pem")) {
            Files.delete(root.resolve("etc/holdfast/" + file));
        }
        setUp("yes\n");
        assertThat(server.typed()).contains("sh -ec ipmitool lan set 1 access on");
        assertThat(root.resolve(Changes.NOTES.substring(1))).content().contains("lan set 1 access off");
    }

    @Test
    void aRefusalOfTheManagerLeavesTheServerAsItWas() throws IOException {
        refuses = true;
        ServerSetup setup = setup("");
        ServerSetup.Plan plan = look(setup);

        assertThatThrownBy(() -> setup.carryOut(plan, manager)).hasMessage("The name is taken");

        assertThat(server.typed().getLast()).isEqualTo("sh " + root.resolve(Changes.NOTES.substring(1)));
        assertThat(root.resolve("etc/holdfast/key.pem")).doesNotExist();
        assertThat(asked).hasSize(1);
        assertThat(said()).contains("Everything is taken back: this server is as it was before.");
    }

    @Test
    void aHostThatDoesNotConnectIsTakenFromTheInventoryAgain() throws IOException {
        breaksOff = true;
        ServerSetup setup = setup("");
        ServerSetup.Plan plan = look(setup);

        assertThatThrownBy(() -> setup.carryOut(plan, manager)).hasMessage("The manager is gone");

        assertThat(asked.getLast()).isEqualTo("withdraw server2");
    }

    @Test
    void anInterruptedSetUpIsTakenBackBeforeAnybodyLooks() throws IOException {
        Path notes = root.resolve(Changes.NOTES.substring(1));
        server.file(Changes.NOTES, "modprobe -qr softdog\n");
        options.preview = true;
        ServerSetup.clear(server.server(), options);
        assertThat(notes).exists();
        options.preview = false;
        ServerSetup.clear(server.server(), options);

        assertThat(notes).doesNotExist();
        server.file(Changes.NOTES, "of a host that works\n").file("/etc/holdfast/agent.properties", "");
        ServerSetup.clear(server.server(), options);
        assertThat(notes).exists();
    }

    @Test
    void thePortsOfTheManagerStayOpenWhenTheServerIsAHostNoMore() throws IOException {
        Findings findings = Findings.of(server.server());
        findings.prepare(server.server(), new Changes(server.server()), List.of(7420));
        findings.openForManager(server.server(), List.of(7443, 7433));

        assertThat(root.resolve(Changes.NOTES.substring(1)))
                .content()
                .contains("ufw delete allow 7420/tcp")
                .doesNotContain("7443", "7433");
        assertThat(root.resolve(Changes.MANAGER_NOTES.substring(1)))
                .hasContent("ufw delete allow 7443/tcp\nufw delete allow 7433/tcp\n");
    }

    @Test
    void setupTellsOfTheConsolesPortOnlyWhileAFirewallMayCloseIt() {
        Terminal terminal = Terminal.plain(new PrintStream(out, true, StandardCharsets.UTF_8));
        var session = new Holdfast(terminal, name -> "").session();

        SetupCommand.tellOfConsolePort(session, new FirewallChoice(FirewallChoice.Kind.NONE, Set.of()));
        SetupCommand.tellOfConsolePort(session, new FirewallChoice(FirewallChoice.Kind.UFW, Set.of(7480)));
        assertThat(said()).isEmpty();
        SetupCommand.tellOfConsolePort(session, new FirewallChoice(FirewallChoice.Kind.UFW, Set.of(7443)));
        assertThat(said()).contains("Allow TCP port 7480");
    }

    @Test
    void whatAPersonGivesWinsOverWhatIsFound() throws IOException {
        options.noBmc = true;
        options.name = "rack1";
        options.cluster = "east";
        options.networks = List.of("business=br7:bond0");
        ServerSetup.Plan plan = look(setup(""));

        assertThat(plan.host())
                .hasToString("{\"name\":\"rack1\",\"address\":\"10.0.1.12\",\"cluster\":\"east\",\"networks\":"
                        + "[{\"name\":\"business\",\"bridge\":\"br7\",\"uplinks\":[\"bond0\"]}]}");
        assertThat(plan.ownBmcUser()).isFalse();
    }
}
