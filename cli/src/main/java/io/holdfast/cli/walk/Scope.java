package io.holdfast.cli.walk;

import io.holdfast.api.Api;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The part of a cluster that a walk uses.
 *
 * @param datastores those on which Holdfast makes volumes
 * @param network empty: the test VMs get no adapter
 * @param repository empty: no backup is made
 * @param otherCluster empty: no VM leaves the cluster
 * @param spare the ids of the datastores that may be evacuated, because they hold nothing else
 */
public record Scope(
        String cluster,
        List<Api.Reference> hosts,
        List<Api.Datastore> datastores,
        String network,
        String repository,
        boolean encrypts,
        String otherCluster,
        Set<String> spare) {
    public Scope(
            String cluster,
            List<Api.Reference> hosts,
            List<Api.Datastore> datastores,
            String network,
            String repository,
            boolean encrypts) {
        this(cluster, hosts, datastores, network, repository, encrypts, "", Set.of());
    }

    public Scope withOtherCluster(String other) {
        return new Scope(cluster, hosts, datastores, network, repository, encrypts, other, spare);
    }

    public Scope withSpare(Set<String> ids) {
        return new Scope(cluster, hosts, datastores, network, repository, encrypts, otherCluster, ids);
    }

    /** Those on which the VM of this operation may lie. */
    List<Api.Datastore> datastoresFor(Operation operation) {
        return datastores.stream()
                .filter(each -> operation != Operation.EVACUATION || spare.contains(each.id()))
                .toList();
    }

    /** Why an operation can't be tried here. */
    public Optional<Bilingual> lacks(Operation operation) {
        String key = switch (operation) {
            case LIVE_MIGRATION, COLD_MIGRATION -> hosts.size() < 2 ? "needsHosts" : "";
            case CLUSTER_MIGRATION -> otherCluster.isEmpty() ? "needsCluster" : "";
            case STORAGE_MIGRATION -> datastores.size() < 2 ? "needsDatastores" : "";
            case EVACUATION ->
                datastores.size() < 2
                        ? "needsDatastores"
                        : datastoresFor(operation).isEmpty() ? "needsSpare" : "";
            case ADD_ADAPTER, REMOVE_ADAPTER -> network.isEmpty() ? "needsNetwork" : "";
            case BACKUP -> repository.isEmpty() ? "needsRepository" : "";
            case ENCRYPT, ADD_ENCRYPTED_DISK -> encrypts ? "" : "needsKeys";
            default -> "";
        };
        return key.isEmpty() ? Optional.empty() : Optional.of(Bilingual.of(key));
    }

    /** Cases take the hosts in turn. */
    public Api.Reference host(int number) {
        return hosts.get(number % hosts.size());
    }

    public Api.Datastore datastore(Case played, int number) {
        List<Api.Datastore> fitting = datastoresFor(played.operation()).stream()
                .filter(each -> Storage.of(each).equals(Optional.of(played.storage())))
                .toList();
        return fitting.get(number / hosts.size() % fitting.size());
    }

    Api.Reference hostAfter(String id) {
        return hosts.get((hosts.stream().map(Api.Reference::id).toList().indexOf(id) + 1) % hosts.size());
    }

    Api.Datastore datastoreAfter(Api.Datastore datastore) {
        return datastores.get((datastores.indexOf(datastore) + 1) % datastores.size());
    }
}
