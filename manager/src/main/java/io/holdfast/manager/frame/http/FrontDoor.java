package io.holdfast.manager.frame.http;

import io.holdfast.manager.frame.problem.ProblemException;
import io.holdfast.manager.frame.problem.ProblemText;
import io.javalin.http.Context;
import io.javalin.http.Handler;
import io.javalin.http.HttpResponseException;
import io.javalin.http.HttpStatus;
import io.javalin.http.RedirectResponse;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import org.eclipse.jetty.http.HttpException;
import org.jspecify.annotations.Nullable;

/**
 * What every request has to pass, whatever it asks for. Browsers let any page in the world send requests to addresses
 * that only their user can reach: so a page must have come from here, under a name that is ours (else its owner's name
 * server could lead that name here), and only {@code application/json}, which no foreign page can send unasked, is
 * read.
 */
public final class FrontDoor implements Handler {
    /** No request needs more. */
    static final int MOST_BODY_BYTES = 64 * 1024;

    /** But for this one, which holds the description of an appliance. Its route reads it, once the caller is known. */
    public static final String LARGE_BODY = "/imports/files/preview";

    /** A larger body is refused unread, so that it holds no thread for long. */
    private static final int MAX_DISCARDED_BYTES = 1 << 20;

    private static final int TOO_LARGE = 413;

    /** Of the console: antd writes its styles into the page. */
    private static final String POLICY = "default-src 'self'; img-src 'self' data:; font-src 'self' data:;"
            + " style-src 'self' 'unsafe-inline'; frame-ancestors 'none'; base-uri 'self'; form-action 'self'";

    private final Set<String> names;
    private final boolean https;

    /**
     * @param names of this server besides {@code localhost} and every address
     * @param https plain requests are led to HTTPS
     */
    FrontDoor(Collection<String> names, boolean https) {
        this.https = https;
        this.names = names.stream().map(name -> name.toLowerCase(Locale.ROOT)).collect(Collectors.toUnmodifiableSet());
    }

    @Override
    public void handle(Context context) {
        requireOwnName(context.req().getServerName());
        if (https) {
            secure(context);
        }
        if (isForeign(context) && !isPageOpened(context)) {
            throw ProblemException.of(ProblemText.CROSS_SITE);
        }
        if (isContent(context)) {
            return; // Read by its route, piece by piece.
        }
        if (context.req().getContentLengthLong() > 0 || context.header("Transfer-Encoding") != null) {
            requireJson(context.header("Content-Type"));
            if (!isLarge(context)) {
                requireText(body(context));
            }
        }
    }

    /** Plain HTTP is only led to HTTPS. Root's socket is no network, and needs no TLS. */
    private static void secure(Context context) {
        context.header("Content-Security-Policy", POLICY);
        context.header("X-Content-Type-Options", "nosniff");
        context.header("Referrer-Policy", "same-origin");
        if (context.req().isSecure()) {
            context.header("Strict-Transport-Security", "max-age=31536000");
        } else if (!RootSocket.carried(context) || !SameMachine.asks(context)) {
            String query = context.queryString();
            context.header(
                    "Location",
                    "https://" + context.header("Host") + context.path() + (query == null ? "" : "?" + query));
            if (!isFormerUpgrade(context)) {
                throw new RedirectResponse(HttpStatus.PERMANENT_REDIRECT);
            }
            context.status(HttpStatus.PERMANENT_REDIRECT);
        }
    }

    /**
     * The {@code ha upgrade} of a former version asks the new manager plainly for its version, and reads the body
     * whatever the status is. Without one it would put the former version back, every time.
     */
    private static boolean isFormerUpgrade(Context context) {
        return SameMachine.asks(context)
                && context.req().getMethod().equals("GET")
                && context.path().equals(RestServer.PREFIX + "/status")
                && context.header("Authorization") != null;
    }

    /**
     * What a volume or a guest's file is to hold. No foreign page can send it unasked either: browsers ask us before
     * they send a PUT, and are refused.
     */
    public static boolean isContent(Context context) {
        return context.req().getMethod().equals("PUT")
                && (context.path().startsWith(RestServer.PREFIX + "/volumes/")
                        || context.path().matches(RestServer.PREFIX + "/vms/[^/]+/guest/content"))
                && "application/octet-stream".equals(context.header("Content-Type"));
    }

    static boolean isLarge(Context context) {
        return context.path().equals(RestServer.PREFIX + LARGE_BODY);
    }

    private void requireOwnName(String asked) {
        String name = asked.toLowerCase(Locale.ROOT);
        if (!name.equals("localhost") && !names.contains(name) && !isAddress(name)) {
            throw ProblemException.of(ProblemText.HOST_NAME, asked);
        }
    }

    /** Nobody's name server has a say in where an address leads. */
    private static boolean isAddress(String name) {
        try {
            InetAddress.ofLiteral(
                    name.startsWith("[") && name.endsWith("]") ? name.substring(1, name.length() - 1) : name);
            return true;
        } catch (IllegalArgumentException noAddress) {
            return false;
        }
    }

    private static boolean isForeign(Context context) {
        String site = context.header("Sec-Fetch-Site");
        if (site != null && !site.equals("same-origin") && !site.equals("none")) {
            return true;
        }
        String origin = context.header("Origin");
        return origin != null && !ownOrigin(origin, context.header("Host"));
    }

    private static boolean ownOrigin(String origin, @Nullable String host) {
        try {
            String authority = URI.create(origin).getAuthority();
            return authority != null && authority.equalsIgnoreCase(host);
        } catch (IllegalArgumentException noOrigin) {
            return false;
        }
    }

    /** A link to the console may stand anywhere. */
    private static boolean isPageOpened(Context context) {
        return context.req().getMethod().equals("GET")
                && "navigate".equals(context.header("Sec-Fetch-Mode"))
                && !context.path().startsWith("/api/");
    }

    private static void requireJson(@Nullable String type) {
        String[] parts = (type == null ? "" : type).toLowerCase(Locale.ROOT).split(";");
        if (!parts[0].strip().equals("application/json")) {
            throw ProblemException.of(ProblemText.CONTENT_TYPE, parts[0].strip());
        }
        for (int part = 1; part < parts.length; part++) {
            String parameter = parts[part].strip().replace("\"", "");
            if (parameter.startsWith("charset=") && !parameter.equals("charset=utf-8")) {
                throw ProblemException.of(ProblemText.CHARSET, parameter.substring("charset=".length()));
            }
        }
    }

    /** Read here, so that one that breaks off is found before anything is done. */
    private static byte[] body(Context context) {
        if (context.req().getContentLengthLong() > MOST_BODY_BYTES) {
            discardBody(context);
            throw ProblemException.of(ProblemText.BODY_LARGE);
        }
        try {
            return context.bodyAsBytes();
        } catch (HttpResponseException refused) {
            throw ProblemException.of(
                    refused.getStatus() == TOO_LARGE ? ProblemText.BODY_LARGE : ProblemText.BODY_UNREADABLE);
        } catch (Exception broken) {
            if (broken instanceof HttpException late && late.getCode() == ProblemText.BODY_SLOW.status()) {
                throw ProblemException.of(ProblemText.BODY_SLOW);
            }
            throw ProblemException.of(ProblemText.BODY_UNREADABLE);
        }
    }

    /** A client that still writes when the connection closes sees a broken pipe instead of the refusal. */
    private static void discardBody(Context context) {
        long length = context.req().getContentLengthLong();
        if (length > MAX_DISCARDED_BYTES || context.header("Expect") != null) {
            return;
        }
        try {
            context.req().getInputStream().skipNBytes(length);
        } catch (IOException | HttpException.RuntimeException brokenOff) {
            throw ProblemException.of(ProblemText.BODY_LARGE);
        }
    }

    private static void requireText(byte[] body) {
        try {
            StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(body));
        } catch (CharacterCodingException noText) {
            throw ProblemException.of(ProblemText.CHARSET, "?");
        }
    }
}
