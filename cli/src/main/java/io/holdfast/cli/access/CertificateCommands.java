package io.holdfast.cli.access;

import io.holdfast.api.Api;
import io.holdfast.cli.client.Json;
import io.holdfast.cli.command.Holdfast;
import io.holdfast.cli.command.Session;
import io.holdfast.cli.command.View;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code holdfast certificate …}. */
@Command(name = "certificate", description = "What browsers see when they connect over HTTPS")
public final class CertificateCommands implements Runnable {
    private final Holdfast root;

    public CertificateCommands(Holdfast root) {
        this.root = root;
    }

    @Override
    public void run() {
        throw root.wrong("certificate.whatToDo");
    }

    @Command(name = "show", description = "The present one")
    int show() {
        Session session = root.session();
        return session.show(session.api().get("/certificate"), Api.WebCertificate::new, shown -> print(session, shown));
    }

    private static void print(Session session, Api.WebCertificate shown) {
        List<String> names = shown.names();
        session.details()
                .add("name", shown.subject())
                .add("address", String.join(", ", names))
                .add("ends", View.instant(shown.ends()))
                .add("fingerprint", shown.fingerprint())
                .print();
    }

    @Command(name = "install", description = "Shows your own from now on, on both nodes of a pair, without a restart")
    int install(
            @Option(
                            names = "--certificate",
                            required = true,
                            paramLabel = "FILE",
                            description = "PEM: the chain, the server's own certificate first")
                    Path certificate,
            @Option(names = "--key", paramLabel = "FILE", description = "PEM, not encrypted. Default: the same file")
                    @Nullable
                    Path key) {
        Session session = root.session();
        Api.InstallCertificateRequest body = new Api.InstallCertificateRequest()
                .certificate(root.text(certificate))
                .key(root.text(key == null ? certificate : key));
        String answer = session.api().put("/certificate", body.json());
        return session.show(answer, Api.WebCertificate::new, shown -> print(session, shown));
    }

    @Command(name = "remove", description = "Goes back to the one of the cluster's own authority")
    int remove() {
        Session session = root.session();
        session.api().delete("/certificate");
        return session.removed("certificate.removed");
    }

    @Command(name = "authority", description = "The cluster's own authority, and how far a change of it is")
    int authority() {
        Session session = root.session();
        return session.show(
                session.api().get("/authority"), Api.Authority::new, shown -> printAuthority(session, shown));
    }

    @Command(
            name = "change-authority",
            description = "Begins to replace the cluster's authority, while everything runs")
    int changeAuthority() {
        Session session = root.session();
        return session.done(session.api().post("/authority/change", Json.object()), "authority.begun");
    }

    private static void printAuthority(Session session, Api.Authority shown) {
        List<String> names = shown.waitingFor();
        session.details()
                .add("name", shown.subject())
                .add("ends", View.instant(shown.ends()))
                .add("state", session.words().of("authority." + shown.step()))
                .add("waitingFor", String.join(", ", names))
                .print();
    }
}
