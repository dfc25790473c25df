package io.holdfast.lab.setups;

import io.holdfast.lab.installation.DebianServer;
import io.holdfast.lab.system.LabPaths;
import io.holdfast.lab.system.Programs;
import io.holdfast.lab.system.Shell;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Gives a server the network files that the installer of the ISO writes. */
final class InstallerNetworks {
    private static final String INSTALLER = """
        import sys, answers, network
        number, folder, *more = sys.argv[1:]
        values = {'management': f'10.77.1.1{number}/24', 'storage': f'10.77.2.1{number}/24'}
        server = answers.Server('server', values=values | dict(answer.split('=') for answer in more))
        for name, text in network.files(server, {name: name for name in ('eno1', 'eno2', 'eno3')}).items():
            open(f'{folder}/{name}', 'w').write(text)
        """;

    /**
     * With the file {@code lab-networkd}, {@code server-init.sh} sets no address. Networkd waits for udev unless /sys
     * is read-only.
     */
    private static final String ENABLE = """
        touch /etc/lab-networkd
        mkdir -p /etc/systemd/system/systemd-networkd.service.d
        printf '[Service]\\nReadOnlyPaths=/sys\\n' >/etc/systemd/system/systemd-networkd.service.d/lab.conf
        systemctl enable --quiet systemd-networkd
        """;

    private InstallerNetworks() {}

    /** @param answers the installer's answers beside the two addresses, each as {@code key=value} */
    static void write(DebianServer server, String... answers) {
        Path folder = LabPaths.INSIDE.root().resolve("backup/" + server.name());
        Shell.run("mkdir", folder.toString());
        List<String> command = new ArrayList<>(List.of(
                "env", "-C", Programs.here().home() + "/packaging/iso/installer", "python3", "-B", "-c", INSTALLER));
        command.addAll(List.of(String.valueOf(server.number()), folder.toString()));
        command.addAll(List.of(answers));
        Shell.run(command.toArray(String[]::new));
        server.type("cp /mnt/backup/$(hostname)/* /etc/systemd/network");
    }

    /** Boots the server again with one adapter for each network, and with no address but those from networkd. */
    static void bootWith(DebianServer server) {
        write(server, "management-adapters=eno1", "storage-adapters=eno2", "guest-adapters=eno3");
        server.type(ENABLE);
        server.powerCut();
        server.powerOn();
        server.awaitBoot();
    }
}
