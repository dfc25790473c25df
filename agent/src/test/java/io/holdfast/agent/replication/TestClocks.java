package io.holdfast.agent.replication;

import java.util.function.LongSupplier;

final class TestClocks {
    private TestClocks() {}

    /** Of a host whose wall clock makes no step. */
    static ReplicaClock steady(LongSupplier millis) {
        return new ReplicaClock(millis, millis);
    }
}
