package io.holdfast.agent.storage.directory;

import java.io.IOException;
import java.util.Locale;

/** Why an NFS export can't be a datastore on this host, and what to do. The manager knows the tags. */
enum NfsTrouble {
    MISSING("this host can't mount %s without mount.nfs; type `apt-get install nfs-common` there"),
    NAME("this host does not know the server of %s; correct its name, or give its IP address"),
    SILENT("the server of %s does not answer this host; check the server, the storage network and TCP port 2049"),
    SILENT_3("the server of %s does not answer this host for NFS 3; let it reach TCP port 111 and the server's mountd,"
            + " or name a version of NFS 4"),
    DENIED("%s is not exported to this host; check the path, and let the host's address in on the server"),
    NO_EXPORT("the server shows this host no %s; check the path, and let the host's address in on the server"),
    VERSION("the server of %s does not offer that version of NFS over TCP; name another version, or none"),
    SQUASH("root of this host may not make files or change their owner in %s; export it with rw and no_root_squash"),
    CLOSED("QEMU's user may not reach files in %s; type `chmod o+x` for that directory on the server"),
    READ_ONLY("%s is exported to this host for reading only; export it with rw"),
    STALE("the mount of %s has gone stale; it is mounted anew when its virtual machines on this host are stopped"),
    SOFT("%s is mounted soft, so a write that was given up could land after a failover; mount it with the option hard"),
    LOCKS("%s is mounted with NFS 3 and locks at the server, which would keep a dead host's guests from starting;"
            + " mount it with the option nolock");

    /** An error whose message begins with the tag. */
    static final class Failure extends IOException {
        private final NfsTrouble trouble;
        private final String sentence;

        private Failure(NfsTrouble trouble, String sentence) {
            super("nfs-" + trouble.name().toLowerCase(Locale.ROOT).replace('_', '-') + ": " + sentence);
            this.trouble = trouble;
            this.sentence = sentence;
        }

        NfsTrouble trouble() {
            return trouble;
        }

        String sentence() {
            return sentence;
        }
    }

    private final String words;

    NfsTrouble(String words) {
        this.words = words;
    }

    /** @param place the export, or the directory */
    Failure of(Object place) {
        return new Failure(this, words.formatted(place));
    }
}
