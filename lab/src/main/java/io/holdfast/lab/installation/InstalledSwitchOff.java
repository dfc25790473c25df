package io.holdfast.lab.installation;

import io.holdfast.lab.system.Waiting;
import java.nio.file.Path;
import java.util.List;

/** What a person does between the two commands of the page on switching everything off. */
final class InstalledSwitchOff {
    static final Path PAGE = Path.of("docs/guides/switch-off.md");

    private static final long LIMIT_MILLIS = 300_000;

    private InstalledSwitchOff() {}

    /** Every server loses its power. The third one gets it back only by its BMC. */
    static String offAndOn(List<DebianServer> servers) {
        for (DebianServer server : servers) {
            server.type("sync; ! grep -lsa 'name=opt/io.holdfast/placemen[t]' /proc/[0-9]*/cmdline | grep .");
        }
        servers.reversed().forEach(DebianServer::powerCut);
        List<DebianServer> managing = servers.subList(0, 2);
        managing.forEach(DebianServer::powerOn);
        managing.forEach(DebianServer::awaitBoot);
        Waiting.until(
                () -> !servers.getFirst().answer("holdfast host list").isEmpty(),
                2000,
                LIMIT_MILLIS,
                () -> "nobody manages after the start:\n" + servers.getFirst().answer("holdfast ha status"));
        return "server3 is still off";
    }
}
