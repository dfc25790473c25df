package io.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.holdfast.cli.client.Credentials;
import io.holdfast.cli.client.ExitCode;
import io.holdfast.cli.client.Json;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What people type and save arrives as it was meant, and what they have stored can't paint on a terminal. */
class UsersTextTest {
    private final RecordedServer server =
            new RecordedServer().text("POST /vms", 201, "{}").text("PATCH /vms/a", 200, "{}");

    @TempDir
    Path folder;

    @AfterEach
    void stop() {
        server.close();
    }

    private JsonNode sent(String line) {
        Run run = Run.of(server, line);
        assertThat(run.exitCode()).as(run.err()).isZero();
        return Json.parse(server.requests().getLast().body());
    }

    @Test
    void anAtSignIsText() throws IOException {
        String named = "@" + Files.writeString(folder.resolve("file"), "content");

        assertThat(sent("vm set a --notes " + named).path("notes").asText()).isEqualTo(named);
        assertThat(sent("vm set a --notes @@anna").path("notes").asText()).isEqualTo("@@anna");
    }

    @Test
    void aFileOfArgumentsMeansWhatItSays() throws IOException {
        Path file = folder.resolve("arguments");
        for (String notes : List.of("\"Büro 财务\"", "\"Files in D:\\new\\table\"", "Ticket#4711", "Anna's")) {
            for (Charset saved : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE)) {
                Files.writeString(file, "\uFEFF--notes " + notes + "\r\n# --contact nobody\r\n", saved);
                JsonNode change = sent("vm set a @" + file);
                assertThat(change.path("notes").asText()).isEqualTo(notes.replace("\"", ""));
                assertThat(change.has("contact")).isFalse();
            }
        }
    }

    @Test
    void aFileOfArgumentsInAnotherEncodingIsRefused() throws IOException {
        Path file = Files.writeString(folder.resolve("arguments"), "--notes Köln", StandardCharsets.ISO_8859_1);
        Run run = Run.of(server, "vm set a @" + file);
        assertThat(run.exitCode()).isEqualTo(2);
        assertThat(run.err()).contains("save it as UTF-8");
        assertThat(server.requests()).isEmpty();
    }

    @Test
    void argumentsComeFromAFileWhereNoValueIsAwaited() throws IOException {
        String options = "@" + Files.writeString(folder.resolve("options"), "# mine\n--notes 'two words'\n");
        String all = "@" + Files.writeString(folder.resolve("all"), "vm set a\n--contact Anna\n");

        assertThat(sent("vm set a " + options).path("notes").asText()).isEqualTo("two words");
        assertThat(sent("vm set a --json " + options).path("notes").asText()).isEqualTo("two words");
        assertThat(sent(all).path("contact").asText()).isEqualTo("Anna");
        assertThat(sent(all + " --notes " + options).path("notes").asText()).isEqualTo(options);
    }

    @Test
    void controlCharactersAreShownAsSignsAndJsonKeepsItsMeaning() {
        String vm = "{\"notes\": \"a\\u001b[31m\\nSTATE ok\u009b\u202e\"}";
        server.text("GET /vms/a", 200, vm).text("GET /vms/b", 404, "{\"title\": \"\\u001b]0;mine\\u0007\"}");

        assertThat(Run.of(server, "vm show a").out()).contains("a␛[31m␊STATE ok\\u009b\\u202e");
        assertThat(Run.of(server, "vm show b").err()).contains("␛]0;mine␇");
        String json = Run.of(server, "vm show a --json").out();
        assertThat(json).doesNotContain("\u009b");
        assertThat(Json.parse(json)).isEqualTo(Json.parse(vm));
    }

    @Test
    void keysAndUserDataFromWindowsArriveClean() throws IOException {
        String key = "AAAAC3NzaC1lZDI1NTE5AAAA";
        Path unicode =
                Files.writeString(folder.resolve("a"), "\uFEFFssh-ed25519 " + key + "\r\n", StandardCharsets.UTF_16LE);
        Path putty = Files.writeString(
                folder.resolve("b"),
                "---- BEGIN SSH2 PUBLIC KEY ----\r\nComment: \"mine\"\r\nAAAAC3NzaC1l\r\nZDI1NTE5AAAA\r\n---- END SSH2 PUBLIC KEY ----\r\n");
        Path data = Files.writeString(folder.resolve("c"), "\uFEFF#cloud-config\r\n");

        assertThat(sent("vm create a --user u --ssh-key " + unicode + " --ssh-key " + putty)
                        .at("/cloudInit/sshKeys"))
                .extracting(JsonNode::asText)
                .containsExactly("ssh-ed25519 " + key, "ssh-ed25519 " + key);
        assertThat(sent("vm create a --user-data " + data)
                        .at("/cloudInit/userData")
                        .asText())
                .isEqualTo("#cloud-config\n");
    }

    @Test
    void aSecretThatTheShellHasReadFromSuchAFileArrivesClean() {
        server.text("PUT /backup-repositories/nas", 200, "{}");
        Run.with(
                Map.of("HOLDFAST_SERVER", server.url(), "HOLDFAST_REPOSITORY_PASSWORD", "\uFEFF open sesame \r"),
                "repository",
                "add",
                "nas",
                "/mnt");

        assertThat(Json.string(Json.parse(server.onlyRequest().body()), "password"))
                .isEqualTo(" open sesame ");
    }

    @Test
    void aSizeWithoutAUnitMakesNoTinyDisk() {
        for (String line : new String[] {
            "vm create a --disk store:20", "volume create a 20 --datastore store", "vm set a --memory 20"
        }) {
            Run run = Run.of(server, line);
            assertThat(run.exitCode()).as(line).isEqualTo(ExitCode.USAGE);
            assertThat(run.err()).contains("20GiB");
        }
        assertThat(server.requests()).isEmpty();
    }

    @Test
    void aPlainHostKnowsItsManager() throws IOException {
        Files.writeString(folder.resolve("agent.properties"), "\uFEFFmanagers=10.0.0.1:7443, 10.0.0.2:7443\r\n");
        assertThat(Credentials.managerOfHost(folder)).contains("https://10.0.0.1:7480");

        Files.writeString(folder.resolve("manager.properties"), "");
        assertThat(Credentials.managerOfHost(folder)).isEmpty();
    }

    @Test
    void aVmGoesWithTheDisksThatAreItsOwn() {
        server.text("GET /volumes", 200, """
                {"items": [{"id": "1", "name": "own", "vms": [{"id": "v"}]}, {"id": "2", "name": "shared", "vms": [{"id": "v"}, {"id": "w"}]},
                           {"id": "3", "name": "disc", "image": true, "vms": [{"id": "v"}]}, {"id": "4", "name": "other", "vms": []},
                           {"id": "5", "name": "library", "file": "f", "vms": [{"id": "v"}]}]}""")
                .text("GET /vms/a", 200, "{\"id\": \"v\", \"disks\": [{\"volume\": \"f\", \"readOnly\": true}]}")
                .text("DELETE /vms/v", 204, "")
                .text("DELETE /volumes/1", 204, "");

        assertThat(Run.of(server, "vm delete a --disks").out()).contains("own");
        assertThat(server.requests())
                .extracting(RecordedServer.Request::what)
                .filteredOn(what -> what.startsWith("DELETE"))
                .containsExactly("DELETE /vms/v", "DELETE /volumes/1");
        assertThat(server.requests()).extracting(RecordedServer.Request::query).contains("disks=true");
    }
}
