package io.holdfast.manager.frame.http;

import io.holdfast.core.Rejected;
import io.holdfast.core.State;
import io.holdfast.core.decision.request.ReplicaGuard;
import io.holdfast.core.inventory.ClusterId;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.DatastoreId;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.text.Refusal;
import io.holdfast.core.volumes.DrillCopy;
import io.holdfast.core.volumes.Snapshot;
import io.holdfast.core.volumes.Volume;
import io.holdfast.core.volumes.VolumeId;
import io.holdfast.manager.frame.engine.ClusterLoop;
import io.holdfast.manager.frame.engine.Clusters;
import io.holdfast.manager.frame.folders.Folder;
import io.holdfast.manager.frame.folders.FolderTree;
import io.holdfast.manager.frame.problem.InventoryProblem;
import io.holdfast.manager.frame.problem.ProblemException;
import io.holdfast.manager.frame.problem.ProblemText;
import io.holdfast.manager.frame.problem.Words;
import io.holdfast.manager.frame.view.DisplayNames;
import io.holdfast.manager.frame.view.Fields;
import io.javalin.http.Context;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds things by name or id among all that the caller sees, and refuses what the {@link Rights} of the request do not
 * allow. An id wins over a name, and a name over a display name.
 */
public final class Directory {
    private static final int MOST_NAMED = 10;

    private final Clusters clusters;
    private final VmOperations operations = new VmOperations();
    private final Map<ClusterId, VmNames> vmNames = new ConcurrentHashMap<>();

    public Directory(Clusters clusters) {
        this.clusters = clusters;
    }

    public VmOperations operations() {
        return operations;
    }

    /** Something found, with the loop of its cluster. */
    public record Found<T>(ClusterLoop loop, T thing) {}

    /** One kind of thing: where they are, how an id is made of a text, and the name and the display name of one. */
    private record Kind<T>(
            String name,
            Function<State, Map<?, T>> all,
            Function<String, Object> id,
            Function<T, String> title,
            Function<T, String> displayName) {
        Collection<T> everything(State state) {
            return all.apply(state).values();
        }
    }

    private static final Kind<Host> HOST = new Kind<>("host", State::hosts, HostId::new, Host::name, _ -> "");
    private static final Kind<Datastore> DATASTORE =
            new Kind<>("datastore", State::datastores, DatastoreId::new, Datastore::name, _ -> "");
    private static final Kind<Vm> VM = new Kind<>("virtual machine", State::vms, VmId::new, Vm::name, Vm::displayName);
    private static final Kind<Volume> VOLUME =
            new Kind<>("volume", State::volumes, VolumeId::new, Volume::name, Volume::displayName);

    /** A cluster, or a problem naming this field. */
    public ClusterLoop cluster(String field, String nameOrId) {
        Rights rights = Rights.present();
        ClusterLoop found = Stream.concat(
                        clusters.all().stream()
                                .filter(loop -> loop.cluster().value().equals(nameOrId)),
                        clusters.all().stream()
                                .filter(loop -> loop.state().cluster().name().equals(nameOrId)))
                .filter(loop -> rights.seesPartOf(loop.state()))
                .findFirst()
                .orElseThrow(() -> ProblemException.about(field, ProblemText.NOT_FOUND, "cluster", nameOrId));
        if (!rights.allowsPartOf(found.state())) {
            throw rights.refusal().get();
        }
        return found;
    }

    /** For a request that names none: the one called {@code default}, or else the caller's only cluster. */
    public ClusterLoop defaultCluster() {
        List<State> seen = Rights.present().among(clusters.states());
        List<String> names =
                seen.stream().map(state -> state.cluster().name()).sorted().toList();
        if (names.size() > 1 && !names.contains("default")) {
            throw ProblemException.about("cluster", InventoryProblem.CLUSTER_NEEDED, String.join(", ", names));
        }
        return cluster(
                "cluster", seen.size() == 1 ? seen.getFirst().cluster().id().value() : "default");
    }

    /** The cluster that a body names, else the only one that has what the body builds on, else the default one. */
    public ClusterLoop clusterOf(Fields fields) {
        if (!fields.isNull("cluster")) {
            return cluster("cluster", fields.text("cluster"));
        }
        List<State> seen = Rights.present().among(clusters.states());
        List<State> fitting = seen.size() < 2
                ? List.of()
                : seen.stream().filter(state -> hasSource(state, fields)).toList();
        if (fitting.size() == 1) {
            return cluster("cluster", fitting.getFirst().cluster().id().value());
        }
        return defaultCluster();
    }

    /** Whether it has the body's datastore, or else its original VM or its template. */
    private static boolean hasSource(State state, Fields fields) {
        try {
            if (fields.peek("/datastore") instanceof String name) {
                datastoreIn(state, "", name);
            } else if (fields.peek("/disks/0/datastore") instanceof String name) {
                datastoreIn(state, "", name);
            } else if (fields.peek("/copyOf") instanceof String name) {
                vmIn(state, "", name);
            } else if (fields.peek("/template") instanceof String name) {
                volumeIn(state, "", name);
            } else {
                return false;
            }
            return true;
        } catch (ProblemException unknown) {
            return false;
        }
    }

    public Found<Host> host(String nameOrId) {
        return find(HOST, nameOrId, HOST::everything);
    }

    public Found<Datastore> datastore(String nameOrId) {
        return find(DATASTORE, nameOrId, DATASTORE::everything);
    }

    public Found<Vm> vm(String nameOrId) {
        return find(
                VM,
                nameOrId,
                state -> vmNames.computeIfAbsent(state.cluster().id(), _ -> new VmNames())
                        .named(state.vms(), nameOrId));
    }

    /** The same for a route that reaches the guest or its disks without the core, which would refuse a replica. */
    public Found<Vm> guest(String idOrName) {
        Found<Vm> found = guestOrDrillCopy(idOrName);
        if (DrillCopy.is(found.thing())) {
            throw ProblemException.of(Rejected.reject(
                    Rejected.Code.CONFLICT,
                    "vm",
                    Refusal.REJECT_DRILL_COPY,
                    found.thing().name()));
        }
        return found;
    }

    /** The same for a route by which people look into a guest. */
    public Found<Vm> guestOrDrillCopy(String idOrName) {
        Found<Vm> found = vm(idOrName);
        if (found.thing().onStandby()) {
            throw ProblemException.of(ReplicaGuard.refusal(found.thing()));
        }
        return found;
    }

    public Found<Volume> volume(String nameOrId) {
        return find(VOLUME, VolumeAliases.resolve(seenVolumes(), nameOrId), VOLUME::everything);
    }

    /** Here what has moved on with the data may still mean the old copy, unless the request says {@code exact}. */
    public Found<Volume> volumeToDelete(Context context) {
        String nameOrId = context.pathParam("volume");
        if (Boolean.TRUE.equals(Page.flag(context, "exact"))) {
            return volume(nameOrId);
        }
        List<Vm> vms = clusters.states().stream()
                .flatMap(state -> state.vms().values().stream())
                .toList();
        return find(VOLUME, VolumeAliases.resolveForDeletion(seenVolumes(), vms, nameOrId), VOLUME::everything);
    }

    private List<Volume> seenVolumes() {
        return clusters.states().stream()
                .flatMap(state -> state.volumes().values().stream()
                        .filter(Rights.present().seenVolumes(state)))
                .toList();
    }

    /** A snapshot of a VM, each by name or id. */
    public Found<Snapshot> snapshot(String vm, String nameOrId) {
        Found<Vm> found = vm(vm);
        List<Snapshot> its = found.loop().state().snapshots().values().stream()
                .filter(snapshot -> snapshot.vm().equals(found.thing().id()))
                .toList();
        return its.stream()
                .filter(snapshot -> snapshot.name().equals(nameOrId)
                        || snapshot.id().value().equals(nameOrId))
                .findFirst()
                .or(() -> displayed(its.stream(), Snapshot::displayName, Snapshot::name, nameOrId))
                .map(snapshot -> new Found<>(found.loop(), snapshot))
                .orElseThrow(() -> ProblemException.of(ProblemText.NOT_FOUND, "snapshot", nameOrId));
    }

    /** The only one of these that has this display name. */
    private static <T> Optional<T> displayed(
            Stream<T> all, Function<T, String> displayName, Function<T, String> name, String typed) {
        String asked = DisplayNames.composed(typed);
        List<T> found = all.filter(
                        each -> !asked.isEmpty() && displayName.apply(each).equals(asked))
                .limit(MOST_NAMED)
                .toList();
        if (found.size() > 1) {
            throw ProblemException.of(
                    InventoryProblem.DISPLAY_NAME_AMBIGUOUS,
                    typed,
                    found.stream().map(name).sorted().collect(Collectors.joining(", ")));
        }
        return found.stream().findFirst();
    }

    /** A folder of any cluster, by id or path. Whether the operation is allowed there is the route's to ask. */
    public Found<Folder> folder(String field, String idOrPath) {
        List<Found<Folder>> found = new ArrayList<>();
        for (ClusterLoop loop : clusters.all()) {
            if (seenFolder(loop.state(), idOrPath) instanceof Folder folder) {
                found.add(new Found<>(loop, folder));
            }
        }
        if (found.size() != 1) {
            throw ProblemException.about(
                    field, found.isEmpty() ? ProblemText.NOT_FOUND : ProblemText.AMBIGUOUS, "folder", idOrPath);
        }
        return found.getFirst();
    }

    /** The cluster of a body: the one that it names, else that of the folder in this field, else the default one. */
    public ClusterLoop clusterOf(Fields fields, String folderField) {
        String folder = fields.text(folderField, "");
        if (fields.has("cluster") || isRoot(folder)) {
            return clusterOf(fields);
        }
        return cluster("cluster", folder(folderField, folder).thing().cluster());
    }

    /** A folder of this state that the caller sees, or a problem naming this field. */
    public static Folder folderIn(State state, String field, String idOrPath) {
        if (seenFolder(state, idOrPath) instanceof Folder folder) {
            return folder;
        }
        throw ProblemException.about(field, ProblemText.NOT_FOUND, "folder", idOrPath);
    }

    private static @Nullable Folder seenFolder(State state, String idOrPath) {
        Rights rights = Rights.present();
        Folder folder = rights.folders().get().named(state, DisplayNames.composed(idOrPath));
        return folder != null && rights.seesFolder(state, folder.id()) ? folder : null;
    }

    /** Whether this text stands for no folder. */
    public static boolean isRoot(String idOrPath) {
        return idOrPath.isEmpty() || idOrPath.equals(FolderTree.ROOT);
    }

    /** The id of the folder into which this field puts something; empty: the root. The role must hold there. */
    public static String destination(State state, Fields fields, String field) {
        String asked = fields.text(field, "");
        String id = isRoot(asked) ? "" : folderIn(state, field, asked).id();
        Rights rights = Rights.present();
        if (!rights.allowsFolder(state, id)) {
            throw id.isEmpty()
                    ? ProblemException.about(field, InventoryProblem.FOLDER_NEEDED, field)
                    : rights.refusal().get();
        }
        return id;
    }

    /** The file of a volume of a datastore: its own name, or that of the volume that was made under this name. */
    public static String fileOf(State state, DatastoreId datastore, String name) {
        List<Volume> here = state.volumes().values().stream()
                .filter(volume -> volume.datastore().equals(datastore))
                .toList();
        return VolumeAliases.withId(here, name)
                .or(() -> here.stream()
                        .filter(volume -> volume.name().equals(name))
                        .findFirst())
                .map(Volume::file)
                .orElse(name);
    }

    /** A VM of this state, or a problem naming this field. */
    public static Vm vmIn(State state, String field, String nameOrId) {
        Rights rights = Rights.present();
        return state.vms().values().stream()
                .filter(vm -> vm.id().value().equals(nameOrId) || vm.name().equals(nameOrId))
                .filter(vm -> rights.sees(state, vm))
                .findFirst()
                .or(() -> displayed(
                        state.vms().values().stream().filter(vm -> rights.sees(state, vm)),
                        Vm::displayName,
                        Vm::name,
                        nameOrId))
                .orElseThrow(() -> ProblemException.notInCluster(field, "virtual machine", nameOrId));
    }

    /** A volume of this state, or a problem naming this field. */
    public static Volume volumeIn(State state, String field, String nameOrId) {
        Predicate<Volume> seen = Rights.present().seenVolumes(state);
        String meant = VolumeAliases.resolve(
                state.volumes().values().stream().filter(seen).toList(), nameOrId);
        return state.volumes().values().stream()
                .filter(volume -> volume.id().value().equals(meant)
                        || volume.name().equals(meant)
                        || volume.file().equals(nameOrId))
                .filter(seen)
                .findFirst()
                .or(() -> displayed(
                        state.volumes().values().stream().filter(seen), Volume::displayName, Volume::name, nameOrId))
                .orElseThrow(() -> ProblemException.notInCluster(field, "volume", nameOrId));
    }

    /** A datastore of this state, or a problem naming this field. */
    public static Datastore datastoreIn(State state, String field, String nameOrId) {
        for (Datastore datastore : state.datastores().values()) {
            if (datastore.id().value().equals(nameOrId) || datastore.name().equals(nameOrId)) {
                return datastore;
            }
        }
        throw ProblemException.notInCluster(field, "datastore", nameOrId);
    }

    /** Where a refusal denies something that the caller sees in another cluster, it names that cluster instead. */
    ProblemException explain(ProblemException refused) {
        if (!(refused.missing() instanceof ProblemException.Missing missing)) {
            return refused;
        }
        return Stream.of(HOST, DATASTORE, VM, VOLUME)
                .filter(kind -> kind.name().equals(missing.kind()))
                .flatMap(kind -> whereItIs(kind, missing.nameOrId()).stream())
                .map(words -> ProblemException.said(refused.status(), refused.field(), words.withCode(refused.code())))
                .findFirst()
                .orElse(refused);
    }

    private <T> Optional<Words> whereItIs(Kind<T> kind, String nameOrId) {
        try {
            Found<T> found = visible(Rights.present(), kind, nameOrId, kind::everything);
            return Optional.of(Words.of(ProblemException.of(
                    ProblemText.IN_OTHER_CLUSTER,
                    kind.name(),
                    kind.title().apply(found.thing()),
                    found.loop().state().cluster().name())));
        } catch (ProblemException nowhere) {
            return Optional.empty();
        }
    }

    /** @param candidates the things of a cluster that may have the name */
    private <T> Found<T> find(Kind<T> kind, String nameOrId, Function<State, Collection<T>> candidates) {
        Rights rights = Rights.present();
        Found<T> found = visible(rights, kind, nameOrId, candidates);
        if (!allows(rights, found.loop().state(), found.thing())) {
            throw rights.refusal().get();
        }
        return found;
    }

    private static boolean sees(Rights rights, State state, Object thing) {
        return switch (thing) {
            case Vm vm -> rights.sees(state, vm);
            case Volume volume -> rights.sees(state, volume);
            default -> rights.sees(state);
        };
    }

    private static boolean allows(Rights rights, State state, Object thing) {
        return switch (thing) {
            case Vm vm -> rights.allows(state, vm);
            case Volume volume -> rights.allows(state, volume);
            default -> rights.allows(state);
        };
    }

    private <T> Found<T> visible(
            Rights rights, Kind<T> kind, String nameOrId, Function<State, Collection<T>> candidates) {
        for (ClusterLoop loop : clusters.all()) {
            T thing = kind.all().apply(loop.state()).get(kind.id().apply(nameOrId));
            if (thing != null && sees(rights, loop.state(), thing)) {
                return new Found<>(loop, thing);
            }
        }
        List<Found<T>> named = new ArrayList<>();
        for (ClusterLoop loop : clusters.all()) {
            for (T thing : candidates.apply(loop.state())) {
                if (kind.title().apply(thing).equals(nameOrId) && sees(rights, loop.state(), thing)) {
                    named.add(new Found<>(loop, thing));
                }
            }
        }
        if (named.isEmpty()) {
            Stream<Found<T>> seen = clusters.all().stream()
                    .flatMap(loop -> kind.everything(loop.state()).stream()
                            .filter(thing ->
                                    !kind.displayName().apply(thing).isEmpty() && sees(rights, loop.state(), thing))
                            .map(thing -> new Found<>(loop, thing)));
            return displayed(
                            seen,
                            each -> kind.displayName().apply(each.thing()),
                            each -> kind.title().apply(each.thing()),
                            nameOrId)
                    .orElseThrow(() -> ProblemException.of(ProblemText.NOT_FOUND, kind.name(), nameOrId));
        }
        if (named.size() > 1) {
            throw ProblemException.of(ProblemText.AMBIGUOUS, kind.name(), nameOrId);
        }
        return named.getFirst();
    }

    /** States of the clusters that the query names, or of all that the caller sees. */
    public static List<State> asked(Context context, Clusters clusters, Directory directory) {
        String cluster = context.queryParam("cluster");
        return cluster == null
                ? Rights.present().among(clusters.states())
                : List.of(directory.cluster("cluster", cluster).state());
    }

    /** A host of this state, or a problem naming this field. */
    public static HostId hostIn(State state, String field, String nameOrId) {
        for (Host host : state.hosts().values()) {
            if (host.id().value().equals(nameOrId) || host.name().equals(nameOrId)) {
                return host.id();
            }
        }
        throw ProblemException.notInCluster(field, "host", nameOrId);
    }
}
