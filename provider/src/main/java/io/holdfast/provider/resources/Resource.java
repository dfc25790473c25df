package io.holdfast.provider.resources;

import com.fasterxml.jackson.databind.JsonNode;
import io.holdfast.provider.schema.Block;
import io.holdfast.provider.schema.Change;
import io.holdfast.provider.schema.Refusal;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One type of resource. Checks and plans never ask the manager. Any method may throw a {@link Refusal}. */
public interface Resource {
    static List<Resource> all(Connection manager) {
        Switches switches = new Switches(manager);
        return List.of(
                new VmResource(manager),
                new VolumeResource(manager),
                new SwitchResource(manager, switches),
                new NetworkResource(manager, switches),
                new RuleResource(manager),
                new BackupPolicyResource(manager),
                new PeerSiteResource(manager),
                new RecoveryPlanResource(manager));
    }

    Block schema();

    /** Refuses values that do not fit together. Some may be unknown still. */
    default void check(JsonNode written) {}

    /** Completes the plan that the schema alone has made, or refuses it. */
    void plan(Change change);

    /** Calls {@link Change#made} as soon as the thing exists. */
    void create(Change change);

    void update(Change change);

    /** A thing that has gone already is no failure. */
    void delete(Change change);

    /** Its present state; null: it has gone. What the manager does not keep is taken from what was known. */
    @Nullable
    JsonNode read(JsonNode known);

    /** Enough for {@link #read} to find what the user has named. */
    JsonNode imported(String id);
}
