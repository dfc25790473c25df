package io.holdfast.core;

import io.holdfast.core.text.Message;
import io.holdfast.core.text.Phrase;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The timeline's line of a removal names the thing for people. Its id follows as one more argument, for programs. */
public final class Removals {
    private static final int NAME_AT = 2;

    private Removals() {}

    /** Null: the request removes nothing that has an id. */
    public static @Nullable String idOf(Request request) {
        return switch (request) {
            case Request.RemoveHost remove -> remove.host().value();
            case Request.RemoveDatastore remove -> remove.datastore().value();
            case Request.RemoveVm remove -> remove.vm().value();
            case Request.ForgetVolume forget -> forget.volume().value();
            case Request.ForgetSnapshot forget -> forget.snapshot().value();
            case Request.ForgetLeftover forget -> forget.snapshot().value();
            default -> null;
        };
    }

    /** The arguments of its line; removed is what {@link #idOf(Request)} gives. */
    public static String[] words(String actor, String deed, String name, @Nullable String removed) {
        return removed == null ? new String[] {actor, deed, name} : new String[] {actor, deed, name, removed};
    }

    /** Null: the line tells of no removal, or an older version has written it. */
    public static @Nullable String idOf(TimelineEntry line) {
        return line.message() == Message.OPERATOR_DID && line.arguments().size() > NAME_AT + 1
                ? line.arguments().getLast()
                : null;
    }

    /** The arguments that the line's sentence shows. */
    public static List<String> shown(TimelineEntry line) {
        return idOf(line) == null ? line.arguments() : line.arguments().subList(0, NAME_AT + 1);
    }

    /** Null: the line tells of no removal of a host or a VM. */
    public static @Nullable String nameOfHostOrVm(TimelineEntry line) {
        boolean removes = line.message() == Message.OPERATOR_DID
                && List.of(Phrase.DID_REMOVE_HOST.asArgument(), Phrase.DID_REMOVE_VM.asArgument())
                        .contains(line.arguments().get(1));
        return removes ? line.arguments().get(NAME_AT) : null;
    }
}
