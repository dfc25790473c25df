package io.holdfast.lab.walk;

import io.holdfast.lab.walk.Model.Disk;
import io.holdfast.lab.walk.Model.Vm;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.BiPredicate;

/**
 * Chooses an operator's slips. Each is a short row of steps. They are dear, so they come in rounds with everyday work
 * between them. A round has each kind once, and each kind goes through its variants. The first round comes early, so
 * that a short walk meets them all.
 */
final class Slips {
    static final List<Kind> KINDS = List.of(Kind.REMOUNT, Kind.NETWORKING, Kind.CLOCK, Kind.FIREWALL, Kind.PLAYBOOK);

    private static final int FIRST_GAP = 5;
    private static final int GAP = 16;

    /** A host's certificate is due for renewal after the first of these, and has ended after the second. */
    private static final List<Integer> DAYS = List.of(300, 800, 2);

    /** A multiple of each kind's number of variants. */
    private static final int VARIANTS = 12;

    private final Random random;
    private final Set<Kind> kinds;
    private final Set<Integer> restored;
    private final BiPredicate<Model, Step> fits;
    private final List<Kind> round = new ArrayList<>();
    private final Map<Kind, Integer> variants = new EnumMap<>(Kind.class);
    private final Deque<Step> planned = new ArrayDeque<>();
    private int rounds;
    private int wait = FIRST_GAP;

    /** @param restored the VMs that came from a backup */
    Slips(Random random, Set<Kind> kinds, Set<Integer> restored, BiPredicate<Model, Step> fits) {
        this.random = random;
        this.kinds = kinds;
        this.restored = restored;
        this.fits = fits;
    }

    /**
     * None: it is the turn of everyday work.
     *
     * @param key the first of this step's keys
     */
    Optional<Step> next(Model model, int key) {
        // A walk that goes on after a violation has lost its VMs. Only its clock must still be put right.
        if (!planned.isEmpty() && !fits.test(model, planned.getFirst())) {
            planned.removeIf(step -> !(step instanceof Step.Leap leap && leap.days() == 0));
        }
        if (planned.isEmpty() && wait-- <= 0) {
            plan(model, key);
        }
        return Optional.ofNullable(planned.pollFirst());
    }

    private void plan(Model model, int key) {
        if (round.isEmpty()) {
            KINDS.stream().filter(this::isWanted).forEach(round::add);
            Collections.shuffle(round, random);
            rounds++;
        }
        for (Kind kind : round) {
            int variant = variants.computeIfAbsent(kind, _ -> random.nextInt(VARIANTS));
            List<Vm> vms = new ArrayList<>(model.vms().values());
            // Most slips boot their guest, which is dear with UEFI.
            vms.removeIf(vm -> vm.hardware().uefi() && (kind != Kind.PLAYBOOK || !vm.running()));
            Collections.shuffle(vms, random);
            for (Vm vm : vms) {
                Row row = new Row(model, vm.key(), key);
                if (write(row, kind, variant) && row.whole) {
                    planned.addAll(row.steps);
                    variants.put(kind, variant + 1);
                    round.remove(kind);
                    wait = rounds == 1 && !round.isEmpty() ? FIRST_GAP : GAP;
                    return;
                }
            }
        }
    }

    private boolean isWanted(Kind kind) {
        return kinds.contains(kind) && (kind != Kind.FIREWALL || kinds.contains(Kind.BACKUP));
    }

    /** False: not with this VM. */
    private boolean write(Row row, Kind kind, int variant) {
        switch (kind) {
            case REMOUNT -> {
                row.start();
                Disk disk = row.vm().disks().getFirst();
                Step.Write write = new Step.Write(row.vm, disk.key(), 1, row.key() + Drawing.KEYS - 1);
                row.add(new Step.Remount(write, variant % 3 != 0));
            }
            case NETWORKING -> {
                row.start();
                row.add(new Step.RestartNetworking(row.vm));
                row.add(new Step.BreakNetworking(row.vm, variant % 2 == 0));
            }
            case CLOCK -> clock(row, variant);
            case FIREWALL -> {
                // A backup of its lineage from before the rule would rightly come back without it.
                if (row.vm().firewall() == 0
                        && (restored.contains(row.vm)
                                || !row.model.backupsOf(row.vm).isEmpty())) {
                    return false;
                }
                firewall(row, variant % 2 == 0);
                return row.vm().onPortGroup();
            }
            case PLAYBOOK -> playbook(row, variant % 3 == 0);
            default -> throw new IllegalArgumentException(kind + " is no slip");
        }
        return true;
    }

    /** The older of two backups gets the later date. A restore by the VM's name must still bring the newer one. */
    private void clock(Row row, int variant) {
        boolean ahead = variant % 2 == 0;
        boolean believed = variant % 4 < 2;
        int days = (ahead ? 1 : -1) * DAYS.get(believed ? 0 : random.nextInt(DAYS.size()));
        boolean saves = believed && kinds.contains(Kind.BACKUP);
        row.start();
        if (saves && !ahead) {
            row.backup();
        }
        row.add(new Step.Leap(days, believed));
        if (saves) {
            row.backup();
        } else {
            row.add(new Step.Move(row.vm, true));
        }
        row.add(new Step.Leap(0, believed));
        if (saves && ahead) {
            row.backup();
        }
        if (saves) {
            row.delete();
            row.bringBack();
        }
    }

    private void firewall(Row row, boolean changesSwitch) {
        if (row.vm().firewall() == 0) {
            row.add(new Step.Guard(row.vm, row.key()));
        }
        row.backup();
        row.delete();
        if (changesSwitch) {
            row.add(new Step.ChangeSwitch());
        }
        row.bringBack();
    }

    private void playbook(Row row, boolean unplugs) {
        Disk disk = row.vm().disks().getLast();
        Step byHand = unplugs && row.vm().disks().size() > 1
                ? new Step.UnplugDisk(row.vm, disk.key())
                : new Step.MoveDisk(row.vm, disk.key(), 1 - disk.datastore());
        row.add(new Step.Playbook(byHand, disk.key(), row.key()));
    }

    /** Steps about one VM, and the model after them. */
    private final class Row {
        final List<Step> steps = new ArrayList<>();
        final int firstKey;
        Model model;
        int vm;
        int backup;
        boolean whole = true;

        Row(Model model, int vm, int firstKey) {
            this.model = model;
            this.vm = vm;
            this.firstKey = firstKey;
        }

        Vm vm() {
            return model.vm(vm);
        }

        /** Of the step that is added next. */
        int key() {
            return firstKey + steps.size() * Drawing.KEYS;
        }

        void add(Step step) {
            whole &= fits.test(model, step);
            steps.add(step);
            model = Rules.after(model, step);
        }

        void start() {
            if (!vm().running()) {
                add(new Step.Start(vm));
            }
        }

        void backup() {
            backup = key();
            add(new Step.Backup(vm, backup));
        }

        void delete() {
            if (vm().running()) {
                add(new Step.Stop(vm, true));
            }
            add(new Step.Delete(vm));
        }

        /** The last backup takes the deleted VM's place, and starts. */
        void bringBack() {
            Vm saved = model.backup(backup).vm();
            vm = key();
            add(new Step.Restore(vm, saved.name(), backup, saved.name(), 0, false));
            start();
        }
    }
}
