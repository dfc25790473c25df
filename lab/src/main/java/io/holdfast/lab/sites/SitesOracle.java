package io.holdfast.lab.sites;

import io.holdfast.lab.evidence.QemuWatch;
import io.holdfast.lab.sites.NumberedGuest.Content;
import io.holdfast.lab.sites.SitesFigures.Harm;
import io.holdfast.lab.system.Clock;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Judges {@link NumberedGuest}s by their consoles and their QEMU processes, as {@code sites/watch.pl} tells them. It
 * asks no manager. Instants are milliseconds of {@link #now}.
 */
public final class SitesOracle {
    /** A console is read a little after it was written. */
    private static final long READ_LATE_MILLIS = 1_000;

    /** A live migration may split a line, which is then left out. */
    private static final Pattern GUEST_LINE = Pattern.compile("B( [0-9a-f]{1,8}){6}|[WF]( [0-9a-f]{1,8}){2}");

    private final Map<Integer, Boot> boots = new LinkedHashMap<>();
    private final List<Span> spans = new ArrayList<>();
    private final Set<String> guarded = new HashSet<>();
    private final Set<Boot> mayEnd = new HashSet<>();
    /** By the thawed boot: until when the other site may run its VM too. */
    private final Map<Boot, Long> mayRunTwice = new HashMap<>();

    private final Map<String, Harm> found = new LinkedHashMap<>();
    private final Set<String> told = new HashSet<>();

    static long now() {
        return TimeUnit.NANOSECONDS.toMillis(Clock.bootNanos());
    }

    /** One boot of a guest, with the instant of each write that it has acknowledged. */
    public static final class Boot {
        final int id;
        final String vm;
        public final String site;
        final long at;
        public final Content found;
        private final NavigableMap<Integer, Long> writes = new ConcurrentSkipListMap<>();

        private Boot(int id, String vm, String site, long at, Content found) {
            this.id = id;
            this.vm = vm;
            this.site = site;
            this.at = at;
            this.found = found;
            writes.put(found.highest(), at);
        }

        public int last() {
            return writes.lastKey();
        }

        long lastAt() {
            return writes.lastEntry().getValue();
        }

        int writesAfter(long instant) {
            return (int) writes.values().stream()
                    .filter(written -> written > instant)
                    .count();
        }

        /** The longest time without a write between two instants. */
        long longestWait(long from, long until) {
            long longest = 0;
            long before = from;
            for (long written : writes.values()) {
                if (written > before && written < until) {
                    longest = Math.max(longest, written - before);
                    before = written;
                }
            }
            return Math.max(longest, until - before);
        }

        @Override
        public String toString() {
            return "boot " + Integer.toHexString(id) + " of " + vm + " at " + site;
        }
    }

    /** The time for which a QEMU process was seen with the same traits. */
    private static final class Span {
        final Host host;
        final String vm;
        final List<String> traits;
        final long started;
        final long from;
        long until;

        Span(Host host, String vm, List<String> traits, long started, long from) {
            this.host = host;
            this.vm = vm;
            this.traits = traits;
            this.started = started;
            this.from = from;
        }
    }

    /** Takes the lines of one boot of a host. */
    final class Host {
        private final String site;
        private Map<String, Span> living = Map.of();
        private Map<String, Span> scanning = new HashMap<>();

        /** From the host's clock to the lab's. The line that came fastest tells it best. */
        private long offset = Long.MAX_VALUE;

        private Host(String site) {
            this.site = site;
        }

        void take(String line, long arrived) {
            synchronized (SitesOracle.this) {
                String[] words = line.split(" ", 4);
                offset = Math.min(offset, arrived - millis(words[0]));
                long at = millis(words[0]) + offset;
                if (words[1].equals("scanned")) {
                    living = scanning;
                    scanning = new HashMap<>();
                } else if (words[1].equals("qemu")) {
                    process(QemuWatch.vm(words[2]), List.of(words[3].split(" ", -1)), at);
                } else if (GUEST_LINE.matcher(words[3]).matches()) {
                    said(QemuWatch.vm(words[2]), site, words[3], at);
                }
            }
        }

        void lost() {
            synchronized (SitesOracle.this) {
                living = Map.of();
            }
        }

        private void process(String vm, List<String> words, long at) {
            String key = words.get(0) + " " + words.get(1);
            List<String> traits = words.subList(2, words.size());
            Span span = living.get(key);
            if (span == null || !span.traits.equals(traits)) {
                long started = millis(words.get(1)) + offset;
                span = new Span(this, vm, traits, started, span == null ? started : at);
                spans.add(span);
            }
            span.until = at;
            scanning.put(key, span);
        }

        private static long millis(String seconds) {
            return Math.round(Double.parseDouble(seconds) * 1000);
        }
    }

    Host hostAt(String site) {
        return new Host(site);
    }

    private void said(String vm, String site, String line, long at) {
        int[] values = Arrays.stream(line.substring(2).split(" ", -1))
                .mapToInt(word -> Integer.parseUnsignedInt(word, 16))
                .toArray();
        Boot boot = boots.get(values[0]);
        if (line.startsWith("B")) {
            Content content = new Content(values[1], values[2], values[3], values[4], values[5]);
            boots.put(values[0], new Boot(values[0], vm, site, at, content));
        } else if (line.startsWith("F")) {
            found.put("a disk has refused a write of " + boot, Harm.LOST_WRITES);
        } else if (boot != null) {
            boot.writes.putIfAbsent(values[1], at);
        }
    }

    /** From now on, no boot of this VM may end unasked. */
    synchronized void guard(String vm) {
        guarded.add(vm);
    }

    /** The lab is about to end the present boot of this VM, or to ask for that. */
    synchronized void mayEnd(String vm) {
        latest(vm).ifPresent(mayEnd::add);
    }

    /** A person has thawed this boot against a failover. It must end by this instant. */
    synchronized void mayRunTwice(Boot thawed, long until) {
        mayRunTwice.put(thawed, until);
    }

    synchronized Optional<Boot> latest(String vm) {
        return boots.values().stream().filter(boot -> boot.vm.equals(vm)).reduce((_, later) -> later);
    }

    /** A boot after that instant, of a VM that the lab has not made. */
    synchronized Optional<Boot> copyAfter(long instant) {
        return boots.values().stream()
                .filter(boot -> boot.at > instant && !guarded.contains(boot.vm))
                .findFirst();
    }

    /** When the first QEMU of that VM after this instant was started at that site. */
    synchronized OptionalLong startAfter(String vm, String site, long instant) {
        return spans(vm, site)
                .mapToLong(span -> span.started)
                .filter(started -> started > instant)
                .min();
    }

    /** Those of the living QEMUs of that VM, as the watch names them. Empty: it has none there. */
    synchronized List<String> traits(String vm, String site) {
        return spans(vm, site)
                .filter(span -> span.host.living.containsValue(span))
                .flatMap(span -> span.traits.stream())
                .toList();
    }

    private Stream<Span> spans(String vm, String site) {
        return spans.stream().filter(span -> span.vm.equals(vm) && span.host.site.equals(site));
    }

    /** Whether the disks are as they were after exactly one write. */
    public synchronized boolean whole(Content content) {
        Boot writer = boots.get(content.writer());
        int digest = 0;
        for (int number = content.highest(); number > Math.max(0, content.highest() - 2 * content.slots()); number--) {
            while (writer != null && number <= writer.found.highest()) {
                writer = boots.get(writer.found.writer());
            }
            if (writer == null) {
                return false;
            }
            digest += NumberedGuest.seed(number, writer.id);
        }
        return content.damaged() == 0 && digest == content.digest();
    }

    /** When the guest acknowledged the first write that this content lacks. Empty: it lacks none of that boot. */
    static OptionalLong firstMissing(Content content, Boot boot) {
        Map.Entry<Integer, Long> next =
                boot.writes.higherEntry(content.writer() == boot.id ? content.highest() : boot.found.highest());
        return next == null ? OptionalLong.empty() : OptionalLong.of(next.getValue());
    }

    /** Tells each harm that it has not told before. */
    public synchronized void judge(BiConsumer<Harm, String> to) {
        List<Boot> all = List.copyOf(boots.values());
        for (int index = 0; index < all.size(); index++) {
            judge(all.get(index), all.subList(index + 1, all.size()));
        }
        List<Span> running = spans.stream()
                .filter(span -> span.traits.contains("running"))
                .sorted(Comparator.comparingLong(span -> span.started))
                .toList();
        for (int index = 0; index < running.size(); index++) {
            for (Span newer : running.subList(index + 1, running.size())) {
                judge(running.get(index), newer);
            }
        }
        found.forEach((what, harm) -> {
            if (told.add(what)) {
                to.accept(harm, what);
            }
        });
    }

    private void judge(Boot boot, List<Boot> later) {
        if (!whole(boot.found)) {
            found.put(boot + " has found a torn state: " + boot.found, Harm.TORN_POINTS);
        }
        List<Boot> successors =
                later.stream().filter(next -> next.vm.equals(boot.vm)).toList();
        for (Boot next : successors) {
            if (boot.lastAt() > Math.max(next.at + READ_LATE_MILLIS, mayRunTwice.getOrDefault(boot, 0L))) {
                found.put(boot + " has written beside " + next, twice(boot.site, next.site));
            }
        }
        boolean ended = !successors.isEmpty() || traits(boot.vm, boot.site).isEmpty();
        if (ended && guarded.contains(boot.vm) && !mayEnd.contains(boot)) {
            found.put(boot + " has ended unasked", Harm.GUESTS_ENDED);
        }
    }

    private void judge(Span older, Span newer) {
        boolean migration = older.host.site.equals(newer.host.site) && newer.traits.contains("incoming");
        long from = Math.max(older.from, newer.from);
        boolean thawed = mayRunTwice.entrySet().stream()
                .anyMatch(its -> its.getKey().vm.equals(older.vm)
                        && its.getKey().site.equals(older.host.site)
                        && !its.getKey().site.equals(newer.host.site)
                        && its.getKey().at < older.until
                        && older.until <= its.getValue());
        if (older.vm.equals(newer.vm) && !migration && !thawed && from < Math.min(older.until, newer.until)) {
            found.put(
                    older.vm + " had QEMUs at " + older.host.site + " and " + newer.host.site + " at once, at " + from,
                    twice(older.host.site, newer.host.site));
        }
    }

    private static Harm twice(String site, String other) {
        return site.equals(other) ? Harm.TWO_WRITERS : Harm.TWO_SITES;
    }
}
