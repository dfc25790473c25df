package io.holdfast.protocol.lease;

import io.holdfast.protocol.agent.PlaneState;

/** What a host says of one of its own planes. The byte on disk is the ordinal, so new constants go to the end. */
public enum PlaneView {
    UNKNOWN,
    OK,
    DEGRADED,
    FAULT;

    /** From the protocol's word. */
    public static PlaneView of(PlaneState state) {
        return switch (state) {
            case PLANE_OK -> OK;
            case PLANE_DEGRADED -> DEGRADED;
            case PLANE_FAULT -> FAULT;
            case PLANE_UNKNOWN, UNRECOGNIZED -> UNKNOWN;
        };
    }

    /** In the protocol's word. */
    public PlaneState state() {
        return switch (this) {
            case OK -> PlaneState.PLANE_OK;
            case DEGRADED -> PlaneState.PLANE_DEGRADED;
            case FAULT -> PlaneState.PLANE_FAULT;
            case UNKNOWN -> PlaneState.PLANE_UNKNOWN;
        };
    }

    static PlaneView of(byte value) {
        return value >= 0 && value < values().length ? values()[value] : UNKNOWN;
    }
}
