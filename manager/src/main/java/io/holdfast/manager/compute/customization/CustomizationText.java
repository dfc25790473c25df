package io.holdfast.manager.compute.customization;

import io.holdfast.manager.frame.problem.Catalogue;
import io.holdfast.manager.frame.problem.Texts;

/** How a customization stands, in English and Chinese. */
enum CustomizationText implements Catalogue {
    AT_START,
    UNDER_WAY,
    UNDER_WAY_UNLINKED,
    DONE,
    NO_GUEST_AGENT,
    NOT_RUN,
    SCRIPT_FAILED,
    NO_ADAPTER,
    UNKNOWN_NETWORK,
    NO_ADDRESS,
    ADDRESSES_PENDING,
    ADDRESS_UNKNOWN,
    NOT_GENERALIZED,
    NOT_JOINED,
    UNCONFIRMED,
    REVERTED,
    EXPIRED;

    @Override
    public String code() {
        return "customization-" + Texts.code(this);
    }
}
