package io.holdfast.provider.resources;

import static io.holdfast.provider.schema.Attribute.flag;
import static io.holdfast.provider.schema.Attribute.text;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.provider.schema.Block;
import io.holdfast.provider.schema.Change;
import io.holdfast.provider.schema.Refusal;
import io.holdfast.provider.schema.Values;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** The network cards of a VM. A card is known by its MAC address, which it keeps wherever that is possible. */
final class VmNics {
    private static final String CONNECTED = "connected";

    static final Block NIC = Block.many(
            "nic",
            "A network card.",
            text("network", "The name of its network.").required().at("/network"),
            text("mac", "Made up where it is left out.")
                    .matching("\\p{XDigit}{2}(:\\p{XDigit}{2}){5}", "like 52:54:00:12:34:56")
                    .kept()
                    .at("/mac"),
            flag(CONNECTED, "False: the guest sees no link. Left out, the link stays as the manager has it."));

    private VmNics() {}

    /** A card without a written address is the prior one in its network, or else a prior one that changes network. */
    static void plan(Change change) {
        List<ObjectNode> cards = Values.blocks(change.planned(), "nic");
        if (cards.stream().anyMatch(card -> Values.unknown(card.path("network")))) {
            return;
        }
        List<ObjectNode> free = new ArrayList<>(Values.blocks(change.prior(), "nic"));
        free.removeIf(prior -> cards.stream().anyMatch(card -> mac(card).equals(mac(prior))));
        for (boolean sameNetwork : List.of(true, false)) {
            for (ObjectNode card : cards) {
                if (Values.unknown(card.path("mac")) && change.leftOut("nic", card, "mac")) {
                    free.stream()
                            .filter(prior ->
                                    !sameNetwork || prior.path("network").equals(card.path("network")))
                            .findFirst()
                            .ifPresent(prior -> {
                                card.set("mac", prior.path("mac"));
                                free.remove(prior);
                            });
                }
            }
        }
    }

    /** In the order that is known, and others after them. */
    static ArrayNode state(Connection manager, Api.Vm vm, JsonNode known) {
        List<Api.Nic> left = new ArrayList<>(vm.nics());
        ArrayNode cards = JsonNodeFactory.instance.arrayNode();
        for (ObjectNode card : Values.blocks(known, "nic")) {
            left.stream().filter(nic -> nic.mac().equals(mac(card))).findFirst().ifPresent(nic -> {
                ObjectNode now = card.deepCopy().put("network", nic.network());
                boolean held = card.path(CONNECTED).asBoolean() && !nic.connected() && awaitsCustomization(manager, vm);
                cards.add(card.path(CONNECTED).isBoolean() && !held ? now.put(CONNECTED, nic.connected()) : now);
                left.remove(nic);
            });
        }
        left.forEach(nic -> cards.add(NIC.state(nic.json(), Values.object())));
        return cards;
    }

    /** The manager connects its cards afterwards. An apply must not do so before. */
    private static boolean awaitsCustomization(Connection manager, Api.Vm vm) {
        return manager.peek(ApiClient.path("vms", vm.id(), "customization")) instanceof JsonNode answer
                && List.of("waiting", "late", "failed").contains(new Api.CustomizationState(answer).state());
    }

    /** A mistyped name must not leave a change half done. */
    static void requireNetworks(Connection manager, Change change) {
        List<ObjectNode> before = Values.blocks(change.prior(), "nic");
        List<String> wanted = Values.blocks(change.planned(), "nic").stream()
                .filter(card -> !among(before, card))
                .map(card -> Values.text(card, "network"))
                .toList();
        JsonNode cluster = wanted.isEmpty()
                ? null
                : manager.peek(ApiClient.path("clusters", Values.text(change.prior(), "cluster")));
        if (cluster == null) {
            return;
        }
        List<String> networks = new Api.Cluster(cluster).networks();
        for (String network : wanted) {
            if (!networks.contains(network)) {
                throw new Refusal(
                        "Wrong network",
                        "The cluster has no network " + network + ". Write one of: " + String.join(", ", networks)
                                + ".");
            }
        }
    }

    static ObjectNode request(ObjectNode card) {
        ObjectNode request = NIC.request(card);
        return card.path(CONNECTED).isBoolean() ? request.set(CONNECTED, card.path(CONNECTED)) : request;
    }

    static void apply(Connection manager, Change change) {
        String path = VmResource.path(change.prior());
        List<ObjectNode> before = Values.blocks(change.prior(), "nic");
        List<ObjectNode> after = Values.blocks(change.planned(), "nic");
        for (ObjectNode card : after) {
            ObjectNode former = before.stream()
                    .filter(old -> mac(old).equals(mac(card)))
                    .findFirst()
                    .orElse(null);
            if (former == null) {
                Api.Vm vm = new Api.Vm(manager.send("POST", path + "/nics", request(card)));
                if (Values.unknown(card.path("mac"))) {
                    card.put("mac", vm.nics().getLast().mac());
                }
            } else if (!among(before, card)
                    || (card.path(CONNECTED).isBoolean()
                            && !card.path(CONNECTED).equals(former.path(CONNECTED)))) {
                manager.send(
                        "PATCH",
                        path + ApiClient.path("nics", mac(card)),
                        request(card).retain("network", CONNECTED));
            }
        }
        for (ObjectNode card : before) {
            if (after.stream().noneMatch(next -> mac(next).equals(mac(card)))) {
                manager.delete(path + ApiClient.path("nics", mac(card)));
            }
        }
    }

    private static boolean among(List<ObjectNode> cards, JsonNode card) {
        return cards.stream()
                .anyMatch(other ->
                        mac(other).equals(mac(card)) && other.path("network").equals(card.path("network")));
    }

    private static String mac(JsonNode card) {
        return Values.text(card, "mac").toLowerCase(Locale.ROOT);
    }
}
