package io.holdfast.simulator.world;

/** The story of one history, line by line. Off unless somebody wants to read it, for speed. */
public final class Trace {
    private final boolean on;
    private final StringBuilder text;
    private final String prefix;

    public Trace(boolean on) {
        this(on, new StringBuilder(), "");
    }

    private Trace(boolean on, StringBuilder text, String prefix) {
        this.on = on;
        this.text = text;
        this.prefix = prefix;
    }

    /** The same story, as one of two sites tells it. */
    public Trace of(String site) {
        return new Trace(on, text, site + " ");
    }

    public boolean on() {
        return on;
    }

    /** One line: total simulated time, who, what. */
    public void line(long totalNanos, String who, String what) {
        long millis = totalNanos / 1_000_000;
        text.append("t=").append(millis / 1000).append('.');
        String rest = Long.toString(1000 + millis % 1000);
        text.append(rest, 1, 4)
                .append("  ")
                .append(prefix)
                .append(who)
                .append("  ")
                .append(what)
                .append('\n');
    }

    @Override
    public String toString() {
        return text.toString();
    }
}
