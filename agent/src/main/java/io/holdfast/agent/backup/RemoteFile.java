package io.holdfast.agent.backup;

import io.holdfast.protocol.agent.RemoteDisk;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;

/** A file in a datastore of vSphere, of which ranges are read over HTTPS. */
final class RemoteFile {
    /** A read is tried again for so long. Then the guest is paused, and goes on later. */
    private static final Duration PATIENCE = Duration.ofSeconds(20);

    private static final int TIMEOUT_MILLIS = 60_000;
    private static final int CONNECT_MILLIS = 15_000;
    private static final long FIRST_PAUSE_MILLIS = 100;
    private static final long LONGEST_PAUSE_MILLIS = 2000;
    private static final Pattern RANGE = Pattern.compile("bytes (\\d+-\\d+)/(\\d{1,18})");

    /** An answer whose body is the range that was asked for. */
    record Range(HttpURLConnection answer, long fileBytes) {}

    /** It may be repeated. */
    interface Reading<T> {
        T run() throws IOException, InterruptedException;
    }

    private final RemoteSession session;
    private final SSLSocketFactory tls;
    /** The form that was last found comes first. */
    private volatile List<String> urls;

    RemoteFile(RemoteDisk disk, RemoteSession session) throws IOException {
        this.session = session;
        urls = Stream.of(disk.getVcenterUrl(), disk.getUrl())
                .filter(url -> !url.isEmpty())
                .toList();
        try {
            tls = believing(disk.getCertificate());
        } catch (GeneralSecurityException unusable) {
            throw new IOException("the server's certificate can't be used: " + unusable.getMessage(), unusable);
        }
    }

    /** Bears a link that is away for a moment, and leaves a server that is busy more and more time. */
    static <T> T patiently(Reading<T> reading) throws IOException, InterruptedException {
        long end = 0;
        for (long pause = FIRST_PAUSE_MILLIS; ; pause = Math.min(2 * pause, LONGEST_PAUSE_MILLIS)) {
            try {
                return reading.run();
            } catch (IOException failed) {
                end = pause == FIRST_PAUSE_MILLIS ? System.nanoTime() + PATIENCE.toNanos() : end;
                if (failed instanceof RemoteSession.Refused
                        || failed.getCause() instanceof CertificateException
                        || System.nanoTime() - end > 0) {
                    throw failed;
                }
            }
            Thread.sleep(pause);
        }
    }

    long sizeBytes() throws IOException, InterruptedException {
        Range first = patiently(() -> open(0, 1));
        first.answer().disconnect();
        return first.fileBytes();
    }

    /** An ESXi host serves ranges without announcing them, so only the answer counts. */
    Range open(long offset, long bytes) throws IOException {
        String range = offset + "-" + (offset + bytes - 1);
        HttpURLConnection answer = get(range);
        int status = answer.getResponseCode();
        Matcher told = RANGE.matcher(String.valueOf(answer.getHeaderField("Content-Range")));
        if (status == HttpURLConnection.HTTP_PARTIAL
                && told.matches()
                && told.group(1).equals(range)) {
            return new Range(answer, Long.parseLong(told.group(2)));
        }
        answer.disconnect();
        throw new IOException("vSphere answers with HTTP " + status
                + switch (status) {
                    case HttpURLConnection.HTTP_OK, HttpURLConnection.HTTP_PARTIAL ->
                        ", but not with the part of the file that was asked for";
                    case HttpURLConnection.HTTP_NOT_FOUND -> ": the file was moved or deleted";
                    case HttpURLConnection.HTTP_INTERNAL_ERROR -> ": the file is locked, or its host fails";
                    default -> "";
                });
    }

    private HttpURLConnection get(String range) throws IOException {
        List<String> forms = urls;
        HttpURLConnection answer = get(forms.getFirst(), range);
        if (answer.getResponseCode() == HttpURLConnection.HTTP_NOT_FOUND && forms.size() > 1) {
            answer.disconnect();
            answer = get(forms.getLast(), range);
            if (answer.getResponseCode() == HttpURLConnection.HTTP_PARTIAL) {
                urls = List.of(forms.getLast());
            }
        } else if (answer.getResponseCode() == HttpURLConnection.HTTP_PARTIAL) {
            urls = List.of(forms.getFirst());
        }
        return answer;
    }

    private HttpURLConnection get(String url, String range) throws IOException {
        return session.send((header, value) -> {
            if (!(URI.create(url).toURL().openConnection(Proxy.NO_PROXY) instanceof HttpsURLConnection connection)) {
                throw new IOException("the address of vSphere is not one of HTTPS");
            }
            connection.setSSLSocketFactory(tls);
            connection.setHostnameVerifier((_, _) -> true); // The certificate names the one server.
            connection.setInstanceFollowRedirects(false);
            connection.setConnectTimeout(CONNECT_MILLIS);
            connection.setReadTimeout(TIMEOUT_MILLIS);
            connection.setRequestProperty("Range", "bytes=" + range);
            connection.setRequestProperty(header, value);
            int _ = connection.getResponseCode();
            return connection;
        });
    }

    private static SSLSocketFactory believing(String pem) throws GeneralSecurityException {
        Certificate only = CertificateFactory.getInstance("X.509")
                .generateCertificate(new ByteArrayInputStream(pem.getBytes(StandardCharsets.US_ASCII)));
        TrustManager one = new X509TrustManager() {
            @Override
            public void checkServerTrusted(X509Certificate[] chain, String kind) throws CertificateException {
                if (!chain[0].equals(only)) {
                    throw new CertificateException(
                            "vSphere has another certificate now; give the login again with: holdfast import resume");
                }
            }

            @Override
            public void checkClientTrusted(X509Certificate[] chain, String kind) throws CertificateException {
                throw new CertificateException("this is a client");
            }

            @Override
            public X509Certificate[] getAcceptedIssuers() {
                return new X509Certificate[0];
            }
        };
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, new TrustManager[] {one}, null);
        return context.getSocketFactory();
    }
}
