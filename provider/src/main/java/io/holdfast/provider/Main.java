package io.holdfast.provider;

import io.grpc.ManagedChannel;
import io.holdfast.provider.plugin.Identity;
import io.holdfast.provider.plugin.PluginServer;
import io.holdfast.provider.wire.ProviderGrpc;
import io.holdfast.provider.wire.Wire;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;

/** The process that OpenTofu starts. Its first line of output says how to reach it. */
public final class Main {
    private static final String TRUST_STORE = "javax.net.ssl.trustStore";

    private Main() {}

    public static void main(String[] arguments) throws Exception {
        // Threads of a server would keep the process alive after a failure.
        Thread.currentThread().setUncaughtExceptionHandler((_, failure) -> {
            failure.printStackTrace(System.err);
            System.exit(1);
        });
        if (List.of(arguments).equals(List.of("--train"))) {
            train();
            System.exit(0);
        }
        String caller = variable("PLUGIN_CLIENT_CERT");
        if (caller.isEmpty()) {
            System.err.println("This is Holdfast's provider. OpenTofu or Terraform starts it, without"
                    + " TF_DISABLE_PLUGIN_TLS. See: holdfast help opentofu");
            System.exit(2);
        }
        // Netty would read all the runtime's authorities, for half a second. Only a request to the manager needs them.
        System.setProperty(TRUST_STORE, "NONE");
        PluginServer server =
                new PluginServer(Identity.read(caller.getBytes(StandardCharsets.US_ASCII)), Main::variable);
        System.clearProperty(TRUST_STORE);
        // An OpenTofu that is killed says no goodbye.
        ProcessHandle.current().parent().ifPresent(parent -> {
            var _ = parent.onExit().thenRun(server::end);
        });
        System.out.println(server.greeting());
        System.out.flush();
        server.awaitEnd();
        System.exit(0);
    }

    private static String variable(String name) {
        return Objects.requireNonNullElse(System.getenv(name), "");
    }

    /** Loads what each start needs, for the start-up cache. */
    private static void train() throws Exception {
        Identity caller = Identity.make();
        PluginServer server = new PluginServer(caller.certificate(), _ -> "");
        ManagedChannel channel = server.dial(caller);
        var provider = ProviderGrpc.newBlockingStub(channel);
        for (String type : provider.getProviderSchema(Wire.Nothing.getDefaultInstance())
                .getResourcesMap()
                .keySet()) {
            Wire.Stored.Builder stored = Wire.Stored.newBuilder().setType(type);
            stored.getStateBuilder().setJson("{}");
            Wire.Packed empty = provider.upgradeResourceState(stored.build()).getValues();
            var _ = provider.validateResourceConfig(
                    Wire.Subject.newBuilder().setType(type).setValues(empty).build());
            var _ = provider.planResourceChange(
                    Wire.Step.newBuilder().setType(type).setWritten(empty).build());
        }
        channel.shutdownNow();
    }
}
