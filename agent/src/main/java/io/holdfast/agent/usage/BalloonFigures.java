package io.holdfast.agent.usage;

import io.holdfast.protocol.agent.GuestMemory;
import java.util.List;
import java.util.Optional;

/** What a guest has told its balloon, as {@code virsh dommemstat} prints it: names, each followed by its number. */
final class BalloonFigures {
    /** QEMU keeps the last figures for ever. Without a period they are those of the guest's boot. */
    private static final long FRESH_SECONDS = 60;
    /** A guest may say anything. */
    private static final String NUMBER = "[0-9]{1,15}";

    private BalloonFigures() {}

    /** Empty: the guest has no balloon, no driver for it, or has not answered lately. */
    static Optional<GuestMemory> of(List<String> words, long wallSeconds) {
        long totalKib = number(words, "available");
        long freeKib = number(words, words.contains("usable") ? "usable" : "unused");
        boolean fresh = Math.abs(wallSeconds - number(words, "last_update")) <= FRESH_SECONDS;
        return fresh && totalKib > 0 && freeKib >= 0 && freeKib <= totalKib
                ? Optional.of(GuestMemory.newBuilder()
                        .setTotalBytes(totalKib * 1024)
                        .setUsedBytes((totalKib - freeKib) * 1024)
                        .build())
                : Optional.empty();
    }

    /** -1: it is missing. */
    private static long number(List<String> words, String name) {
        int at = words.indexOf(name) + 1;
        return at > 0 && at < words.size() && words.get(at).matches(NUMBER) ? Long.parseLong(words.get(at)) : -1;
    }
}
