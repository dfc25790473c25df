package io.holdfast.replay;

import java.lang.reflect.RecordComponent;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Hides what people may have written a secret into. Equal texts get equal stand-ins, so the core decides the same with
 * them. An object serves one file.
 */
final class Secrets {
    private static final Set<String> HIDDEN = Set.of(
            "Chap.sealedPassword",
            "Ceph.sealedKey",
            "Boot.commandLine",
            "Vm.notes",
            "Vm.contact",
            "Probe.command",
            "Probe.path",
            "Snapshot.description",
            "AddSnapshot.description",
            "DescribeSnapshot.description");
    /** An address may have a password before its server, or a signature behind it. Errors quote addresses too. */
    private static final Pattern ADDRESS = Pattern.compile("(://)(?:[^/\\s¦⟩]*@)?([^/?\\s¦⟩]*)[^\\s¦⟩]*");

    private final Map<String, String> standIns = new HashMap<>();

    static boolean hides(RecordComponent field) {
        return HIDDEN.contains(field.getDeclaringRecord().getSimpleName() + "." + field.getName());
    }

    /** It begins with a slash, because a probe's path must. */
    String standIn(String secret) {
        return secret.isEmpty() ? "" : standIns.computeIfAbsent(secret, _ -> "/hidden-" + standIns.size());
    }

    static String plain(String text) {
        return text.contains("://") ? ADDRESS.matcher(text).replaceAll("$1$2/hidden") : text;
    }
}
