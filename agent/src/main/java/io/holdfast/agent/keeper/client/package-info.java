/**
 * Keeps the libraries that talk to the network out of the process that feeds the watchdog
 * (docs/decisions/lease-keeper.md). Begin to read at {@link io.holdfast.agent.keeper.client.StorageClients}.
 */
@NullMarked
package io.holdfast.agent.keeper.client;

import org.jspecify.annotations.NullMarked;
