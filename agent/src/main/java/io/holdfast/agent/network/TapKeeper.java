package io.holdfast.agent.network;

import io.holdfast.agent.system.LibC;
import io.holdfast.agent.system.Uplinks;
import io.holdfast.agent.vm.Hypervisor;
import io.holdfast.agent.vm.LocalRun;
import io.holdfast.agent.vm.LocalRuns;
import io.holdfast.agent.vm.live.LiveTuning;
import io.holdfast.agent.xml.Dom;
import io.holdfast.protocol.agent.TapStatus;
import io.holdfast.protocol.agent.TapStatus.Trouble;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import javax.xml.parsers.ParserConfigurationException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.xml.sax.SAXException;

/**
 * Keeps each guest's tap up and in its bridge. Libvirt attaches it once, and a bridge that is made anew has no ports.
 * Only a tap that is out of place at two looks in a row is touched: at one, libvirt may just be unplugging it.
 */
public final class TapKeeper implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(TapKeeper.class);
    private static final long LOOK_MILLIS = 1000;

    /** A card that is being unplugged is gone from the host a moment before libvirt says so. */
    private static final int LOOKS_TO_TELL = 5;

    /** So long a manager that was out of reach can still learn of it. */
    private static final long TOLD_NANOS = 600_000_000_000L;

    /** So many times in a row, each soon after the last, mean that a program works against the agent. */
    private static final int CONTESTED_AFTER = 10;

    private static final long SOON_NANOS = 10_000_000_000L;

    private final LocalRuns runs;
    private final Hypervisor hypervisor;
    private final LiveTuning.Knobs knobs;
    private final Switches switches;
    private final TapFilters filters;
    private final Supplier<Set<String>> bridges;
    private final Runnable changed;
    private final Map<String, Guest> guests = new HashMap<>();
    private volatile List<TapStatus> told = List.of();
    private volatile Map<String, Set<String>> vmsByBridge = Map.of();

    /** What is known of one run. */
    private static final class Guest {
        final LocalRun run;
        final Map<String, History> histories = new HashMap<>();
        List<Tap> taps = List.of();
        long deviceChanges = -1;
        boolean described;

        Guest(LocalRun run) {
            this.run = run;
        }
    }

    /** What has happened to one tap. */
    private static final class History {
        int looksAstray;
        int inARow;
        long lastNanos;
        long toldNanos;
        boolean unfinished;
        Trouble trouble = Trouble.NONE;
        String error = "";
    }

    /** @param bridges those of the host's networks, whose faults are reported as theirs */
    public TapKeeper(
            LocalRuns runs,
            Hypervisor hypervisor,
            LiveTuning.Knobs knobs,
            Switches switches,
            TapFilters filters,
            Supplier<Set<String>> bridges,
            Runnable changed) {
        this.runs = runs;
        this.hypervisor = hypervisor;
        this.knobs = knobs;
        this.switches = switches;
        this.filters = filters;
        this.bridges = bridges;
        this.changed = changed;
    }

    /** Never waits. */
    public List<TapStatus> statuses() {
        return told;
    }

    /** The ids of the VMs with a tap in this Linux bridge. Never waits. */
    public Set<String> vmsOf(String bridge) {
        return vmsByBridge.getOrDefault(bridge, Set.of());
    }

    @Override
    public void run() {
        try {
            while (true) {
                try {
                    look();
                } catch (RuntimeException e) {
                    LOG.error("the taps could not be looked at; the next look follows", e);
                }
                Thread.sleep(LOOK_MILLIS);
            }
        } catch (InterruptedException stop) {
            Thread.currentThread().interrupt();
        }
    }

    private void look() {
        Map<String, Guest> former = new HashMap<>(guests);
        guests.clear();
        for (LocalRun run : runs.all()) {
            if (run.hasGuest()) {
                Guest known = former.get(run.vmId());
                guests.put(run.vmId(), known != null && known.run.run() == run.run() ? known : new Guest(run));
            }
        }
        guests.values().stream().filter(guest -> !isCurrent(guest)).forEach(this::read);
        filters.follow(guests.values().stream()
                .filter(this::isCurrent)
                .flatMap(guest -> guest.taps.stream())
                .toList());
        List<TapStatus> all = new ArrayList<>();
        Map<String, Set<String>> vms = new HashMap<>();
        for (Guest guest : guests.values()) {
            for (Tap tap : guest.taps) {
                if (!tap.ofPortGroup()) {
                    vms.computeIfAbsent(tap.master(), _ -> new HashSet<>()).add(guest.run.vmId());
                }
                History history = guest.histories.computeIfAbsent(tap.name(), _ -> new History());
                tend(guest, tap, history);
                tell(guest, tap, history, all);
            }
        }
        vmsByBridge = vms;
        if (!all.equals(told)) {
            told = List.copyOf(all);
            changed.run();
        }
    }

    private boolean isCurrent(Guest guest) {
        return guest.deviceChanges == runs.deviceChanges();
    }

    /** While libvirt does not answer, the last reading holds. */
    private void read(Guest guest) {
        guest.described = false;
        try {
            long changes = runs.deviceChanges();
            if (hypervisor.connected()) {
                guest.taps = Tap.of(Dom.parse(hypervisor.liveXml(guest.run.uuid())));
                guest.histories
                        .keySet()
                        .retainAll(guest.taps.stream().map(Tap::name).toList());
                guest.deviceChanges = changes;
                guest.described = true;
            }
        } catch (Hypervisor.Failure | ParserConfigurationException | SAXException | IOException e) {
            LOG.debug("libvirt doesn't describe VM {}; it's asked again", guest.run.vmId(), e);
        }
    }

    private void tend(Guest guest, Tap tap, History history) {
        history.trouble = Trouble.NONE;
        history.error = "";
        boolean gone = !Cards.exists(tap.name()) || takenByAnother(guest, tap);
        if (!gone && !history.unfinished && attached(tap) && tap.up()) {
            history.looksAstray = 0;
            return;
        }
        if (++history.looksAstray == 1) {
            return;
        }
        if (history.looksAstray <= LOOKS_TO_TELL || !guest.described) {
            read(guest);
        }
        if (gone) {
            // The taps of a guest that has just ended are gone, too.
            history.trouble = guest.described ? Trouble.GONE : Trouble.NONE;
        } else if (guest.taps.contains(tap)) {
            try {
                mend(guest, tap, history);
            } catch (IOException | Hypervisor.Failure failure) {
                history.trouble = Trouble.STUCK;
                history.error = String.valueOf(failure.getMessage());
            }
        }
    }

    /** The name of a tap that was deleted may be given again. */
    private boolean takenByAnother(Guest guest, Tap tap) {
        return !tap.hasGuestsAddress()
                && guests.values().stream()
                        .filter(other -> other != guest)
                        .flatMap(other -> other.taps.stream())
                        .anyMatch(its -> its.name().equals(tap.name()));
    }

    private boolean attached(Tap tap) {
        String master = tap.master();
        if (tap.ofPortGroup()) {
            return switches.holds(tap);
        }
        // The network has been given another bridge, and a person has moved the tap.
        return master.equals(tap.bridge())
                || (!master.isEmpty() && !bridges.get().contains(tap.bridge()));
    }

    private void mend(Guest guest, Tap tap, History history) throws IOException, Hypervisor.Failure {
        if (tap.ofPortGroup()) {
            switches.readAnew();
        }
        boolean attached = attached(tap);
        if (attached && tap.up() && !history.unfinished) {
            return;
        }
        if (!attached) {
            boolean ready = tap.ofPortGroup()
                    ? Cards.exists(tap.bridge())
                    : Uplinks.of(tap.bridge()).adminUp();
            if (ready || !tap.master().isEmpty()) {
                tap.release();
            }
            // A bridge comes up when its own ports are in, and those decide its MTU.
            if (!ready && bridges.get().contains(tap.bridge())) {
                return;
            }
            history.unfinished = true;
            tap.attach(guest.run.uuid());
        }
        tap.raise();
        if (history.unfinished && tap.ofPortGroup() && tap.kilobytes() > 0) {
            // Open vSwitch keeps the limit with the port.
            knobs.limitCard(guest.run.uuid(), tap.mac(), tap.kilobytes());
        }
        LOG.warn("tap {} of VM {} is back in bridge {}", tap.name(), guest.run.name(), tap.bridge());
        long now = LibC.bootNanos();
        history.inARow = now - history.lastNanos < SOON_NANOS ? history.inARow + 1 : 1;
        history.lastNanos = now;
        history.toldNanos = history.inARow < CONTESTED_AFTER ? now : history.toldNanos;
        history.looksAstray = 0;
        history.unfinished = false;
    }

    private void tell(Guest guest, Tap tap, History history, List<TapStatus> all) {
        long now = LibC.bootNanos();
        Trouble trouble = history.looksAstray >= LOOKS_TO_TELL ? history.trouble : Trouble.NONE;
        if (trouble == Trouble.NONE && history.inARow >= CONTESTED_AFTER && now - history.lastNanos < SOON_NANOS) {
            trouble = Trouble.CONTESTED;
        }
        String error = history.error;
        if (trouble == Trouble.NONE && filters.failure(tap) instanceof String why && !why.isEmpty()) {
            trouble = Trouble.UNFILTERED;
            error = why;
        }
        if (trouble != Trouble.NONE || (history.toldNanos != 0 && now - history.toldNanos < TOLD_NANOS)) {
            all.add(TapStatus.newBuilder()
                    .setVmId(guest.run.vmId())
                    .setTap(tap.name())
                    .setBridge(tap.bridge())
                    .setMendedNanos(history.toldNanos)
                    .setTrouble(trouble)
                    .setError(error)
                    .build());
        }
    }
}
