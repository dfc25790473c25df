package io.holdfast.cli.install;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.cli.client.ApiException;
import io.holdfast.cli.client.Json;
import io.holdfast.cli.client.Problem;
import io.holdfast.cli.output.Sentence;
import io.holdfast.cli.pair.PairOffer;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** On the node that manages: over its REST interface. */
public final class ManagerAdmission implements Admission {
    /** In a host that joins: it takes the place of the machine that had its name. */
    static final String REPLACES = "replaces";

    private final ApiClient api;
    /** Hosts whose machine was lost: they are in the inventory whatever becomes of the new one. */
    private final Set<String> replaced = ConcurrentHashMap.newKeySet();

    public ManagerAdmission(ApiClient api) {
        this.api = api;
    }

    @Override
    public JsonNode admit(JsonNode host) {
        String name = Json.string(host, "name");
        ObjectNode wanted = host.deepCopy();
        boolean replaces = wanted.path(REPLACES).asBoolean();
        wanted.remove(REPLACES);
        boolean known = false;
        for (Api.Host other : api.read("/hosts", Api.ListHostsAnswer::new).items()) {
            if (other.name().equals(name)) {
                known = true;
            } else {
                requireOwnBmc(new Api.NewHost(wanted), other);
            }
        }
        if (known) {
            return replace(wanted, replaces);
        }
        api.post("/hosts", wanted);
        try {
            return Json.parse(api.post(ApiClient.path("hosts", name) + "/enrolment", null));
        } catch (ApiException refused) {
            withdraw(name);
            throw refused;
        }
    }

    /**
     * The host keeps its place in rules and datastores. What is left of its former machine is refused from then on, for
     * the manager knows machines by more than their certificate.
     */
    private JsonNode replace(ObjectNode host, boolean wanted) {
        String name = Json.string(host, "name");
        String path = ApiClient.path("hosts", name);
        if (!wanted) {
            throw refused(Sentence.of("join.nameTaken", name), "name", Sentence.of("join.nameTakenRemedy"));
        }
        host.remove(List.of("name", "cluster"));
        api.post(path + "/actions/replace", host);
        replaced.add(name);
        return Json.parse(api.post(path + "/enrolment", null));
    }

    /** Two hosts with one BMC: when the one fails, the power of the other one would be cut. */
    private static void requireOwnBmc(Api.NewHost host, Api.Host other) {
        String address = host.bmc().address();
        if (!address.isEmpty() && other.bmc().address().equals(address)) {
            throw refused(
                    Sentence.of("join.bmcTaken", address, other.name()),
                    "bmc.address",
                    Sentence.of("join.bmcTakenRemedy"));
        }
    }

    private static ApiException refused(Sentence title, String field, Sentence remedy) {
        return ApiException.refused(words ->
                new Problem(409, title.in(words), words.of("join.unchanged"), field, remedy.in(words), "join-refused"));
    }

    @Override
    public void withdraw(String name) {
        if (replaced.contains(name)) {
            return;
        }
        String path = ApiClient.path("hosts", name);
        try {
            api.delete(path);
        } catch (ApiException refused) {
            if (!refused.problem().code().equals("root-alone")) {
                throw refused;
            }
            // It was added a moment ago, and would stand in the way of the next try.
            api.delete(ApiClient.withEmergency(path, "the set-up of this new host has failed"));
        }
    }

    @Override
    public JsonNode state(String name) {
        List<Api.Host> connected = PairOffer.connected(api);
        ObjectNode state = Json.object()
                .put(
                        "connected",
                        connected.stream().anyMatch(host -> host.name().equals(name)));
        connected.stream()
                .filter(host -> host.name().equals(name))
                .forEach(host -> state.set("power", host.power().json()));
        PairOffer.now(api, connected).ifPresent(offer -> state.set("offer", offer.document()));
        return state;
    }
}
