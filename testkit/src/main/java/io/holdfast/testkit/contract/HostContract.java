package io.holdfast.testkit.contract;

import static org.junit.jupiter.api.Assertions.fail;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.holdfast.testkit.contract.Cases.Case;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;

/** Makes the tests of one kind of host, for a {@code @TestFactory}. */
public final class HostContract {
    private HostContract() {}

    /**
     * One test for each case that the hosts can play, and one for each capability that they lack.
     *
     * @param hosts gives hosts on which nothing runs or is reported, for each case anew
     */
    public static Stream<DynamicTest> tests(String name, Callable<Hosts> hosts, Capability... lacking) {
        Set<Capability> lacks = Set.of(lacking);
        List<Case> played = Cases.ALL.stream()
                .filter(each -> Collections.disjoint(each.needs(), lacks))
                .toList();
        System.out.printf(
                "Host contract: %s plays %d of %d cases, and lacks %s%n",
                name, played.size(), Cases.ALL.size(), List.of(lacking));
        return Stream.concat(
                played.stream().map(each -> dynamicTest(each.name(), () -> play(each, hosts.call()))),
                Stream.of(lacking).map(each -> dynamicTest(name + " lacks " + each, () -> lacks(each, hosts))));
    }

    private static void play(Case played, Hosts hosts) {
        try {
            played.play().accept(new Scene(hosts, Cases.ALL.indexOf(played) + 1));
        } catch (AssertionError broken) {
            // Surefire names a dynamic test only by its number.
            throw new AssertionError(played.name() + ": " + broken.getMessage(), broken);
        }
    }

    /** A host that has learnt something must be held to it. */
    private static void lacks(Capability capability, Callable<Hosts> hosts) throws Exception {
        Case first = Cases.ALL.stream()
                .filter(each -> each.needs().contains(capability))
                .findFirst()
                .orElseThrow();
        Hosts fresh = hosts.call();
        try {
            play(first, fresh);
        } catch (AssertionError | UnsupportedOperationException expected) {
            return;
        }
        fail("the hosts pass '" + first.name() + "': take " + capability + " off the list of what they lack");
    }
}
