package io.holdfast.lab.failover;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.holdfast.lab.Cluster;
import io.holdfast.lab.Fault;
import io.holdfast.lab.Lab;
import io.holdfast.lab.evidence.DiskJournal;
import io.holdfast.lab.evidence.QemuWatch;
import io.holdfast.lab.machines.CephServer;
import io.holdfast.lab.system.LabException;
import io.holdfast.lab.system.Parallel;
import io.holdfast.lab.system.Waiting;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Does one fault, follows the manager's timeline, and waits until every VM that was hit is back. */
public final class Trial {

    private static final long LOOK_EVERY_MILLIS = 100;
    private static final long BACK_LIMIT_MILLIS = 90_000;
    /** A guest writes each 200 ms; a machine under load may be late. */
    private static final long STILL_WRITING_MILLIS = 4_000;

    private final Lab lab;
    private final Cluster cluster;
    private final Consumer<String> timeline;
    private long cutNanos;
    private long cutWallMillis;
    private long lastEvent;
    private Map<String, String> before = Map.of();

    /** @param timeline is given each line of the story as it happens */
    public Trial(Lab lab, Cluster cluster, Consumer<String> timeline) {
        this.lab = lab;
        this.cluster = cluster;
        this.timeline = timeline;
    }

    /**
     * Does the fault, waits for its outcome, repairs what was broken when the outcome needs it, and looks at
     * everything.
     */
    public TrialResult run(Fault.Call call) {
        return run(call, () -> {});
    }

    /** The same, with something done just before the fault. */
    public TrialResult run(Fault.Call call, Runnable first) {
        return run(List.of(call), first, () -> {});
    }

    /** The same for one kind of fault on several hosts at once, and with something done just after it. */
    TrialResult run(List<Fault.Call> calls, Runnable first, Runnable then) {
        Fault.Call call = calls.getFirst();
        before = places();
        lastEvent = latestEvent();
        List<String> affected =
                calls.stream().flatMap(one -> affected(one).stream()).toList();
        first.run();
        cutWallMillis = System.currentTimeMillis();
        cutNanos = calls.size() == 1 ? lab.apply(call) : applyTogether(calls);
        then.run();
        timeline.accept(
                line(0, "lab: " + call + (affected.isEmpty() ? "" : " (ran " + String.join(", ", affected) + ")")));
        FaultStory story = FaultStory.of(call);
        if (story.repair().isPresent()) {
            follow(story.watchMillis());
            Fault.Call repair = story.repair().get();
            lab.apply(repair);
            timeline.accept(line(System.currentTimeMillis() - cutWallMillis, "lab: " + repair));
        } else if (!story.restarts()) {
            follow(story.watchMillis());
        }
        if (story.restarts()) {
            awaitBack(affected);
        }
        awaitWell();
        follow(0);
        return result(call, affected);
    }

    private long applyTogether(List<Fault.Call> calls) {
        long now = lab.clock();
        Parallel.run(calls.stream().<Runnable>map(one -> () -> lab.apply(one)).toList());
        return now;
    }

    private List<String> affected(Fault.Call call) {
        FaultStory story = FaultStory.of(call);
        if (!story.restarts()) {
            return List.of();
        }
        return switch (call.fault()) {
            case QEMU_KILL -> List.of(lab.victim(lab.host(call.host().orElseThrow())));
            default ->
                before.entrySet().stream()
                        .filter(place -> Optional.of(place.getValue()).equals(call.host()))
                        .map(Map.Entry::getKey)
                        .sorted()
                        .toList();
        };
    }

    private Map<String, String> places() {
        return cluster.vms().entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, vm -> vm.getValue().host().name()));
    }

    /** For so long, shows what the manager tells. */
    private void follow(long millis) {
        long limit = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
        do {
            showEvents();
            Waiting.pause(LOOK_EVERY_MILLIS);
        } while (System.nanoTime() < limit);
    }

    private void awaitBack(List<String> affected) {
        // Nothing is copied from Ceph before that: it would slow down what is measured.
        waitUntil(() -> affected.stream()
                .noneMatch(vm -> lab.qemus().startsAfter(vm, cutNanos).isEmpty()));
        waitUntil(
                () -> affected.stream().allMatch(vm -> well(vm) && firstBoot(vm).isPresent()));
    }

    private void awaitWell() {
        waitUntil(() -> cluster.vmNames().stream().allMatch(this::well));
    }

    /** Gives up silently after the limit: the result shows what is missing. */
    private void waitUntil(BooleanSupplier condition) {
        long limit = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(BACK_LIMIT_MILLIS);
        while (System.nanoTime() < limit && !holds(condition)) {
            showEvents();
            Waiting.pause(lab.options().ceph() ? CephServer.COPY_EVERY_MILLIS : LOOK_EVERY_MILLIS);
        }
    }

    private static boolean holds(BooleanSupplier condition) {
        try {
            return condition.getAsBoolean();
        } catch (LabException managerDown) {
            return false;
        }
    }

    private boolean well(String vm) {
        if (millisSinceGrown(vm) > CephServer.COPY_EVERY_MILLIS) {
            lab.journal(vm).refresh();
        }
        return millisSinceGrown(vm) < STILL_WRITING_MILLIS
                && lab.client().vm(vm).state().equals("running");
    }

    private long millisSinceGrown(String vm) {
        return TimeUnit.NANOSECONDS.toMillis(lab.clock() - lab.journal(vm).lastGrownNanos());
    }

    private Optional<DiskJournal.Boot> firstBoot(String vm) {
        return lab.journal(vm).boots().stream()
                .filter(boot -> boot.firstSeenNanos() > cutNanos)
                .findFirst();
    }

    private TrialResult result(Fault.Call call, List<String> affected) {
        List<JsonNode> failovers = failovers();
        List<VmOutcome> outcomes =
                cluster.vmNames().stream().map(vm -> outcome(vm, failovers)).toList();
        return new TrialResult(
                call,
                affected,
                outcomes,
                lab.check(),
                failovers.isEmpty() ? "" : failovers.getFirst().path("id").asText(""),
                cutWallMillis);
    }

    /** The failovers that began after the fault, the latest first. */
    private List<JsonNode> failovers() {
        // The manager's clock is this machine's; a report may have been on its way.
        long from = cutWallMillis - 1_000;
        try {
            return lab.client().items("/failovers?limit=5").stream()
                    .filter(story -> instant(story.path("startedAt")).toEpochMilli() >= from)
                    .toList();
        } catch (LabException managerDown) {
            return List.of();
        }
    }

    private VmOutcome outcome(String vm, List<JsonNode> failovers) {
        List<QemuWatch.Start> starts = lab.qemus().startsAfter(vm, cutNanos);
        Optional<QemuWatch.Start> start = starts.isEmpty() ? Optional.empty() : Optional.of(starts.getFirst());
        boolean well = holds(() -> well(vm));
        List<String> proofs = start.isEmpty()
                ? List.of()
                : failovers.stream()
                        .flatMap(story -> proofs(story, vm).stream())
                        .distinct()
                        .toList();
        return new VmOutcome(
                vm,
                before.getOrDefault(vm, ""),
                lab.hostOf(vm),
                proofs,
                start.map(begun -> millisSinceCut(begun.startNanos())),
                // A copy from Ceph does not tell when a record was written.
                start.filter(begun -> !lab.options().ceph())
                        .flatMap(begun -> firstBoot(vm))
                        .map(boot -> millisSinceCut(boot.firstSeenNanos())),
                starts.size(),
                well);
    }

    private static List<String> proofs(JsonNode failover, String vm) {
        List<String> kinds = new ArrayList<>();
        for (JsonNode recovered : failover.path("vms")) {
            if (recovered.path("vm").path("name").asText("").equals(vm)) {
                recovered.path("proofs").forEach(proof -> kinds.add(nameOf(proof.asText(""))));
            }
        }
        return kinds.stream().distinct().toList();
    }

    /** {@code powered-off} of the REST interface is {@code PoweredOff} of the safety argument. */
    public static String nameOf(String kind) {
        return Arrays.stream(kind.split("-", -1))
                .map(word -> word.isEmpty() ? word : word.substring(0, 1).toUpperCase(Locale.ROOT) + word.substring(1))
                .collect(Collectors.joining());
    }

    /** The way back, for people: {@code powered-off}. */
    public static String wordsOf(String names) {
        return names.replaceAll("(?<=[a-z])(?=[A-Z])", "-").toLowerCase(Locale.ROOT);
    }

    private long millisSinceCut(long nanos) {
        return TimeUnit.NANOSECONDS.toMillis(nanos - cutNanos);
    }

    private long latestEvent() {
        try {
            return lab.client().items("/events?limit=1").stream()
                    .mapToLong(event -> event.path("id").asLong())
                    .max()
                    .orElse(0);
        } catch (LabException managerDown) {
            return lastEvent;
        }
    }

    private void showEvents() {
        try {
            for (JsonNode event : lab.client().items("/events?limit=1000&after=" + lastEvent)) {
                lastEvent = Math.max(lastEvent, event.path("id").asLong());
                long after = instant(event.path("at")).toEpochMilli() - cutWallMillis;
                JsonNode text = event.path("text").path("en");
                timeline.accept(line(after, (text instanceof MissingNode ? event.path("code") : text).asText("")));
            }
        } catch (LabException managerDown) {
            // It will tell when it is back.
        }
    }

    private static Instant instant(JsonNode node) {
        String text = node.asText("");
        return text.isEmpty() || text.equals("null") ? Instant.EPOCH : Instant.parse(text);
    }

    private static String line(long afterMillis, String text) {
        return String.format(Locale.ROOT, "%8.2f s  %s", afterMillis / 1000.0, text);
    }
}
