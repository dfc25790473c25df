package io.holdfast.core.text;

import java.util.List;

/** A sentence for people in English and Chinese. {@code {0}} is the place of its first argument. */
public sealed interface Text extends Bundled permits Wording, Refusal {
    /** Never changes: it is stored, and other programs know it. */
    @Override
    String name();

    /** The English sentence with its arguments. */
    default String english(List<String> arguments) {
        return Sentence.fill(english(), arguments, false);
    }

    /** The Chinese sentence with its arguments. */
    default String chinese(List<String> arguments) {
        return Sentence.fill(chinese(), arguments, true);
    }

    /** How many arguments it takes. */
    default int arity() {
        int result = 0;
        for (int index = 0; index < 10; index++) {
            if (english().contains("{" + index + "}")) {
                result = index + 1;
            }
        }
        return result;
    }
}
