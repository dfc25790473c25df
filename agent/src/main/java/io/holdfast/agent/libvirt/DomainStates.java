package io.holdfast.agent.libvirt;

import io.holdfast.agent.system.Foreign;
import io.holdfast.agent.vm.Hypervisor.Domain;
import io.holdfast.agent.vm.Hypervisor.GuestState;
import io.holdfast.agent.vm.Hypervisor.Pause;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;

/** Reads who a domain is, and in which state. The numbers are those of virDomainState and its reasons. */
final class DomainStates {
    private static final int STATE_RUNNING = 1;
    private static final int STATE_PAUSED = 3;
    private static final int STATE_SHUT_OFF = 5;
    private static final int STATE_ASLEEP = 7;
    private static final int PAUSED_USER = 1;
    private static final int PAUSED_MIGRATION = 2;
    private static final int PAUSED_IO_ERROR = 5;

    private DomainStates() {}

    static Pause pause(MemorySegment borrowed, MemorySegment domain, Arena arena) throws Throwable {
        MemorySegment state = arena.allocate(ValueLayout.JAVA_INT);
        MemorySegment reason = arena.allocate(ValueLayout.JAVA_INT);
        LibVirtConnection.check(
                (int) LibVirt.STATE.invokeExact(domain, state, reason, 0), "say how the VM is", borrowed);
        return switch (state.get(ValueLayout.JAVA_INT, 0)) {
            case STATE_RUNNING -> Pause.NOT;
            case STATE_PAUSED ->
                switch (reason.get(ValueLayout.JAVA_INT, 0)) {
                    case PAUSED_USER -> Pause.WISHED;
                    case PAUSED_MIGRATION -> Pause.MIGRATION;
                    case PAUSED_IO_ERROR -> Pause.IO_ERROR;
                    default -> Pause.OTHER;
                };
            default -> Pause.OTHER;
        };
    }

    static Domain describe(MemorySegment domain, Arena arena) throws Throwable {
        MemorySegment state = arena.allocate(ValueLayout.JAVA_INT);
        MemorySegment reason = arena.allocate(ValueLayout.JAVA_INT);
        int result = (int) LibVirt.STATE.invokeExact(domain, state, reason, 0);
        GuestState guest = result != 0
                ? GuestState.OTHER
                : switch (state.get(ValueLayout.JAVA_INT, 0)) {
                    case STATE_RUNNING -> GuestState.RUNNING;
                    case STATE_PAUSED ->
                        reason.get(ValueLayout.JAVA_INT, 0) == PAUSED_IO_ERROR
                                ? GuestState.IO_ERROR
                                : GuestState.PAUSED;
                    case STATE_ASLEEP -> GuestState.PAUSED;
                    case STATE_SHUT_OFF -> GuestState.SHUT_OFF;
                    default -> GuestState.OTHER;
                };
        String name = Foreign.string((MemorySegment) LibVirt.NAME.invokeExact(domain));
        return new Domain(uuid(domain), name, guest);
    }

    static String uuid(MemorySegment domain) {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment text = arena.allocate(LibVirt.UUID_TEXT_BYTES);
            int result = (int) LibVirt.UUID.invokeExact(domain, text);
            return result == 0 ? text.getString(0) : "";
        } catch (Throwable e) {
            throw Foreign.broken(e);
        }
    }
}
