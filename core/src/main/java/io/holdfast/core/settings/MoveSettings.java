package io.holdfast.core.settings;

/**
 * How guests move live.
 *
 * @param network such as {@code 10.0.9.0/24}; empty: the management network
 * @param streams connections that carry one guest's memory
 * @param longestPauseMillis the last pause of a busy guest may grow to this
 */
public record MoveSettings(String network, int streams, int longestPauseMillis) {
    public static final MoveSettings DEFAULT = new MoveSettings("", 4, 2000);

    public static final int MOST_STREAMS = 16;

    /** The pause with which every move begins. */
    public static final int SHORTEST_PAUSE_MILLIS = 100;

    public static final int LONGEST_PAUSE_MILLIS = 60_000;
}
