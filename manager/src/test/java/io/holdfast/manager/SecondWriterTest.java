package io.holdfast.manager;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.manager.frame.http.OpenForms;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A form that was open while somebody else wrote undoes nothing of that. */
class SecondWriterTest extends BackupRoutesRig {
    @BeforeEach
    void theManagerIsOlderThanTheForm() {
        agents.clock.advance(Duration.ofSeconds(6));
    }

    /** Saves a form that has been open for five seconds. */
    private RestClient.Answer save(String method, String path, String body) {
        return manager.send(method, path, body.replace('\'', '"'), OpenForms.HEADER, "tab-1 5000");
    }

    private void conflicts(String method, String path, String body) {
        assertThat(save(method, path, body).code()).as(body).isEqualTo("changed-meanwhile");
    }

    private void saves(String method, String path, String body) {
        RestClient.Answer answer = save(method, path, body);
        assertThat(answer.status()).as("%s", answer.body()).isEqualTo(200);
    }

    @Test
    void formIsRefusedOnlyForWhatOthersHaveSetSinceItWasOpened() {
        String byId = "/vms/" + manager.get("/vms/web").body().path("id").asText();
        send(200, "PATCH", "/vms/web", "{'contact': 'anna'}");
        agents.clock.advance(Duration.ofSeconds(6));
        send(200, "PATCH", "/vms/web", "{'addTags': ['backup-daily']}");
        assertThat(manager.send("PATCH", "/vms/web", "{\"notes\": 1}").status()).isEqualTo(400);

        conflicts("PATCH", byId, "{'notes': 'new', 'tags': []}");
        assertThat(text(byId)).contains("backup-daily").doesNotContain("\"new\"");
        saves("PATCH", byId, "{'notes': 'new', 'contact': 'li', 'addTags': ['shop']}");
        saves("PATCH", byId, "{'notes': 'newer'}");
    }

    @Test
    void partsOfAFieldAreKeptApart() {
        send(201, "POST", "/folders", "{'name': 'shop'}");
        send(200, "PATCH", "/folders/shop", "{'quota': {'vms': 5}}");

        saves("PATCH", "/folders/shop", "{'quota': {'cpuCores': 8}}");
        conflicts("PATCH", "/folders/shop", "{'quota': {'vms': 6}}");
        conflicts("PATCH", "/folders/shop", "{'quota': null}");
    }

    @Test
    void formNeitherReplacesNorRevivesWhatOthersHaveWritten() {
        String path = "/clusters/default/switches/vms";
        send(202, "PUT", path, "{'uplinks': ['eno3']}");
        conflicts("PUT", path, "{'uplinks': ['eno4']}");

        saves("PUT", "/backup-policies/p", "{'repository': 'nas'}");
        send(204, "DELETE", "/backup-policies/p", "");
        conflicts("PUT", "/backup-policies/p", "{'repository': 'nas'}");
    }

    @Test
    void formThatWasOpenOverARestartMayOnlyAdd() {
        send(200, "PATCH", "/vms/web", "{'contact': 'anna'}");
        manager.close();
        manager = TestManager.start(directory, agents, panel);

        assertThat(save("PATCH", "/vms/web", "{'contact': 'li'}").code()).isEqualTo("form-too-old");
        assertThat(save("PUT", NAS, ACCESS + "}").code()).isEqualTo("form-too-old");
        assertThat(text("/vms/web")).contains("anna");
        saves("PATCH", "/vms/web", "{'addTags': ['shop']}");
        String policy = "{\"repository\": \"nas\"}";
        assertThat(manager.send("PUT", "/backup-policies/p", policy, OpenForms.HEADER, "t 5000", "If-None-Match", "*")
                        .status())
                .isEqualTo(200);
        conflicts("PUT", "/backup-policies/p", policy);

        agents.clock.advance(Duration.ofSeconds(6));
        saves("PATCH", "/vms/web", "{'contact': 'li'}");
    }

    /** Only the guard refuses a malformed header, so that refusal shows that an operation passes it. */
    @Test
    void everyOperationThatEditsPassesTheGuard() {
        assertThat(DOCUMENT.operations().stream()
                        .map(ApiDocument.Operation::name)
                        .filter(name -> name.matches("(PUT|PATCH) .*"))
                        .filter(name -> !name.matches("PUT (/session/.*|.*/content)")))
                .hasSizeGreaterThan(25)
                .allSatisfy(name -> {
                    String[] parts = name.replaceAll("\\{\\w+}", "any").split(" ", 2);
                    RestClient.Answer answer = manager.send(parts[0], parts[1], "{}", OpenForms.HEADER, "? ?");
                    assertThat(answer.body().path("field").asText()).as(name).isEqualTo(OpenForms.HEADER);
                });
    }
}
