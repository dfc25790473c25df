package io.holdfast.manager.appliances;

import io.holdfast.api.Api;
import io.holdfast.core.text.Bundled;
import io.holdfast.core.text.Sentence;
import io.holdfast.manager.problem.ProblemException;
import io.holdfast.manager.problem.Texts;
import java.util.List;
import java.util.stream.Stream;

/** What the reader refuses, and what it notes, in English and Chinese. */
enum ApplianceText implements Bundled {
    WHICH_FILE,
    ARCHIVE,
    UNPACK,
    CUT_OFF,
    NO_DESCRIPTOR,
    LACKS_FILE,
    LONG_TEXT,
    MANY_PARTS,
    MANY_ELEMENTS,
    DEEP_ELEMENTS,
    TOO_MANY,
    NO_XML,
    NO_VM,
    ENCRYPTED,
    UNIT,
    MANIFEST_DAMAGED,
    EDITED,
    ONE_SIZE,
    WHICH_SIZE,
    DISK_UNDESCRIBED,
    SNAPSHOT,
    PIECE,
    DISK_KIND,
    SAME_FILE,
    SAME_DATA,
    RENAMED,
    LONGER_FILE,
    OUTDATED,
    BUSY,
    SHARED,
    PROCESSOR,
    ARM64,

    NO_SIZE,
    NO_DISK,
    UEFI_ENTRIES,
    NEW_TPM,
    NO_TPM,
    NEW_MAC,
    DISCONNECTED,
    BOOT_GUESSED,
    NONPERSISTENT,
    BIOS_UUID,
    SOCKETS,
    NESTED,
    SETTINGS,
    DEVICES,
    DISC,
    UNUSED_DISK,
    PROPERTIES,
    START_ORDER,
    SUSPENDED;

    private static final int UNPROCESSABLE = 422;
    private static final int TOO_MANY_REQUESTS = 429;

    /** A stranger's file must not steer the terminal that shows its words. */
    static String printable(String text) {
        return text.replaceAll("\\p{Cc}+", " ").strip();
    }

    Api.Text note(Object... arguments) {
        List<String> words = Stream.of(arguments)
                .map(argument -> printable(String.valueOf(argument)))
                .toList();
        return new Api.Text()
                .code("appliance-" + Texts.code(this))
                .text(Texts.translations(
                        Sentence.fill(english(), words, false), Sentence.fill(chinese(), words, true)));
    }

    ProblemException refusal(Object... arguments) {
        Api.Text said = note(arguments);
        return ProblemException.said(
                this == BUSY ? TOO_MANY_REQUESTS : UNPROCESSABLE,
                said.code(),
                null,
                said.text().en(),
                said.text().zh());
    }
}
