package io.holdfast.lab.sites;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** What the trials of one case of {@link SitesBench} have shown. */
public final class SitesFigures {
    /** What must never happen. */
    public enum Harm {
        TORN_POINTS("tornPoints"),
        TWO_SITES("twoSites"),
        TWO_WRITERS("twoWriters"),
        GUESTS_ENDED("guestsEnded"),
        LOST_WRITES("lostWrites");

        private final String key;

        Harm(String key) {
            this.key = key;
        }
    }

    private final Map<String, List<Long>> series = new LinkedHashMap<>(Map.of("millis", new ArrayList<>()));
    private final Map<Harm, Integer> harms = new EnumMap<>(Harm.class);
    private final List<String> faults = new ArrayList<>();
    private final List<String> misses = new ArrayList<>();

    /** The case's chief figure. */
    void millis(long value, long limit) {
        atMost("millis", value, limit);
    }

    /** A figure that depends on the machine's speed. */
    void atMost(String key, long value, long limit) {
        note(key, value);
        if (value > limit) {
            misses.add(key + " is " + value + ", above " + limit);
        }
    }

    void atLeast(String key, long value, long limit) {
        note(key, value);
        if (value < limit) {
            misses.add(key + " is " + value + ", below " + limit);
        }
    }

    /** A figure without a limit. */
    void note(String key, long value) {
        series.computeIfAbsent(key, _ -> new ArrayList<>()).add(value);
    }

    void harm(Harm harm, String what) {
        harms.merge(harm, 1, Integer::sum);
        fault(what);
    }

    void fault(String what) {
        faults.add(what);
    }

    /** Nothing but time went wrong. */
    boolean well() {
        return faults.isEmpty();
    }

    boolean holds() {
        return well() && misses.isEmpty();
    }

    String verdict() {
        return (!well() ? "HAS FAULTS " + faults : holds() ? "holds" : "MISSES ITS LIMIT " + misses) + ": " + series;
    }

    Map<String, Object> json() {
        Map<String, Object> json = new LinkedHashMap<>(series);
        for (Harm harm : Harm.values()) {
            json.put(harm.key, harms.getOrDefault(harm, 0));
        }
        json.put("holds", holds());
        json.put("passed", holds());
        json.put("faults", faults);
        return json;
    }
}
