package io.holdfast.manager.security.encryption;

import io.holdfast.api.Api;
import io.holdfast.core.inventory.Vm;
import io.holdfast.manager.frame.Frame;
import io.holdfast.manager.frame.http.Answers;
import io.holdfast.manager.frame.http.RecordWrites;
import io.holdfast.manager.frame.http.Route;
import io.holdfast.manager.frame.problem.ProblemException;
import io.holdfast.manager.frame.problem.ProblemText;
import io.holdfast.manager.frame.problem.Texts;
import io.holdfast.manager.frame.store.AccessRecord;
import io.holdfast.manager.frame.view.Fields;
import io.holdfast.manager.security.keys.KeyCustody;
import io.holdfast.manager.security.keys.KeyProblem;
import io.holdfast.manager.security.keys.KeyServer;
import io.holdfast.manager.security.keys.KeySettings;
import io.holdfast.manager.security.keys.RecoveryKey;
import io.holdfast.manager.security.keys.ServerHealth;
import io.holdfast.manager.security.pki.PemKeyStore;
import io.javalin.http.Context;
import io.javalin.http.Handler;
import java.net.URI;
import java.net.URISyntaxException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** The recovery key, the key server, and rotation. No answer is stored for a repeated request: one holds a secret. */
public final class EncryptionFeature {
    private static final int KMIP_PORT = 5696;
    private static final int MOST_ADDRESSES = 4;
    private static final Pattern SERVER_NAME = Pattern.compile("[A-Za-z0-9.-]{0,253}");

    private final Frame frame;
    private final KeyCustody custody;
    private final KeyWatch watch;

    private EncryptionFeature(Frame frame, LockedKeys locked, Consumer<AccessRecord> offer) {
        this.frame = frame;
        custody = new KeyCustody(frame.keys(), frame.box(), frame::wallMillis);
        watch = new KeyWatch(frame, custody, locked, offer);
    }

    /** @param offer stores a standby's word to the leader */
    public static void add(Frame frame, LockedKeys locked, Consumer<AccessRecord> offer) {
        EncryptionFeature feature = new EncryptionFeature(frame, locked, offer);
        feature.watch.start();
        PlainConsoleLogs.start(frame);
        frame.serve(feature.routes());
    }

    private List<Route> routes() {
        return List.of(
                Route.get("/encryption", context -> Answers.json(context, view())),
                Route.post("/encryption/recovery-key", EncryptionFeature::newRecoveryKey),
                Route.put("/encryption/recovery-key", change(context -> custody.confirm(typed(context)))),
                Route.post("/encryption/unlock", change(context -> custody.unlock(typed(context)))),
                Route.post("/encryption/rotate", change(_ -> custody.rotate())),
                Route.put("/encryption/key-server", change(this::setServer)),
                Route.delete("/encryption/key-server", change(_ -> custody.removeServer())));
    }

    private Handler change(Consumer<Context> work) {
        return context -> {
            RecordWrites.changing(() -> work.accept(context));
            Answers.json(context, view());
        };
    }

    private static void newRecoveryKey(Context context) {
        RecoveryKey key = RecoveryKey.random();
        Answers.json(
                context.header("Cache-Control", "no-store"),
                new Api.RecoveryKey().id(key.id()).recoveryKey(key.text()));
    }

    private static RecoveryKey typed(Context context) {
        Fields fields = Fields.of(context.body());
        String text = fields.text("recoveryKey");
        fields.end();
        return RecoveryKey.read(text);
    }

    /**
     * A faulty node refuses nothing, because a certificate must be renewable while one is away. The answer names it.
     */
    private void setServer(Context context) {
        custody.useServer(server(context));
        watch.askServer();
    }

    private KeyServer server(Context context) {
        Fields fields = Fields.of(context.body());
        List<String> addresses = fields.texts("addresses").stream()
                .map(EncryptionFeature::address)
                .distinct()
                .toList();
        if (addresses.isEmpty() || addresses.size() > MOST_ADDRESSES) {
            throw ProblemException.about("addresses", KeyProblem.KEY_SERVER_ADDRESS);
        }
        String authority = certificates(fields, "caCertificate");
        String certificate = certificates(fields, "clientCertificate");
        String key = fields.text("clientKey");
        String name = fields.text("serverName", "").strip();
        if (!SERVER_NAME.matcher(name).matches()) {
            throw ProblemException.about("serverName", KeyProblem.KEY_SERVER_NAME);
        }
        String username = fields.text("username", "").strip();
        String password = fields.text("password", "");
        if (username.isEmpty() != password.isEmpty()) {
            String missing = username.isEmpty() ? "username" : "password";
            throw ProblemException.about(missing, ProblemText.FIELD_REQUIRED, missing);
        }
        fields.end();
        try {
            String chain = PemKeyStore.chain(certificate, key);
            KeyStore _ = PemKeyStore.of(chain, key);
            return new KeyServer(
                    addresses,
                    authority,
                    chain,
                    frame.box().seal(PemKeyStore.onlyKey(key)),
                    name,
                    username,
                    password.isEmpty() ? "" : frame.box().seal(password));
        } catch (GeneralSecurityException wrong) {
            throw unusable("clientKey", wrong);
        }
    }

    private static String certificates(Fields fields, String field) {
        String pem = PemKeyStore.onlyCertificates(fields.text(field));
        try {
            if (PemKeyStore.certificates(pem).isEmpty()) {
                throw new GeneralSecurityException("the text holds no certificate");
            }
            return pem;
        } catch (GeneralSecurityException wrong) {
            throw unusable(field, wrong);
        }
    }

    private static ProblemException unusable(String field, GeneralSecurityException why) {
        return ProblemException.about(
                field, KeyProblem.KEY_SERVER_CERTIFICATE, field, String.valueOf(why.getMessage()));
    }

    private static String address(String written) {
        try {
            URI uri = new URI("//" + written.strip());
            if (uri.getHost() == null
                    || uri.getUserInfo() != null
                    || uri.getPort() > 0xffff
                    || !written.strip().equals(uri.getRawAuthority())) {
                throw new URISyntaxException(written, "it is not HOST:PORT");
            }
            return uri.getHost() + ":" + (uri.getPort() < 0 ? KMIP_PORT : uri.getPort());
        } catch (URISyntaxException wrong) {
            throw ProblemException.about("addresses", KeyProblem.KEY_SERVER_ADDRESS);
        }
    }

    private Api.Encryption view() {
        KeySettings settings = custody.settings();
        String open = settings == null ? Api.Encryption.STATE_OFF : Api.Encryption.STATE_READY;
        Api.Encryption view = new Api.Encryption()
                .state(watch.judge() ? Api.Encryption.STATE_LOCKED : open)
                .provider(Api.Encryption.PROVIDER_BUILT_IN)
                .keys(frame.keys().ids().size())
                .lockedKeys(custody.lockedKeys().size())
                .neededRecoveryKeys(custody.neededRecoveryKeys())
                .encryptedVms(frame.clusters().states().stream()
                        .flatMap(state -> state.vms().values().stream())
                        .filter(Vm::encrypted)
                        .count());
        if (settings == null) {
            return view;
        }
        if (settings.source().server() instanceof KeyServer server) {
            ServerHealth health = watch.health();
            view.provider(Api.Encryption.PROVIDER_KMIP)
                    .keyServer(new Api.KeyServer()
                            .addresses(server.addresses())
                            .keyId(settings.source().reference())
                            .serverName(server.serverName().isEmpty() ? null : server.serverName())
                            .reachable(health.given() && (health.revoked() || !custody.locked()))
                            .username(server.username().isEmpty() ? null : server.username())
                            .revoked(health.revoked())
                            .expired(health.expired())
                            .warnings(health.given() ? health.faults() : List.of())
                            .problem(health.given() ? null : health.faultText()));
        }
        return view.recoveryKeyId(settings.recoveryKeyId())
                .recoveryKeySavedAt(Texts.instant(settings.savedMillis()))
                .rotatedAt(Texts.instant(settings.rotatedMillis()));
    }
}
