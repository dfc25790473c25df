package io.holdfast.agent.link;

import com.google.protobuf.ByteString;
import io.holdfast.agent.result.Results;
import io.holdfast.agent.system.Program;
import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.CommandResult;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.zip.GZIPOutputStream;

/**
 * This host's part of a support bundle. It reads no key and no guest's settings; the manager takes secrets out of the
 * logs.
 */
public final class SupportReport {
    /** Each part has its own limits of time and size, so that one that hangs or floods costs only itself. */
    private static final String SCRIPT = """
            part() { printf '\\n==== %s\\n' "$*"; timeout -s KILL 8 "$@" 2>&1 </dev/null | tail -c 400000; }
            log() { part journalctl --no-pager --quiet --utc --output=short-iso-precise --lines=3000 "$@"; }
            part date -u
            part uptime
            part uname -a
            part cat /etc/debian_version /usr/lib/holdfast/VERSION
            part dpkg-query --show 'holdfast-*' 'qemu-system-*' libvirt-daemon mariadb-server keepalived restic
            part systemctl --no-pager --all list-units 'holdfast-*' 'libvirtd*'
            part systemctl --no-pager --failed
            part free -m
            part df -h / /var/lib /run
            part ip -brief address
            part ip route
            for unit in 'holdfast-agent*' holdfast-keeper holdfast-manager holdfast-supervisor; do log --unit="$unit"; done
            log --unit=libvirtd --unit=mariadb --unit=keepalived --unit=multipathd --unit=holdfast-backup
            log _TRANSPORT=kernel --priority=warning
            """;

    private SupportReport() {}

    /** The result's token is the text, packed by gzip. */
    public static CommandResult collect(Command command) {
        ByteString.Output packed = ByteString.newOutput();
        try {
            Process process =
                    Program.of("nice", "sh", "-c", SCRIPT).mergeErrors().start();
            try (InputStream text = process.getInputStream();
                    OutputStream gzip = new GZIPOutputStream(packed)) {
                text.transferTo(gzip);
            }
        } catch (IOException e) {
            return Results.failed(command.getOperationId(), "its logs can't be read: " + e.getMessage());
        }
        return Results.done(command.getOperationId()).toBuilder()
                .setToken(packed.toByteString())
                .build();
    }
}
