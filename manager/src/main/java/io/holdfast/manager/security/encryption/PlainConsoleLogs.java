package io.holdfast.manager.security.encryption;

import io.holdfast.core.State;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.manager.frame.Frame;
import io.holdfast.manager.frame.link.HostCalls;
import io.holdfast.protocol.agent.EncryptedVms;
import io.holdfast.protocol.agent.ManagerMessage;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Tells each host which VMs are encrypted, so that it deletes the serial logs that they have left on its disk while
 * they were plain. A VM may have run on any host, also in another cluster, and that host may be away for long.
 */
final class PlainConsoleLogs {
    private static final Duration LOOK = Duration.ofSeconds(30);

    /** A message can be lost, so each host hears of all of them again. */
    private static final Duration AGAIN = Duration.ofHours(1);

    private final Frame frame;
    private final Map<HostId, Told> told = new HashMap<>();

    private record Told(Set<VmId> encrypted, Set<VmId> running, long allNanos) {}

    private PlainConsoleLogs(Frame frame) {
        this.frame = frame;
    }

    static void start(Frame frame) {
        frame.workers().every("console-logs", LOOK, new PlainConsoleLogs(frame)::look);
    }

    private void look() {
        if (!frame.leadership().leads() || frame.keys().ids().isEmpty()) {
            return;
        }
        List<State> states = List.copyOf(frame.clusters().states());
        Set<VmId> encrypted = states.stream()
                .flatMap(state -> state.vms().values().stream())
                .filter(Vm::encrypted)
                .map(Vm::id)
                .collect(Collectors.toUnmodifiableSet());
        Map<HostId, Set<VmId>> connected = new HashMap<>();
        for (State state : states) {
            HostCalls.connected(state).forEach(host -> connected.put(host.id(), Set.copyOf(state.liveOn(host.id()))));
        }
        told.keySet().retainAll(connected.keySet());
        connected.forEach((host, running) -> tell(host, encrypted, running));
    }

    /** A guest that an agent of 0.4.0 has started still writes its log to the disk, so that goes when it has left. */
    private void tell(HostId host, Set<VmId> encrypted, Set<VmId> running) {
        long now = frame.workers().nanos();
        Told before = told.get(host) instanceof Told last && now - last.allNanos() < AGAIN.toNanos()
                ? last
                : new Told(Set.of(), Set.of(), now);
        List<String> news = encrypted.stream()
                .filter(id ->
                        !before.encrypted().contains(id) || before.running().contains(id))
                .filter(id -> !running.contains(id))
                .map(VmId::value)
                .toList();
        ManagerMessage message = ManagerMessage.newBuilder()
                .setEncryptedVms(EncryptedVms.newBuilder().addAllVmIds(news))
                .build();
        if (news.isEmpty() || frame.link().send(host.value(), message)) {
            told.put(host, new Told(encrypted, running, before.allNanos()));
        }
    }
}
