package io.holdfast.cli.vms;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.cli.RecordedServer;
import io.holdfast.cli.Run;
import org.junit.jupiter.api.Test;

class VmOptionsTest {
    private static String sent(String commandLine) {
        try (RecordedServer server = new RecordedServer()) {
            server.text("PATCH /vms/a", 200, "{}");
            server.text("POST /vms", 201, "{}").text("GET /operating-systems", 200, """
                    {"items": [{"id": "win11", "cpuCores": 2, "memoryBytes": 4096, "diskBytes": 1048576,
                                "firmware": "secure-boot", "tpm": true}]}""");
            Run run = Run.of(server, commandLine);
            assertThat(run.exitCode()).as(run.err()).isZero();
            return server.requests().getLast().body().replace('"', '\'');
        }
    }

    @Test
    void onlyTheHardwareThatIsNamedIsSent() {
        assertThat(sent("vm set a --no-tpm")).isEqualTo("{'hardware':{'tpm':false}}");
        assertThat(sent("vm set a --tpm --boot-order network,disk"))
                .isEqualTo("{'hardware':{'tpm':true,'bootOrder':['network','disk']}}");
    }

    @Test
    void aDiskIsSharedOnlyByItsLastWord() {
        String create = "vm create a --cpu 1 --memory 1GiB --disk ";
        assertThat(sent(create + "s:1MiB:multi-writer")).contains("'sharing':'multi-writer','sizeBytes':1048576");
        assertThat(sent(create + "s:data:multi-writer")).contains("'sharing':'multi-writer','volume':'data'");
        assertThat(sent(create + "s:3:multi-writer")).contains("'volume':'3'");
        assertThat(sent(create + "s:3:scsi-reservations")).contains("'sharing':'scsi-reservations','volume':'3'");
        assertThat(sent(create + "s:multi-writer --disk s:3:ro"))
                .contains("'volume':'3','readOnly':true")
                .doesNotContain("sharing");
        try (RecordedServer server = new RecordedServer()) {
            assertThat(Run.of(server, "vm plug a --disk s:data:ro:multi-writer").err())
                    .contains("A shared disk ends with");
            assertThat(server.requests()).isEmpty();
        }
    }

    @Test
    void aRangeOfDaysMayCrossTheWeekend() {
        assertThat(sent("vm schedule a --stop 19:00 --days sat-mon,wed"))
                .contains("'stop':'19:00'", "['saturday','sunday','monday','wednesday']");
    }

    @Test
    void theOperatingSystemFillsInWhatIsNotTyped() {
        assertThat(sent("vm create a --os win11 --cpu 8 --disk store"))
                .contains("'cpuCores':8,'memoryBytes':4096", "'sizeBytes':1048576", "'secure-boot','tpm':true");
    }
}
