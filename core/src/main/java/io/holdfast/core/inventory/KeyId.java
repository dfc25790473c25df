package io.holdfast.core.inventory;

/**
 * The name of an encrypted volume's file holds the id of its key. So the id goes wherever the volume goes, and no guest
 * can change it. The core never sees a key.
 */
public final class KeyId {
    public static final String MARK = "hfk";
    public static final int DIGITS = 20;

    /** Stands for a key that is not made yet, while a request is only being checked. */
    public static final String PREVIEW = MARK + "0".repeat(DIGITS);

    private KeyId() {}

    /** Empty: the file of this name is plain. */
    public static String of(String file) {
        for (int at = file.indexOf(MARK); at >= 0; at = file.indexOf(MARK, at + 1)) {
            int end = at + MARK.length() + DIGITS;
            if (end <= file.length() && hexadecimal(file, end - DIGITS, end)) {
                return file.substring(at, end);
            }
        }
        return "";
    }

    private static boolean hexadecimal(String text, int from, int to) {
        for (int at = from; at < to; at++) {
            char digit = text.charAt(at);
            if ((digit < '0' || digit > '9') && (digit < 'a' || digit > 'f')) {
                return false;
            }
        }
        return true;
    }

    /** Breaks up whatever looks like an id in a name that a person has chosen. */
    public static String without(String name) {
        String id = of(name);
        return id.isEmpty() ? name : without(name.replace(id, MARK + "-" + id.substring(MARK.length())));
    }

    /** The name with this id before its ending, in place of any other. */
    public static String into(String file, String id) {
        if (!of(file).isEmpty()) {
            return file.replace(of(file), id);
        }
        int dot = file.lastIndexOf('.');
        return dot <= 0 ? file + "." + id : file.substring(0, dot) + "." + id + file.substring(dot);
    }
}
