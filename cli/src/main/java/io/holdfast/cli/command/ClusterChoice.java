package io.holdfast.cli.command;

import io.holdfast.api.Api;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * The cluster that a command works on. The manager knows which one is meant where none is named.
 *
 * <p>Another mixin extends this one: nested in it, it would not find its command.
 */
public class ClusterChoice {
    public static final String DESCRIPTION = "Name or id. Default: the cluster called default, or else the only one";

    @Spec(Spec.Target.MIXEE)
    private @Nullable CommandSpec command;

    @Option(names = "--cluster", paramLabel = "NAME", description = DESCRIPTION)
    private @Nullable String given;

    public static String orDefault(Session session, @Nullable String given) {
        return given != null
                ? given
                : session.api().read("/default-cluster", Api.Reference::new).name();
    }

    public boolean isGiven() {
        return given != null;
    }

    /** Asks the manager, unless the option is given. */
    public String name() {
        Holdfast root = (Holdfast) Objects.requireNonNull(command).root().userObject();
        return orDefault(root.session(), given);
    }
}
