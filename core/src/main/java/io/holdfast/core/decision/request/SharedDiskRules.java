package io.holdfast.core.decision.request;

import io.holdfast.core.Change;
import io.holdfast.core.Rejected;
import io.holdfast.core.StepDraft;
import io.holdfast.core.StoredState;
import io.holdfast.core.decision.placement.SharedDiskGroups;
import io.holdfast.core.inventory.Rule;
import io.holdfast.core.inventory.RuleId;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.text.Refusal;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Gives each group of VMs with shared disks an ordinary anti-affinity rule, which is named after its members. When they
 * change, the new rule takes over what people have made of the former one.
 */
final class SharedDiskRules {
    /** Stored rules are found by their names, so the hash never changes. */
    private static final long SCATTER = 0x9E3779B97F4A7C15L;

    private SharedDiskRules() {}

    /** This rule goes by itself when the VM does. */
    static boolean follows(StepDraft turn, Rule rule, VmId vm) {
        return SharedDiskGroups.of(turn.stored()).stream()
                .anyMatch(group -> group.contains(vm) && id(group).equals(rule.id()));
    }

    /** @param found the VMs exist already, so a strict rule gives way and nothing is refused */
    static @Nullable Rejected follow(StepDraft turn, StoredState before, boolean found) {
        Set<List<VmId>> were = new LinkedHashSet<>(SharedDiskGroups.of(before));
        Set<List<VmId>> are = new LinkedHashSet<>(SharedDiskGroups.of(turn.stored()));
        for (List<VmId> group : were) {
            if (!are.contains(group) && turn.rules().containsKey(id(group))) {
                turn.change(new Change.RemoveRule(id(group)));
            }
        }
        are.removeAll(were);
        for (List<VmId> group : are) {
            List<VmId> former = were.stream()
                    .filter(old -> old.stream().filter(group::contains).count() > 1)
                    .findFirst()
                    .orElse(null);
            if (former == null) {
                Rule.Apart rule = new Rule.Apart(id(group), true, group);
                turn.put(holds(turn, rule) ? rule : soft(rule));
            } else if (before.rules().get(id(former)) instanceof Rule.Apart old) {
                Rule.Apart rule = new Rule.Apart(id(group), old.strict(), group, old.bySite(), old.sites());
                boolean fits = !old.strict() || former.containsAll(group) || holds(turn, rule);
                if (!fits && !found) {
                    return Rejected.reject(
                            Rejected.Code.CONFLICT,
                            "disks",
                            Refusal.REJECT_SHARING_APART,
                            old.id().value());
                }
                turn.put(fits ? rule : soft(rule));
            }
        }
        return null;
    }

    /** A strict rule that is broken from its start could have a guest restarted elsewhere. */
    private static boolean holds(StepDraft turn, Rule.Apart rule) {
        return RuleValidation.check(turn, rule) == null && !SharedDiskGroups.meet(turn, rule);
    }

    private static Rule soft(Rule.Apart rule) {
        return new Rule.Apart(rule.id(), false, rule.vms(), rule.bySite(), rule.sites());
    }

    private static RuleId id(List<VmId> group) {
        long hash = 0;
        for (VmId member : group) {
            hash = member.value().chars().asLongStream().reduce(hash + 1, (sum, letter) -> (sum ^ letter) * SCATTER);
        }
        return new RuleId("shared-" + HexFormat.of().toHexDigits(hash).substring(0, 12));
    }
}
