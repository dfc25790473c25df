package io.holdfast.agent.transfer;

import io.holdfast.protocol.disk.FileKind;
import java.io.IOException;

/** A file holds only a part of a disk, or none. */
final class IncompleteDisk extends IOException {
    private final String code;

    private IncompleteDisk(String code, String message) {
        super(message);
        this.code = code;
    }

    static IncompleteDisk cutOff() {
        return new IncompleteDisk("cut-off", "the file is cut off; fetch or export it again");
    }

    static IncompleteDisk snapshot() {
        return new IncompleteDisk("needs-parent", "the file is a snapshot, and needs its parent; merge them first");
    }

    static IncompleteDisk piece() {
        return new IncompleteDisk(
                "needs-others", "other files hold this VMDK's contents; export it as one file, such as an OVA");
    }

    /** The message is the kind of the file. */
    static IncompleteDisk noDisk(FileKind kind) {
        return new IncompleteDisk("no-disk", kind.name());
    }

    /** The message is the checksum that the file has. */
    static IncompleteDisk checksum(String found) {
        return new IncompleteDisk("checksum", found);
    }

    static IncompleteDisk checksumOfPiece() {
        return new IncompleteDisk("piece-checksum", "a piece of the file has another checksum");
    }

    /** The reason for the manager, which has it in both languages. */
    String code() {
        return code;
    }
}
