package io.holdfast.manager.storage.volumes;

import io.holdfast.core.State;
import io.holdfast.core.cpu.Architecture;
import io.holdfast.core.health.HostFacts;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.Disk;
import io.holdfast.core.inventory.GuestDevices;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.volumes.Volume;
import io.holdfast.manager.frame.link.AgentCommands;
import io.holdfast.manager.frame.link.HostCalls;
import io.holdfast.manager.frame.link.HostSessions;
import io.holdfast.manager.frame.problem.ProblemException;
import io.holdfast.manager.frame.problem.Words;
import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.ConvertGuest;
import io.holdfast.protocol.agent.ConvertedGuest;
import io.holdfast.protocol.agent.CopyVolume;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Has a host put virtio drivers into an imported guest, with virt-v2v (docs/decisions/virt-v2v.md). */
public record GuestConverter(HostCalls hosts, HostSessions sessions) {
    /**
     * What is to be converted.
     *
     * @param sources the VM's disks, in their order
     * @param targets a new volume for each, on the same datastore
     * @param virtioWin the disc with drivers for Windows; null: none
     */
    public record Order(
            List<Volume> sources,
            List<Volume> targets,
            @Nullable Volume virtioWin) {
        /** Those that the host must reach. */
        public Datastore[] datastores(State state) {
            return Stream.concat(sources.stream(), Stream.ofNullable(virtioWin))
                    .map(volume -> VolumeMaker.datastore(state, volume.datastore()))
                    .toArray(Datastore[]::new);
        }
    }

    /**
     * A host that has these datastores and can convert.
     *
     * @param windows a disc with drivers for Windows is named. Scripts name it for every guest, so any host may do
     * @throws ProblemException there is none
     */
    public Host host(State state, boolean windows, Datastore... datastores) {
        return host(state, windows, _ -> {}, datastores);
    }

    /** @param warn is told if the host can convert all but Windows */
    public Host host(State state, boolean windows, Consumer<Words> warn, Datastore... datastores) {
        try {
            return able(state, windows, datastores);
        } catch (ProblemException none) {
            if (!windows) {
                throw none;
            }
            Host host = able(state, false, datastores);
            warn.accept(VolumeText.IMPORT_NO_WINDOWS.of(Words.of(none)));
            return host;
        }
    }

    private Host able(State state, boolean windows, Datastore... datastores) {
        if (state.cluster().architecture() != Architecture.X86_64) {
            throw VolumeText.IMPORT_DRIVERS_X86.refusal();
        }
        ConvertGuest.Builder asked = ConvertGuest.newBuilder();
        if (windows) {
            asked.setVirtioWin(CopyVolume.getDefaultInstance());
        }
        List<Host> candidates = new ArrayList<>(HostCalls.allReaching(state, datastores));
        candidates.removeIf(
                host -> state.facts().get(host.id()) instanceof HostFacts facts && !facts.is(Architecture.X86_64));
        // A host converts one guest at a time, so several imports should meet different hosts.
        Collections.shuffle(candidates);
        String last = "";
        for (Host host : candidates) {
            Command.Builder question = Command.newBuilder().setConvertGuest(asked);
            if (!(hosts.work(state, host, question) instanceof HostCalls.Work.Failed failed)) {
                return host;
            }
            last = " (" + failed.host() + ": " + failed.reason() + ")";
        }
        String install = "apt-get install virt-v2v nbdkit libnbd-bin" + (windows ? " rhsrvany" : "");
        throw VolumeText.IMPORT_NO_CONVERTER.refusal(
                datastores[0].name(), Words.verbatim(last), Words.verbatim(install));
    }

    /**
     * Blocks until the targets are whole. What remains is to store that.
     *
     * @return the VM with the targets as its disks, and with the devices for which it has drivers now
     * @throws ProblemException no host can convert, or the conversion has failed
     */
    public Vm convert(State state, Vm vm, Order order, IntConsumer percent) throws InterruptedException {
        Host host = host(state, order.virtioWin() != null, order.datastores(state));
        ConvertGuest.Builder asked = ConvertGuest.newBuilder();
        List<Disk> disks = new ArrayList<>();
        for (Volume target : order.targets()) {
            int index = disks.size();
            CopyVolume.Builder copy = source(state, order.sources().get(index));
            asked.addDisks(copy.setDatastore(copy.getSourceDatastore())
                    .setFile(target.file())
                    .setSizeBytes(target.sizeBytes()));
            disks.add(vm.disks().get(index).withVolume(target.file()).withFormat(target.format()));
        }
        vm.disks().stream().filter(Disk::firmware).forEach(disks::add);
        if (order.virtioWin() instanceof Volume disc) {
            asked.setVirtioWin(source(state, disc));
        }
        try {
            ConvertedGuest made = VolumeMaker.follow(
                            sessions, state, host, Command.newBuilder().setConvertGuest(asked), percent)
                    .getConverted();
            GuestDevices before = vm.hardware().devices();
            GuestDevices after = new GuestDevices(
                    made.getVirtioDisks() ? GuestDevices.DiskBus.VIRTIO_BLK : GuestDevices.DiskBus.SATA,
                    made.getVirtioCards() ? GuestDevices.NicModel.VIRTIO : GuestDevices.NicModel.E1000E,
                    before.windows(),
                    before.drivers(),
                    before.secureBoot2023(),
                    before.passthrough(),
                    before.timeZone(),
                    Map.of());
            return vm.withDisks(disks).withHardware(vm.hardware().withDevices(after));
        } catch (HostSessions.Refusal refused) {
            throw VolumeText.IMPORT_NOT_CONVERTED.refusal(host.name(), vm.name(), String.valueOf(refused.getMessage()));
        }
    }

    /** Why a converted VM has no virtio; null: it has. */
    public static @Nullable ProblemException lacking(Vm converted) {
        return converted.hardware().devices().diskBus() != GuestDevices.DiskBus.SATA
                ? null
                : VolumeText.IMPORT_NO_VIRTIO.refusal();
    }

    private static CopyVolume.Builder source(State state, Volume volume) {
        return CopyVolume.newBuilder()
                .setSourceDatastore(AgentCommands.datastore(VolumeMaker.datastore(state, volume.datastore())))
                .setSourceVolume(volume.file())
                .setSourceFormat(AgentCommands.format(volume.format()));
    }
}
