package io.holdfast.cli.volumes;

import io.holdfast.cli.client.Given;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** For the commands that make a VM or a volume. */
public final class EncryptionOption {
    @Option(names = "--encrypted", description = "Encrypt it on the datastore; see holdfast help encryption")
    boolean encrypted;

    /** Null: not asked for. A copy then follows its source, and an older manager gets no unknown field. */
    public @Nullable Boolean given() {
        return Given.flag(encrypted);
    }
}
