package io.holdfast.agent.transfer;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.UnsafeByteOperations;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.holdfast.protocol.agent.AgentLinkGrpc;
import io.holdfast.protocol.agent.Carried;
import java.io.IOException;
import java.io.InputStream;

/**
 * Parses the messages of one call into two arrays in turn. New arrays would make the agent collect its small young
 * generation 600 times for each GiB. The data of a message are valid until the next but one is asked for.
 */
final class ReusedPieces implements MethodDescriptor.Marshaller<Carried> {
    private byte[] free = new byte[0];
    private byte[] lent = new byte[0];

    @Override
    public InputStream stream(Carried message) {
        return AgentLinkGrpc.getCarryMethod().streamResponse(message);
    }

    /** The stream knows its length, because the link compresses nothing. */
    @Override
    public Carried parse(InputStream message) {
        try {
            int length = message.available();
            byte[] bytes = length <= free.length ? free : new byte[length];
            if (message.readNBytes(bytes, 0, length) < length || message.read() >= 0) {
                throw new IOException("a message has not the length that it says");
            }
            CodedInputStream fields =
                    UnsafeByteOperations.unsafeWrap(bytes, 0, length).newCodedInput();
            fields.enableAliasing(true);
            Carried parsed = Carried.parseFrom(fields);
            if (!parsed.getData().isEmpty()) {
                free = lent;
                lent = bytes;
            }
            return parsed;
        } catch (IOException garbled) {
            throw Status.INTERNAL.withCause(garbled).asRuntimeException();
        }
    }
}
