package io.holdfast.cli.setup;

import io.holdfast.protocol.file.DurableFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;

/**
 * Changes a server, and can take everything back. How to do that is noted on the disk before each change, the newest
 * first: so the package finds it when Holdfast is purged from the server, and a set-up that died leaves it, too.
 */
public final class Changes {
    /** The notes; the package {@code holdfast-host} runs them when it is purged. */
    public static final String NOTES = "/var/lib/holdfast/undo-setup";

    /** The same for what the manager needs, also when this server is a host no more: {@code holdfast-manager}'s. */
    public static final String MANAGER_NOTES = "/var/lib/holdfast-manager/undo-setup";

    private final Server server;
    private final String file;

    public Changes(Server server) {
        this(server, NOTES);
    }

    /** @param file {@link #NOTES} or {@link #MANAGER_NOTES} */
    public Changes(Server server, String file) {
        this.server = server;
        this.file = file;
    }

    /** Makes a change; what it printed. @throws IOException it failed, with what was printed */
    public String make(Change change) throws IOException {
        note(change.undo());
        return carriedOut("", change.script());
    }

    /** Notes how to take back what somebody else does next. */
    public void note(String undo) throws IOException {
        Path notes = server.file(file);
        Files.createDirectories(Objects.requireNonNull(notes.getParent()));
        keep(undo + "\n" + (Files.exists(notes) ? Files.readString(notes) : ""));
    }

    private void keep(String all) throws IOException {
        DurableFile.replacePrivate(server.file(file), all);
    }

    /** Takes back every change that was noted. Those that can't be taken back any more hinder no other. */
    public void undo() throws IOException {
        if (server.has(file)) {
            server.ask("sh", server.file(file).toString());
            Files.delete(server.file(file));
        }
    }

    /** Takes back the change that was noted last, with these words. */
    void takeBack(String undo) throws IOException {
        server.ask("sh", "-c", undo);
        keep(Files.readString(server.file(file)).substring(undo.length() + 1));
    }

    String carriedOut(String input, String script) throws IOException {
        Server.Said said = server.feed(input, "sh", "-ec", script);
        if (!said.well()) {
            throw new IOException(said.text().strip());
        }
        return said.text().strip();
    }
}
