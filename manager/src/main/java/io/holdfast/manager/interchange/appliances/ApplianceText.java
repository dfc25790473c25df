package io.holdfast.manager.interchange.appliances;

import io.holdfast.api.Api;
import io.holdfast.core.text.Bundled;
import io.holdfast.core.text.Sentence;
import io.holdfast.manager.frame.problem.ProblemException;
import io.holdfast.manager.frame.problem.Texts;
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
    ENCODING,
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
    QCOW2_KIND,
    LARGE_SECTORS,
    LACKS_PARENT,
    OTHER_PARENT,
    OWN_PARENT,
    RAW_PARENT,
    NOT_CLOSED,
    OUTDATED_BASE,
    BAD_LINE,
    BAD_VALUE,
    CONTAINER,
    LACKS_VOLUME,
    LACKS_COPY,
    WHICH_COPY,
    SMALLER_COPY,
    ONLY_METADATA,
    WHICH_EXPORT,
    WHICH_CHECKPOINT,
    PARAVIRTUAL,
    NO_BOOT_RECORD,
    ARM64,

    NO_SIZE,
    NO_DISK,
    UEFI_ENTRIES,
    NEW_TPM,
    SAME_TPM,
    NO_TPM,
    NEW_MAC,
    DISCONNECTED,
    BOOT_GUESSED,
    NONPERSISTENT,
    BIOS_UUID,
    TAKEN_UUID,
    SOCKETS,
    NESTED,
    SETTINGS,
    DEVICES,
    DISC,
    UNUSED_DISK,
    PROPERTIES,
    START_ORDER,
    OTHER_FILES,
    UEFI_GUESSED,
    CHIPSET,
    NO_SECURE_BOOT,
    NEW_SLOTS,
    NEW_BRIDGE,
    NEW_SERIALS,
    LSI,
    OTHER_BUS,
    OTHER_MODEL,
    XEN_DEVICES,
    HYPER_V,
    CHECKPOINTS,
    SNAPSHOTS,
    PENDING,
    NOT_IN_BACKUP,
    CLOUD_INIT,
    FIREWALL,
    OWN_KERNEL,
    WAS_ENCRYPTED,
    OWN_SEED,
    X86_ASSUMED,
    X86_ASSUMED_ON_ARM,
    LONG_DESCRIPTION,
    OTHER_TAGS,
    NOT_HERE,
    INACTIVE_DISK,
    MAYBE_SECURE_BOOT,
    CLOCK_OFFSET,
    LOCAL_CLOCK,
    SUSPENDED;

    private static final int MAX_NAMED = 10;
    private static final int UNPROCESSABLE = 422;
    private static final int TOO_MANY_REQUESTS = 429;

    /** A stranger's file must not steer the terminal that shows its words. */
    static String printable(String text) {
        return text.replaceAll("\\p{Cc}+", " ").strip();
    }

    /** The first few of many names. */
    static String some(List<String> names) {
        return String.join(", ", names.subList(0, Math.min(MAX_NAMED, names.size())))
                + (names.size() > MAX_NAMED ? ", …" : "");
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
