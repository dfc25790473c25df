package io.holdfast.manager.power;

import java.util.Optional;

/**
 * Reads and cuts the power of hosts. Calls block, up to a hard time limit of their own, and never throw for what a BMC
 * does: an unreachable BMC is a value.
 */
public interface PowerControl {
    /** Asks for the power state. */
    PowerReading read(BmcAccess bmc);

    /**
     * Cuts the power at once. OFF means that the BMC took the command; whether the power is off is read afterwards
     * ({@link #read}).
     */
    PowerReading powerOff(BmcAccess bmc);

    /** Switches the power on. ON means that the BMC took the command. */
    PowerReading powerOn(BmcAccess bmc);

    /** The system GUID as 32 small hexadecimal digits, in the order of the wire. Empty: the BMC does not tell. */
    Optional<String> systemGuid(BmcAccess bmc);
}
