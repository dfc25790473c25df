package io.holdfast.cli.setup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Makes the user on a BMC simulator (Debian's ipmi_sim), which is asked over the loopback network instead of from
 * inside; the packages ipmitool and openipmi are needed.
 */
class BmcOnBoardTest {
    private static final BmcOnBoard BMC = new BmcOnBoard(1, "10.0.9.11");

    @TempDir
    private Path root = Path.of("");

    private Process simulator;
    private String[] asAdmin = {};
    private int port;

    @BeforeEach
    void startSimulator() throws IOException, InterruptedException {
        try (DatagramSocket socket = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            port = socket.getLocalPort();
        }
        asAdmin = ipmitool("admin", "secret");
        Path chassis = root.resolve("chassis.sh");
        Files.writeString(chassis, "#!/bin/sh\nshift; for each; do echo $each:1; done\n");
        assertThat(chassis.toFile().setExecutable(true)).isTrue();
        Files.writeString(root.resolve("lan.conf"), """
                name "bmc"
                set_working_mc 0x20
                  startlan 1
                    addr 127.0.0.1 %d
                    priv_limit admin
                    allowed_auths_admin md5
                    guid a123456789abcdefa123456789abcde1
                  endlan
                  chassis_control "%s"
                  user 2 true "admin" "secret" admin 10 md5
                """.formatted(port, chassis));
        Files.writeString(root.resolve("commands"), """
                mc_setbmc 0x20
                mc_add 0x20 0 no-device-sdrs 0x23 9 8 0x9f 0x1291 0xf02
                mc_enable 0x20
                """);
        Path state = Files.createDirectories(root.resolve("state"));
        simulator = new ProcessBuilder("ipmi_sim", "-n", "-c", "lan.conf", "-f", "commands", "-s", state.toString())
                .directory(root.toFile())
                .redirectInput(new File("/dev/null"))
                .redirectErrorStream(true)
                .redirectOutput(root.resolve("log").toFile())
                .start();
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(20);
        while (!power("admin", "secret").well() && System.nanoTime() - deadline < 0) {
            TimeUnit.MILLISECONDS.sleep(100);
        }
    }

    @AfterEach
    void endSimulator() throws InterruptedException {
        simulator.destroyForcibly().waitFor();
    }

    private String[] ipmitool(String user, String password) {
        return new String[] {
            "ipmitool",
            "-I",
            "lanplus",
            "-C",
            "3",
            "-N",
            "1",
            "-R",
            "1",
            "-H",
            "127.0.0.1",
            "-p",
            String.valueOf(port),
            "-U",
            user,
            "-P",
            password
        };
    }

    private Server.Said power(String user, String password) {
        List<String> command = new ArrayList<>(List.of(ipmitool(user, password)));
        command.addAll(List.of("chassis", "power", "status"));
        return Server.start("", command);
    }

    @Test
    void theUserMaySwitchThePowerUntilEverythingIsTakenBack() throws IOException {
        Server server = new Server(root, Server::start);
        Changes changes = new Changes(server);

        String password = BMC.makeUser(server, changes, asAdmin);

        assertThat(power(BmcOnBoard.USER, password).text()).contains("Chassis Power is on");
        changes.undo();
        assertThat(power(BmcOnBoard.USER, password).well()).isFalse();
        assertThat(power("admin", "secret").text()).contains("Chassis Power is on");
    }

    @Test
    void aBmcThatRefusesSpecialCharactersGetsAPlainPasswordAtHpesFreePlace() throws IOException {
        List<String> taken = new ArrayList<>();
        Server server = new Server(root, (input, command) -> {
            if (command.contains("list")) {
                return new Server.Said(
                        0,
                        "1,Administrator,true,false,true,ADMINISTRATOR\n2,(Empty User),true,false,false,NO ACCESS\n3,(Empty User),true,false,false,NO ACCESS\n");
            }
            boolean refused = input.startsWith("user set password") && !input.matches("[A-Za-z0-9 \n]*");
            taken.add(refused ? "refused" : input);
            return new Server.Said(refused ? 1 : 0, "");
        });

        String password = BMC.makeUser(server, new Changes(server));

        assertThat(taken)
                .startsWith("user set name 3 holdfast\n", "refused", "user set password 3 " + password + " 16\n");
    }

    @Test
    void seesWhetherIpmiOverLanIsOff() {
        Server server = new Server(root, (input, command) -> {
            List<String> overLan = new ArrayList<>(List.of(asAdmin));
            overLan.addAll(command.subList(1, command.size()));
            Server.Said said = Server.start(input, overLan);
            assertThat(said.text()).contains("always available");
            return new Server.Said(0, said.text().replace("always available", "disabled"));
        });
        assertThat(BMC.lanIsOff(server)).isTrue();
        assertThat(BMC.lanIsOff(new Server(root, (_, _) -> new Server.Said(0, "    Alerting            : disabled\n"))))
                .isFalse();
    }
}
