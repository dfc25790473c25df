package io.holdfast.cli.upgrade;

import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiException;
import io.holdfast.cli.client.ExitCode;
import io.holdfast.cli.command.Session;
import java.util.List;

/** The clusters of 0.4.0, whose networks stay as they are, while later ones get anti-spoofing. */
record UnfilteredNetworks(Session session) {
    List<String> lines() {
        try {
            return session.api().read("/clusters", Api.ListClustersAnswer::new).items().stream()
                    .filter(cluster -> !cluster.json().has("antiSpoofing")
                            && !cluster.networks().isEmpty())
                    .map(cluster -> session.words()
                            .of("upgrade.antiSpoofing", cluster.name(), String.join(", ", cluster.networks())))
                    .toList();
        } catch (ApiException refused) {
            if (refused.exitCode() != ExitCode.NOT_FOUND) {
                throw refused;
            }
            return List.of();
        }
    }
}
