package io.holdfast.manager.protection.backups;

import io.holdfast.manager.frame.problem.Catalogue;
import io.holdfast.manager.frame.problem.Texts;
import io.holdfast.manager.frame.problem.Words;
import io.javalin.http.Context;
import java.util.Locale;

/** Why work with a repository has failed, and what else it has to say, in English and Chinese. */
enum BackupText implements Catalogue {
    NO_LONGER_LEADS,
    CANCELLED,
    NO_HOST,
    HOST_SAYS,
    HOST_SILENT,
    ABSENT,
    UNREACHABLE,
    LOGIN_REFUSED,
    WRONG_PASSWORD,
    NO_ANSWER,
    LIST_LONG,
    LIST_MANY,
    BACKUPS_MANY,
    RUN_ENDED,

    EXPORT_NOT_RUNNING,
    EXPORT_OPEN,
    EXPORT_ENCRYPTED,
    EXPORT_UNKNOWN,
    EXPORT_FAILED,
    VM_UNFINISHED,
    NO_HOST_FOR_VM,
    SNAPSHOT_WORK,
    LEADER_CHANGED,
    VM_CHANGED,
    UNFROZEN,
    WINDOW_CLOSED,
    FORGED_PARENT,
    FILE_CHANGED,

    PINNED,
    RESTORE_BEGAN,

    NOT_REPAIRED,
    BECAUSE,
    FOUND_EARLIER,
    REPAIR_APPEND_ONLY,
    REPAIR_UNASKED,
    REPAIR_WAITS,
    REPAIR_VAIN,
    REPAIRED,
    SPOILT,
    BOTH,

    UNKNOWN_KERNEL,
    NO_RESERVE,
    NO_ROOM,
    NO_GUEST_AGENT,

    FOLDER,
    NEW_MAC,
    RESTORED_UNLINKED,
    LIKEWISE,

    RUN_INTERRUPTED,
    ORIGINAL_HERE,
    LEFT_OVER,
    RESTORED_BEFORE,
    NOT_ISOLATED,
    NO_NETWORK,
    ADDRESS_TAKEN,
    AMBIGUOUS,
    NO_BACKUP,
    TOO_OLD,
    GUEST_SILENT,
    NOT_STARTED,
    VM_GONE,

    AWAITS_GUEST,
    GROUP,
    REPAIRING;

    @Override
    public String code() {
        return "backup-" + Texts.code(this);
    }

    BackupFailure failure(Object... arguments) {
        return new BackupFailure(of(arguments));
    }

    /** A stored reason in the language that the request asks for. */
    static String shown(Context context, String reason) {
        return Words.ofArgument(reason).in(language(context));
    }

    static Locale language(Context context) {
        return Texts.language(context.header("Accept-Language"));
    }
}
