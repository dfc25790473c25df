package io.holdfast.cli.pair;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.cli.client.Json;
import io.holdfast.cli.command.Session;
import io.holdfast.cli.output.NameOrder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * How three hosts manage themselves: the one that does so already, a second one, and the arbiter on a third.
 *
 * @param manager the host that manages now
 * @param peer the host that may manage, too
 * @param address of that host
 * @param arbiter the host that gets the arbiter
 * @param witness the arbiter is the address of a machine that is no host
 */
public record PairOffer(String manager, String peer, String address, String arbiter, boolean witness) {
    private static final int SERVERS = 3;

    public PairOffer(String manager, String peer, String address, String arbiter) {
        this(manager, peer, address, arbiter, false);
    }

    /** @throws IOException this server is no host, there is no second one, or the address is that of a host */
    static PairOffer withWitness(Session session, String witness) throws IOException {
        List<Api.Host> connected = connected(session.api());
        if (!session.api().read("/management/ha", Api.HaStatus::new).mode().equals("pair")
                && connected.stream().noneMatch(host -> host.address().equals(witness))) {
            for (Api.Host manager : connected) {
                for (Api.Host peer : connected) {
                    if (here(manager.address())
                            && !here(peer.address())
                            && peer.architecture().equals(manager.architecture())) {
                        return new PairOffer(manager.name(), peer.name(), peer.address(), witness, true);
                    }
                }
            }
        }
        throw new IOException(session.words().of("ha.noWitnessOffer"));
    }

    /**
     * Empty: there are too few hosts, none has the architecture of the one that manages, or a machine without an agent
     * manages.
     *
     * @param connected hosts as the API shows them, in the order in which they are taken
     * @param manages whether this is an address of the node that manages
     */
    static Optional<PairOffer> of(List<Api.Host> connected, Predicate<String> manages) {
        Optional<Api.Host> manager =
                connected.stream().filter(host -> manages.test(host.address())).findFirst();
        List<Api.Host> others =
                connected.stream().filter(host -> !manages.test(host.address())).toList();
        if (manager.isEmpty() || connected.size() < SERVERS) {
            return Optional.empty();
        }
        for (int index = 0; index < others.size(); index++) {
            Api.Host peer = others.get(index);
            if (peer.architecture().equals(manager.get().architecture())) {
                String arbiter = others.get(index == 0 ? 1 : 0).name();
                return Optional.of(new PairOffer(manager.get().name(), peer.name(), peer.address(), arbiter));
            }
        }
        return Optional.empty();
    }

    /** The one that the manager of this machine makes now. @throws IOException it makes none, and why */
    static PairOffer asked(Session session) throws IOException {
        return now(session.api(), connected(session.api()))
                .orElseThrow(() -> new IOException(session.words().of("ha.noOffer")));
    }

    /** The hosts whose agents are connected, by name. */
    public static List<Api.Host> connected(ApiClient api) {
        return NameOrder.byName(api.read("/hosts", Api.ListHostsAnswer::new).items(), Api.Host::name).stream()
                .filter(host -> host.agent().state().equals("connected"))
                .toList();
    }

    /** On the node that manages. Empty also when it is one of a pair already. */
    public static Optional<PairOffer> now(ApiClient api, List<Api.Host> connected) {
        return api.read("/management/ha", Api.HaStatus::new).mode().equals("pair")
                ? Optional.empty()
                : of(connected, PairOffer::here);
    }

    /** Whether this machine has the address; an address with a port, or a name, is none. */
    private static boolean here(String address) {
        try {
            return NetworkInterface.getByInetAddress(InetAddress.ofLiteral(address)) != null;
        } catch (IOException | IllegalArgumentException unknown) {
            return false;
        }
    }

    /** From its {@link #document}. */
    public static PairOffer read(JsonNode offer) {
        return new PairOffer(
                Json.string(offer, "manager"),
                Json.string(offer, "peer"),
                Json.string(offer, "address"),
                Json.string(offer, "arbiter"));
    }

    public ObjectNode document() {
        return Json.object()
                .put("manager", manager)
                .put("peer", peer)
                .put("address", address)
                .put("arbiter", arbiter);
    }
}
