package io.holdfast.cli.vms;

import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.cli.command.Holdfast;
import io.holdfast.cli.command.Session;
import io.holdfast.cli.output.Words;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options with which {@code vm migrate} takes VMs to another cluster. */
public final class VmClusterChange {
    @Option(
            names = "--cluster",
            paramLabel = "CLUSTER",
            description = "In place of HOST: migrate to this cluster, with disks and snapshots")
    @Nullable
    String cluster;

    @Option(
            names = "--datastore",
            paramLabel = "DATASTORE",
            description = "With --cluster: where the disks go; default: the one with the most free space")
    @Nullable
    String datastore;

    @Option(
            names = "--network",
            paramLabel = "FORMER=NEW",
            description = "With --cluster: a network that has another name there; repeatable")
    List<String> networks = new ArrayList<>();

    @Option(names = "--discard-memory", description = "With --cluster: snapshots with memory keep only their disks")
    boolean discardsMemory;

    @Option(
            names = "--guest",
            paramLabel = "auto|pause|restart",
            description = "With --cluster: a running guest pauses and keeps its memory, or restarts; default: auto")
    @Nullable
    String guest;

    /** Refuses the options that mean nothing without {@code --cluster}. */
    void requireUnused(Holdfast root) {
        if (datastore != null || !networks.isEmpty() || discardsMemory || guest != null) {
            throw root.wrong("vm.needsCluster");
        }
    }

    int run(VmSet set, String target) {
        Api.ChangeVmClusterRequest body = new Api.ChangeVmClusterRequest()
                .cluster(target)
                .datastore(datastore)
                .networks(networks)
                .guest(guest)
                .discardMemory(discardsMemory);
        // One task takes a VM and its partners, so theirs is the same answer.
        Map<String, String> answers = new HashMap<>();
        return set.run(name -> preview(set, name, target), name -> {
            String answer = answers.get(name);
            if (answer == null) {
                List<String> partners =
                        set.several() ? partnersIn(set, ask(set.session(), name, target, false)) : List.of();
                answer = set.session()
                        .api()
                        .post(
                                ApiClient.path("vms", name, "actions", "change-cluster"),
                                body.withPartners(!partners.isEmpty()).json());
                for (String partner : partners) {
                    answers.put(partner, answer);
                }
            }
            return set.confirmOrAwait(answer, "vm.changesCluster", name, target);
        });
    }

    /** The partners as the set calls them; empty unless it has them all. */
    private static List<String> partnersIn(VmSet set, Api.ClusterChangePreview found) {
        List<String> names = new ArrayList<>();
        for (Api.Reference partner : found.partners()) {
            List<String> known = Stream.of(partner.id(), partner.name(), partner.displayName())
                    .filter(set::has)
                    .toList();
            if (known.isEmpty()) {
                return List.of();
            }
            names.addAll(known);
        }
        return names;
    }

    private Api.ClusterChangePreview ask(Session session, String name, String target, boolean withPartners) {
        Map<String, String> query = new LinkedHashMap<>(Map.of("cluster", target));
        if (datastore != null) {
            query.put("datastore", datastore);
        }
        if (!networks.isEmpty()) {
            query.put("networks", String.join(",", networks));
        }
        query.computeIfAbsent("guest", _ -> guest);
        query.put("discardMemory", String.valueOf(discardsMemory));
        query.put("withPartners", String.valueOf(withPartners));
        return session.api()
                .read(
                        ApiClient.query(ApiClient.path("vms", name, "cluster-change"), query),
                        Api.ClusterChangePreview::new);
    }

    private VmSet.Verdict preview(VmSet set, String name, String target) {
        Session session = set.session();
        Api.ClusterChangePreview alone = ask(session, name, target, false);
        Api.ClusterChangePreview found = partnersIn(set, alone).isEmpty() ? alone : ask(session, name, target, true);
        Words words = session.words();
        if (!found.blockers().isEmpty()) {
            return new VmSet.Verdict(
                    Api.VmOperation.VERDICT_REFUSED,
                    found.blockers().stream().map(words::text).toList(),
                    found.json());
        }
        String note = words.of(
                found.pauses() ? "vm.changePauses" : found.restarts() ? "vm.changeRestarts" : "vm.changeOff",
                found.datastore().name());
        List<String> notes = new ArrayList<>(List.of(note));
        if (found.hasWhyRestart()) {
            notes.add(words.text(found.whyRestart()));
        }
        if (!found.partners().isEmpty()) {
            List<String> partners =
                    found.partners().stream().map(Api.Reference::name).toList();
            notes.add(words.of("vm.changeTogether", String.join(" ", partners)));
        }
        return new VmSet.Verdict(Api.VmOperation.VERDICT_ALLOWED, notes, found.json());
    }
}
