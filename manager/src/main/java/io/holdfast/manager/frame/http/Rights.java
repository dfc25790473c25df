package io.holdfast.manager.frame.http;

import com.fasterxml.jackson.databind.JsonNode;
import io.holdfast.core.State;
import io.holdfast.core.inventory.DatastoreId;
import io.holdfast.core.inventory.Disk;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.volumes.Volume;
import io.holdfast.manager.frame.folders.FolderTree;
import io.holdfast.manager.frame.problem.AccessProblem;
import io.holdfast.manager.frame.problem.InventoryProblem;
import io.holdfast.manager.frame.problem.ProblemException;
import io.holdfast.manager.frame.problem.ProblemText;
import io.holdfast.manager.frame.store.TimelineQuery;
import io.holdfast.manager.security.access.Grant;
import io.holdfast.manager.security.access.Role;
import io.holdfast.manager.security.access.Scope;
import io.javalin.http.Context;
import io.javalin.http.Handler;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * What the request of this thread may see and touch. {@link Directory} asks at every look-up, so no route can forget
 * to. What the caller may not see does not exist (404); what the caller may only see is refused (403).
 *
 * @param held all roles of the caller
 * @param enough those that allow this operation, each where it holds
 * @param refusal says which role is missing
 * @param folders as they are whenever it is asked: a stream or a screen outlasts a change of them
 */
public record Rights(
        List<Grant> held, List<Grant> enough, Supplier<ProblemException> refusal, Supplier<FolderTree> folders) {
    private static final ScopedValue<Rights> PRESENT = ScopedValue.newInstance();
    private static final Rights OF_MANAGER =
            new Rights(Grant.ALL, Grant.ALL, () -> ProblemException.of(ProblemText.INTERNAL), () -> FolderTree.EMPTY);

    /** Of the request that this thread answers. The manager's own threads may do everything. */
    public static Rights present() {
        return PRESENT.orElse(OF_MANAGER);
    }

    /** Answers a request with these rights. */
    void answer(Context context, Handler handler) throws Exception {
        boolean _ = ScopedValue.where(PRESENT, this).call(() -> {
            handler.handle(context);
            return true;
        });
    }

    void run(Runnable work) {
        ScopedValue.where(PRESENT, this).run(work);
    }

    /** The caller's rights for an operation that takes this role, on whatever scope. */
    public Rights asking(Role role) {
        return new Rights(
                held, held.stream().filter(grant -> grant.role().covers(role)).toList(), refusal, folders);
    }

    /** Whether the operation is allowed everywhere. */
    public boolean global() {
        return enough.stream().anyMatch(grant -> grant.spans(Scope.GLOBAL));
    }

    /** The cluster with all that is in it. */
    public boolean sees(State state) {
        return holds(held, state, List.of(), "");
    }

    public boolean sees(State state, Vm vm) {
        return sees(state, vm.tags(), vm.folder());
    }

    /** A VM that has these tags, and lies in this folder. */
    public boolean sees(State state, List<String> tags, String folder) {
        return holds(held, state, tags, folder);
    }

    /** @param folder its id; empty: the cluster's root */
    public boolean seesFolder(State state, String folder) {
        return holds(held, state, List.of(), folder);
    }

    /** Whether it lies in a folder that is there, and that the caller sees. A tag may show the VM alone. */
    public boolean seesFolderOf(State state, Vm vm) {
        return folders.get().find(state, vm.folder()) != null && seesFolder(state, vm.folder());
    }

    /** A role on a folder shows the images, and the disks of its VMs. */
    public boolean sees(State state, Volume volume) {
        return seenVolumes(state).test(volume);
    }

    /** The same for a list. */
    public Predicate<Volume> seenVolumes(State state) {
        return volumes(held, state);
    }

    /** On the cluster with all that is in it. */
    public boolean allows(State state) {
        return holds(enough, state, List.of(), "");
    }

    public boolean allows(State state, Vm vm) {
        return holds(enough, state, vm.tags(), vm.folder());
    }

    /** @param folder its id; empty: the cluster's root */
    public boolean allowsFolder(State state, String folder) {
        return holds(enough, state, List.of(), folder);
    }

    /** Nothing that a role on a folder may do changes an image. */
    boolean allows(State state, Volume volume) {
        return volumes(enough, state).test(volume);
    }

    /**
     * For all that is put into a VM. Refuses a volume of another VM, or of none, to a caller whose role holds only in
     * folders, and a {@link SecretVolumes secret} to everybody.
     */
    public void requireImage(State state, String field, DatastoreId datastore, String file) {
        requireImageInFolder(state, field, datastore, file);
        SecretVolumes.refuse(state, field, datastore, file);
    }

    /** The same without the secrets: kept firmware may become the firmware of a new VM. */
    public void requireImageInFolder(State state, String field, DatastoreId datastore, String file) {
        if (!allows(state)
                && state.volumes().values().stream()
                        .noneMatch(volume -> volume.image()
                                && volume.datastore().equals(datastore)
                                && volume.file().equals(file))) {
            throw ProblemException.about(field, InventoryProblem.FOLDER_ONLY_IMAGES, field);
        }
    }

    /** Whether the caller sees anything of this cluster. */
    boolean seesPartOf(State state) {
        return anywhere(held, state);
    }

    /** Whether the operation is allowed on anything in this cluster. */
    boolean allowsPartOf(State state) {
        return anywhere(enough, state);
    }

    /** Those clusters in which the operation is allowed on anything. */
    public List<State> among(List<State> states) {
        return states.stream().filter(this::allowsPartOf).toList();
    }

    /** Refuses a field that reaches beyond a cluster, unless the role is global. */
    public void requireGlobal(String field) {
        if (!global()) {
            throw ProblemException.about(field, AccessProblem.ROLE_NOT_GLOBAL, field);
        }
    }

    /** Refuses a field that names a file of a host, unless the caller is a global administrator. */
    public void requireAdministrator(String field) {
        if (enough.stream().noneMatch(grant -> grant.spans(Scope.GLOBAL) && grant.role() == Role.ADMINISTRATOR)) {
            throw ProblemException.about(field, AccessProblem.ROLE_FOR_HOST_FILES, field);
        }
    }

    /** Narrows a question to the timeline to what the caller sees. */
    public TimelineQuery narrow(TimelineQuery query, List<State> states) {
        if (global()) {
            return query;
        }
        List<String> clusters = new ArrayList<>();
        List<String> vms = new ArrayList<>();
        for (State state : among(states)) {
            if (sees(state)) {
                clusters.add(state.cluster().id().value());
            } else {
                state.vms().values().stream()
                        .filter(vm -> sees(state, vm))
                        .forEach(vm -> vms.add(vm.id().value()));
            }
        }
        return query.only(new TimelineQuery.Visible(clusters, vms));
    }

    /** Whether the caller sees this event or alarm of that cluster, by the VM that it names. */
    public boolean seesLine(State state, JsonNode line) {
        Vm vm = state.vms().get(new VmId(line.path("vm").asText("")));
        return vm == null ? sees(state) : sees(state, vm);
    }

    /** The manager's own alarms stand with the first cluster, but are not about it. */
    public boolean seesAlarm(State state, JsonNode alarm) {
        if (global()) {
            return true;
        }
        String id = alarm.path("id").asText();
        boolean ofCluster = alarm.hasNonNull("host")
                || alarm.hasNonNull("vm")
                || alarm.at("/object/kind").asText().equals("datastore")
                || state.alarms().containsKey(id.substring(id.indexOf('/') + 1));
        return ofCluster && seesLine(state, alarm);
    }

    private static boolean anywhere(List<Grant> grants, State state) {
        return grants.stream()
                .anyMatch(grant ->
                        grant.holdsOn(state.cluster().id().value(), List.of(grant.tag()), List.of(grant.folder())));
    }

    private Predicate<Volume> volumes(List<Grant> grants, State state) {
        if (holds(grants, state, List.of(), "")) {
            return _ -> true;
        }
        boolean images = anywhere(
                grants.stream().filter(grant -> grant.scope() == Scope.FOLDER).toList(), state);
        Map<String, List<Disk>> disks = state.vms().values().stream()
                .filter(vm -> holds(grants, state, List.of(), vm.folder()))
                .flatMap(vm -> vm.disks().stream())
                .filter(disk -> !disk.readOnly())
                .collect(Collectors.groupingBy(Disk::volume));
        return volume -> volume.image()
                ? images
                : disks.getOrDefault(volume.file(), List.of()).stream().anyMatch(volume::is);
    }

    private boolean holds(List<Grant> grants, State state, List<String> tags, String folder) {
        // No stream: a list asks this for each of 20,000 VMs.
        for (Grant grant : grants) {
            List<String> line =
                    grant.folder().isEmpty() ? List.of() : folders.get().line(state, folder);
            if (grant.holdsOn(state.cluster().id().value(), tags, line)) {
                return true;
            }
        }
        return false;
    }
}
