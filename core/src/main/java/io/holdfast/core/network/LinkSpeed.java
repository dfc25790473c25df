package io.holdfast.core.network;

/** What the slowest network card behind one of a host's addresses carries in a second. */
public record LinkSpeed(String address, int megabits) {}
