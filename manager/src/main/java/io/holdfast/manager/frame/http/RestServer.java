package io.holdfast.manager.frame.http;

import io.holdfast.manager.frame.help.HelpSite;
import io.holdfast.manager.frame.problem.ProblemErrors;
import io.holdfast.manager.frame.problem.ProblemException;
import io.holdfast.manager.frame.problem.ProblemText;
import io.holdfast.manager.frame.problem.Texts;
import io.javalin.Javalin;
import io.javalin.config.JavalinConfig;
import io.javalin.http.Context;
import io.javalin.http.Handler;
import io.javalin.http.HandlerType;
import io.javalin.http.HttpResponseException;
import io.javalin.http.staticfiles.Location;
import io.javalin.router.Endpoint;
import io.javalin.util.JavalinException;
import io.javalin.websocket.WsConfig;
import jakarta.servlet.DispatcherType;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.util.thread.QueuedThreadPool;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** HTTP: the routes below {@code /api/v1}, problem documents, the console's files, and the manual. */
public final class RestServer implements AutoCloseable {
    /** Where viewers of screens connect, below the interface's prefix. */
    public static final String VIEWERS = "/screens/{ticket}";

    /** Where the interface begins. */
    public static final String PREFIX = "/api/v1";

    private static final Logger LOG = LoggerFactory.getLogger(RestServer.class);
    /** Above what consoles and scripts of a large site hold open; idle ones are closed after 30 s. */
    private static final int MOST_CONNECTIONS = 1_000;

    private static final int INPUT_BUFFER_BYTES = 20 << 10;
    /** For Jetty's own work, and for root's socket. */
    private static final int SPARE_THREADS = 200;

    private static final int IDLE_THREAD_MILLIS = 10_000;

    /** A body that comes more slowly is given up, in bytes a second; one lost packet must not make it so. */
    private static final long SLOWEST_BODY = 100;

    private static final Pattern SCRIPT = Pattern.compile("src=\"/(assets/[^\"]+)\"");

    private final Javalin javalin;
    private final List<Route> routes;

    /**
     * Starts to listen.
     *
     * @param names under which clients may reach it, besides {@code localhost} and every address
     * @param screens the WebSocket of screens
     * @param metrics answers {@code GET /metrics}
     * @param console directory with the built console, or null: without one
     * @param https for HTTPS on the same port, or null: plain HTTP only
     */
    public RestServer(
            InetSocketAddress address,
            List<String> names,
            List<Route> routes,
            Consumer<WsConfig> screens,
            Gate gate,
            Handler metrics,
            @Nullable Path console,
            @Nullable WebPort https) {
        this.routes = List.copyOf(routes);
        javalin = Javalin.create(config -> {
            config.startup.showJavalinBanner = false;
            config.startup.showOldJavalinVersionWarning = false;
            config.startup.startupWatcherEnabled = false;
            config.concurrency.useVirtualThreads = true;
            config.jetty.threadPool = threads();
            config.http.maxRequestSize = FrontDoor.MOST_BODY_BYTES;
            ProblemErrors errors = new ProblemErrors();
            config.jetty.modifyServer(server -> {
                server.setStopTimeout(500);
                server.setErrorHandler(errors);
                server.addBean(new ConnectionShares(MOST_CONNECTIONS, server, InetAddress::isLoopbackAddress));
            });
            config.jetty.modifyServletContextHandler(servlets -> {
                servlets.setErrorHandler(errors);
                servlets.addFilter(ShortBody.FILTER, "/*", EnumSet.of(DispatcherType.REQUEST));
            });
            config.jetty.modifyHttpConfiguration(RestServer::limit);
            if (https != null) {
                config.jetty.addConnector(https::connector);
            }
            FrontDoor door = new FrontDoor(names, https != null);
            config.routes.before(door);
            config.routes.wsBeforeUpgrade(door);
            config.routes.ws(PREFIX + VIEWERS, screens::accept);
            routes.forEach(route -> config.routes.addEndpoint(new Endpoint(
                    route.method(),
                    PREFIX + route.path(),
                    Query.checked(route, gate.behind(RequestBody.checked(route))))));
            config.routes.addEndpoint(new Endpoint(HandlerType.GET, "/metrics", gate.behind("GET /metrics", metrics)));
            config.routes.exception(ProblemException.class, (problem, context) -> answer(context, problem));
            config.routes.exception(HttpResponseException.class, RestServer::refused);
            config.routes.exception(Exception.class, RestServer::unexpected);
            new HelpSite(HelpSite.installed()).serve(config);
            serveConsole(config, console);
            config.routes.error(404, RestServer::nothingThere);
        });
        javalin.start(address.getHostString(), address.getPort());
    }

    /**
     * Platform threads, which the kernel interrupts in turn. A virtual one keeps its processor while it never waits, as
     * in an upload. There is one for each connection that may be open, for event streams keep theirs.
     */
    private static QueuedThreadPool threads() {
        QueuedThreadPool pool = new QueuedThreadPool(MOST_CONNECTIONS + SPARE_THREADS, 4, IDLE_THREAD_MILLIS);
        pool.setName("http");
        pool.setDaemon(true);
        pool.setMaxEvictCount(SPARE_THREADS);
        pool.setStopTimeout(500);
        return pool;
    }

    /**
     * Jetty wants to drop the limit for slow bodies some day and has no other; without it one lasts as long as its
     * sender likes.
     */
    @SuppressWarnings("removal")
    private static void limit(HttpConfiguration http) {
        http.setMinRequestDataRate(SLOWEST_BODY);
        http.setSendServerVersion(false);
        // A whole record of TLS fits, so it is decrypted in place. Java's ciphers would copy a direct buffer twice.
        http.setInputBufferSize(INPUT_BUFFER_BYTES);
        http.setUseInputDirectByteBuffers(false);
        http.setUseOutputDirectByteBuffers(false);
    }

    /**
     * Loads most of the HTTP server's classes; run beside the opening of the database it makes the start faster on two
     * cores.
     */
    public static void warmUp() {
        Javalin.create(config -> config.startup.showJavalinBanner = false);
    }

    private static void serveConsole(JavalinConfig config, @Nullable Path console) {
        if (console == null || !Files.isRegularFile(console.resolve("index.html"))) {
            if (console != null) {
                LOG.warn("There is no console in {}: build it, or leave --console out", console);
            }
            return;
        }
        Path folder = withoutLinks(console);
        Path assets = folder.resolve("assets");
        if (Files.isDirectory(assets)) {
            // Their names hold a hash of their content, so each is compressed once and browsers may keep it.
            config.staticFiles.add(files -> {
                files.hostedPath = "/assets";
                files.directory = assets.toString();
                files.location = Location.EXTERNAL;
                files.precompressMaxSize = 4 << 20;
                files.headers = Map.of("Cache-Control", "max-age=31536000, immutable");
            });
        }
        config.staticFiles.add(folder.toString(), Location.EXTERNAL);
        Path index = folder.resolve("index.html");
        // Looked at by the supervisor, for which a page without its program would be a console that works.
        config.routes.before("/", context -> requireScripts(index));
        config.spaRoot.addHandler("/", context -> {
            if (context.path().startsWith("/api/") || context.path().startsWith("/assets/")) {
                nothingThere(context);
            } else {
                context.html(Files.readString(index));
            }
        });
    }

    /**
     * The file server refuses every file whose path leads through a link, and an installed version is reached through
     * one.
     */
    private static Path withoutLinks(Path folder) {
        try {
            return folder.toRealPath();
        } catch (IOException e) {
            throw new UncheckedIOException("the console's folder " + folder + " can't be read", e);
        }
    }

    private static void requireScripts(Path index) throws IOException {
        Matcher script = SCRIPT.matcher(Files.readString(index));
        while (script.find()) {
            if (!Files.isRegularFile(index.resolveSibling(script.group(1)))) {
                throw ProblemException.of(ProblemText.CONSOLE_INCOMPLETE, script.group(1));
            }
        }
    }

    private static void nothingThere(Context context) {
        if (!HelpSite.hasAnswered(context)
                && !ProblemException.CONTENT_TYPE.equals(context.res().getContentType())) {
            answer(
                    context,
                    ProblemException.of(ProblemText.NO_PATH, context.method().toString(), context.path()));
        }
    }

    /** By the HTTP server; that a path does not exist is said in our own words. */
    private static void refused(HttpResponseException refused, Context context) {
        if (refused.getStatus() == 404) {
            nothingThere(context);
        } else {
            answer(context, ProblemException.http(refused.getStatus()));
        }
    }

    private static void unexpected(Exception failure, Context context) {
        LOG.error("{} {} failed", context.method(), context.path(), failure);
        answer(context, ProblemException.of(ProblemText.INTERNAL));
    }

    private static void answer(Context context, ProblemException problem) {
        Locale language = Texts.language(context.header("Accept-Language"));
        Download.reportRefusal(context, problem);
        context.status(problem.status())
                .result(problem.document(language).toString())
                .contentType(ProblemException.CONTENT_TYPE)
                .header("Content-Language", language.getLanguage());
    }

    /**
     * Also listens on a Unix socket, where every caller is root. If that fails, the log says why, and the port works
     * on.
     *
     * @param socket in a folder that only this process's user may enter
     */
    public void listenForRoot(Path socket) {
        RootSocket.open(javalin.jettyServer().server(), socket);
    }

    /** Every operation that is served. */
    public List<Route> routes() {
        return routes;
    }

    /** The port that is listened on; of use when 0 was asked for. */
    public int port() {
        return javalin.port();
    }

    /** Streams have been ended by then; a client that doesn't read its answer is cut off. */
    @Override
    public void close() {
        try {
            javalin.stop();
        } catch (JavalinException late) {
            LOG.info("HTTP stopped with a request under way");
        }
    }
}
