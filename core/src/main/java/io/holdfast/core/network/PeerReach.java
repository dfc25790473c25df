package io.holdfast.core.network;

import io.holdfast.core.inventory.HostId;

/**
 * Whether another host's agent answers at its stored address.
 *
 * @param address as it was tried, with the port
 * @param silentMillis for so long every try has failed; 0: it answers
 */
public record PeerReach(HostId host, String address, long silentMillis) {}
