package io.holdfast.manager.folders;

import io.holdfast.core.inventory.DatastoreId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The networks and datastores that the VMs of a folder and its subfolders may use; null: all.
 *
 * @param networks by name
 * @param datastores by id
 */
public record Allowed(
        @Nullable List<String> networks, @Nullable List<String> datastores) {
    public static final Allowed ALL = new Allowed(null, null);

    public boolean has(String network) {
        return networks == null || networks.contains(network);
    }

    public boolean has(DatastoreId datastore) {
        return datastores == null || datastores.contains(datastore.value());
    }
}
