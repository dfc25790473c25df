package io.holdfast.simulator.world;

import io.holdfast.core.Event;
import io.holdfast.core.health.PowerState;

/**
 * The management controller of a host. It can be dead, answer late, show a state of some seconds ago, give wrong
 * answers, accept a power-off and not do it, or be asked for another host whose address leads here.
 */
public final class SimBmc {
    private static final long MILLI = 1_000_000;
    private static final long BOOT = 20_000 * MILLI;
    private static final long LAG = 1500 * MILLI;
    private static final long DRIVER_TIMEOUT = 1000 * MILLI;
    /** Two single wrong answers of one BMC are at least so far apart: wrong twice in a row is a fault of its own. */
    private static final long MINIMUM_TRUTH = 60_000 * MILLI;

    private final World world;
    private final SimHost host;
    private int sign = Event.PowerRead.NO_SIGN;
    private int supplyCuts;
    private int passingCuts;
    private int dead;
    private int lagging;
    private int lies;
    private long liedAt = Long.MIN_VALUE / 2;
    private int lazy;
    private int busy;
    private long slowNanos;
    /** A wrong "off" counts for so long at most: a renewal that lands after it contradicts it. */
    private static final long BELIEVED = 5_000 * MILLI;

    private int saysOff;
    private boolean powerSeen = true;
    /** The controller that this host's address leads to. */
    private SimBmc behindAddress = this;

    SimBmc(World world, SimHost host) {
        this.world = world;
        this.host = host;
    }

    /** Does not answer at all, for as long as a dead cause stands (a power cut of its own supply, or a fault). */
    public void dead(boolean on) {
        dead += on ? 1 : -1;
    }

    /** Shows the power state of a while ago. */
    public void lagging(boolean on) {
        lagging += on ? 1 : -1;
    }

    /** Each answer takes so much longer. */
    public void slow(long nanos) {
        slowNanos = nanos;
    }

    /** Takes no sign of life from its host. */
    public void busy(boolean on) {
        busy += on ? 1 : -1;
    }

    /** Whoever asks at this host's address hears the truth about it. */
    boolean sound() {
        return behindAddress == this && dead == 0 && saysOff == 0 && lies == 0;
    }

    boolean isBusy() {
        return busy > 0;
    }

    boolean takesSign() {
        return sign >= 0 && busy == 0;
    }

    long slowNanos() {
        return slowNanos;
    }

    /** Its next read is wrong. */
    public void lieOnce() {
        if (world.now() - liedAt > MINIMUM_TRUTH) {
            lies = 1;
        }
    }

    /** Accepts power-off and does nothing. */
    public void lazy(boolean on) {
        lazy += on ? 1 : -1;
    }

    /** Says "off" for as long as that lasts. */
    public void saysOff(boolean on) {
        saysOff += on ? 1 : -1;
    }

    /** This host's address leads to the controller of that one. */
    public void leadsTo(SimHost other) {
        behindAddress = other.bmc;
    }

    /** What a driver reads at this host's address. */
    PowerState readAtAddress() {
        PowerState state = behindAddress.read();
        boolean wrong = behindAddress != this || saysOff > 0;
        if (wrong && state == PowerState.OFF && host.power) {
            host.saidToBeOff(BELIEVED);
        }
        return state;
    }

    /** What a power-off at this host's address does. */
    boolean powerOffAtAddress() {
        behindAddress.host.lastFaultAt = world.now();
        if (behindAddress != this && behindAddress.dead == 0 && behindAddress.lazy == 0) {
            behindAddress.powerFailsForAWhile("its BMC is wired as that of " + host.id);
        }
        return behindAddress.powerOff();
    }

    /** What a power-on at this host's address does. */
    boolean powerOnAtAddress() {
        if (behindAddress.dead == 0 && !behindAddress.withoutSupply()) {
            behindAddress.host.powerOn(BOOT);
        }
        return behindAddress.dead == 0 && !behindAddress.withoutSupply();
    }

    /** The host's supply is cut, or one of its cuts is mended. It boots when its power is back. */
    public void cutSupply(boolean cut, String why) {
        supplyCuts += cut ? 1 : -1;
        if (cut) {
            host.powerOff(why);
        } else {
            host.powerOn(BOOT);
        }
    }

    public boolean withoutSupply() {
        return supplyCuts > 0;
    }

    /** A fault that no schedule names, and that ends like any other. */
    void powerFailsForAWhile(String why) {
        cutSupply(true, why);
        passingCuts++;
        world.at(world.now() + BOOT, () -> {
            passingCuts--;
            cutSupply(false, why);
        });
    }

    /** Such a fault lasts. */
    public boolean powerComesBackSoon() {
        return passingCuts > 0;
    }

    /** It keeps a value that the lease keeper leaves, as an IPMI BMC does. */
    public void showsSign(boolean shows) {
        sign = shows ? 0 : Event.PowerRead.NO_SIGN;
    }

    void leaveSign() {
        sign += takesSign() ? 1 : 0;
    }

    int signAtAddress() {
        return behindAddress.sign;
    }

    /** The host's power has changed. */
    void powerChanged() {
        boolean power = host.power;
        world.at(world.now() + (lagging > 0 ? LAG : 0), () -> powerSeen = power);
    }

    private PowerState read() {
        if (dead > 0) {
            return PowerState.UNREACHABLE;
        }
        if (saysOff > 0) {
            return PowerState.OFF;
        }
        if (lies > 0) {
            lies--;
            liedAt = world.now();
            return powerSeen ? PowerState.OFF : PowerState.ON;
        }
        return powerSeen ? PowerState.ON : PowerState.OFF;
    }

    long answerNanos() {
        return behindAddress.dead > 0
                ? DRIVER_TIMEOUT
                : behindAddress.slowNanos + world.dice().between(30 * MILLI, 250 * MILLI);
    }

    /** True: accepted. */
    private boolean powerOff() {
        if (dead > 0) {
            return false;
        }
        if (lazy == 0) {
            host.switchOff("BMC command");
        }
        return true;
    }
}
