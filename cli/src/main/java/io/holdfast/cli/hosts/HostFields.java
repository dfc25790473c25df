package io.holdfast.cli.hosts;

import io.holdfast.api.Api;
import io.holdfast.cli.client.Given;
import io.holdfast.cli.command.Holdfast;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads how a command line describes a host's BMC and networks. */
public final class HostFields {

    private final Holdfast root;

    public HostFields(Holdfast root) {
        this.root = root;
    }

    /** Null: none is given. */
    public Api.@Nullable NewBmc bmc(BmcOptions bmc) {
        return bmc.read(root);
    }

    public Api.@Nullable NewBmc bmc(
            @Nullable String address, @Nullable Integer port, @Nullable String username, @Nullable String password) {
        if (address == null) {
            if (port != null || username != null || password != null) {
                throw root.wrong("bmc.loginAlone");
            }
            return null;
        }
        String secret = password == null ? root.environment("HOLDFAST_BMC_PASSWORD") : password;
        if (username == null || secret.isEmpty()) {
            throw root.wrong("bmc.addressAlone");
        }
        return new Api.NewBmc()
                .address(address)
                .username(username)
                .password(secret)
                .port(port);
    }

    /** Null: none is given. */
    public @Nullable List<Api.HostNetwork> networks(@Nullable List<String> typed) {
        return typed == null
                ? null
                : Given.list(typed.stream().map(this::network).toList());
    }

    private Api.HostNetwork network(String text) {
        int equals = text.indexOf('=');
        int colon = text.indexOf(':', equals + 1);
        if (equals <= 0 || equals == text.length() - 1 || colon == equals + 1) {
            throw root.wrong("host.networkForm", text);
        }
        String bridge = colon < 0 ? text.substring(equals + 1) : text.substring(equals + 1, colon);
        return new Api.HostNetwork()
                .name(text.substring(0, equals))
                .bridge(bridge)
                .uplinks(colon > 0 ? List.of(text.substring(colon + 1).split(",")) : List.of());
    }
}
