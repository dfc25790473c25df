package io.holdfast.manager;

import com.unboundid.ldap.sdk.LDAPConnection;
import com.unboundid.ldap.sdk.LDAPException;
import com.unboundid.ldif.LDIFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;

/** Debian's slapd on the loopback address, in a folder of its own, with a few people and groups. */
final class RealDirectory implements AutoCloseable {
    static final String BASE = "dc=example,dc=com";
    static final String READER = "cn=reader," + BASE;
    static final String SECRET = "seeker of names";
    static final String OPERATORS = "cn=vm operators,ou=groups," + BASE;
    static final String AUDITORS = "cn=auditors,ou=groups," + BASE;

    private static final String CONFIGURATION = """
            include /etc/ldap/schema/core.schema
            include /etc/ldap/schema/cosine.schema
            include /etc/ldap/schema/inetorgperson.schema
            modulepath /usr/lib/ldap
            moduleload back_mdb
            pidfile %1$s/pid
            TLSCertificateFile %1$s/server.pem
            TLSCertificateKeyFile %1$s/server.key
            database mdb
            suffix "dc=example,dc=com"
            rootdn "cn=root,dc=example,dc=com"
            rootpw root
            directory %1$s/data
            access to attrs=userPassword by anonymous auth by * none
            access to * by dn.exact="cn=reader,dc=example,dc=com" read by * none
            """;
    private static final String ENTRIES = """
            dn: dc=example,dc=com
            objectClass: domain
            dc: example

            dn: cn=reader,dc=example,dc=com
            objectClass: person
            cn: reader
            sn: reader
            userPassword: seeker of names

            dn: ou=people,dc=example,dc=com
            objectClass: organizationalUnit
            ou: people

            dn: ou=groups,dc=example,dc=com
            objectClass: organizationalUnit
            ou: groups

            dn: cn=Li Na (Ops),ou=people,dc=example,dc=com
            objectClass: inetOrgPerson
            cn: Li Na (Ops)
            sn: Li
            uid: Li.Na
            userPassword: correct horse battery

            dn: cn=Wang Wei,ou=people,dc=example,dc=com
            objectClass: inetOrgPerson
            cn: Wang Wei
            sn: Wang
            uid: wang.wei
            userPassword: correct horse battery

            dn: cn=Impostor,ou=people,dc=example,dc=com
            objectClass: inetOrgPerson
            cn: Impostor
            sn: Impostor
            uid: root
            uid: admin
            userPassword: correct horse battery

            dn: cn=vm operators,ou=groups,dc=example,dc=com
            objectClass: groupOfNames
            cn: vm operators
            member: cn=Li Na (Ops),ou=people,dc=example,dc=com
            member: cn=Impostor,ou=people,dc=example,dc=com

            dn: cn=auditors,ou=groups,dc=example,dc=com
            objectClass: groupOfUniqueNames
            cn: auditors
            uniqueMember: cn=Impostor,ou=people,dc=example,dc=com
            """;

    private final Path folder;
    final int port = freePort();
    final int tlsPort = freePort();
    /** PEM of its certificate, which is for {@code localhost}. */
    final String authority;

    private Process process;

    RealDirectory(Path folder) throws IOException, InterruptedException {
        this.folder = folder;
        Files.createDirectories(folder.resolve("data"));
        String certificate = folder.resolve("server.pem").toString();
        String key = folder.resolve("server.key").toString();
        run(
                ("openssl req -x509 -newkey rsa:2048 -nodes -days 3 -subj /CN=localhost -addext subjectAltName=DNS:localhost"
                                + " -keyout " + key + " -out " + certificate)
                        .split(" "));
        authority = Files.readString(Path.of(certificate));
        Files.writeString(folder.resolve("slapd.conf"), CONFIGURATION.formatted(folder));
        Files.writeString(folder.resolve("entries.ldif"), ENTRIES);
        run(
                "/usr/sbin/slapadd",
                "-f",
                folder.resolve("slapd.conf").toString(),
                "-l",
                folder.resolve("entries.ldif").toString());
        process = serve();
    }

    private static int freePort() {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        } catch (IOException failure) {
            throw new IllegalStateException(failure);
        }
    }

    private Process begin(String... command) throws IOException {
        return new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("log").toFile())
                .start();
    }

    private void run(String... command) throws IOException, InterruptedException {
        if (begin(command).waitFor() != 0) {
            throw new IOException(Files.readString(folder.resolve("log")));
        }
    }

    private Process serve() throws IOException {
        Process server = begin(
                "/usr/sbin/slapd",
                "-f",
                folder.resolve("slapd.conf").toString(),
                "-d",
                "0",
                "-h",
                "ldap://127.0.0.1:" + port + " ldaps://127.0.0.1:" + tlsPort);
        Awaitility.await()
                .atMost(20, TimeUnit.SECONDS)
                .ignoreExceptionsInstanceOf(LDAPException.class)
                .until(() -> {
                    if (!server.isAlive()) {
                        throw new IOException("slapd ended: " + Files.readString(folder.resolve("log")));
                    }
                    connection().close();
                    return true;
                });
        return server;
    }

    private LDAPConnection connection() throws LDAPException {
        return new LDAPConnection("127.0.0.1", port, "cn=root," + BASE, "root");
    }

    /** Removes a person, and adds another with the same name and password. */
    void replaceByNamesake(String person) throws LDAPException {
        try (LDAPConnection connection = connection()) {
            var entry = connection.getEntry("cn=" + person + ",ou=people," + BASE);
            connection.delete(entry.getDN());
            connection.add(entry);
        }
    }

    /** As its administrator: takes everybody but this person out of the group of operators. */
    void onlyOperator(String person) throws LDAPException, LDIFException {
        try (LDAPConnection connection = connection()) {
            connection.modify(
                    "dn: " + OPERATORS,
                    "changetype: modify",
                    "replace: member",
                    "member: cn=" + person + ",ou=people," + BASE);
        }
    }

    /** After {@link #stop}. */
    void start() throws IOException {
        process = serve();
    }

    void stop() throws InterruptedException {
        process.destroy();
        process.waitFor();
    }

    @Override
    public void close() throws InterruptedException {
        stop();
    }
}
