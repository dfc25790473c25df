package io.holdfast.agent.replication.blocks;

import java.io.IOException;

/** A replica can't grow. Unlike other failures, this one does not pass by itself. */
public final class NoRoom extends IOException {
    private static final long serialVersionUID = 1;

    public NoRoom(String message) {
        super(message);
    }
}
