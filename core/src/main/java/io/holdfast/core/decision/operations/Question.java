package io.holdfast.core.decision.operations;

import io.holdfast.core.Rejected;
import io.holdfast.core.StepDraft;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.text.Refusal;
import java.util.stream.Stream;

/**
 * A VM that is being judged.
 *
 * @param vm as stored, or as the request would have it
 * @param object the host or volume that the request names, for a refusal's text; empty: none
 */
public record Question(StepDraft turn, Vm vm, String object) {
    String volume() {
        return object.isEmpty() && !vm.disks().isEmpty() ? vm.disks().getFirst().volume() : object;
    }

    Rejected notNow(String field, Refusal text, String... afterName) {
        return refusal(Rejected.Code.NOT_NOW, field, text, afterName);
    }

    Rejected conflict(String field, Refusal text, String... afterName) {
        return refusal(Rejected.Code.CONFLICT, field, text, afterName);
    }

    private Rejected refusal(Rejected.Code code, String field, Refusal text, String... afterName) {
        return new Rejected(
                code,
                field,
                text,
                Stream.concat(Stream.of(vm.name()), Stream.of(afterName)).toList());
    }
}
