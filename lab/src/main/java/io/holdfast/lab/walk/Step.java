package io.holdfast.lab.walk;

/** One piece of everyday work. {@link Rules} says when it can be done, and what it does to the model. */
sealed interface Step {
    /** The size of the disk that the walk's guest comes on. */
    int SYSTEM_MEBIBYTES = 4;

    /** The key of the VM that it is about; 0: none. */
    int vm();

    /** Its disk has the key {@code vm + 1}, and its card {@code vm + 2}. */
    record Create(int vm, String name, Model.Hardware hardware, int datastore, int mebibytes) implements Step {}

    /** As {@link Create}, but nothing is said of the hardware. */
    record FromTemplate(int vm, String name, int template, int datastore) implements Step {}

    record Start(int vm) implements Step {}

    record Stop(int vm, boolean force) implements Step {}

    record Rename(int vm, String name) implements Step {}

    /** {@code former} gets the name {@code spare}, and {@code vm} takes the name that it had. */
    record ReuseName(int vm, int former, String spare) implements Step {}

    /** On the datastore of the first disk. */
    record PlugDisk(int vm, int disk, int mebibytes) implements Step {}

    record UnplugDisk(int vm, int disk) implements Step {}

    record PlugCard(int vm, int card) implements Step {}

    record UnplugCard(int vm, int card) implements Step {}

    record Resize(int vm, int disk, int mebibytes) implements Step {}

    record Snapshot(int vm, int snapshot) implements Step {}

    record DeleteSnapshot(int vm, int snapshot) implements Step {}

    record Revert(int vm, int snapshot) implements Step {}

    record Clone(int vm, int copy, String name, int datastore) implements Step {}

    record Template(int vm, int template) implements Step {}

    /** To the host after its own. */
    record Move(int vm, boolean live) implements Step {}

    /** The old volume is deleted afterwards. */
    record MoveDisk(int vm, int disk, int datastore) implements Step {}

    record Backup(int vm, int backup) implements Step {}

    /** @param asked the name of a VM by which the backup is asked for; empty: by its id */
    record Restore(int vm, String name, int backup, String asked, int datastore, boolean atOnce) implements Step {}

    /** The first disk of the backup takes the place of the VM's first disk. */
    record RestoreDisk(int vm, int backup) implements Step {}

    /** With its volumes. */
    record Delete(int vm) implements Step {}

    /** Of the VM's host, until that is empty. Then the maintenance ends. */
    record Maintenance(int vm) implements Step {}

    /** Of the VM's host. It gets power again when all VMs run elsewhere. */
    record PowerCut(int vm) implements Step {}

    /**
     * The datastore is copied, and the guest writes to it. The next host then mounts the copy in its place. The VM is
     * told to move there, and is stopped and started. At last the copy is unmounted, and the move must succeed.
     */
    record Remount(Write write, boolean live) implements Step {
        @Override
        public int vm() {
            return write.vm();
        }
    }

    /** The bridge of the VM's host is deleted and made anew, as by {@code ifdown} and {@code ifup}. */
    record RestartNetworking(int vm) implements Step {}

    /**
     * The same on the next host, with a wrong {@code interfaces} file. The VM is told to move there. At last the file
     * is put right, and the move must succeed.
     *
     * @param bridge the bridge comes back, but without its uplink
     */
    record BreakNetworking(int vm, boolean bridge) implements Step {}

    /**
     * The manager's wall clock is wrong by so many days from now on.
     *
     * @param restart the manager starts anew, and so believes that time
     */
    record Leap(int days, boolean restart) implements Step {
        @Override
        public int vm() {
            return 0;
        }
    }

    /** The VM gets a firewall rule, and a card on the port group if it has none. Rule and card have that key. */
    record Guard(int vm, int key) implements Step {}

    /** A change that concerns no guest. The switch forgets the rules of deleted VMs with it. */
    record ChangeSwitch() implements Step {
        @Override
        public int vm() {
            return 0;
        }
    }

    /**
     * A playbook says that the VM runs, and has this disk where it lies now. It is run after a change by hand.
     *
     * @param byHand a {@link MoveDisk} or an {@link UnplugDisk}, whose former volume is still there
     * @param plugged the key of a disk that the playbook plugs in again
     */
    record Playbook(Step byHand, int disk, int plugged) implements Step {
        @Override
        public int vm() {
            return byHand.vm();
        }
    }

    /** The manual forbids this step now. It must be refused, and change nothing. */
    record Forbidden(Step step) implements Step {
        @Override
        public int vm() {
            return step.vm();
        }
    }

    /** The guest fills a spot of a disk, and sets its variable of UEFI. That happens between all other steps. */
    record Write(int vm, int disk, int spot, int stamp) implements Step {}
}
