package io.holdfast.core.movement;

/**
 * How a guest's memory gets to its target.
 *
 * @param address of the target
 * @param fallbackAddress for when that does not answer; empty: there is no other
 */
public record MoveWay(String address, String fallbackAddress, int streams, int longestPauseMillis) {}
