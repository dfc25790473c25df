package io.holdfast.lab.setups;

import io.holdfast.lab.installation.DebianServer;
import io.holdfast.lab.machines.Network;
import io.holdfast.lab.system.Waiting;
import java.util.Locale;

/** What a {@link CephSoak} does to a server. */
enum SoakFault {
    OFF,
    POWER_LOSS,
    HANG,
    SILENT_3S,
    SILENT_12S,
    MANAGEMENT_CABLE_30S,
    AGENT_KILL("holdfast-agentd"),
    KEEPER_KILL("holdfast-keeper"),
    LIBVIRTD_KILL("libvirtd"),
    OSD_KILL("ceph-osd@*"),
    MONITOR_KILL("ceph-mon@*"),
    MANAGER_KILL,
    DATABASE_KILL;

    /** A reset or a restart that a short fault has caused may come this long after its end. */
    private static final long AFTERMATH_MILLIS = 15_000;

    private final String unit;

    SoakFault() {
        this("");
    }

    SoakFault(String unit) {
        this.unit = unit;
    }

    String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** It ends the server and its guests. Any other fault must end no guest. */
    boolean fatal() {
        return this == OFF || this == POWER_LOSS || this == HANG;
    }

    boolean needsManagementNode() {
        return this == MANAGER_KILL || this == DATABASE_KILL;
    }

    void strike(DebianServer victim) {
        switch (this) {
            case OFF -> victim.powerCut();
            case POWER_LOSS -> victim.powerLoss();
            case HANG -> victim.hang();
            case SILENT_3S -> victim.silence(3_000, Setup.CEPH.leaseNetworks());
            case SILENT_12S -> victim.silence(12_000, Setup.CEPH.leaseNetworks());
            case MANAGEMENT_CABLE_30S -> {
                victim.pull(Network.MANAGEMENT);
                Waiting.pause(30_000);
                victim.insert(Network.MANAGEMENT);
            }
            case MANAGER_KILL -> victim.type("kill -9 " + Footprints.PID_OF_MANAGER);
            case DATABASE_KILL -> victim.type("kill -9 $(pidof mariadbd)");
            default -> {
                // Each restart would lengthen the wait for the next one.
                victim.type("systemctl reset-failed '" + unit + "'");
                victim.type("systemctl kill --kill-whom main --signal KILL '" + unit + "'");
            }
        }
        if (!fatal()) {
            Waiting.pause(AFTERMATH_MILLIS);
        }
    }
}
