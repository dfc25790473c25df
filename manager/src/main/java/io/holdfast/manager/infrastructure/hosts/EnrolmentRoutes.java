package io.holdfast.manager.infrastructure.hosts;

import io.holdfast.api.Api;
import io.holdfast.core.Request;
import io.holdfast.core.health.HostFacts;
import io.holdfast.core.inventory.Host;
import io.holdfast.manager.frame.http.Directory;
import io.holdfast.manager.frame.http.RecordWrites;
import io.holdfast.manager.frame.http.Route;
import io.holdfast.manager.frame.http.Writes;
import io.holdfast.manager.security.pki.HostCertificate;
import io.holdfast.manager.security.pki.HostCertificates;
import io.holdfast.manager.security.pki.IssuedCertificate;
import io.holdfast.manager.security.pki.LazyAuthority;
import io.holdfast.manager.security.pki.PemKeyStore;
import io.javalin.http.Context;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.function.Supplier;

/** Certificates for agents. */
public final class EnrolmentRoutes {
    private final Directory directory;
    private final Writes writes;
    private final LazyAuthority authority;
    private final HostCertificates certificates;
    private final Supplier<List<String>> managers;

    /** @param managers addresses with ports under which agents reach the managers */
    public EnrolmentRoutes(
            Directory directory,
            Writes writes,
            LazyAuthority authority,
            HostCertificates certificates,
            Supplier<List<String>> managers) {
        this.certificates = certificates;
        this.directory = directory;
        this.writes = writes;
        this.authority = authority;
        this.managers = managers;
    }

    /** Its operations. */
    public List<Route> routes() {
        return List.of(Route.post("/hosts/{host}/enrolment", this::enrol).onNode());
    }

    private void enrol(Context context) throws IOException, GeneralSecurityException {
        var found = directory.host(context.pathParam("host"));
        Host host = found.thing();
        IssuedCertificate issued = authority.get().issueForHost(host.id().value());
        var made = HostCertificate.of(
                PemKeyStore.certificates(issued.certificate()).getFirst());
        long slotKey = found.loop().state().facts().get(host.id()) instanceof HostFacts facts ? facts.slotKey() : 0;
        RecordWrites.changing(() -> certificates.made(host.id().value(), made, slotKey));
        // The next machine to connect is then the host. So the old certificate, which a clone has, ends first.
        writes.carryOut(context, found.loop(), "EnrolHost", new Request.EnrolHost(host.id()));
        List<String> addresses = managers.get();
        String properties = "host.id=" + host.id().value() + "\nmanagers=" + String.join(",", addresses)
                + "\ntls.ca=ca.pem\ntls.certificate=certificate.pem\ntls.key=key.pem\n";
        Api.Enrolment result = new Api.Enrolment()
                .hostId(host.id().value())
                .hostName(host.name())
                .managers(addresses)
                .ca(authority.pem())
                .certificate(issued.certificate())
                .key(issued.key())
                .agentProperties(properties);
        context.status(201).contentType("application/json").result(result.toString());
    }
}
