package io.holdfast.provider.resources;

import com.fasterxml.jackson.databind.JsonNode;
import io.holdfast.cli.client.Given;
import io.holdfast.provider.schema.Change;
import io.holdfast.provider.schema.Refusal;
import io.holdfast.provider.schema.Values;
import org.jspecify.annotations.Nullable;

/** The attribute {@code encrypted} of VMs and volumes. */
final class Encryption {
    private static final String ENCRYPTED = "encrypted";

    private Encryption() {}

    /** Null unless it is wanted, because an older manager refuses the field. */
    static @Nullable Boolean asked(JsonNode planned) {
        return Given.flag(planned.path(ENCRYPTED).asBoolean());
    }

    /** Whoever asks for encryption wants to keep the data, so this never replaces a thing, even with consent. */
    static void plan(Change change) {
        if (change.isNew() || !change.replacing().isEmpty()) {
            return;
        }
        boolean present = change.prior().path(ENCRYPTED).asBoolean();
        if (present) {
            change.keepDrift(ENCRYPTED);
        }
        JsonNode wanted = change.planned().path(ENCRYPTED);
        if (Values.given(wanted) && wanted.asBoolean() != present) {
            throw new Refusal(
                    "Encryption can't be changed here",
                    change.name()
                            + (present
                                    ? " is encrypted, and stays so. Write encrypted = true."
                                    : " is not encrypted. Shut the VM down, run \"holdfast vm encrypt\", and plan again."));
        }
    }
}
