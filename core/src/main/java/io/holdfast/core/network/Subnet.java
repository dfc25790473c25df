package io.holdfast.core.network;

import io.holdfast.core.inventory.NetworkAddress;
import org.jspecify.annotations.Nullable;

/** An IPv4 network. */
public record Subnet(long address, int prefix) {
    /** Of a text such as {@code 10.0.9.0/24}; null: it is none. */
    public static @Nullable Subnet of(String written) {
        String[] parts = written.split("/", -1);
        if (parts.length != 2 || number(parts[0]) < 0 || !parts[1].matches("[1-9]|[12][0-9]|3[01]")) {
            return null;
        }
        return new Subnet(number(parts[0]), Integer.parseInt(parts[1]));
    }

    public boolean contains(String other) {
        long number = number(other);
        return number >= 0 && (number ^ address) >> (32 - prefix) == 0;
    }

    /** -1: it is no IPv4 address. */
    private static long number(String written) {
        if (!written.matches("[0-9.]+") || NetworkAddress.canonical(written) == null) {
            return -1;
        }
        long result = 0;
        for (String part : written.split("\\.", -1)) {
            result = result << 8 | Integer.parseInt(part);
        }
        return result;
    }
}
