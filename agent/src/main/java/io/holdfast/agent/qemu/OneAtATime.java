package io.holdfast.agent.qemu;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;

/** Hands looks at guests to workers. A guest whose look hangs gets no second one, and holds up no other guest. */
public final class OneAtATime {
    private final Executor workers;
    private final Set<Object> busy = ConcurrentHashMap.newKeySet();

    public OneAtATime(Executor workers) {
        this.workers = workers;
    }

    /** Does nothing while the former look with this key lasts. */
    public void hand(Object key, Runnable look) {
        if (!busy.add(key)) {
            return;
        }
        try {
            workers.execute(() -> {
                try {
                    look.run();
                } finally {
                    busy.remove(key);
                }
            });
        } catch (RejectedExecutionException ending) {
            busy.remove(key);
        }
    }
}
