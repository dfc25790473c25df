package io.holdfast.agent.libvirt;

import io.holdfast.agent.libvirt.DomainEvents.Event;
import io.holdfast.agent.vm.Hypervisor.GuestState;
import io.holdfast.protocol.agent.EndCause;
import java.util.HashSet;
import java.util.Set;

/**
 * What libvirt's lifecycle events mean for a run. The numbers are those of virDomainEventType and its details. Used by
 * one thread.
 */
final class Lifecycles {
    private static final int STARTED = 2;
    private static final int SUSPENDED = 3;
    private static final int RESUMED = 4;
    private static final int STOPPED = 5;
    private static final int SHUTDOWN = 6;
    private static final int ASLEEP = 7;
    private static final int STARTED_BY_WAKING = 4;
    private static final int ASLEEP_IN_MEMORY = 0;
    private static final int SUSPENDED_IO_ERROR = 2;
    private static final int STOPPED_SHUTDOWN = 0;
    private static final int STOPPED_DESTROYED = 1;
    private static final int STOPPED_MIGRATED = 3;
    private static final int SHUTDOWN_BY_GUEST = 1;
    private static final int SHUTDOWN_BY_HOST = 2;

    private final LibVirtConnection.Listener listener;

    /** QEMU ends in good order on SIGTERM, too. Only the event before the stop tells that from the guest's wish. */
    private final Set<String> signalled = new HashSet<>();

    /** Guests that have switched themselves off. How their QEMU ends after that does not matter. */
    private final Set<String> shutDown = new HashSet<>();

    Lifecycles(LibVirtConnection.Listener listener) {
        this.listener = listener;
    }

    void handOn(Event.Lifecycle event) {
        switch (event.kind()) {
            case STARTED -> {
                signalled.remove(event.uuid());
                shutDown.remove(event.uuid());
                if (event.detail() == STARTED_BY_WAKING) {
                    listener.guest(event.uuid(), GuestState.RUNNING, "");
                }
            }
            case ASLEEP -> {
                if (event.detail() == ASLEEP_IN_MEMORY) {
                    listener.guest(event.uuid(), GuestState.PAUSED, "the guest has put itself to sleep");
                }
            }
            case SUSPENDED ->
                listener.guest(
                        event.uuid(),
                        event.detail() == SUSPENDED_IO_ERROR ? GuestState.IO_ERROR : GuestState.PAUSED,
                        "paused");
            case RESUMED -> listener.guest(event.uuid(), GuestState.RUNNING, "");
            case SHUTDOWN -> {
                if (event.detail() == SHUTDOWN_BY_HOST) {
                    signalled.add(event.uuid());
                } else if (event.detail() == SHUTDOWN_BY_GUEST) {
                    // The stop is told only after libvirt's clean-up, which can take seconds.
                    shutDown.add(event.uuid());
                    byGuest(event.uuid());
                }
            }
            case STOPPED -> stopped(event.uuid(), event.detail());
            default -> {}
        }
    }

    private void stopped(String uuid, int detail) {
        boolean byHost = signalled.remove(uuid);
        if (shutDown.remove(uuid) || (detail == STOPPED_SHUTDOWN && !byHost)) {
            byGuest(uuid);
            return;
        }
        String why = switch (detail) {
            case STOPPED_SHUTDOWN -> "ended by a signal on the host";
            case STOPPED_DESTROYED -> "destroyed through libvirt by somebody else";
            case STOPPED_MIGRATED -> "libvirt ended it as handed over, but this agent doesn't know that it was";
            default -> "QEMU died (libvirt detail " + detail + ")";
        };
        listener.stopped(uuid, EndCause.END_CAUSE_CRASHED, why);
    }

    private void byGuest(String uuid) {
        listener.stopped(uuid, EndCause.END_CAUSE_GUEST_SHUTDOWN, "shut down inside the guest");
    }
}
