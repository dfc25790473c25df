package io.holdfast.agent.network;

import java.util.Map;
import java.util.stream.Collectors;

/**
 * The shell scripts that try, keep and roll back a host's networks. A trial lies in {@code /run}, so a reset ends it.
 * The stored files change in one step, and only after the trial.
 */
final class NetworkScripts {
    private static final String BEGIN = """
        set -eu
        umask 022
        stored=/etc/systemd/network run=/run/systemd/network trial=/run/holdfast-networks
        exec 9>$trial.lock
        flock 9
        forget() { rm -rf $run/50-holdfast-*.d $run/50-trial-holdfast-* $trial; }
        restart() { systemctl reset-failed systemd-networkd || true; systemctl restart systemd-networkd; }
        """;

    static final String KEEP = BEGIN + """
        [ -d $trial ] || { echo "the confirmation came too late"; exit 1; }
        rm -rf $stored.new
        cp -a $stored $stored.new
        rm $stored.new/50-holdfast*
        cp $trial/* $stored.new
        sync -f $stored.new
        mv --exchange --no-target-directory $stored.new $stored
        forget
        sync -f $stored
        rm -rf $stored.new
        """;

    private NetworkScripts() {}

    static String trial(NetworkLayout from, NetworkLayout to, Map<String, String> files) {
        String written = files.entrySet().stream()
                .map(file -> "cat >$trial/" + file.getKey() + " <<'END'\n" + file.getValue() + "END\n")
                .collect(Collectors.joining());
        // A file in /run cannot replace one in /etc, but a drop-in can give that a condition which never holds.
        return BEGIN + "forget\nmkdir -p $trial $run\n" + written + """
            for file in $stored/50-holdfast-*; do
              mkdir $run/${file##*/}.d
              printf '[Match]\\nHost=holdfast.invalid\\n' >$run/${file##*/}.d/trial.conf
            done
            for file in $trial/50-holdfast-*; do cp $file $run/50-trial-${file##*/50-}; done
            """ + commands(from, to) + "restart\n";
    }

    /** Does nothing after a reset, or after the change was kept. */
    static String rollback(NetworkLayout from, NetworkLayout to) {
        return BEGIN + "[ -d $trial ] || exit 0\nrm -rf $run/50-holdfast-*.d $run/50-trial-holdfast-*\n"
                + commands(to, from) + "restart\nforget\n";
    }

    private static String commands(NetworkLayout from, NetworkLayout to) {
        return from.commandsTo(to).stream()
                .collect(Collectors.joining("\n", "ip -force -batch - 2>/dev/null <<'END' || true\n", "\nEND\n"));
    }
}
