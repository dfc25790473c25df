package io.holdfast.provider.resources;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.holdfast.provider.schema.Values;
import java.util.List;

/** The attribute {@code devices}. Its order means nothing, but it is no set: a label stands once for each device. */
final class VmDevices {
    private static final String DEVICES = "devices";

    private VmDevices() {}

    /** Gives these values the other's list, if it has the same labels. An answer leaves an empty list out. */
    static ObjectNode orderedAs(JsonNode other, ObjectNode values) {
        List<String> written = Values.texts(other.path(DEVICES));
        List<String> own = Values.texts(values.path(DEVICES));
        boolean same =
                own.stream().sorted().toList().equals(written.stream().sorted().toList());
        return values.set(DEVICES, Values.list(same ? written : own));
    }
}
