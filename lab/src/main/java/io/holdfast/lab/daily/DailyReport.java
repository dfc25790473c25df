package io.holdfast.lab.daily;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What {@code lab run daily-tasks} has done.
 *
 * @param tasks those of {@link #DAY}, in that order
 * @param commonest the parts that may take {@link #MOST_CLICKS}
 * @param otherTasks what else the script has tried
 */
record DailyReport(List<Task> tasks, List<Part> commonest, List<Task> otherTasks) {
    /** What an administrator who comes from vSphere does in a day. */
    static final List<String> DAY = List.of("""
            datastore, ISO, image, VM from ISO, screen, add disk, add card, change CPU, grow disk, snapshot, revert,
            clone, live move, maintenance, folder with quota, VM as a restricted user, bulk move to a folder,
            repository, backup policy, restore, read a failover, find by address, charts, delete, role on a folder,
            service with a probe, anti-affinity, move a disk, deploy a template, tags for a policy, restart a guest,
            suspend, start on a chosen host, change a card's network, disconnect a card,
            hot-add a disk on another datastore, snapshot with memory, template with two disks, list all snapshots,
            acknowledge an alarm, alarm on CPU, filter the audit by VM, tag many VMs""".split(",\\s"));
    /** It is typed on a server, and only watched in the console. */
    static final String UPDATE = "update";

    static final int MOST_CLICKS = 4;
    static final List<String> COMMONEST = List.of("start", "shut down", "move", "snapshot", "screen", "maintenance");

    /**
     * One of the things that a task names.
     *
     * @param clicks from the first page
     * @param remark why it is not done, or what it needs beside the console
     */
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    record Part(String name, boolean done, int clicks, String remark) {}

    /** Done when each of its parts is. Its clicks are those of the longest. */
    record Task(String name, boolean done, int clicks, List<Part> parts) {
        static Task of(String name, List<Part> parts) {
            boolean done = !parts.isEmpty() && parts.stream().allMatch(Part::done);
            return new Task(
                    name, done, parts.stream().mapToInt(Part::clicks).max().orElse(0), List.copyOf(parts));
        }
    }

    static DailyReport of(List<Task> tasks) {
        return new DailyReport(
                DAY.stream()
                        .map(name -> tasks.stream()
                                .filter(task -> task.name().equals(name))
                                .findFirst()
                                .orElse(Task.of(name, List.of())))
                        .toList(),
                COMMONEST.stream()
                        .map(name -> part(tasks, name).orElse(new Part(name, false, 0, "not tried")))
                        .toList(),
                tasks.stream().filter(task -> !DAY.contains(task.name())).toList());
    }

    private static Optional<Part> part(List<Task> tasks, String name) {
        return tasks.stream()
                .flatMap(task -> task.parts().stream())
                .filter(part -> part.name().equals(name))
                .findFirst();
    }

    static String count(List<Task> tasks) {
        return tasks.stream().filter(Task::done).count() + " of " + tasks.size();
    }

    /** Why the run fails. */
    List<String> faults() {
        List<String> faults = new ArrayList<>();
        Stream.concat(tasks.stream(), otherTasks.stream())
                .filter(task -> !task.done() && !task.name().equals(UPDATE))
                .forEach(task -> faults.add("the task '" + task.name() + "' is not done"));
        for (Part part : commonest) {
            if (!part.done()) {
                faults.add("'" + part.name() + "' is not done");
            } else if (part.clicks() > MOST_CLICKS) {
                faults.add("'" + part.name() + "' takes " + part.clicks() + " clicks; it may take " + MOST_CLICKS);
            }
        }
        return faults;
    }
}
