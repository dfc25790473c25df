package io.holdfast.lab.storage;

import static io.holdfast.lab.system.LabException.require;

import com.fasterxml.jackson.databind.JsonNode;
import io.holdfast.lab.client.ManagerClient;
import io.holdfast.lab.kernels.LioArray;
import io.holdfast.lab.kernels.SanHost;
import io.holdfast.lab.machines.CountingGuest;
import io.holdfast.lab.machines.Network;
import io.holdfast.lab.system.Waiting;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The cases of {@code lab bench storage} on a SAN with reservations. No host has a BMC, and no watchdog resets. So only
 * the array stands between a hung host's guest and its successor.
 */
record SanLockOutTrials(SanTrials san, ManagerClient api) {
    static final List<String> CASES =
            List.of("san-reserved-path", "san-locked-out", "san-power-and-bmc", "san-held-write");

    /** Their host must not hold the reservation, so that only a reset of the LUN ends its writes. */
    static final List<String> WITH_RESET = List.of("san-locked-out", "san-held-write");

    /** The default wait. */
    private static final int IN_FLIGHT_MILLIS = 30_000;

    /** Shorter than the lease's expiry. With the default, the expiry would be the proof. */
    static final int PATIENCE_MILLIS = 3000;

    /** Waits until the array could lock out each host. */
    void awaitReady() {
        san.until(
                () -> api.get("/datastores/san1")
                        .findValuesAsText("canBeLockedOut")
                        .equals(List.of("true", "true")),
                "not every host can be locked out");
        san.until(
                () -> api.get("/datastores/san1").path("restartWaitMillis").asInt(-1) == 0,
                "not every host has found that it can reset the LUN");
    }

    StorageTrials.Result powerCut(CountingGuest guest, SanHost host) {
        AtomicLong millis = new AtomicLong();
        guest.longestPause(() -> millis.set(lockOut(host, host::close)));
        requireDrained(millis.get());
        return new StorageTrials.Result(millis.get(), "until the start is commanded; proof locked-out");
    }

    /** The array itself holds the guest's last write. It must land before the next guest writes, or never. */
    StorageTrials.Result heldWrite(CountingGuest guest, SanHost host, LioArray array) {
        AtomicLong millis = new AtomicLong();
        guest.longestPause(() -> {
            array.holdWrites();
            int last = guest.count();
            long landedNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(LioArray.HOLD_MILLIS + 1000);
            millis.set(lockOut(host, host::close));
            san.until(() -> System.nanoTime() - landedNanos > 0 && guest.count() > last + 20, "the guest stands still");
        });
        require(millis.get() > LioArray.HOLD_MILLIS - 2000, "the start has not waited for the held write");
        return new StorageTrials.Result(millis.get(), "until the start is commanded; it has waited for the held write");
    }

    /** The array has ended the host's writes, and so the restart has not waited for them. */
    private void requireDrained(long millis) {
        require(millis < IN_FLIGHT_MILLIS, "the restart has waited for writes in flight");
        String story = api.get("/failovers/latest").toString();
        require(story.contains("preempted and aborted"), "the array has not ended the host's writes: " + story);
    }

    /** Agent and keeper stand still and the management cable is out. The guest runs on, over both of its paths. */
    StorageTrials.Result hang(CountingGuest guest, SanHost host) {
        AtomicLong millis = new AtomicLong();
        String qemu = host.run("virsh -q list --uuid").strip();
        guest.longestPause(() -> {
            int before = guest.count();
            millis.set(lockOut(host, () -> {
                host.pull(Network.MANAGEMENT);
                host.run("kill -STOP $(pidof java)");
            }));
            requireDrained(millis.get());
            int last = guest.count();
            require(last > before, "the guest has not outlived its keeper");
            requireRefused(host, qemu);
            san.until(() -> guest.count() > last + 20, "the guest does not write on the other host");
            // It repeats the write that has failed, with its old count.
            host.run("virsh resume " + qemu);
            requireRefused(host, qemu);
            long letIns = letIns();
            host.insert(Network.MANAGEMENT);
            host.run("kill -CONT $(pidof java)");
            // The datastore's view may be 10 s old, and a host that returns during the next fault prolongs its wait.
            san.until(() -> letIns() > letIns, "the host is not let in again");
            awaitReady();
            require(host.run("virsh -q list --uuid").isBlank(), "the host is back in, and its old guest lives");
        });
        return new StorageTrials.Result(
                millis.get(), "until the start is commanded; proof locked-out; the old guest got errors");
    }

    private long letIns() {
        return api.items("/events?limit=1000").stream()
                .filter(event -> event.findValuesAsText("code").contains("host-let-in"))
                .count();
    }

    private void requireRefused(SanHost host, String qemu) {
        san.until(
                () -> host.run("virsh domstate --reason " + qemu).contains("I/O error"), "the old guest gets no error");
    }

    /** The time from the fault until the VM is placed on the other host. */
    private long lockOut(SanHost host, Runnable fault) {
        long begun = System.nanoTime();
        fault.run();
        Waiting.until(
                () -> !List.of("", host.name())
                        .contains(api.vm(SanTrials.VM).host().name()),
                100,
                60_000,
                () -> "no failover: " + api.get("/failovers/latest"));
        long millis = (System.nanoTime() - begun) / 1_000_000;
        JsonNode story = api.get("/failovers/latest");
        require(story.at("/vms/0/proofs").toString().equals("[\"locked-out\"]"), "the proof is no lock-out: " + story);
        return millis;
    }
}
