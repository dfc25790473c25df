package io.holdfast.lab.walk;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * What each guest must see, and what has been kept of it. It follows from the steps alone. Everything is known by a key
 * that its step gave it. The copy of a device has the key of the original, for it must have the same address.
 */
record Model(Map<Integer, Vm> vms, Map<Integer, Backup> backups, Map<Integer, Vm> templates) {
    static final Model EMPTY = new Model(Map.of(), Map.of(), Map.of());

    /**
     * @param variable the value of its variable of UEFI; 0: not set
     * @param disks the first one boots. No two have one size, so that a guest tells them apart.
     * @param firewall the key of the step that gave its lineage a firewall rule; 0: it has none
     */
    record Vm(
            int key,
            String name,
            Hardware hardware,
            boolean running,
            int variable,
            List<Disk> disks,
            List<Card> cards,
            Map<Integer, Snapshot> snapshots,
            int firewall) {

        Vm named(String other) {
            return new Vm(key, other, hardware, running, variable, disks, cards, snapshots, firewall);
        }

        Vm running(boolean now) {
            return new Vm(key, name, hardware, now, variable, disks, cards, snapshots, firewall);
        }

        Vm withVariable(int value) {
            return new Vm(key, name, hardware, running, value, disks, cards, snapshots, firewall);
        }

        Vm withDisks(List<Disk> others) {
            return new Vm(key, name, hardware, running, variable, others, cards, snapshots, firewall);
        }

        Vm withCards(List<Card> others) {
            return new Vm(key, name, hardware, running, variable, disks, others, snapshots, firewall);
        }

        Vm withSnapshots(Map<Integer, Snapshot> others) {
            return new Vm(key, name, hardware, running, variable, disks, cards, others, firewall);
        }

        Vm behind(int other) {
            return new Vm(key, name, hardware, running, variable, disks, cards, snapshots, other);
        }

        boolean hasCard(int card) {
            return cards.stream().anyMatch(one -> one.key() == card);
        }

        boolean onPortGroup() {
            return cards.stream().anyMatch(Card::onPortGroup);
        }

        Vm changeDisk(int disk, UnaryOperator<Disk> change) {
            return withDisks(disks.stream()
                    .map(one -> one.key() == disk ? change.apply(one) : one)
                    .toList());
        }

        /** A stopped VM with the same contents on that datastore, without snapshots and firewall. */
        Vm copy(int newKey, String newName, int datastore) {
            List<Disk> copies = disks.stream().map(disk -> disk.on(datastore)).toList();
            return new Vm(newKey, newName, hardware, false, variable, copies, cards, Map.of(), 0);
        }

        Disk disk(int disk) {
            return disks.stream().filter(one -> one.key() == disk).findFirst().orElseThrow();
        }

        boolean hasDisk(int disk) {
            return disks.stream().anyMatch(one -> one.key() == disk);
        }

        boolean hasSize(int mebibytes) {
            return disks.stream().anyMatch(one -> one.mebibytes() == mebibytes);
        }

        boolean inSnapshot(int disk) {
            return snapshots.values().stream().anyMatch(one -> one.stamps().containsKey(disk));
        }
    }

    /** @param onPortGroup it is on {@link Site#PORT_GROUP}, and not on the hosts' bridges */
    record Card(int key, boolean onPortGroup) {}

    /** @param scsi its disks are on virtio-scsi, and not on virtio-blk */
    record Hardware(boolean uefi, boolean scsi) {
        String firmware() {
            return uefi ? "uefi" : "bios";
        }

        String bus() {
            return scsi ? "virtio-scsi" : "virtio-blk";
        }
    }

    /** @param stamps what the guest has written, by spot: the first sector of each mebibyte but the first */
    record Disk(int key, int datastore, int mebibytes, Map<Integer, Integer> stamps) {
        Disk on(int other) {
            return new Disk(key, other, mebibytes, stamps);
        }

        Disk sized(int other) {
            return new Disk(key, datastore, other, stamps);
        }

        Disk holding(Map<Integer, Integer> others) {
            return new Disk(key, datastore, mebibytes, others);
        }

        /** The same contents in a device that is new to the guest. */
        Disk as(int newKey) {
            return new Disk(newKey, datastore, mebibytes, stamps);
        }

        long bytes() {
            return (long) mebibytes << 20;
        }
    }

    /** @param stamps by disk */
    record Snapshot(int variable, Map<Integer, Map<Integer, Integer>> stamps) {}

    /** @param vm as it was, but stopped and without snapshots */
    record Backup(int key, Vm vm) {}

    Vm vm(int key) {
        return Objects.requireNonNull(vms.get(key));
    }

    Backup backup(int key) {
        return Objects.requireNonNull(backups.get(key));
    }

    Vm template(int key) {
        return Objects.requireNonNull(templates.get(key));
    }

    /** The oldest first. */
    List<Backup> backupsOf(int vm) {
        return backups.values().stream().filter(one -> one.vm().key() == vm).toList();
    }

    boolean isFree(String name) {
        return vms.values().stream().noneMatch(vm -> vm.name().equals(name));
    }

    Model put(Vm vm) {
        return new Model(with(vms, vm.key(), vm), backups, templates);
    }

    static <T> Map<Integer, T> with(Map<Integer, T> map, int key, T value) {
        Map<Integer, T> more = new TreeMap<>(map);
        more.put(key, value);
        return more;
    }

    static <T> Map<Integer, T> without(Map<Integer, T> map, int key) {
        Map<Integer, T> fewer = new TreeMap<>(map);
        fewer.remove(key);
        return fewer;
    }

    static <T> List<T> plus(List<T> list, T value) {
        List<T> more = new ArrayList<>(list);
        more.add(value);
        return more;
    }

    static <T> List<T> minus(List<T> list, T value) {
        return list.stream().filter(one -> !one.equals(value)).toList();
    }
}
