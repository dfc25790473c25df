package io.holdfast.core.text;

/**
 * A constant of an enum that has a text in English and in Chinese. The texts stand under its name in two resource
 * bundles beside the enum, such as {@code Phrase_en.properties} and {@code Phrase_zh.properties}.
 */
public interface Bundled {
    String name();

    Class<?> getDeclaringClass();

    /** The English template. {@code {0}} is the place of its first argument. */
    default String english() {
        return Bundles.of(getDeclaringClass()).english().getString(name());
    }

    /** The Chinese template. */
    default String chinese() {
        return Bundles.of(getDeclaringClass()).chinese().getString(name());
    }
}
