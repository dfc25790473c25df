package io.holdfast.provider.resources;

import static io.holdfast.provider.schema.Attribute.number;
import static io.holdfast.provider.schema.Attribute.text;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.provider.schema.Block;
import io.holdfast.provider.schema.Change;
import io.holdfast.provider.schema.Values;
import org.jspecify.annotations.Nullable;

/** {@code holdfast_peer_site}. */
record PeerSiteResource(Connection manager) implements Resource {
    private static final String PAIRING_CODE = "pairing_code";
    private static final Block SCHEMA = Block.of(
            "holdfast_peer_site",
            "Another installation of Holdfast, to which VMs are replicated. Each of the two sites needs one.",
            text("id", "Its name.").computed(),
            Names.name(),
            text("address", "Of its console.")
                    .required()
                    .matching("https?://[^/]+:[0-9]+", "like https://10.2.0.10:7480")
                    .at("/address"),
            text("code", "At the second site: the pairing_code of the first.").secret(),
            text(PAIRING_CODE, "At the first site: the code for the second. It is valid for a day.")
                    .computed()
                    .secret(),
            text("cluster", "The name of the cluster that takes the replicas here. Default: the only one.")
                    .kept()
                    .at("/cluster"),
            text("subnet", "In which the hosts here receive; empty: the management network.")
                    .orElse("")
                    .at("/subnet"),
            number("bytes_per_second", "For all that this site sends there; 0: no limit.")
                    .orElse(0)
                    .at("/bytesPerSecond"));

    @Override
    public Block schema() {
        return SCHEMA;
    }

    @Override
    public void plan(Change change) {
        change.replaceOn("name");
    }

    @Override
    public void create(Change change) {
        if (read(change.planned()) != null) {
            throw Names.taken("peer site", change.name());
        }
        change.planned().put(PAIRING_CODE, put(change).code());
        change.made(change.name());
    }

    @Override
    public void update(Change change) {
        String code = put(change).code();
        if (!code.isEmpty() && !code.equals(Values.text(change.prior(), PAIRING_CODE))) {
            change.warn(
                    "Not paired",
                    change.name() + " is not paired yet, and has no valid " + PAIRING_CODE
                            + ". Apply with -replace for a new one.");
        }
    }

    private Api.PeerSite put(Change change) {
        ObjectNode request = SCHEMA.changes(change.planned(), change.prior());
        String code = Values.text(change.planned(), "code");
        if (!code.isEmpty() && change.differs("code")) {
            request.put("code", code);
        }
        return new Api.PeerSite(manager.send("PUT", path(change), request));
    }

    @Override
    public @Nullable JsonNode read(JsonNode known) {
        return new Api.ListPeerSitesAnswer(manager.get("/peer-sites"))
                .items().stream()
                        .filter(site -> site.name().equals(Values.text(known, "name")))
                        .findFirst()
                        .map(site -> SCHEMA.state(site.json(), known))
                        .orElse(null);
    }

    @Override
    public void delete(Change change) {
        manager.delete(path(change));
    }

    @Override
    public JsonNode imported(String id) {
        return Values.object().put("id", id).put("name", id);
    }

    private static String path(Change change) {
        return ApiClient.path("peer-sites", change.name());
    }
}
