package io.holdfast.manager.audit;

import io.holdfast.manager.problem.Catalogue;

/** The parts of the audit's sentences that are the same for all routes. */
enum AuditText implements Catalogue {
    DONE,
    BEGUN,
    TRIED,
    ASKED,
    APPROVING,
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
