package io.holdfast.provider.plugin;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.ByteString;
import io.holdfast.provider.schema.Values;
import io.holdfast.provider.wire.Wire;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import org.msgpack.core.MessageBufferPacker;
import org.msgpack.core.MessagePack;
import org.msgpack.core.MessagePacker;
import org.msgpack.core.MessageUnpacker;
import org.msgpack.value.Value;

/** Values on the wire: MessagePack, in which any extension stands for an unknown value. */
final class Packing {
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    private Packing() {}

    /** Missing for a null: the thing does not exist. */
    static JsonNode unpack(Wire.Packed packed) {
        try (MessageUnpacker in =
                MessagePack.newDefaultUnpacker(packed.getMessagePack().toByteArray())) {
            JsonNode value = in.hasNext() ? node(in.unpackValue()) : NODES.nullNode();
            return value.isNull() ? NODES.missingNode() : value;
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    private static JsonNode node(Value value) {
        return switch (value.getValueType()) {
            case NIL -> NODES.nullNode();
            case BOOLEAN -> NODES.booleanNode(value.asBooleanValue().getBoolean());
            case INTEGER ->
                value.asIntegerValue().isInLongRange()
                        ? NODES.numberNode(value.asIntegerValue().toLong())
                        : NODES.numberNode(value.asIntegerValue().toBigInteger());
            case FLOAT -> NODES.numberNode(value.asFloatValue().toDouble());
            case STRING, BINARY -> NODES.textNode(value.asRawValue().asString());
            case ARRAY -> {
                ArrayNode list = NODES.arrayNode();
                value.asArrayValue().forEach(each -> list.add(node(each)));
                yield list;
            }
            case MAP -> {
                ObjectNode object = NODES.objectNode();
                value.asMapValue()
                        .entrySet()
                        .forEach(each -> object.set(each.getKey().asRawValue().asString(), node(each.getValue())));
                yield object;
            }
            case EXTENSION -> Values.UNKNOWN;
        };
    }

    static Wire.Packed pack(JsonNode value) {
        try (MessageBufferPacker out = MessagePack.newDefaultBufferPacker()) {
            write(value, out);
            return Wire.Packed.newBuilder()
                    .setMessagePack(ByteString.copyFrom(out.toByteArray()))
                    .build();
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }

    private static void write(JsonNode value, MessagePacker out) throws IOException {
        switch (value.getNodeType()) {
            case NULL, MISSING -> out.packNil();
            case BOOLEAN -> out.packBoolean(value.asBoolean());
            case NUMBER -> out.packLong(value.asLong());
            case STRING, BINARY -> out.packString(value.asText());
            case POJO -> out.packExtensionTypeHeader((byte) 0, 1).writePayload(new byte[1]);
            case ARRAY -> {
                out.packArrayHeader(value.size());
                for (JsonNode each : value) {
                    write(each, out);
                }
            }
            case OBJECT -> {
                out.packMapHeader(value.size());
                for (Map.Entry<String, JsonNode> each : value.properties()) {
                    write(each.getValue(), out.packString(each.getKey()));
                }
            }
        }
    }
}
