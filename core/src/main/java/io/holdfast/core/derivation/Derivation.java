package io.holdfast.core.derivation;

import static io.holdfast.core.derivation.Derivation.Rule.DROP;
import static io.holdfast.core.derivation.Derivation.Rule.KEEP;

import io.holdfast.core.inventory.HaSettings;
import io.holdfast.core.inventory.Vm;

/**
 * The purposes for which a VM is made from another one, and the fields that it inherits for each. A new field of
 * {@link Vm} does not compile until it has its row in {@link #derive}.
 */
public enum Derivation {
    /** A copy beside its original. */
    CLONE,
    /** What a template stores of a VM, and what a VM gets that is deployed from it. */
    TEMPLATE,
    /** A VM from a backup. It gets no schedule, because the original may still run. */
    RESTORE,
    /** The VM that stands for the original at a peer site. Each site keeps what names its own things. */
    REPLICA,
    /** A throw-away copy of a replica. */
    DRILL,
    /** What an exported OVA carries to the cluster that imports it. */
    IMPORT;

    enum Rule {
        /** The field has the value of the original. */
        KEEP,
        /** The field has the value of the base. */
        DROP
    }

    /**
     * Derives a VM from the original as that will be at its next start. The caller then replaces the volumes of the
     * disks and, where both VMs may run, the MAC addresses.
     *
     * @param base gives the fields that are not inherited: {@link Vm#blank} for a new VM, otherwise the VM so far
     */
    public Vm derive(Vm original, Vm base) {
        Sources from = new Sources(this, original.atNextStart(), base);
        // The columns: CLONE, TEMPLATE, RESTORE, REPLICA, DRILL, IMPORT.
        HaSettings ha = from.of(KEEP, KEEP, KEEP, KEEP, DROP, KEEP).ha();
        HaSettings withPolicy = from.of(KEEP, KEEP, DROP, DROP, DROP, KEEP).ha();
        return new Vm(
                base.id(),
                base.name(),
                from.of(KEEP, KEEP, KEEP, KEEP, KEEP, KEEP).cpuCores(),
                from.of(KEEP, KEEP, KEEP, KEEP, KEEP, KEEP).memoryBytes(),
                from.of(KEEP, KEEP, KEEP, KEEP, KEEP, KEEP).disks(),
                from.of(KEEP, KEEP, KEEP, KEEP, KEEP, KEEP).nics(),
                from.of(KEEP, KEEP, KEEP, KEEP, KEEP, DROP).boot(),
                from.of(DROP, DROP, DROP, DROP, DROP, DROP).requested(),
                from.of(KEEP, KEEP, KEEP, KEEP, DROP, KEEP).priority(),
                from.of(DROP, DROP, DROP, DROP, DROP, DROP).ownershipIndex(),
                ha.withPolicy(withPolicy.policy()),
                from.of(KEEP, KEEP, KEEP, KEEP, KEEP, KEEP).hardware(),
                null,
                from.of(DROP, DROP, KEEP, KEEP, DROP, KEEP).tags(),
                from.of(DROP, DROP, KEEP, KEEP, DROP, KEEP).notes(),
                from.of(DROP, DROP, DROP, DROP, DROP, DROP).schedule(),
                from.of(DROP, DROP, DROP, DROP, DROP, DROP).shutdown(),
                from.of(KEEP, KEEP, KEEP, KEEP, KEEP, KEEP).slots(),
                from.of(DROP, DROP, KEEP, KEEP, DROP, KEEP).contact(),
                from.of(DROP, DROP, KEEP, KEEP, DROP, DROP).displayName(),
                from.of(KEEP, DROP, KEEP, DROP, DROP, KEEP).folder(),
                from.of(KEEP, KEEP, KEEP, KEEP, KEEP, KEEP).limits(),
                from.of(KEEP, KEEP, KEEP, KEEP, DROP, KEEP).cpu(),
                from.of(KEEP, KEEP, KEEP, KEEP, KEEP, KEEP).nestedVirtualization(),
                from.of(DROP, DROP, DROP, DROP, DROP, DROP).replica(),
                from.of(DROP, DROP, DROP, DROP, DROP, DROP).generation(),
                from.of(KEEP, DROP, KEEP, KEEP, DROP, DROP).origin(),
                from.of(DROP, DROP, DROP, DROP, DROP, DROP).loans(),
                from.of(DROP, DROP, KEEP, KEEP, DROP, KEEP).biosUuid());
    }

    private record Sources(Derivation purpose, Vm original, Vm base) {
        /** Returns the VM from which this purpose takes a field. */
        Vm of(Rule clone, Rule template, Rule restore, Rule replica, Rule drill, Rule imported) {
            Rule rule = switch (purpose) {
                case CLONE -> clone;
                case TEMPLATE -> template;
                case RESTORE -> restore;
                case REPLICA -> replica;
                case DRILL -> drill;
                case IMPORT -> imported;
            };
            return rule == KEEP ? original : base;
        }
    }
}
