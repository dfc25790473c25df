package io.holdfast.core.health;

/**
 * How far the source of a live move has copied its guest's memory.
 *
 * @param remainingBytes left of the present pass; it leaps up when the next one begins
 */
public record MemoryCopy(long totalBytes, long remainingBytes) {}
