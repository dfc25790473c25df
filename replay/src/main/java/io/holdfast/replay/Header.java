package io.holdfast.replay;

import java.util.List;

/**
 * What a record says of itself. Every version reads this.
 *
 * @param version of the manager that decided
 * @param shape digest of the core's types. Only a program with the same one can repeat the steps
 * @param key the public key of the signature, as X.509 in Base64
 * @param complete false: the last steps were cut off, because the file would have been too large
 */
public record Header(
        String version,
        String shape,
        String key,
        String cluster,
        String node,
        long epoch,
        long fromWallMillis,
        long toWallMillis,
        List<String> failovers,
        int steps,
        boolean complete,
        List<Start> starts) {}
