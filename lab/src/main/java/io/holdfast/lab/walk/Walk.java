package io.holdfast.lab.walk;

import io.holdfast.cli.output.Progress;
import io.holdfast.cli.walk.Guest;
import io.holdfast.cli.walk.WalkFailure;
import io.holdfast.lab.system.LabException;
import io.holdfast.lab.system.Shell;
import io.holdfast.lab.walk.Model.Vm;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** One walk. After a violation the model of the VMs is void, so the walk ends, or begins anew without them. */
public final class Walk {
    private final Site site;
    private final long seed;
    private final Drawing drawing;
    private final Acting acting;
    private final Checking checking;
    private final View view;
    private final List<String> history = new ArrayList<>();
    private final List<Violation> violations = new ArrayList<>();
    private Model model = Model.EMPTY;

    /** @param step from 1 */
    public record Violation(long seed, int step, String did, String differs) {}

    /**
     * @param steps how many were done
     * @param history what each step did
     */
    public record Report(long seed, int steps, List<Violation> violations, List<String> history) {}

    /**
     * A fault between two steps.
     *
     * @param host whose guests it may end; empty: it may end none
     * @param play returns when the cluster is well again
     */
    public record Fault(String words, Optional<String> host, Runnable play) {}

    /** What comes between the steps of a walk. */
    public interface Course {
        default boolean goesOn() {
            return true;
        }

        /** @param step from 1 */
        default Optional<Fault> after(int step) {
            return Optional.empty();
        }
    }

    public Walk(Site site, long seed, Set<Kind> kinds) {
        this.site = site;
        this.seed = seed;
        Ledger ledger = new Ledger();
        view = new View(site, ledger);
        drawing = new Drawing(seed, site.storage(), kinds);
        checking = new Checking(site, ledger, view);
        acting = new Acting(site, ledger, view, checking);
    }

    /**
     * Walks. What is stopped after the last step is started, so that its guest is asked too. If all is well, the walk
     * then deletes its VMs and images.
     *
     * @param keepGoing after a violation
     * @param told gets the report after each step
     */
    public Report run(int steps, boolean keepGoing, Progress progress, Consumer<Report> told) {
        return run(steps, keepGoing, new Course() {}, progress, told);
    }

    /** The same with faults. The course may end it early. */
    public Report run(int steps, boolean keepGoing, Course course, Progress progress, Consumer<Report> told) {
        Progress.Step upload = progress.begin("the walk's guest");
        site.type("image upload " + disk(site.folder()) + " --name " + Acting.IMAGE + " --datastore "
                + site.datastores().getFirst());
        upload.done();
        try (checking) {
            for (boolean going = true; going && history.size() < steps && course.goesOn(); told.accept(report())) {
                Model before = model;
                Drawing.Turn turn = drawing.next(model);
                history.add(words(turn));
                String title =
                        history.size() + (steps == Integer.MAX_VALUE ? "" : "/" + steps) + " " + history.getLast();
                boolean well = judge(progress, title, history.getLast(), () -> act(turn))
                        && course.after(history.size())
                                .map(fault -> survive(progress, fault))
                                .orElse(true);
                going = well || (keepGoing && beginAnew(before));
            }
            for (Vm vm : model.vms().values()) {
                if (!vm.running()) {
                    atEnd(progress, new Step.Start(vm.key()));
                }
                atEnd(progress, new Step.Stop(vm.key(), true));
                atEnd(progress, new Step.Delete(vm.key()));
            }
        }
        if (violations.isEmpty()) {
            view.volumes().stream()
                    .filter(volume -> volume.path("image").asBoolean())
                    .forEach(image ->
                            site.client().delete("/volumes/" + image.path("id").asText()));
        }
        told.accept(report());
        return report();
    }

    private boolean beginAnew(Model before) {
        model = new Model(Map.of(), before.backups(), before.templates());
        try {
            Clearing.clear(site, view, Drawing.NAMES::contains);
            return true;
        } catch (LabException stuck) {
            violations.add(new Violation(seed, history.size(), "clear up", String.valueOf(stuck.getMessage())));
            return false;
        }
    }

    private void atEnd(Progress progress, Step step) {
        if (violations.isEmpty()) {
            String did = "after the last step: " + Words.of(model, step);
            judge(progress, did, did, () -> act(new Drawing.Turn(List.of(step), false)));
        }
    }

    private boolean survive(Progress progress, Fault fault) {
        return judge(progress, fault.words(), fault.words(), () -> {
            fault.host().ifPresent(host -> acting.expectRestarts(model, host));
            fault.play().run();
            return "";
        });
    }

    /** Does the work, which gives a remark, and says whether all is well after it. */
    private boolean judge(Progress progress, String title, String did, Supplier<String> work) {
        Progress.Step shown = progress.begin(title);
        List<String> found;
        String remark = "";
        try {
            remark = work.get();
            found = checking.differences(model);
            for (Step.Write write : found.isEmpty() ? drawing.writes(model) : List.<Step.Write>of()) {
                checking.write(model.vm(write.vm()), write);
                model = Rules.after(model, write);
            }
        } catch (LabException | WalkFailure | Job.Refused | Job.BrokenOff e) {
            found = List.of(String.valueOf(e.getMessage()));
        }
        found.forEach(differs -> violations.add(new Violation(seed, history.size(), did, differs)));
        if (found.isEmpty()) {
            shown.done(remark);
        } else {
            shown.failed(String.join("; ", found));
        }
        return found.isEmpty();
    }

    /** Gives a remark on what had to be repeated. */
    private String act(Drawing.Turn turn) {
        List<Step> steps = turn.steps();
        List<Job> jobs = steps.stream().map(step -> acting.job(model, step)).toList();
        steps.forEach(step -> model = Rules.after(model, step));
        if (steps.size() == 1) {
            jobs.getFirst().run();
            return "";
        }
        CompletableFuture<Optional<RuntimeException>> first =
                CompletableFuture.supplyAsync(() -> attempt(jobs.getFirst()), Thread::startVirtualThread);
        if (turn.ordered()) {
            jobs.getFirst().asked.join();
        }
        Optional<RuntimeException> second = attempt(jobs.getLast());
        List<Optional<RuntimeException>> ends = List.of(first.join(), second);
        List<String> remarks = new ArrayList<>();
        for (int one = 0; one < 2; one++) {
            if (ends.get(one).isPresent()) {
                RuntimeException end = ends.get(one).get();
                if ((turn.ordered() && one == 0) || !allowed(end, steps.get(one), steps.get(1 - one))) {
                    throw end;
                }
                remarks.add("repeated; " + end.getMessage());
            }
        }
        // Alone, it must succeed.
        jobs.forEach(Job::run);
        return String.join("; ", remarks);
    }

    private boolean allowed(RuntimeException end, Step step, Step other) {
        return (end instanceof Job.Refused && Rules.mayBeRefused(step, other))
                || (end instanceof Job.BrokenOff && Rules.mayBreakOff(model, step, other));
    }

    private static Optional<RuntimeException> attempt(Job job) {
        try {
            job.run();
            return Optional.empty();
        } catch (RuntimeException e) {
            return Optional.of(e);
        }
    }

    private String words(Drawing.Turn turn) {
        return turn.steps().stream()
                .map(step -> Words.of(model, step))
                .collect(Collectors.joining(turn.ordered() ? "; meanwhile " : "; at once "));
    }

    private Report report() {
        return new Report(seed, history.size(), List.copyOf(violations), List.copyOf(history));
    }

    public static Path disk(Path folder) {
        for (String name : List.of("guest.c", "disk.sh")) {
            try (InputStream source = Objects.requireNonNull(Guest.class.getResourceAsStream(name), name)) {
                Files.write(Files.createDirectories(folder).resolve(name), source.readAllBytes());
            } catch (IOException e) {
                throw new LabException("the walk's guest can't be made in " + folder + ": " + e.getMessage(), e);
            }
        }
        Shell.run("bash", folder + "/disk.sh", folder.toString(), String.valueOf(Step.SYSTEM_MEBIBYTES));
        return folder.resolve("disk.qcow2");
    }
}
