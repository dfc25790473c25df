package io.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.cli.client.ExitCode;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The start script and the JVM, with the bytes that a shell hands over. */
class LocaleTest {
    private static final String UTF_8 = "\\350\\264\\242\\345\\212\\241";
    private static final String GBK = "\\262\\306\\316\\361";

    private static String typeOption(String locale, String octalBytes) throws Exception {
        String line = locale + " exec sh src/main/dist/holdfast vm list --$(printf '" + octalBytes + "')";
        ProcessBuilder shell = new ProcessBuilder("bash", "-c", line).redirectErrorStream(true);
        shell.environment().keySet().retainAll(Set.of("PATH"));
        shell.environment().put("JAVA_HOME", System.getProperty("java.home"));
        shell.environment().put("HOLDFAST_CLI_LIB", System.getProperty("java.class.path"));
        return new String(shell.start().getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    @ParameterizedTest
    @CsvSource({"'', Unknown option", "LANG=zh_XX.UTF-8, 未知选项", "LANG=C.UTF-8 LC_TIME=xx_XX, Unknown option"})
    void argumentsKeepTheirLettersWhereTheLocaleIsMissing(String locale, String refusal) throws Exception {
        assertThat(typeOption(locale, UTF_8)).contains(refusal, "--财务");
    }

    @Test
    void anArgumentInAnotherEncodingIsRefused() throws Exception {
        assertThat(typeOption("LANG=C.UTF-8", GBK)).contains("can't be decoded");
    }

    @Test
    void soIsAPasswordInAVariable() {
        try (RecordedServer server = new RecordedServer()) {
            Run run = Run.with(
                    Map.of("HOLDFAST_SERVER", server.url(), "HOLDFAST_BMC_PASSWORD", "a\uFFFD"),
                    "host set h1 --bmc-address 192.0.2.1 --bmc-username admin".split(" "));

            assertThat(run.err()).contains("HOLDFAST_BMC_PASSWORD is no text");
            assertThat(run.exitCode()).isEqualTo(ExitCode.USAGE);
        }
    }
}
