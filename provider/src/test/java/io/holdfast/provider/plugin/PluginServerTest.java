package io.holdfast.provider.plugin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.holdfast.provider.wire.ProviderGrpc;
import io.holdfast.provider.wire.Wire;
import org.junit.jupiter.api.Test;

class PluginServerTest {
    @Test
    void onlyTheCallerThatStartedItGetsIn() throws Exception {
        Identity caller = Identity.make();
        PluginServer server = new PluginServer(caller.certificate(), _ -> "");
        ManagedChannel own = server.dial(caller);
        ManagedChannel other = server.dial(Identity.make());
        try {
            assertThat(catalogue(own).getResourcesMap()).containsKey("holdfast_vm");
            assertThatThrownBy(() -> catalogue(other)).isInstanceOf(StatusRuntimeException.class);
        } finally {
            own.shutdownNow();
            other.shutdownNow();
            server.end();
            server.awaitEnd();
        }
    }

    private static Wire.Catalogue catalogue(ManagedChannel channel) {
        return ProviderGrpc.newBlockingStub(channel).getProviderSchema(Wire.Nothing.getDefaultInstance());
    }
}
