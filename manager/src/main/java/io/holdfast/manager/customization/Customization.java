package io.holdfast.manager.customization;

import io.holdfast.core.volumes.VolumeId;
import io.holdfast.manager.problem.Words;
import org.jspecify.annotations.Nullable;

/**
 * What is stored of a guest's customization, under the id of its VM. Passwords are only in the ISO.
 *
 * @param domain of DNS for Linux, of Active Directory for Windows; empty: none
 * @param address null: by DHCP
 * @param iso holds the answer file for Windows; null: there is none, or it is deleted
 * @param sinceMillis when it came to its stage, by the wall clock
 * @param failure why it has failed; null: it has not
 */
public record Customization(
        boolean windows,
        String hostName,
        String domain,
        @Nullable GuestAddress address,
        @Nullable VolumeId iso,
        Stage stage,
        long sinceMillis,
        @Nullable Words failure) {
    /** The first leads to the others. A failure can be dismissed, and a revert can undo a success. */
    public enum Stage {
        WAITING,
        DONE,
        FAILED,
        DISMISSED
    }

    public Customization withIso(@Nullable VolumeId other) {
        return new Customization(windows, hostName, domain, address, other, stage, sinceMillis, failure);
    }

    /** The guest may still have the name and address of what it was copied from. */
    boolean unfinished() {
        return stage == Stage.WAITING || stage == Stage.FAILED;
    }

    Customization at(Stage next, long wallMillis, @Nullable Words why) {
        return new Customization(windows, hostName, domain, address, iso, next, wallMillis, why);
    }
}
