package io.holdfast.manager.security.audit;

import io.holdfast.manager.frame.problem.Catalogue;

/** The parts of the audit's sentences that are the same for all routes. */
enum AuditText implements Catalogue {
    DONE,
    BEGUN,
    TRIED,
    ASKED,
    APPROVING,
    CONSENTED,
    SETTING,
    SETTING_CHANGED,
    YES,
    NO,
    ACTION,
    READ,
    ADD,
    REMOVE,
    CHANGE
}
