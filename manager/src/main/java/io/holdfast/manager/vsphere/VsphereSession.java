package io.holdfast.manager.vsphere;

import io.holdfast.manager.problem.ProblemException;
import java.time.Duration;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One sign-in for work that takes hours. It signs in again when the session has expired, or the link has broken. */
final class VsphereSession implements AutoCloseable {
    private static final long PAUSE_MILLIS = 500;

    private final Supplier<VsphereLogin> login;
    private final LongSupplier nanos;
    private final Duration patience;
    private @Nullable VsphereClient client;

    /** @param patience with a server that can't be reached */
    VsphereSession(Supplier<VsphereLogin> login, LongSupplier nanos, Duration patience) {
        this.login = login;
        this.nanos = nanos;
        this.patience = patience;
    }

    static boolean unreachable(ProblemException problem) {
        return problem.code().equals(VsphereText.UNREACHABLE.code());
    }

    /** The question may be asked more than once. For one thread. */
    <T> T ask(Function<VsphereClient, T> question) throws InterruptedException {
        long end = nanos.getAsLong() + patience.toNanos();
        while (true) {
            VsphereClient former = client;
            try {
                VsphereClient present = former == null ? new VsphereClient(login.get()) : former;
                client = present;
                return question.apply(present);
            } catch (ProblemException failed) {
                if (unreachable(failed)) {
                    client = null;
                }
                close();
                if (former == null) {
                    if (!unreachable(failed) || nanos.getAsLong() - end >= 0) {
                        throw failed;
                    }
                    Thread.sleep(PAUSE_MILLIS);
                }
            }
        }
    }

    @Override
    public void close() {
        if (client != null) {
            client.close();
            client = null;
        }
    }
}
