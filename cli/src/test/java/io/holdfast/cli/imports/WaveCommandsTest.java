package io.holdfast.cli.imports;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.cli.RecordedServer;
import io.holdfast.cli.Run;
import io.holdfast.cli.client.ExitCode;
import io.holdfast.cli.client.Json;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WaveCommandsTest {
    private static final String WAVE = "GET /waves/shop";

    private final RecordedServer manager = new RecordedServer()
            .text("GET /datastores", 200, "{\"items\": [{\"name\": \"nfs\", \"sharedPath\": {\"path\": \"/srv\"}}]}")
            .text("GET /datastores/nfs", 200, "{\"name\": \"nfs\", \"cluster\": {\"name\": \"north\"}}")
            .text("PUT /waves/shop", 200, wave("planned", ""));

    @AfterEach
    void stopManager() {
        manager.close();
    }

    private static String wave(String stage, String failure) {
        return """
                {"name": "shop", "stage": "%s", %s "vms": [
                 {"vm": "web", "group": 2, "after": ["db"], "state": "copying-behind", "percent": 40, "downtimeMillis": 9500,
                  "made": {"name": "www"}},
                 {"vm": "db", "group": 1, "state": "started"}]}""".formatted(stage, failure.isEmpty() ? "" : "\"failure\": {\"text\": {\"en\": \"" + failure + "\"}},");
    }

    private Run set(String options) {
        return Run.with(
                Map.of("HOLDFAST_SERVER", manager.url(), "HOLDFAST_VSPHERE_PASSWORD", "secret"),
                ("wave set shop --vcenter vc --user mover " + options).split(" "));
    }

    @Test
    void thePlanIsSentAsItWasTyped() {
        Run run = set("--vm db --vm dns --vm web --after web=db --after web=dns --name web=www --map LAN=office"
                + " --map-datastore fast=ssd --folder shop --test-network void --pause 0 --full-copy --disk-bus sata");

        assertThat(run.exitCode()).as(run.err()).isZero();
        assertThat(Json.parse(manager.requests().getLast().body())).isEqualTo(Json.parse("""
                {"cluster": "north", "url": "https://vc", "user": "mover", "password": "secret", "thumbprint": "",
                 "vms": [{"vm": "db", "diskBus": "sata"}, {"vm": "dns", "diskBus": "sata"},
                  {"vm": "web", "name": "www", "after": ["db", "dns"], "diskBus": "sata"}],
                 "networks": [{"there": "LAN", "here": "office"}], "datastores": [{"there": "fast", "here": "ssd"}],
                 "datastore": "nfs", "folder": "shop", "testNetwork": "void", "pauseSeconds": 0, "fullCopy": true}"""));
    }

    @Test
    void aMapOfDatastoresNeedsNoDefault() {
        manager.text(
                "GET /datastores",
                200,
                "{\"items\": [{\"name\": \"a\", \"san\": {}}, {\"name\": \"b\", \"san\": {}}]}");

        assertThat(set("--vm db").exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(set("--vm db --map-datastore fast=nfs").exitCode()).isZero();
        assertThat(manager.requests().getLast().body()).contains("north").doesNotContain("\"datastore\"");
    }

    @ParameterizedTest
    @CsvSource({"--after db, VM=NEEDED", "--after wbe=db, no --vm", "--after db=dsn, no --vm", "--name wbe=www, no --vm"
    })
    void aSlipIsNotDroppedInSilence(String option, String told) {
        Run run = set("--vm db " + option);

        assertThat(run.exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(run.err()).contains(told);
        assertThat(manager.requests()).isEmpty();
    }

    @Test
    void aWaveThatIsNotReadyIsNotWell() {
        manager.first("POST /waves/shop/preview", 200, """
                        {"ready": false, "refusal": {"text": {"en": "no room"}},
                         "vms": [{"vm": "db", "group": 1, "refusal": {"text": {"en": "no Tools"}}}]}""").text("POST /waves/shop/preview", 200, "{\"ready\": true}");
        Run run = Run.of(manager, "wave check shop");

        assertThat(run.out()).contains("no Tools", "no room", "not ready");
        assertThat(run.exitCode()).isEqualTo(ExitCode.NOT_WELL);
        assertThat(Run.of(manager, "wave check shop --json").exitCode()).isZero();
    }

    @Test
    void aCheckAndAPreviewTellWhatStaysBehindAndHowLongTheCopyTakes() {
        String notes = "\"notes\": [{\"text\": {\"en\": \"a new TPM\"}}]";
        String estimate = "\"estimate\": {\"millis\": 7500000, \"bytesPerSecond\": 52428800, \"measured\": true}";
        manager.text(
                        "POST /waves/shop/preview",
                        200,
                        "{\"ready\": true, %s, \"vms\": [{\"vm\": \"db\", \"group\": 1, %s}]}"
                                .formatted(estimate, notes))
                .text(
                        "POST /vsphere/vms/preview",
                        200,
                        "{\"items\": [{\"name\": \"db\", %s, %s}]}".formatted(estimate, notes));

        for (String command : new String[] {"wave check shop", "import vm db --vcenter vc --user mover --preview"}) {
            Run run = Run.with(
                    Map.of("HOLDFAST_SERVER", manager.url(), "HOLDFAST_VSPHERE_PASSWORD", "secret"),
                    command.split(" "));

            assertThat(run.out()).as(run.err()).contains("db: a new TPM", "about 2 h 05 m, at 50");
        }
        assertThat(manager.requests()).hasSize(2);
    }

    @Test
    void aCutOverNeedsAYesAndIsFollowedOverAChangeOfLeader() {
        manager.text("POST /waves/shop/actions/cut-over", 202, wave("shutting-down", ""))
                .text(WAVE, 200, wave("done", ""));
        assertThat(Run.of(manager, "wave cut-over shop").err()).contains("web, db", "--yes");
        assertThat(manager.onlyRequest().what()).isEqualTo(WAVE);

        manager.first(WAVE, 503, "{\"code\": \"not-leader\"}").first(WAVE, 200, wave("starting", ""));
        Run run = Run.of(manager, "wave cut-over shop --yes");

        assertThat(run.out())
                .containsSubsequence("✓ shutting the originals down", "✓ starting the VMs", "wave show shop");
        assertThat(run.words())
                .containsSubsequence("1 db – – started – – –", "2 web www db started, copy goes on 40 % 9.5 s –");
        assertThat(run.exitCode()).isZero();
    }

    @ParameterizedTest
    @CsvSource({
        "test, '', testing, '', 0",
        "test, '', testing, db does not run, 1",
        "test, '', planned, db has not come, 1",
        "end-test, db does not run, planned, db does not run, 0",
        "end-test, '', planned, a snapshot stays, 1",
        "cut-over --yes, '', planned, cancelled, 1",
        "cut-over --yes, '', done, db does not run, 1",
        "cancel, cancelled, planned, cancelled, 0",
        "cancel, cancelled, planned, cancelled; db may be off, 1"
    })
    void onlyAFailureOfThisActionFailsTheCommand(String action, String before, String stage, String after, int code) {
        manager.text("POST /waves/shop/actions/" + action.replace(" --yes", ""), 202, wave("copying", before))
                .text(WAVE, 200, wave(stage, after));
        Run run = Run.of(manager, "wave " + action + " shop --json");

        assertThat(Json.parse(run.out())).isEqualTo(Json.parse(wave(stage, after)));
        assertThat(run.exitCode()).isEqualTo(code);
    }
}
