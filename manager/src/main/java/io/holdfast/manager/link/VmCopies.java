package io.holdfast.manager.link;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.ByteString;
import io.holdfast.core.Change;
import io.holdfast.core.Request;
import io.holdfast.core.State;
import io.holdfast.core.health.HostHealth;
import io.holdfast.core.health.Report;
import io.holdfast.core.health.VmState;
import io.holdfast.core.health.VmStatus;
import io.holdfast.core.inventory.Disk;
import io.holdfast.core.inventory.HaSettings;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.inventory.Volume;
import io.holdfast.core.placement.Placement;
import io.holdfast.manager.store.RecordJson;
import io.holdfast.manager.store.SecretBox;
import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.ManagerMessage;
import io.holdfast.protocol.agent.VmCopy;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Leaves a sealed copy of each running VM's settings with its host. When the database is put back from a backup, the
 * hosts return the VMs that were created or changed since. A host can neither read nor change a copy.
 */
public final class VmCopies {
    private static final Logger LOG = LoggerFactory.getLogger(VmCopies.class);
    private static final RecordJson JSON = new RecordJson();
    private static final ObjectMapper TREES = new ObjectMapper();

    private final AgentLink link;
    private final DatastoreProbe hosts;
    private final SecretBox box;
    /** In order, and never on the thread that decides. */
    private final Executor sender = Executors.newSingleThreadExecutor(
            Thread.ofVirtual().name("vm-copies").factory());

    public VmCopies(AgentLink link, DatastoreProbe hosts, SecretBox box) {
        this.link = link;
        this.hosts = hosts;
        this.box = box;
    }

    /** Sends the VMs that these stored changes have placed or changed. Returns at once. */
    public void changed(State state, List<Change> changes) {
        for (Change change : changes) {
            switch (change) {
                case Change.PutVm(Vm vm) -> sender.execute(() -> send(state, vm.id()));
                case Change.PutPlacement(Placement placement) -> sender.execute(() -> send(state, placement.vm()));
                default -> {}
            }
        }
    }

    private void send(State state, VmId id) {
        Vm vm = state.vms().get(id);
        Placement placement = state.placements().get(id);
        if (vm == null || placement == null || !placement.live()) {
            return;
        }
        Set<String> files = vm.disks().stream().map(Disk::volume).collect(Collectors.toSet());
        List<Volume> volumes = state.volumes().values().stream()
                .filter(volume -> files.contains(volume.file()))
                .toList();
        String sealed = box.seal(JSON.write(new Request.AdoptRuns.Forgotten(vm, volumes)));
        link.send(
                placement.host().value(),
                ManagerMessage.newBuilder()
                        .setVmCopy(VmCopy.newBuilder().setVmId(id.value()).setSealed(ByteString.copyFromUtf8(sealed)))
                        .build());
    }

    /** Asks for each VM that a host reports. Blocks. A VM without a readable copy is left out. */
    public List<Request.AdoptRuns.Forgotten> fetch(State state) {
        List<Request.AdoptRuns.Forgotten> found = new ArrayList<>();
        for (Host host : state.hosts().values()) {
            HostHealth health = state.health().get(host.id());
            Report report = health != null && health.reporting() ? health.report() : null;
            for (VmStatus status : report == null ? List.<VmStatus>of() : report.vms()) {
                if (status.state() != VmState.ENDED) {
                    fetch(state, host, status.vm()).ifPresent(found::add);
                }
            }
        }
        return found;
    }

    private Optional<Request.AdoptRuns.Forgotten> fetch(State state, Host host, VmId vm) {
        if (!(hosts.work(state, host, Command.newBuilder().setReadVmCopy(vm.value()))
                instanceof DatastoreProbe.Work.Done done)) {
            return Optional.empty();
        }
        try {
            return Optional.of(read(box.open(done.result().getToken().toStringUtf8())))
                    .filter(copy -> copy.vm().id().equals(vm));
        } catch (IOException | RuntimeException unreadable) {
            LOG.warn("The copy of VM {} on host {} is damaged, or of another version", vm, host.name(), unreadable);
            return Optional.empty();
        }
    }

    /** No migration reaches the copies on hosts, so what an older version has left out is added here. */
    static Request.AdoptRuns.Forgotten read(String text) throws IOException {
        JsonNode copy = TREES.readTree(text);
        if (copy.path("vm") instanceof ObjectNode vm && !vm.has("shutdown") && vm.path("ha") instanceof ObjectNode ha) {
            vm.putNull("shutdown");
            ha.put("shutdownGraceMillis", HaSettings.DEFAULT.shutdownGraceMillis())
                    .put("mayPowerOff", HaSettings.DEFAULT.mayPowerOff());
        }
        return JSON.read(copy.toString(), Request.AdoptRuns.Forgotten.class);
    }
}
