package io.holdfast.agent.system;

import java.io.IOException;

/** The storage has answered, and has no room for a write. Thin and copy-on-write storage needs room to overwrite. */
public final class StorageFullException extends IOException {
    public StorageFullException(String message) {
        super(message);
    }
}
