package io.holdfast.lab.setups;

import io.holdfast.lab.system.LabException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * When one VM's QEMUs were started, and when its guests acknowledged writes. Instants are in milliseconds. Thread-safe.
 */
final class GuestTimeline {
    record Write(String boot, long at) {}

    private final List<Write> writes = new ArrayList<>();
    private final List<Long> starts = new ArrayList<>();

    synchronized void started(long at) {
        starts.add(at);
    }

    synchronized void wrote(String boot, long at) {
        writes.add(new Write(boot, at));
    }

    synchronized Optional<Write> last() {
        return writes.isEmpty() ? Optional.empty() : Optional.of(writes.getLast());
    }

    /** The first write of each boot that began after that instant. */
    synchronized List<Write> bootsAfter(long instant) {
        List<String> seen = new ArrayList<>();
        List<Write> firsts = new ArrayList<>();
        for (Write write : writes) {
            if (!seen.contains(write.boot())) {
                seen.add(write.boot());
                firsts.add(write);
            }
        }
        return firsts.stream().filter(first -> first.at() > instant).toList();
    }

    /** The start that has led to this write. Earlier ones may have failed. */
    synchronized long startBefore(Write write) {
        return starts.stream()
                .filter(start -> start <= write.at())
                .reduce(Math::max)
                .orElseThrow(() -> new LabException("a guest writes, but libvirt has logged no start of it"));
    }

    /** The longest time between two writes, of which the second comes after that instant. */
    synchronized long longestGapAfter(long instant) {
        long longest = 0;
        for (int index = 1; index < writes.size(); index++) {
            long at = writes.get(index).at();
            if (at > instant) {
                longest = Math.max(longest, at - writes.get(index - 1).at());
            }
        }
        return longest;
    }

    /** The boots that have written again after the first write of a later boot. */
    synchronized List<String> overlappingBoots() {
        List<String> order = writes.stream().map(Write::boot).distinct().toList();
        Stream.Builder<String> late = Stream.builder();
        int newest = 0;
        for (Write write : writes) {
            int number = order.indexOf(write.boot());
            if (number < newest) {
                late.add(write.boot());
            }
            newest = Math.max(newest, number);
        }
        return late.build().distinct().toList();
    }
}
