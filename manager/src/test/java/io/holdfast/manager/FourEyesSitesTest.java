package io.holdfast.manager;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.manager.RestClient.Answer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** With {@code four-eyes=on}, two people can take each way out when the peer site is lost. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init")
class FourEyesSitesTest {
    private static final String WAITS = "second-person";

    private TwoSites sites;
    private TaskWorld site;
    private BuiltCommandLine commandLine;
    private String first;
    private String second;

    @BeforeAll
    void pair(@TempDir Path directory) throws Exception {
        sites = new TaskWorld(directory).sites();
        site = sites.b;
        site.switchFourEyesOn();
        first = RolesTest.sessionOf(site.manager, "li.na");
        second = RolesTest.sessionOf(site.manager, "wang");
        commandLine = new BuiltCommandLine();
    }

    @AfterAll
    void close() throws Exception {
        commandLine.close();
        sites.a.close();
    }

    private String planWithoutPeer(TaskWorld primary) {
        sites.cutLink(false);
        String plan = sites.replicated(primary);
        sites.cutLink(true);
        return plan;
    }

    private Answer ask(String token, String method, String path, String body) {
        try (RestClient person = new RestClient(site.manager.manager.restPort(), token)) {
            return person.send(method, "/recovery-plans/" + path, body.replace('\'', '"'));
        }
    }

    private Answer failOver(String token, String plan, String more) {
        return ask(token, "POST", plan + "/actions/failover", "{'confirm': '" + plan + "'" + more + "}");
    }

    /** The second person types the same command. */
    private void agree(String command) throws Exception {
        assertThat(site.get("/alarms").toString()).contains("alarm-second-person");
        var said = commandLine.run(
                site.agents.clock,
                Map.of(
                        "HOME",
                        site.directory.toString(),
                        "HOLDFAST_TOKEN",
                        second,
                        "HOLDFAST_SERVER",
                        "http://127.0.0.1:" + site.manager.manager.restPort()),
                List.of(command.split(" ")));
        assertThat(said.code()).as("%s", said).isZero();
    }

    @Test
    void aFailoverTakesTwoWhoMeanTheSameInstant() throws Exception {
        String plan = planWithoutPeer(sites.a);
        String more = ", 'withoutProof': true, 'before': '2999-01-01T08:00:00.000+08:00'";

        assertThat(failOver(first, plan, more).code()).isEqualTo(WAITS);
        assertThat(failOver(second, plan, ", 'withoutProof': true").code()).isEqualTo(WAITS);
        assertThat(site.state(plan)).isEqualTo("stopped");
        agree("recovery-plan failover %s --confirm %<s --without-proof --before 2999-01-01T00:00:00Z".formatted(plan));

        assertThat(site.state(plan)).isEqualTo("running");
        assertThat(failOver(first, plan, ", 'withoutProof': true").code())
                .as("a yes from before the move")
                .isEqualTo(WAITS);
    }

    @Test
    void theConsoleAndTheCommandLineAskForTheSameFailoverWithAProof() {
        String plan = planWithoutPeer(sites.a);

        assertThat(failOver(first, plan, ", 'withoutProof': false").code()).isEqualTo(WAITS);
        assertThat(failOver(second, plan, "").code()).isEqualTo("site-no-proof");
        assertThat(failOver(first, "nothing", "").status()).isEqualTo(404);
        assertThat(failOver(first, plan, ", 'before': 'noon'").status()).isEqualTo(400);
    }

    @Test
    void twoConfirmAHomeAndRemoveAPlanByForce() throws Exception {
        String plan = planWithoutPeer(site);

        assertThat(ask(first, "POST", plan + "/actions/confirm-home", "{'confirm': '" + plan + "'}")
                        .code())
                .isEqualTo(WAITS);
        try (RestClient person = new RestClient(site.manager.manager.restPort(), first)) {
            assertThat(person.post("/site-leases/" + plan + "/actions/thaw", "{\"confirm\": \"" + plan + "\"}")
                            .code())
                    .isEqualTo(WAITS);
        }
        agree("recovery-plan thaw " + plan + " --confirm " + plan);
        agree("recovery-plan confirm-home " + plan + " --confirm " + plan);
        assertThat(ask(first, "DELETE", plan + "?force=true", "").code()).isEqualTo(WAITS);
        agree("recovery-plan remove " + plan + " --force");

        assertThat(TwoSites.replication(site, plan).isMissingNode()).isTrue();
    }

    @Test
    void oneKeepsMorePointsButOnlyTwoKeepFewer() throws Exception {
        String vm = planWithoutPeer(sites.a);
        String points = "/vms/" + vm + "/points";
        try (RestClient person = new RestClient(site.manager.manager.restPort(), first)) {
            assertThat(person.send("PATCH", "/replica-retention", "{\"days\": 7}")
                            .status())
                    .isEqualTo(200);
            assertThat(person.send("PATCH", "/replica-retention", "{\"days\": 6}")
                            .code())
                    .isEqualTo(WAITS);
            agree("replica retention --hours 24 --days 6 --minutes 60 --budget 0");
            assertThat(person.send("PATCH", "/replica-retention", "{\"budgetBytes\": " + (100L << 30) + "}")
                            .status())
                    .isEqualTo(200);
            assertThat(person.send("PATCH", "/replica-retention", "{\"budgetBytes\": 0}")
                            .code())
                    .isEqualTo(WAITS);

            String id = person.post(points, "{\"name\": \"patch\"}")
                    .body()
                    .path("id")
                    .asText();
            assertThat(person.send("DELETE", points + "/" + id, "").code()).isEqualTo(WAITS);
            assertThat(site.get("/replicas").toString()).contains(id);
            agree("replica delete-point " + vm + " " + id);
            assertThat(site.get("/replicas").toString()).doesNotContain(id);
        }
    }

    @Test
    void oneVmIsRecoveredByTwoWhoMeanTheSame() throws Exception {
        String vm = planWithoutPeer(sites.a);
        Map.of(first, "{'withoutProof': true, 'newName': '', 'start': true}", second, "{'newName': 'other'}")
                .forEach((token, body) -> {
                    try (RestClient person = new RestClient(site.manager.manager.restPort(), token)) {
                        assertThat(person.post("/vms/" + vm + "/actions/recover", body.replace('\'', '"'))
                                        .code())
                                .isEqualTo(WAITS);
                    }
                });
        agree("replica recover " + vm + " --without-proof --start");
        assertThat(site.state(vm)).isEqualTo("running");
    }
}
