package io.holdfast.manager.protection.backups;

import io.holdfast.core.Request;
import io.holdfast.core.State;
import io.holdfast.core.backup.BackupHistory;
import io.holdfast.core.backup.JobKind;
import io.holdfast.core.backup.Lineage;
import io.holdfast.core.backup.PlanEntry;
import io.holdfast.core.backup.RecoveryPlan;
import io.holdfast.core.backup.RecoveryRules;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.Disk;
import io.holdfast.core.inventory.RequestedState;
import io.holdfast.core.inventory.RestartPriority;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.recovery.GroupStart;
import io.holdfast.core.volumes.Volume;
import io.holdfast.manager.compute.vmdefinition.Inheritance;
import io.holdfast.manager.compute.vmdefinition.VmDefinition;
import io.holdfast.manager.frame.engine.ClusterLoop;
import io.holdfast.manager.frame.problem.ProblemException;
import io.holdfast.manager.frame.problem.ProblemText;
import io.holdfast.manager.frame.problem.Words;
import io.holdfast.manager.frame.view.VmView;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Carries out a {@link RecoveryPlan}: restores the latest verified backup of each VM, and starts the groups in turn. A
 * VM that can't be restored is skipped, and fails the run at its end. All disks are new volumes, so no disk gets a
 * second writer, even if the first site still runs.
 */
public record SiteRecovery(BackupTasks tasks, RestoreSteps steps) {
    private static final int LONGEST_NAME = 63;

    /** Stored when a run begins, so that it stays if no leader goes on with it. */
    private static final String INTERRUPTED = BackupText.RUN_INTERRUPTED.of().asArgument();

    /**
     * The last run of a plan.
     *
     * @param failure empty: the run has succeeded
     * @param recovered the VMs that real runs have made, by their entries in the plan; a later run goes on with them
     */
    public record LastRun(String job, boolean drill, long atMillis, String failure, Map<String, VmId> recovered) {}

    /**
     * Runs a job of the kind DRILL or RECOVERY. {@link RestoreTests#cleanUp} removes the VMs of a drill.
     *
     * @throws IOException with the reason for people
     */
    public void run(BackupJob job, ClusterLoop loop, RecoveryPlan plan) throws IOException, InterruptedException {
        try {
            note(job, plan, INTERRUPTED, Map.of());
            List<Words> failures = new ArrayList<>();
            Map<String, VmId> vms =
                    drill(job) ? addCopies(job, loop, plan, failures) : addVms(job, loop, plan, failures);
            if (job.warning != null) {
                tasks.queue().keep(job);
            }
            startGroups(job, loop, plan, rules(plan).startOrder(vms), failures);
            if (!failures.isEmpty()) {
                // A repetition keeps the VMs, and would not tell what they lack.
                Optional.ofNullable(job.warning).ifPresent(failures::add);
                throw new BackupFailure(Words.joined(failures));
            }
            note(job, plan, "", Map.of());
        } catch (IOException | ProblemException failure) {
            note(job, plan, BackupFailure.why(failure).asArgument(), Map.of());
            throw failure;
        }
    }

    private RecoveryRules rules(RecoveryPlan plan) {
        return new RecoveryRules(plan, tasks.vms());
    }

    private static boolean drill(BackupJob job) {
        return job.kind == JobKind.DRILL;
    }

    private Map<String, VmId> recovered(RecoveryPlan plan) {
        LastRun last = tasks.records().current().all(BackupRecords.PLAN_RUN).get(plan.name());
        return new TreeMap<>(last == null ? Map.of() : last.recovered());
    }

    private synchronized void note(BackupJob job, RecoveryPlan plan, String failure, Map<String, VmId> added) {
        Map<String, VmId> all = recovered(plan);
        all.putAll(added);
        tasks.records()
                .put(
                        BackupRecords.PLAN_RUN,
                        plan.name(),
                        new LastRun(job.id, drill(job), job.queuedMillis, failure, all));
    }

    private Map<String, VmId> addVms(BackupJob job, ClusterLoop loop, RecoveryPlan plan, List<Words> failures)
            throws IOException, InterruptedException {
        Map<String, VmId> earlier = recovered(plan);
        earlier.values().retainAll(tasks.vms().stream().map(Vm::id).collect(Collectors.toSet()));
        List<PlanEntry> entries = earlier.keySet().containsAll(plan.vms()) ? List.of() : entries(job, plan);
        entries = entries.stream()
                .filter(entry -> !earlier.containsKey(entry.name()))
                .toList();
        Optional<BackupHistory.Backup> original = rules(plan).original(entries);
        if (original.isPresent()) {
            throw BackupText.ORIGINAL_HERE.failure(original.get().vmName());
        }
        Map<String, VmId> vms = new TreeMap<>();
        forEach(job, List.copyOf(earlier.entrySet()), failures, each -> {
            requireNotLeft(loop.state(), each.getValue());
            vms.put(each.getKey(), each.getValue());
        });
        Map<String, Words> warnings = new LinkedHashMap<>();
        Map<String, List<String>> likewise = new TreeMap<>();
        try {
            forEach(job, entries, failures, entry -> {
                Consumer<Words> warn = warning -> {
                    if (warnings.putIfAbsent(warning.code(), warning) != null) {
                        likewise.computeIfAbsent(warning.code(), _ -> new ArrayList<>())
                                .add(entry.name());
                    }
                };
                vms.put(entry.name(), addVm(job, loop, plan, entry, warn));
            });
        } finally {
            // Each kind is spelled out once: a plan may have hundreds of VMs.
            warnings.forEach((code, first) -> {
                Words said = likewise.containsKey(code)
                        ? BackupText.LIKEWISE.of(first, String.join(", ", likewise.get(code)))
                        : first;
                job.warning = job.warning instanceof Words former ? BackupText.BOTH.of(former, said) : said;
            });
        }
        return vms;
    }

    /** The first site may have worked on since, and such a copy would be months old. */
    private static void requireNotLeft(State state, VmId id) throws IOException {
        Vm vm = vm(state, id);
        if (vm.requested() != RequestedState.STARTED && state.placements().containsKey(id)) {
            throw BackupText.LEFT_OVER.failure(vm.name());
        }
    }

    private VmId addVm(BackupJob job, ClusterLoop loop, RecoveryPlan plan, PlanEntry entry, Consumer<Words> warn)
            throws IOException, InterruptedException {
        BackupHistory.Backup backup = backup(entry);
        Optional<Vm> present = Lineage.member(backup.lineage(), tasks.vms());
        if (present.isPresent()) {
            throw BackupText.RESTORED_BEFORE.failure(entry.name(), present.get().name());
        }
        VmId id = Lineage.ofRestored(UUID.randomUUID().toString(), backup.vmId(), true, tasks.vms());
        VmDefinition definition = definition(job, backup);
        VmDefinition.Restored restored = restored(definition, loop.state(), plan, id, backup.vmName());
        Vm vm = restored.vm().withNics(plan.nics(restored.vm().nics()));
        requireFreeAddresses(plan, vm);
        note(job, plan, INTERRUPTED, Map.of(entry.name(), id));
        Inheritance inheritance = new Inheritance(loop.state(), definition, vm, true);
        RestoreSteps.store(
                loop,
                Stream.concat(inheritance.requests().stream(), restored.requests(vm).stream())
                        .toList());
        inheritance.warnings(loop.state()).forEach(warn);
        // After a disaster, an old backup is better than none.
        age(plan, entry)
                .ifPresent(old ->
                        job.warning = job.warning instanceof Words former ? Words.joined(List.of(former, old)) : old);
        return id;
    }

    private Map<String, VmId> addCopies(BackupJob job, ClusterLoop loop, RecoveryPlan plan, List<Words> failures)
            throws IOException, InterruptedException {
        Map<String, VmDefinition.Restored> copies = new LinkedHashMap<>();
        forEach(job, entries(job, plan), failures, entry -> {
            BackupHistory.Backup backup = backup(entry);
            age(plan, entry).ifPresent(failures::add);
            String name = "drill-" + job.id.substring(0, 4) + "-" + (copies.size() + 1) + "-" + backup.vmName();
            VmDefinition.Restored restored = restored(
                    definition(job, backup),
                    loop.state(),
                    plan,
                    new VmId(UUID.randomUUID().toString()),
                    name.substring(0, Math.min(name.length(), LONGEST_NAME)));
            RestoreSteps.requireKnownKernel(loop.state(), restored.vm());
            copies.put(entry.name(), restored);
        });
        Map<String, VmId> vms = new TreeMap<>();
        List<Request> requests = new ArrayList<>();
        List<Volume> volumes = new ArrayList<>();
        for (var copy : copies.entrySet()) {
            VmDefinition.Restored restored = copy.getValue();
            // Not skipped: the other VMs must not start in a network that is real.
            requireNetworks(loop.state(), plan, restored.vm());
            Vm vm = restored.vm()
                    .withNics(plan.drillNics(restored.vm().nics()))
                    .withHardware(restored.vm().hardware().withPassthrough(List.of()))
                    .withSchedule(null)
                    .but()
                    .priority(RestartPriority.NEVER)
                    .folder("")
                    .build()
                    .described(List.of(), "Drill of recovery plan " + plan.name() + ". Holdfast deletes this VM.");
            requireFreeAddresses(plan, vm);
            tasks.records()
                    .put(
                            BackupRecords.TEST,
                            job.id + "/" + vm.id(),
                            new RestoreTests.Remains(
                                    loop.state().cluster().id(),
                                    vm.id(),
                                    restored.volumes().stream().map(Volume::id).toList()));
            volumes.addAll(restored.volumes());
            requests.addAll(restored.requests(vm));
            vms.put(copy.getKey(), vm.id());
        }
        RestoreSteps.requireRoom(loop.state(), volumes);
        RestoreSteps.store(loop, requests);
        return vms;
    }

    private void requireNetworks(State state, RecoveryPlan plan, Vm vm) throws IOException {
        RecoveryRules rules = rules(plan);
        if (!rules.isolates(vm)) {
            throw BackupText.NOT_ISOLATED.failure(plan.drillNetwork());
        }
        Optional<String> lacking = rules.lackingNetwork(vm, state.cluster().networks());
        if (lacking.isPresent()) {
            throw BackupText.NO_NETWORK.failure(lacking.get());
        }
    }

    private void requireFreeAddresses(RecoveryPlan plan, Vm vm) throws IOException {
        Optional<Vm> owner = rules(plan).addressOwner(vm);
        if (owner.isPresent()) {
            throw BackupText.ADDRESS_TAKEN.failure(owner.get().name(), vm.name());
        }
    }

    private List<PlanEntry> entries(BackupJob job, RecoveryPlan plan) throws IOException, InterruptedException {
        return PlanEntry.of(
                plan, tasks.history(job.repository, tasks.client().list(job).ofPlans(List.of(plan))));
    }

    private static BackupHistory.Backup backup(PlanEntry entry) throws IOException {
        List<String> ids =
                entry.candidates().stream().map(BackupHistory.Backup::vmId).toList();
        return entry.backup()
                .orElseThrow(() -> ids.size() > 1
                        ? BackupText.AMBIGUOUS.failure(entry.name(), String.join(", ", ids))
                        : BackupText.NO_BACKUP.failure(entry.name()));
    }

    /** Empty: the backup is recent enough. */
    private Optional<Words> age(RecoveryPlan plan, PlanEntry entry) {
        long now = tasks.wallMillis().getAsLong();
        return entry.backup()
                .filter(backup -> entry.tooOld(plan, now))
                .map(backup -> BackupText.TOO_OLD.of(
                        entry.name(), TimeUnit.MILLISECONDS.toHours(now - backup.takenMillis()), plan.maxAgeHours()));
    }

    private VmDefinition definition(BackupJob job, BackupHistory.Backup backup) throws IOException {
        job.check();
        return tasks.client().definition(job.repository, backup.id(), false);
    }

    private static VmDefinition.Restored restored(
            VmDefinition definition, State state, RecoveryPlan plan, VmId id, String name) {
        return definition.vm(state, id, name, former -> {
            String wanted = plan.datastore().isEmpty() ? former : plan.datastore();
            Datastore found = VmDefinition.datastore(state, wanted);
            if (!found.name().equals(wanted)) {
                throw ProblemException.of(ProblemText.NOT_FOUND, "shared path or Ceph datastore", wanted);
            }
            return found;
        });
    }

    private interface Step<T> {
        void take(T vm) throws IOException, InterruptedException;
    }

    /** Gives the VMs for which the step has worked. One bad VM must not keep the rest of the site down. */
    private static <T> List<T> forEach(BackupJob job, List<T> vms, List<Words> failures, Step<T> step)
            throws IOException, InterruptedException {
        List<T> well = new ArrayList<>();
        for (T vm : vms) {
            try {
                step.take(vm);
                well.add(vm);
            } catch (IOException | ProblemException failure) {
                job.check();
                failures.add(BackupFailure.why(failure));
            }
        }
        return well;
    }

    private void start(BackupJob job, ClusterLoop loop, VmId id) throws IOException, InterruptedException {
        List<String> files =
                vm(loop.state(), id).disks().stream().map(Disk::volume).toList();
        for (Volume volume : loop.state().volumes().values()) {
            if (files.contains(volume.file())) {
                steps.awaitVolume(job, loop, volume.id());
            }
        }
        job.check();
        if (drill(job)) {
            steps.start(loop, id);
        } else if (vm(loop.state(), id).requested() != RequestedState.STARTED) {
            // A disaster is what the reserve is for.
            RestoreSteps.store(loop, List.of(new Request.StartVm(id)));
        }
    }

    private void startGroups(
            BackupJob job, ClusterLoop loop, RecoveryPlan plan, List<List<VmId>> groups, List<Words> failures)
            throws IOException, InterruptedException {
        GroupStart rule = RecoveryRules.groups(plan);
        Map<VmId, Integer> left = new LinkedHashMap<>();
        IntStream.range(0, groups.size()).forEach(index -> groups.get(index).forEach(id -> left.put(id, index + 1)));
        Map<VmId, Long> asked = new HashMap<>();
        long begun = steps.workers().nanos();
        LongSupplier clock = () -> 1 + steps.workers().now().millisSince(begun);
        while (!left.isEmpty()) {
            job.check();
            job.step = BackupText.GROUP.of(Collections.min(left.values()), groups.size());
            Map<VmId, GroupStart.Stand> stands = rule.of(
                    left.keySet(),
                    id -> {
                        State state = loop.state();
                        boolean runs =
                                asked.containsKey(id) && state.vms().get(id) instanceof Vm vm && VmView.runs(state, vm);
                        return new GroupStart.Member(
                                left.getOrDefault(id, 0),
                                asked.getOrDefault(id, GroupStart.NEVER),
                                runs,
                                runs && steps.answers(state, id) ? clock.getAsLong() : GroupStart.NEVER);
                    },
                    clock.getAsLong());
            var well = forEach(
                    job,
                    List.copyOf(stands.entrySet()),
                    failures,
                    each -> follow(job, loop, rule, each.getKey(), each.getValue()));
            // A restore may take hours, so the wait begins when the whole group has been asked.
            well.stream()
                    .filter(each -> each.getValue() == GroupStart.Stand.DUE)
                    .forEach(each -> asked.put(each.getKey(), clock.getAsLong()));
            left.keySet()
                    .retainAll(well.stream()
                            .filter(each -> each.getValue().holdsUp())
                            .map(Map.Entry::getKey)
                            .toList());
            if (stands.containsValue(GroupStart.Stand.AWAITED)) {
                steps.workers().sleep(RestoreSteps.LOOK_MILLIS);
            }
        }
    }

    private void follow(BackupJob job, ClusterLoop loop, GroupStart rule, VmId id, GroupStart.Stand stand)
            throws IOException, InterruptedException {
        String name = vm(loop.state(), id).name();
        if (stand == GroupStart.Stand.DUE) {
            start(job, loop, id);
        } else if (RecoveryRules.fails(stand, drill(job))) {
            throw stand == GroupStart.Stand.SILENT
                    ? BackupText.GUEST_SILENT.failure(name, rule.answerMillis() / 1000)
                    : BackupText.NOT_STARTED.failure(name, rule.startMillis() / 1000);
        }
    }

    private static Vm vm(State state, VmId id) throws IOException {
        return Optional.ofNullable(state.vms().get(id)).orElseThrow(() -> BackupText.VM_GONE.failure());
    }
}
