package io.holdfast.core.guests;

import io.holdfast.core.inventory.Disk;
import io.holdfast.core.inventory.Slots;
import io.holdfast.core.inventory.Vm;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Disks that a stopped VM lends to another one for a repair. A lent disk leaves its owner's record and enters the
 * borrower's, so it has one owner at any time and every proof covers it as usual. The snapshots inside it stay with the
 * lender, which can't start until the disk is back.
 */
public final class Loans {
    /** A borrowed disk has this id, with a number. */
    public static final String ID_PREFIX = "lent";

    private Loans() {}

    /** The VM without this disk, whose place stays free. */
    public static Vm lend(Vm owner, Disk disk) {
        List<String> order = owner.loans().isEmpty()
                ? owner.disks().stream().map(Disk::id).toList()
                : owner.loans().getFirst().order();
        return Slots.fixed(owner)
                .but()
                .disks(owner.disks().stream()
                        .filter(other -> !other.equals(disk))
                        .toList())
                .loans(Stream.concat(owner.loans().stream(), Stream.of(new Vm.Loan(disk, order)))
                        .toList())
                .build();
    }

    /** The VM with this disk in its former position. */
    public static Vm takeBack(Vm owner, Vm.Loan loan) {
        return owner.but()
                .disks(Stream.concat(owner.disks().stream(), Stream.of(loan.disk()))
                        .sorted(Comparator.comparingInt(disk -> loan.order().indexOf(disk.id())))
                        .toList())
                .loans(owner.loans().stream()
                        .filter(other -> !other.equals(loan))
                        .toList())
                .build();
    }

    /** The VM as its snapshots and backups hold it. A borrowed disk has another VM's data. */
    public static Vm withoutBorrowed(Collection<Vm> all, Vm vm) {
        List<String> borrowed = vm.disks().stream()
                .filter(disk -> findLender(all, disk) != null)
                .map(Disk::id)
                .toList();
        if (borrowed.isEmpty()) {
            return vm;
        }
        return vm.but()
                .disks(vm.disks().stream()
                        .filter(disk -> !borrowed.contains(disk.id()))
                        .toList())
                .slots(Slots.of(vm).all().stream()
                        .filter(slot -> !borrowed.contains(slot.device()))
                        .toList())
                .build();
    }

    /** Null: the disk is not borrowed. The id spares nearly all disks the search. */
    public static @Nullable Vm findLender(Collection<Vm> all, Disk disk) {
        return disk.id().startsWith(ID_PREFIX)
                ? all.stream()
                        .filter(vm ->
                                vm.loans().stream().anyMatch(loan -> loan.disk().sameVolume(disk)))
                        .findFirst()
                        .orElse(null)
                : null;
    }

    /** Null: no VM has the disk any more. */
    public static @Nullable Vm findBorrower(Collection<Vm> all, Vm.Loan loan) {
        return all.stream()
                .filter(vm -> vm.disks().stream().anyMatch(loan.disk()::sameVolume))
                .findFirst()
                .orElse(null);
    }
}
