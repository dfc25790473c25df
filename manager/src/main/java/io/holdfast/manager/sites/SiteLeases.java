package io.holdfast.manager.sites;

/** The proof of a failover: the site lease of the primary has expired. */
record SiteLeases(Sites sites) {
    /** Whether a failover of this plan could have that proof. */
    boolean canProve(Plan plan) {
        return false;
    }

    /**
     * Is repeated until the proof stands.
     *
     * @throws ProblemException there will be none
     */
    boolean seek(Plan plan) {
        throw SiteText.NO_PROOF.refusal(plan.peer());
    }

    /** The failover has ended, and has not raised the home. */
    void abandon(Plan plan) {}
}
