package io.holdfast.manager.protection.sites;

import com.google.protobuf.ByteString;
import io.holdfast.core.State;
import io.holdfast.core.backup.Lineage;
import io.holdfast.core.decision.placement.Unverified;
import io.holdfast.core.health.HostHealth;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.Replica;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.placement.Placement;
import io.holdfast.core.volumes.Snapshot;
import io.holdfast.core.volumes.Volume;
import io.holdfast.manager.frame.link.AgentCommands;
import io.holdfast.manager.frame.link.HostCalls;
import io.holdfast.manager.frame.work.Jobs;
import io.holdfast.manager.protection.sites.peers.Pairing;
import io.holdfast.manager.protection.sites.peers.PeerSite;
import io.holdfast.manager.protection.sites.retention.Retention;
import io.holdfast.manager.security.pki.OneTimeTls;
import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.PointEdit;
import io.holdfast.protocol.agent.ReceiverStatus;
import io.holdfast.protocol.agent.Replicate;
import io.holdfast.protocol.agent.ReplicationStatus;
import io.holdfast.protocol.agent.SenderStatus;
import io.holdfast.protocol.agent.Sending;
import io.holdfast.protocol.peersite.VmWord;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Tells each host what it is to send and to take, and learns from its answer how that goes. */
final class HostOrders {
    private static final Duration KEEP_EVERY = Duration.ofHours(1);

    private static final int SHORTEST_INTERVAL_MILLIS = 5000;
    private static final int POINTS_PER_RPO = 12;
    /** How often a host is told that it has nothing to do. */
    private static final long IDLE_MILLIS = 30_000;

    private static final Duration ANSWER = Duration.ofSeconds(5);

    private final Sites sites;
    private final PrimaryLeases leases;
    private final Jobs<HostId> calls;
    /** The last order that each host has taken. */
    private final Map<HostId, Sights.Seen<Replicate>> taken = new ConcurrentHashMap<>();

    HostOrders(Sites sites, PrimaryLeases leases) {
        this.sites = sites;
        this.leases = leases;
        calls = sites.frame().workers().jobs("replication-order");
    }

    void give() {
        if (sites.records().peers().isEmpty()
                && sites.records().all(SiteRecords.PLEDGE).isEmpty()
                && sites.frame().clusters().states().stream().noneMatch(leases::suspected)
                && taken.values().stream().allMatch(last -> idle(last.value()))) {
            return;
        }
        Map<HostId, Replicate.Builder> orders = new HashMap<>();
        Function<HostId, Replicate.Builder> of = host -> orders.computeIfAbsent(host, _ -> Replicate.newBuilder());
        List<Plan> plans = sites.plans();
        Map<String, Vm> members = new HashMap<>();
        for (Plan plan : plans) {
            for (Vm vm : plan.members()) {
                members.put(vm.id().value(), vm);
                add(plan, vm, of);
            }
        }
        sites.records().peers().forEach(peer -> link(peer, orders.values(), members));
        for (State state : sites.frame().clusters().states()) {
            for (Host host : state.stored().old() ? List.<Host>of() : HostCalls.connected(state)) {
                Replicate order = of.apply(host.id())
                        .addAllSiteLeases(leases.orders(state, host.id(), plans))
                        .build();
                if (due(host, order)) {
                    calls.begin(host.id(), () -> call(state, host, order, members));
                }
            }
        }
    }

    private static boolean idle(Replicate order) {
        return order.equals(Replicate.getDefaultInstance());
    }

    private boolean due(Host host, Replicate order) {
        return !(idle(order)
                && leases.statuses(host.id()).findAny().isEmpty()
                && taken.get(host.id()) instanceof Sights.Seen<Replicate> last
                && idle(last.value())
                && sites.sights().ageMillis(last) < IDLE_MILLIS);
    }

    private void add(Plan plan, Vm vm, Function<HostId, Replicate.Builder> orders) {
        Placement placement = plan.state().placements().get(vm.id());
        if (!vm.onStandby()) {
            Host host = sender(plan.state(), vm, placement);
            boolean heard = host != null
                    && plan.state().health().get(host.id()) instanceof HostHealth health
                    && health.hello() != null;
            sites.sights().trouble(Sights.aboutVm(plan, Lineage.of(vm)), heard ? null : SiteText.NO_HOST.of());
            if (host != null) {
                Sending.Builder sending = sending(plan, vm, placement);
                if (plan.paused()) {
                    sending.clearReceiver();
                }
                sites.verifications()
                        .order(Sights.aboutVm(plan, Lineage.of(vm)))
                        .ifPresent(sending::setVerify);
                orders.apply(host.id()).addSendings(sending);
            }
        } else if (vm.part().role() == Replica.Role.RECEIVING && placement != null && placement.live()) {
            Retention retention = sites.retention().get();
            orders.apply(placement.host())
                    .addReceivingsBuilder()
                    .setVmId(vm.id().value())
                    .setPeer(plan.peer())
                    .setKeepEverySeconds(Math.toIntExact(KEEP_EVERY.toSeconds()))
                    .setKeep(retention.hours())
                    .setKeepDays(retention.days())
                    .setKeepAllSeconds(60 * retention.minutes())
                    .setHistoryBudgetBytes(retention.budgetOf(vm))
                    .setEdit(sites.sights().edits.getOrDefault(vm.id(), PointEdit.getDefaultInstance()))
                    .putAllHolds(ReplicaDrills.holds(sites, vm));
        }
    }

    /** A VM that is off is sent by its last host if that can be, for only that one knows the changed blocks. */
    private static @Nullable Host sender(State state, Vm vm, @Nullable Placement placement) {
        if (placement != null && placement.live()) {
            return state.hosts().get(placement.servingHost());
        }
        Datastore[] datastores =
                vm.datastores().stream().map(state.datastores()::get).toArray(Datastore[]::new);
        List<Host> able = HostCalls.allReaching(state, datastores);
        return able.isEmpty()
                ? null
                : able.stream()
                        .filter(host -> placement != null && host.id().equals(placement.host()))
                        .findFirst()
                        .orElse(able.get(Math.floorMod(vm.id().hashCode(), able.size())));
    }

    private Sending.Builder sending(Plan plan, Vm vm, @Nullable Placement placement) {
        VmWord standby = sites.sights().word(plan, Lineage.of(vm));
        boolean off = placement == null || !placement.live();
        long run = placement == null ? 0 : placement.servingRun();
        // Disks that are half made, or that the database may be wrong about, must not become a point.
        boolean whole = !off
                || (Unverified.mark(plan.state().stored(), vm.id()) == null
                        && plan.state().volumes().values().stream()
                                .noneMatch(volume -> volume.stage() == Volume.Stage.CREATING && volume.usedBy(vm))
                        && plan.state().snapshots().values().stream()
                                .noneMatch(snapshot -> snapshot.stage() == Snapshot.Stage.REVERTING
                                        && snapshot.vm().equals(vm.id())));
        return Sending.newBuilder()
                .setVmId(vm.id().value())
                .setRun(run)
                .setOff(off)
                .setBase(off ? vm.part().pointBefore(run + 1) : "")
                .addAllDisks(vm.disks().stream().map(AgentCommands::disk).toList())
                .putAllPluggedWallMillis(vm.part().plugged().stream()
                        .filter(plugged -> off && plugged.afterRun() == run)
                        .collect(Collectors.toMap(Replica.Plugged::disk, Replica.Plugged::wallMillis)))
                .addAllExcludedDiskIds(plan.excluded(vm))
                .setOwnershipIndex(vm.ownershipIndex())
                .setPeer(plan.peer())
                .setHome(plan.home().number())
                .setReplicaId(standby.getReplicaId())
                .setReceiver(whole && !plan.home().alone() ? standby.getReceiver() : "")
                .setIntervalMillis(
                        Math.max(SHORTEST_INTERVAL_MILLIS, plan.stored().rpoSeconds() * 1000 / POINTS_PER_RPO))
                .setDefinition(sites.definitions().of(plan.state(), vm).digest());
    }

    private void link(PeerSite peer, Collection<Replicate.Builder> orders, Map<String, Vm> members) {
        Predicate<Sending> there = sending -> sending.getPeer().equals(peer.name());
        Predicate<Replicate.Builder> sends =
                order -> order.getSendingsList().stream().anyMatch(there);
        Predicate<Replicate.Builder> lags =
                order -> order.getSendingsList().stream().filter(there).anyMatch(sending -> lags(sending, members));
        long senders = orders.stream().filter(sends).count();
        long lagging = orders.stream().filter(lags).count();
        Pairing keys = peer.pairing();
        for (Replicate.Builder order : orders) {
            if (!keys.paired()) {
                // While the sites are paired anew, a host has no keys to dial with.
                order.getSendingsBuilderList().stream()
                        .filter(sending -> sending.getPeer().equals(peer.name()))
                        .forEach(Sending.Builder::clearReceiver);
            }
            if (keys.paired()
                    && (sends.test(order)
                            || order.getReceivingsList().stream()
                                    .anyMatch(receiving -> receiving.getPeer().equals(peer.name())))) {
                order.addLinksBuilder()
                        .setPeer(peer.name())
                        .setSubnet(peer.subnet())
                        .setCertificate(der(keys.linkCertificate()))
                        .setKey(der(sites.frame().box().open(keys.sealedLinkKey())))
                        .setPeerCertificate(der(keys.peerCertificate()))
                        .setBytesPerSecond(share(peer.bytesPerSecond(), senders, lagging, lags.test(order)));
            }
        }
    }

    private boolean lags(Sending sending, Map<String, Vm> members) {
        SenderStatus status = sites.sights().sender(Objects.requireNonNull(members.get(sending.getVmId())));
        return status.getStage() != SenderStatus.Stage.WAITING
                && (status.getStage() != SenderStatus.Stage.STEADY
                        || status.getAgeMillis() > 2L * sending.getIntervalMillis());
    }

    /** Hosts that lag get half of the limit for themselves. So a first copy is quick, and starves nobody. */
    static long share(long limit, long senders, long lagging, boolean lags) {
        long common = lagging == 0 ? limit : limit / 2;
        return limit == 0
                ? 0
                : Math.max(1, common / Math.max(1, senders) + (lags ? (limit - common) / Math.max(1, lagging) : 0));
    }

    private static ByteString der(String pem) {
        return ByteString.copyFrom(OneTimeTls.der(pem));
    }

    private void call(State state, Host host, Replicate order, Map<String, Vm> members) {
        long askedNanos = sites.frame().workers().nanos();
        // No point leaves before a host knows of the commit that allows it, so an older database is found out.
        Command.Builder command = Command.newBuilder()
                .setReplicate(order)
                .setCommit(state.stored().commit());
        switch (sites.frame().calls().work(state, host, command, ANSWER)) {
            case HostCalls.Work.Done done -> {
                taken.put(host.id(), new Sights.Seen<>(order, askedNanos));

                leases.learn(host.id(), done.result().getReplication().getSiteLeasesList(), askedNanos);
                learn(order, done.result().getReplication(), members, askedNanos);
            }
            case HostCalls.Work.Failed failed ->
                order.getSendingsList()
                        .forEach(sending -> sites.sights()
                                .sent(
                                        Objects.requireNonNull(members.get(sending.getVmId())),
                                        SenderStatus.newBuilder()
                                                .setProblem(host.name() + ": " + failed.reason())
                                                .build(),
                                        askedNanos));
            case HostCalls.Work.NoHost _ -> {}
        }
    }

    /** A host is believed only about what it was ordered to do. */
    private void learn(Replicate order, ReplicationStatus answer, Map<String, Vm> members, long askedNanos) {
        for (SenderStatus status : answer.getSendersList()) {
            if (order.getSendingsList().stream().anyMatch(its -> its.getVmId().equals(status.getVmId()))
                    && members.get(status.getVmId()) instanceof Vm vm) {
                sites.sights().sent(vm, status, askedNanos);
            }
        }
        for (ReceiverStatus status : answer.getReceiversList()) {
            if (order.getReceivingsList().stream().anyMatch(its -> its.getVmId().equals(status.getVmId()))
                    && members.get(status.getVmId()) instanceof Vm vm) {
                sites.sights().received(vm, status, askedNanos);
            }
        }
    }
}
