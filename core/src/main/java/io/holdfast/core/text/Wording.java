package io.holdfast.core.text;

import java.util.List;

/** A text that can stand inside another one. No two have the same name. */
public sealed interface Wording extends Text permits Message, Phrase {
    /** This text as an argument of another one, so that both are shown in the same language. */
    default String asArgument(String... arguments) {
        return asArgument(List.of(arguments));
    }

    /** As {@link #asArgument(String...)}. */
    default String asArgument(List<String> arguments) {
        return new Sentence(this, arguments).asArgument();
    }
}
