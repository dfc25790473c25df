package io.holdfast.protocol.site;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.net.UnknownHostException;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.net.ssl.HostnameVerifier;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;

/** Carries {@link Question}s as <code>GET PATH?lines=A,B</code>, and their answers as <code>{"lines":"A,B"}</code>. */
public final class LeaseWire {
    /** Of a manager, and of a site witness. */
    public static final String PATH = "/api/v1/site-grants";

    public static final int WITNESS_PORT = 7440;

    private static final int MOST_LINES = 20;
    private static final int MOST_BYTES = 8192;
    private static final int LIMIT_MILLIS = 4000;
    private static final Pattern BODY = Pattern.compile("\"lines\"\\s*:\\s*\"([\\w ,-]*)\"");

    private LeaseWire() {}

    /** Gives one answer for each line. */
    public static List<String> ask(String url, List<String> lines) throws IOException {
        List<String> answers = new ArrayList<>();
        for (int from = 0; from < lines.size(); from += MOST_LINES) {
            answers.addAll(get(url, lines.subList(from, Math.min(lines.size(), from + MOST_LINES))));
        }
        if (answers.size() != lines.size()) {
            throw new IOException("it gives no site leases");
        }
        return answers;
    }

    /** The answers to the lines of one request. */
    public static String answer(String lines, UnaryOperator<String> giver) {
        return split(lines).stream().map(giver).collect(Collectors.joining(","));
    }

    private static List<String> get(String url, List<String> lines) throws IOException {
        URI uri = URI.create(url + PATH + "?lines=" + String.join(",", lines).replace(' ', '+'));
        HttpURLConnection http = (HttpURLConnection) uri.toURL().openConnection(Proxy.NO_PROXY);
        if (http instanceof HttpsURLConnection https) {
            https.setSSLSocketFactory(AnyServer.SOCKETS);
            https.setHostnameVerifier(AnyServer.NAMES);
        }
        http.setConnectTimeout(LIMIT_MILLIS);
        http.setReadTimeout(LIMIT_MILLIS);
        http.setInstanceFollowRedirects(false);
        http.setRequestProperty("Accept", "application/json");
        try {
            if (http.getResponseCode() != HttpURLConnection.HTTP_OK) {
                throw new IOException("it answers with HTTP status " + http.getResponseCode());
            }
            try (InputStream answer = http.getInputStream()) {
                Matcher found = BODY.matcher(new String(answer.readNBytes(MOST_BYTES), UTF_8));
                return found.find() ? split(found.group(1)) : List.of();
            }
        } catch (IOException e) {
            http.disconnect();
            throw e instanceof UnknownHostException ? new IOException("its name is not known", e) : e;
        }
    }

    private static List<String> split(String lines) {
        return List.of(lines.split(",", MOST_LINES));
    }

    /** Each line has its seal, and holds no secret. So a console's new or expired certificate must cost no leg. */
    private static final class AnyServer implements X509TrustManager {
        static final SSLSocketFactory SOCKETS = sockets();
        static final HostnameVerifier NAMES = (_, _) -> true;

        private static SSLSocketFactory sockets() {
            try {
                SSLContext context = SSLContext.getInstance("TLS");
                context.init(null, new TrustManager[] {new AnyServer()}, null);
                return context.getSocketFactory();
            } catch (GeneralSecurityException e) {
                throw new IllegalStateException("this Java runtime lacks TLS", e);
            }
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type) {}

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
            throw new CertificateException("only for clients");
        }

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }
}
