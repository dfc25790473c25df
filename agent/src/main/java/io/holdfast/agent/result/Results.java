package io.holdfast.agent.result;

import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.CommandResult;
import io.holdfast.protocol.agent.Outcome;

/** Makes the results of commands for the manager. A message says what was asked, what is wrong, and what to do. */
public final class Results {
    private Results() {}

    public static CommandResult done(String operationId) {
        return CommandResult.newBuilder()
                .setOperationId(operationId)
                .setOutcome(Outcome.DONE)
                .build();
    }

    public static CommandResult refused(String operationId, String reasonCode, String message) {
        return CommandResult.newBuilder()
                .setOperationId(operationId)
                .setOutcome(Outcome.REFUSED)
                .setReasonCode(reasonCode)
                .setMessage(message)
                .build();
    }

    public static CommandResult failed(String operationId, String message) {
        return CommandResult.newBuilder()
                .setOperationId(operationId)
                .setOutcome(Outcome.FAILED)
                .setReasonCode("failed")
                .setMessage(message)
                .build();
    }

    /** The answer to any command of a live migration on a host that takes no part in them. */
    public static CommandResult migrationIsOff(Command command) {
        return refused(
                command.getOperationId(),
                "migration-off",
                "live migration is off on this host; set migration.address in agent.properties");
    }

    public static CommandResult unknownCommand(Command command) {
        return refused(command.getOperationId(), "unknown-command", "this agent doesn't know the command; upgrade it");
    }
}
