package io.holdfast.cli.setup;

import io.holdfast.protocol.host.Kvm;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * What a server has.
 *
 * @param name its host name, without a domain
 * @param addresses the best first
 * @param bridges those that virtual machines can use
 * @param bmc its own, where the server can ask it
 * @param kvm virtual machines run at full speed; else they are emulated
 */
public record Findings(
        String name,
        List<NetworkCards.Address> addresses,
        List<NetworkCards.Bridge> bridges,
        Optional<BmcOnBoard> bmc,
        WatchdogChoice watchdog,
        ClockChoice clock,
        FirewallChoice firewall,
        boolean kvm) {

    /** Looks; changes nothing, but may load the driver of the server's BMC. */
    public static Findings of(Server server) {
        Optional<BmcOnBoard> bmc = BmcOnBoard.of(server);
        return new Findings(
                server.read("/proc/sys/kernel/hostname").split("\\.", 2)[0],
                NetworkCards.addresses(server),
                NetworkCards.bridges(server),
                bmc,
                WatchdogChoice.of(server),
                ClockChoice.of(server),
                FirewallChoice.of(server),
                Kvm.usable(server.file("/")));
    }

    /** Opens these ports for the manager: they stay open when this server is a host no more. */
    public void openForManager(Server server, List<Integer> ports) throws IOException {
        Optional<Change> change = firewall.change(ports);
        if (change.isPresent()) {
            new Changes(server, Changes.MANAGER_NOTES).make(change.get());
        }
    }

    /** Turns on what was found off, and opens these ports; the name of the watchdog, if one works. */
    public String prepare(Server server, Changes changes, List<Integer> ports) throws IOException {
        for (Optional<Change> change : List.of(clock.change(), firewall.change(ports))) {
            if (change.isPresent()) {
                changes.make(change.get());
            }
        }
        return watchdog.prepare(server, changes);
    }
}
