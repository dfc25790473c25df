package io.holdfast.core.readiness;

/**
 * How long a service would be down after the worst loss of one host or one rack.
 *
 * @param millis -1: unknown, or it stays down
 * @param loss that failure, as an argument of a sentence; empty: none was played
 */
public record Outlook(String service, long millis, String loss, Check line) {}
