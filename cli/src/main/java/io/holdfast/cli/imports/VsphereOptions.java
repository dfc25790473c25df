package io.holdfast.cli.imports;

import com.fasterxml.jackson.databind.JsonNode;
import io.holdfast.api.Api;
import io.holdfast.api.ApiObject;
import io.holdfast.cli.access.LoginCommand;
import io.holdfast.cli.command.Holdfast;
import io.holdfast.cli.command.Session;
import io.holdfast.cli.output.Progress;
import java.io.IOException;
import java.util.function.Function;
import picocli.CommandLine.Option;

/** How the manager reaches a vCenter. No option takes the password, because process lists would show it. */
final class VsphereOptions {
    static final String PASSWORD_HINT = "The password is asked for, or taken from HOLDFAST_VSPHERE_PASSWORD.";

    @Option(names = "--vcenter", paramLabel = "HOST[:PORT]", required = true, description = "The vCenter or ESXi host")
    String vcenter = "";

    @Option(names = "--user", paramLabel = "NAME", required = true, description = "A user of vSphere")
    String user = "";

    @Option(
            names = "--thumbprint",
            paramLabel = "SHA256",
            description = "Of a certificate that the manager doesn't trust")
    String thumbprint = "";

    /** Posts a body with the login added, and returns the answer. */
    String post(Holdfast root, Session session, String path, ApiObject body) throws IOException {
        return send(root, session, body, whole -> session.api().post(path, whole));
    }

    /** Has a request made of a body with the login added, and returns the answer. */
    String send(Holdfast root, Session session, ApiObject body, Function<JsonNode, String> request) throws IOException {
        String given = root.environment("HOLDFAST_VSPHERE_PASSWORD");
        String password =
                given.isEmpty() ? LoginCommand.ask(root, session.words().of("login.password", user), true) : given;
        body.setAll(new Api.ListVsphereVmsRequest()
                .url(vcenter.contains("://") ? vcenter : "https://" + vcenter)
                .user(user)
                .thumbprint(thumbprint)
                .password(password));
        try (Progress progress = session.progress()) {
            Progress.Step step = progress.begin(session.words().of("vsphere.reading", vcenter));
            String answer = request.apply(body.json());
            step.done();
            return answer;
        }
    }
}
