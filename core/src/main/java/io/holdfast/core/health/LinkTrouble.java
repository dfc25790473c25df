package io.holdfast.core.health;

/** What is wrong with a link that is up. */
public enum LinkTrouble {
    NONE,
    /** A bond with a member that has no link. */
    MEMBER_DOWN,
    /** A bond that uses LACP, while the other end does not. */
    NO_PARTNER,
    /** More errors than a sound link has. */
    ERRORS,
    /** No beacon of a distributed switch arrives. {@link NetworkReach} says whether any should. */
    SILENT
}
