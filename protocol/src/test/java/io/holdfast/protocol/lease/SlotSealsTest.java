package io.holdfast.protocol.lease;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.holdfast.protocol.agent.LeaseObservation;
import io.holdfast.protocol.agent.SlotKey;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

class SlotSealsTest {
    /** The manager skips the check of a slot that is alike a checked one. So a field that a seal covers must count. */
    @Test
    void noForgeryIsAlikeItsOriginal() {
        SlotKey key = SlotKey.newBuilder()
                .setNumber(1)
                .setSecret(ByteString.copyFromUtf8("secret"))
                .build();
        LeaseObservation.Builder slot = LeaseObservation.newBuilder();
        LeaseObservation sealed = slot.setSeal(SlotSeals.of(key, slot)).build();
        Predicate<LeaseObservation> checker = SlotSeals.checker(key);
        for (FieldDescriptor field : LeaseObservation.getDescriptor().getFields()) {
            LeaseObservation.Builder changed = sealed.toBuilder();
            Object other = switch (field.getJavaType()) {
                case STRING -> "other";
                case BOOLEAN -> true;
                case ENUM -> field.getEnumType().getValues().getLast();
                case MESSAGE -> changed.newBuilderForField(field).build();
                case INT -> 7;
                default -> 7L;
            };
            LeaseObservation seen = changed.setField(field, field.isRepeated() ? List.of(other) : other)
                    .build();
            assertThat(SlotSeals.alike(sealed, seen) && !checker.test(seen))
                    .as(field.getName())
                    .isFalse();
            assertThat(checker.test(sealed)).isTrue();
        }
        assertThat(SlotSeals.alike(sealed, slot.setUnchangedMillis(9).build())).isTrue();
    }
}
