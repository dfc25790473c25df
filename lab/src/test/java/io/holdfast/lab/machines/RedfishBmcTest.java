package io.holdfast.lab.machines;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.lab.system.Shell;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The lab's Redfish is believed only because three clients that others have written read and switch it. */
class RedfishBmcTest {
    @TempDir
    private Path folder = Path.of("");

    private RedfishBmc bmc;

    @BeforeEach
    void start() throws IOException, GeneralSecurityException {
        Files.writeString(folder.resolve("power"), "1");
        String chassis = "if [ $1 = get ]; then echo power:$(cat $0); else printf $3 >$0; fi";
        bmc = new RedfishBmc(
                new InetSocketAddress("127.0.0.1", 0),
                folder,
                new UUID(1, 2),
                List.of("sh", "-c", chassis, folder.resolve("power").toString()));
    }

    @AfterEach
    void end() {
        bmc.close();
    }

    private String run(String script) {
        return Shell.run("env", "no_proxy=127.0.0.1", "PORT=" + bmc.port(), "sh", "-c", script + " 2>&1; echo exit $?");
    }

    @Test
    void fenceRedfishReadsAndSwitchesIt() {
        String agent = "/usr/sbin/fence_redfish --ip 127.0.0.1 --ipport $PORT --ssl-insecure -l admin -p secret -o ";
        assertThat(run(agent + "status")).contains("Status: ON");
        assertThat(run(agent + "off")).contains("Success: Powered OFF");
        assertThat(folder.resolve("power")).hasContent("0");
        assertThat(run(agent + "on")).contains("Success: Powered ON");
    }

    @Test
    void redfishtoolReadsAndSwitchesIt() {
        String tool = "redfishtool -r 127.0.0.1:$PORT -S Always -u admin -p ";
        assertThat(run(tool + "secret Systems -1 reset ForceOff")).contains("exit 0");
        assertThat(run(tool + "secret Systems -1 get -P PowerState")).contains("\"PowerState\": \"Off\"");
        assertThat(run(tool + "secret Chassis -1 Power")).contains("PS1");
        assertThat(run(tool + "wrong Systems -1 get")).contains("401");
    }

    @Test
    void afterItsRestartOnlyTheChassisTellsThatThePowerIsOn() {
        String tool = "redfishtool -r 127.0.0.1:$PORT -S Always -u admin -p secret ";
        assertThat(run(tool + "Managers -1 reset GracefulRestart")).contains("exit 0");
        assertThat(run(tool + "Systems -1 get -P PowerState")).contains("\"PowerState\": \"Off\"");
        assertThat(run(tool + "Chassis -1 get -P PowerState")).contains("\"PowerState\": \"On\"");
        assertThat(run(tool + "Systems -1 reset ForceOff")).contains("exit 0");
        assertThat(folder.resolve("power")).hasContent("0");
    }

    @Test
    void sushyReadsAndSwitchesIt() throws IOException {
        Path script = Files.writeString(folder.resolve("ask.py"), """
                import os, sushy
                root = sushy.Sushy('https://127.0.0.1:' + os.environ['PORT'], verify=False,
                                   auth=sushy.auth.BasicAuth('admin', 'secret'))
                system, = root.get_system_collection().get_members()
                system.reset_system(sushy.ResetType.FORCE_OFF)
                system.refresh()
                print(system.uuid, system.power_state.value,
                      *(supply.status.state.value for supply in system.chassis[0].power.power_supplies))
                """);
        assertThat(run("env -u REQUESTS_CA_BUNDLE -u CURL_CA_BUNDLE /usr/bin/python3 " + script))
                .contains(new UUID(1, 2) + " Off Enabled Absent");
    }
}
