package io.holdfast.cli.install;

import com.fasterxml.jackson.databind.JsonNode;

/** Who takes a server into the cluster: the manager itself, or the {@link JoinDesk} that stands before it. */
interface Admission {
    /**
     * Adds the host.
     *
     * @param host as {@code POST /hosts} takes it
     * @return the enrolment of its agent, with its keys
     */
    JsonNode admit(JsonNode host);

    /** Removes a host again that has just been added. */
    void withdraw(String name);

    /**
     * How the cluster is: {@code connected} (this host's agent), its {@code power}, and a {@code PairOffer} where there
     * is one.
     */
    JsonNode state(String name);
}
