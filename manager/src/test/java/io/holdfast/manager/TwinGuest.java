package io.holdfast.manager;

import com.google.protobuf.ByteString;
import io.holdfast.protocol.agent.CommandResult;
import io.holdfast.protocol.agent.Outcome;
import io.holdfast.protocol.agent.RescueAnswer;
import io.holdfast.protocol.agent.RescueGuest;
import java.util.HashMap;
import java.util.Map;

/** The guest agent of all played guests. Each program prints its own command line. */
final class TwinGuest {
    private final Map<String, ByteString> files = new HashMap<>();
    private final Map<Long, String> processes = new HashMap<>();
    private long lastProcess;

    synchronized void carryOut(RescueGuest asked, CommandResult.Builder result) {
        RescueAnswer.Builder answer = result.getRescueBuilder();
        switch (asked.getStepCase()) {
            case START -> {
                processes.put(++lastProcess, String.join(" ", asked.getStart().getCommandList()));
                answer.setProcess(lastProcess);
            }
            case PROCESS -> {
                if (processes.remove(asked.getProcess()) instanceof String line) {
                    answer.setExited(true).setData(ByteString.copyFromUtf8(line));
                } else {
                    result.setOutcome(Outcome.FAILED).setMessage("Invalid parameter 'pid'");
                }
            }
            case READ -> {
                if (files.get(asked.getRead().getPath()) instanceof ByteString file) {
                    int offset = (int) asked.getRead().getOffset();
                    answer.setData(file.substring(offset, Math.min(file.size(), offset + (512 << 10))));
                } else {
                    result.setOutcome(Outcome.FAILED).setMessage("No such file or directory");
                }
            }
            case WRITE ->
                files.merge(
                        asked.getWrite().getPath(),
                        asked.getWrite().getData(),
                        (before, part) -> asked.getWrite().getOffset() == 0 ? part : before.concat(part));
            default -> {}
        }
    }
}
