package io.holdfast.cli.hosts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.cli.command.Holdfast;
import io.holdfast.cli.output.Terminal;
import java.io.OutputStream;
import java.io.PrintStream;
import java.util.Map;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class BmcOptionsTest {
    private static String body(Map<String, String> environment, String... arguments) {
        Holdfast root = new Holdfast(
                Terminal.plain(new PrintStream(OutputStream.nullOutputStream())),
                name -> environment.getOrDefault(name, ""));
        return String.valueOf(
                        CommandLine.populateCommand(new BmcOptions(), arguments).read(root))
                .replace('"', '\'');
    }

    @Test
    void eachOutletGetsItsPasswordFromTheEnvironment() {
        assertThat(body(
                        Map.of("HOLDFAST_PDU_PASSWORD", "one", "HOLDFAST_PDU_PASSWORD_2", "two"),
                        "--outlet",
                        "apc_snmp:pdu1/7",
                        "--outlet",
                        "raritan:me@[fd00::9]:2323/A 1",
                        "--bmc-timeout-millis",
                        "30000"))
                .isEqualTo(
                        "{'timeoutMillis':30000,'outlets':[{'agent':'apc_snmp','address':'pdu1','plug':'7','password':'one'},"
                                + "{'agent':'raritan','username':'me','address':'fd00::9','port':2323,'plug':'A 1','password':'two'}]}");
    }

    @Test
    void whatIsNotGivenIsNotSent() {
        assertThat(body(Map.of())).isEqualTo("null");
        assertThat(body(Map.of(), "--outlet", "")).isEqualTo("{'outlets':[]}");
    }

    @Test
    void halfAnOutletAndAKindWithoutAnAddressAreRefused() {
        assertThatThrownBy(() -> body(Map.of(), "--outlet", "pdu1/7")).hasMessageContaining("AGENT:[USER@]ADDRESS");
        assertThatThrownBy(() -> body(Map.of(), "--bmc-kind", "redfish")).hasMessageContaining("needs --bmc-address");
    }
}
