package io.holdfast.lab.system;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/** What a run leaves to chance follows from the commit. So it varies between landings, and can be repeated. */
public final class Seed {
    private static final String VARIABLE = "HOLDFAST_SEED";
    private static final int HASH_DIGITS = 7;
    /** Divisible by each number of variants from two to six, so that none is favoured. */
    private static final int OFFSETS = 60;

    private static @Nullable Seed current;

    private final long value;
    private final Map<String, SplittableRandom> draws = new HashMap<>();

    Seed(long value) {
        this.value = value;
    }

    public static long ofThisRun() {
        return current().value;
    }

    /** Prints the seed when it is first used. */
    public static synchronized Seed current() {
        if (current == null) {
            current = new Seed(choose(System.getenv(VARIABLE), Programs.here().home()));
            System.out.println("To repeat this run, set " + VARIABLE + "=" + current.value);
        }
        return current;
    }

    /** The given number, or else the first digits of the commit's hash; 0 without a checkout. */
    static long choose(@Nullable String given, Path home) {
        if (given != null && !given.isEmpty()) {
            if (!given.matches("[0-9]{1,18}")) {
                throw new LabException(VARIABLE + "=" + given + ": a seed is a number of up to 18 digits");
            }
            return Long.parseLong(given);
        }
        try {
            String hash = Shell.run("git", "-C", home.toString(), "rev-parse", "HEAD");
            return Long.parseLong(hash.lines().toList().getLast().substring(0, HASH_DIGITS), 16);
        } catch (LabException noCheckout) {
            return 0;
        }
    }

    /** Trials take the variants of a fault in turn. This shifts a trial's number, so that any variant may be first. */
    public int turn(String subject, int trial) {
        return trial + random(subject).nextInt(OFFSETS);
    }

    /** The next delay of this subject. Other subjects don't change it, so a case can be repeated alone. */
    public synchronized long delayMillis(String subject, long belowMillis) {
        return draws.computeIfAbsent(subject, this::random).nextLong(belowMillis);
    }

    private SplittableRandom random(String subject) {
        return new SplittableRandom(value ^ ((long) subject.hashCode() << Integer.SIZE));
    }
}
