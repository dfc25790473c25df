package io.holdfast.lab;

import java.nio.file.Path;

/** The BMC of one host: OpenIPMI's ipmi_sim in namespaces of its own, on its own cable of the management network. */
final class BmcSimulator {

    static final String USER = "admin";
    static final String PASSWORD = "secret";
    private static final int FIRST_ADDRESS = 110;

    private final int number;
    private final LabPaths paths;
    private final Fabric fabric;
    private volatile boolean unpowered;

    /** @param number of its host, which the lab calls {@code host<number>} */
    BmcSimulator(int number, LabPaths paths, Fabric fabric) {
        this.number = number;
        this.paths = paths;
        this.fabric = fabric;
    }

    /** Its address on the management network. */
    String address() {
        return Network.MANAGEMENT.address(FIRST_ADDRESS + number);
    }

    /** Starts it. */
    void start() {
        Path log = paths.bmc("host" + number).resolve("log");
        Machine machine =
                Machine.start(log, "bash", paths.bin().resolve("bmc-init.sh").toString(), String.valueOf(number));
        fabric.plug(machine.pid(), port(), Network.MANAGEMENT, FIRST_ADDRESS + number);
    }

    /** It answers nobody any more. */
    void die() {
        fabric.pull(port(), Network.MANAGEMENT);
    }

    /** The same until {@link #getPower}. */
    void losePower() {
        unpowered = true;
        die();
    }

    /** Its host's cords are plugged in. That does not help one that has died for another reason. */
    void getPower() {
        if (unpowered) {
            comeBack();
        }
    }

    /** It answers again. */
    void comeBack() {
        unpowered = false;
        fabric.insert(port(), Network.MANAGEMENT);
    }

    private String port() {
        return "c" + number;
    }
}
