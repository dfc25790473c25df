package io.holdfast.cli.output;

import io.holdfast.protocol.text.SavedText;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/**
 * A text whose language is chosen where it is shown. It may be an argument of another one, and of {@link Words#of}.
 *
 * @param key in the files of words
 */
public record Sentence(String key, List<Object> arguments) {

    /** An exception that can tell its reason in either language. Its message is the English one. */
    public interface Carrier {
        Sentence sentence();
    }

    public static Sentence of(String key, Object... arguments) {
        return new Sentence(key, Arrays.asList(arguments));
    }

    /** What the failure says. That of a library or of another program stays as it is. */
    public static Sentence reason(Throwable failure) {
        if (failure instanceof Carrier own) {
            return own.sentence();
        }
        if (failure instanceof UncheckedIOException && failure.getCause() instanceof Carrier own) {
            return own.sentence();
        }
        if (failure instanceof SavedText.Unreadable text) {
            return switch (text.kind()) {
                case TOO_LARGE -> of("text.tooLarge", text.file());
                case OTHER_ENCODING -> of("text.otherEncoding", text.file());
                case DER_CERTIFICATE -> of("text.derCertificate", text.file());
                case DER_KEY -> of("text.derKey", text.file());
                case PKCS12 -> of("text.pkcs12", text.file());
            };
        }
        return of("asWorded", Objects.requireNonNullElseGet(failure.getMessage(), failure::toString));
    }

    public String in(Words words) {
        return words.of(key, arguments.toArray());
    }

    String english() {
        return in(new Words("en"));
    }
}
