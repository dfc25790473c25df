package io.holdfast.agent.storage.san;

import io.holdfast.agent.lease.DatastoreLease;
import io.holdfast.agent.lease.LeaseArea;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Proxy;
import java.time.Duration;

/** The agent's look at the claims on a SAN that nobody changes, for a test that takes its steps itself. */
public final class IdleGroup {
    private final GroupLock lock;

    public IdleGroup(LeaseArea area) {
        lock = new GroupLock((GroupLock.Host) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {GroupLock.Host.class},
                (_, method, arguments) -> switch (method.getName()) {
                    case "slot" -> 0;
                    case "use" -> ((DatastoreLease.Use<?>) arguments[0]).with(area);
                    default -> throw new UnsupportedOperationException(method.getName());
                }));
    }

    public Duration step() {
        try {
            lock.look();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return Duration.ofNanos(VolumeGroups.TIDY_NANOS);
    }
}
