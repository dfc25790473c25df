package io.holdfast.manager.availability.qualify;

import io.holdfast.manager.frame.problem.Catalogue;
import io.holdfast.manager.frame.problem.Texts;

/** The steps of a qualification, their findings, and its refusals. */
enum QualifyText implements Catalogue {
    LEASE_WRITES,
    BMC,
    SIGN_OF_LIFE,
    MOVE,
    PREEMPTION,
    WATCHDOG,
    POWER_OFF,

    MEASURING,
    WRITES,
    WRITES_SLOW,
    BMC_ANSWERS,
    BMC_FAILS,
    BMC_PARTLY,
    NO_BMC,
    SIGN_MOVES,
    SIGN_FED,
    SIGN_STANDS,
    SIGN_NEEDS_IPMI,
    SIGN_UNTOLD,
    SIGN_TIMER_TAKEN,
    SIGN_NOT_LEFT,
    SPEED,
    NO_PEER,
    PREEMPTED,
    NOT_REGISTERED,
    NOT_LOCKABLE,
    NOT_KEPT_OUT,
    NOT_ASKED,
    RESET,
    RESET_LATE,
    NEVER_RESET,
    RESETS_DIFFER,
    AWAITS_RESET,
    AWAITS_SECOND_RESET,
    AWAITS_BOOT,
    NOT_BACK,
    NO_LEASE,
    POWER_WENT,
    POWER_STAYED,
    RAN_ON,
    STAYS_OFF,
    SWITCHING_ON,
    HOST_SAYS,
    STEP_FAILED,

    BUSY,
    NOT_IN_MAINTENANCE,
    NOT_EMPTY,
    SILENT,
    UNQUIET,
    NO_WATCHDOG,
    LEADS_HERE,
    ONLY_MANAGER,
    PAIR_NOT_WHOLE,
    ARBITER_HERE,
    SERVES_STORAGE,
    FOREIGN_BMC;

    @Override
    public String code() {
        return "qualify-" + Texts.code(this);
    }
}
