package io.holdfast.lab.planes;

import io.holdfast.lab.system.LabException;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Measures the longest gap between the replies to a ping every 2 ms, while a fault happens. */
final class PingGap {
    /** Makes the two ends of the ping. The caller plugs in their cables, end1 and end2. */
    static final String ENDS = """
            for n in 1 2; do
              ip netns add end$n
              ip link add end$n up type veth peer name eth0 netns end$n
              ip -n end$n address add 10.98.0.$n/24 dev eth0
              ip -n end$n link set eth0 up
            done
            """;

    private static final Pattern REPLY = Pattern.compile("\\[([\\d.]+)] \\d+ bytes");

    private PingGap() {}

    /** @param shell runs a script beside the two ends, and gives what it has printed */
    static long millis(UnaryOperator<String> shell, int seconds, String fault, String repair) {
        // The fault waits for the first replies, and must be over a second before the ping is.
        String printed = shell.apply("""
                sleep 3; : >/run/ping
                ip netns exec end1 ping -D -i 0.002 -w %d 10.98.0.2 >/run/ping &
                timeout 10 sh -c 'until grep -q "bytes from" /run/ping; do sleep 0.1; done'
                %s; date +%%s.%%N; wait; %s; cat /run/ping
                """.formatted(seconds, fault, repair));
        double broken = Double.parseDouble(printed.lines().findFirst().orElseThrow());
        double[] replies = REPLY.matcher(printed)
                .results()
                .mapToDouble(reply -> Double.parseDouble(reply.group(1)))
                .toArray();
        double last = replies[replies.length - 1];
        if (last - replies[0] < seconds - 0.5 || last < broken + 1) {
            throw new LabException("traffic did not flow both before and after: " + fault);
        }
        return Math.round(1000
                * IntStream.range(1, replies.length)
                        .mapToDouble(at -> replies[at] - replies[at - 1])
                        .max()
                        .orElseThrow());
    }
}
