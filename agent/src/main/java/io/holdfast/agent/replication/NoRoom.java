package io.holdfast.agent.replication;

import java.io.IOException;

/** A replica can't grow. Unlike other failures, this one does not pass by itself. */
final class NoRoom extends IOException {
    private static final long serialVersionUID = 1;

    NoRoom(String message) {
        super(message);
    }
}
