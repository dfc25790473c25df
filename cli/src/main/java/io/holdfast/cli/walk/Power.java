package io.holdfast.cli.walk;

import java.util.Optional;
import java.util.Set;

/** The state in which an operation finds its VM. */
public enum Power implements Factor {
    RUNNING("revert template ova-export copy-disk download-disk delete"),
    OFF("restart reset suspend live-migration cold-migration memory-snapshot disk-export"),
    SUSPENDED("restart reset suspend live-migration cold-migration memory-snapshot disk-export revert template"
            + " add-disk add-encrypted-disk add-shared-disk remove-disk resize-disk add-adapter"
            + " remove-adapter encrypt");

    private final Set<Operation> refused;

    Power(String refused) {
        this.refused = Operation.named(refused);
    }

    @Override
    public String code() {
        return Factor.code(this);
    }

    @Override
    public Set<Operation> refused() {
        return refused;
    }

    @Override
    public boolean allows(Operation operation) {
        return switch (operation) {
            case START -> this != RUNNING;
            case STOP -> this == RUNNING;
            // It would wait for a person, or be refused, wherever the target can't hold saved memory.
            case EVACUATION, CLUSTER_MIGRATION -> this != SUSPENDED;
            case ENCRYPT, ADD_SHARED_DISK -> this == OFF;
            default -> !refused.contains(operation);
        };
    }

    @Override
    public Optional<Operation> madeBy() {
        return this == SUSPENDED ? Optional.of(Operation.SUSPEND) : Optional.empty();
    }
}
