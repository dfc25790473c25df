package io.holdfast.agent.libvirt;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.agent.libvirt.DomainEvents.Event.Lifecycle;
import io.holdfast.agent.vm.Hypervisor.Domain;
import io.holdfast.agent.vm.Hypervisor.GuestState;
import io.holdfast.protocol.agent.EndCause;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class LifecyclesTest implements LibVirtConnection.Listener {
    private static final Lifecycle GUEST_OFF = new Lifecycle("u", 6, 1);
    private static final Lifecycle SIGNALLED = new Lifecycle("u", 6, 2);
    private static final Lifecycle STOPPED = new Lifecycle("u", 5, 0);
    private static final Lifecycle DIED = new Lifecycle("u", 5, 5);

    private final List<EndCause> told = new ArrayList<>();
    private final List<GuestState> states = new ArrayList<>();

    private List<EndCause> after(Lifecycle... events) {
        told.clear();
        List.of(events).forEach(new Lifecycles(this)::handOn);
        return told;
    }

    @Test
    void aGuestsShutdownIsToldBeforeLibvirtHasCleanedUp() {
        assertThat(after(GUEST_OFF)).containsExactly(EndCause.END_CAUSE_GUEST_SHUTDOWN);
        assertThat(after(GUEST_OFF, DIED)).containsOnly(EndCause.END_CAUSE_GUEST_SHUTDOWN);
    }

    @Test
    void aSignalAndTheCrashOfTheNextRunAreCrashes() {
        assertThat(after(SIGNALLED, STOPPED)).containsExactly(EndCause.END_CAUSE_CRASHED);
        assertThat(after(GUEST_OFF, STOPPED, DIED)).endsWith(EndCause.END_CAUSE_CRASHED);
    }

    @Test
    void aGuestThatSleepsCountsAsPausedUntilItIsWoken() {
        assertThat(after(new Lifecycle("u", 7, 0), new Lifecycle("u", 2, 4))).isEmpty();
        assertThat(states).containsExactly(GuestState.PAUSED, GuestState.RUNNING);
    }

    @Override
    public void stopped(String uuid, EndCause cause, String detail) {
        told.add(cause);
    }

    @Override
    public void inventory(List<Domain> domains) {}

    @Override
    public void guest(String uuid, GuestState state, String detail) {
        states.add(state);
    }

    @Override
    public void connectionChanged() {}
}
