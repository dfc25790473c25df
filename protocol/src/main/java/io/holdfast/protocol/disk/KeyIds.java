package io.holdfast.protocol.disk;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** The name of an encrypted volume holds the id of its key: {@code web-0a1b2c3d4e5f.hfk0123456789abcdef0123.qcow2}. */
public final class KeyIds {
    private static final String MARK = "hfk";
    private static final Pattern ID = Pattern.compile(MARK + "[0-9a-f]{20}");

    private KeyIds() {}

    /** Empty: the volume of this name is plain. */
    public static String of(String volume) {
        return volume.contains(MARK) ? in(volume).stream().findFirst().orElse("") : "";
    }

    /** All that a text names, each once. */
    public static List<String> in(String text) {
        return ID.matcher(text).results().map(MatchResult::group).distinct().toList();
    }
}
