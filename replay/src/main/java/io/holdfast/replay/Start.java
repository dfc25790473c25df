package io.holdfast.replay;

import java.util.List;

/**
 * One start of a VM in a record, and the proofs against its former run. Every version reads this.
 *
 * @param former empty: it had never run
 * @param proofs their kinds, such as {@code powered-off}
 * @param provenWallMillis of the last of them; 0: none
 * @param covered they were stored before the start, and cover every disk that the former run could write
 */
public record Start(
        String vm,
        long run,
        String host,
        long wallMillis,
        String former,
        List<String> proofs,
        long provenWallMillis,
        boolean covered) {}
