package io.holdfast.manager.sites.verification;

import io.holdfast.manager.problem.Catalogue;
import io.holdfast.manager.problem.Texts;

/** What a verification has to say, in English and Chinese. */
enum VerifyText implements Catalogue {
    COMPARING,
    QUEUED,
    REPLACED,
    DIFFERENCE,
    MENDED,
    FAILED,
    STUCK,
    LEFT,
    MORE;

    @Override
    public String code() {
        return "verify-" + Texts.code(this);
    }
}
