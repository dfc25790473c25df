package io.holdfast.manager.interchange.vsphere;

import io.holdfast.core.State;
import io.holdfast.core.inventory.Rule;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Names the rules of one vSphere cluster here. Other clusters may have rules of the same names, so a rule here counts
 * as this cluster's only if all its VMs do. Any other one is never replaced.
 */
final class RuleNames {
    private static final String PREFIX = "vsphere-";
    private static final int LETTERS = 45;
    /** Suffixes that are searched beyond the number of rules, because a removed rule leaves a gap. */
    private static final int GAPS = 64;

    private final Set<String> own = new HashSet<>();
    private final Set<String> present = new HashSet<>();
    /** In lower case. */
    private final Set<String> given = new HashSet<>();

    /** @param sourceVms the names here of the VMs that the vSphere cluster has */
    RuleNames(State state, Collection<String> sourceVms) {
        Set<String> names = Set.copyOf(sourceVms);
        for (Rule rule : state.rules().values()) {
            present.add(rule.id().value());
            if (rule.vms().stream().map(state.vms()::get).allMatch(vm -> vm == null || names.contains(vm.name()))) {
                own.add(rule.id().value());
            }
        }
    }

    /**
     * The name is the same at each import, and differs from rule to rule even where no letter of it can be kept.
     *
     * @param key of the rule in vSphere
     */
    String take(String wanted, String key) {
        String letters = wanted.replaceAll("[^A-Za-z0-9._-]+", "-");
        String plain = PREFIX + letters.substring(0, Math.min(letters.length(), LETTERS));
        int hash = (wanted + key).hashCode();
        List<String> choices = Stream.concat(
                        Stream.of(plain).filter((PREFIX + wanted)::equals),
                        IntStream.range(0, present.size() + given.size() + GAPS)
                                .mapToObj(step -> plain + "-" + Integer.toHexString(hash + step)))
                .filter(name -> !given.contains(name.toLowerCase(Locale.ROOT)))
                .toList();
        String name = Stream.concat(
                        choices.stream().filter(own::contains), choices.stream().filter(this::isNew))
                .findFirst()
                .orElseThrow();
        given.add(name.toLowerCase(Locale.ROOT));
        return name;
    }

    boolean isNew(String name) {
        return !present.contains(name);
    }
}
