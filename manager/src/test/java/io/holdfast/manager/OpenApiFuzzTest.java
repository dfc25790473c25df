package io.holdfast.manager;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.holdfast.manager.RestClient.Answer;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Sends what openapi.yaml allows, and much that it doesn't, to a manager with a small cluster. Nothing is an error
 * inside, what is refused changes nothing, and every answer has the form that the document promises.
 */
class OpenApiFuzzTest {
    private static final int REQUESTS = 10_000;
    private static final int CLIENTS = 4;
    /** Another one finds other things: {@code -Dholdfast.fuzz.seed=…}. */
    private static final long SEED = Long.getLong("holdfast.fuzz.seed", 1);

    /** Sent by one client only: a sign-in costs a tenth of a second, and a manager serves few streams at a time. */
    private static final List<String> COSTLY = List.of("GET /events/stream", "POST /session");

    /** "Not now" of a manager on a machine that has paused. */
    private static final List<String> TOO_SLOW = List.of("busy", "timeout", "too-many-streams");

    /** There are usually none. An operation that always failed would bring about 50. */
    private static final int MOST_EXCUSED = 20;

    private static final ApiDocument DOCUMENT = new ApiDocument();

    @TempDir(factory = InMemoryFolder.class)
    Path directory;

    @Test
    void whateverIsSentIsAnsweredAsPromisedAndWhatIsRefusedChangesNothing() throws Exception {
        TestManager.Panel panel = new TestManager.Panel();
        try (TwinAgents agents = new TwinAgents();
                TestManager root = TestManager.start(directory, agents, panel);
                ExecutorService senders = Executors.newVirtualThreadPerTaskExecutor()) {
            SmallCluster.build(root, agents, panel, 3, 2);
            List<Future<Client>> clients = new ArrayList<>();
            for (int number = 0; number < CLIENTS; number++) {
                Client client = new Client(root, number);
                clients.add(senders.submit(() -> client.run(REQUESTS / CLIENTS)));
            }
            List<String> wrong = new ArrayList<>();
            List<String> excused = new ArrayList<>();
            int sent = 0;
            for (Future<Client> future : clients) {
                Client client = future.get();
                sent += client.sent;
                wrong.addAll(client.wrong);
                excused.addAll(client.excused);
                Map<String, Integer> stored = stored(root, client.name);
                // Nobody was told how these ended.
                stored.keySet().removeAll(client.unknown);
                client.done.keySet().removeAll(client.unknown);
                assertThat(stored)
                        .as("changes of %s that the audit knows, and what it was told", client.name)
                        .isEqualTo(client.done);
            }
            assertThat(wrong).as("of %d answers (seed %d)", sent, SEED).isEmpty();
            System.out.println("502, 503 or cut off: " + excused);
            assertThat(excused).hasSizeLessThanOrEqualTo(MOST_EXCUSED);
            assertThat(sent).isEqualTo(REQUESTS);
        }
    }

    /** How often each operation of this client was carried out: its entry is stored with the change. */
    private static Map<String, Integer> stored(RestClient root, String client) {
        Map<String, Integer> done = new TreeMap<>();
        String before = "";
        while (true) {
            JsonNode page = root.get("/audit?limit=1000&outcome=done&actor=" + client + before)
                    .body();
            page.path("items")
                    .forEach(entry ->
                            done.merge(entry.path("details").path("operation").asText(), 1, Integer::sum));
            if (page.path("next").isNull()) {
                return done;
            }
            before = "&before=" + page.path("next").asText();
        }
    }

    /** One that sends one request after the other. */
    private static final class Client {
        final String name;
        final List<String> wrong = new ArrayList<>();
        /** Changes that were answered as carried out, by operation. */
        final Map<String, Integer> done = new TreeMap<>();

        /**
         * Answers with 502 or 503, and exports that were cut off. They depend on how the clients meet, and on the
         * machine's speed.
         */
        final List<String> excused = new ArrayList<>();

        final Set<String> unknown = new HashSet<>();
        int sent;
        private final RestClient root;
        private final int start;
        private final int port;
        private final String token;
        private final RandomRequests requests;

        Client(TestManager root, int number) {
            this.root = root;
            name = "fuzz-client-" + number;
            start = number * DOCUMENT.operations().size() / CLIENTS;
            requests = new RandomRequests(DOCUMENT, SEED * CLIENTS + number);
            port = root.manager.restPort();
            token = root.post(
                            "/tokens",
                            "{\"name\": \"" + name
                                    + "\", \"roles\": [\"administrator\", \"security-officer\", \"auditor\"]}")
                    .body()
                    .path("token")
                    .asText();
        }

        Client run(int count) {
            List<ApiDocument.Operation> operations = DOCUMENT.operations().stream()
                    .filter(operation -> start == 0 || !COSTLY.contains(operation.name()))
                    .toList();
            while (sent < count) {
                // A new connection before the server closes one that has long been idle, and when it has refused an
                // address: it reads no body then, and closes.
                try (RestClient rest = new RestClient(port, token)) {
                    boolean open = true;
                    for (int number = 0; number < 50 && open && sent < count; number++) {
                        open = ask(rest, operations.get((start + sent) % operations.size()));
                        sent++;
                    }
                }
            }
            return this;
        }

        /** Whether the connection stays. */
        private boolean ask(RestClient rest, ApiDocument.Operation operation) {
            RandomRequests.Request request = requests.of(operation);
            Answer answer;
            try {
                answer = rest.send(operation.method(), request.path(), request.body(), request.headers());
            } catch (UncheckedIOException cut) {
                if (!operation.name().equals("GET /vms/{vm}/ova/content")) {
                    throw cut;
                }
                // As the document promises: another client has started the VM during its export.
                String reason = ExportRoutesTest.reasonOfLastEntry(root, "&actor=" + name);
                (reason.isEmpty() ? wrong : excused).add(request.path() + " was cut off: " + reason);
                return false;
            }
            String what = operation.method() + " " + request.path() + " " + request.body() + ": " + answer.status()
                    + " " + answer.body();
            // 502: a host could not do it, for another client has just stopped the VM.
            if (answer.status() >= 500 && answer.status() != 502 && !TOO_SLOW.contains(answer.code())) {
                wrong.add(what);
                return true;
            }
            if (answer.status() >= 500) {
                excused.add(operation.name() + " " + answer.code());
            }
            if (answer.status() == 503) {
                unknown.add(operation.name());
            }
            // Downloads are audited like changes.
            boolean changes =
                    (!operation.method().equals("GET") || operation.path().endsWith("/content"))
                            && !operation.path().endsWith("/preview");
            if (answer.status() < 300 && changes) {
                done.merge(operation.name(), 1, Integer::sum);
            }
            List<String> here = new ArrayList<>();
            check(operation, answer, here);
            here.forEach(line -> wrong.add(line + " – " + what));
            return !answer.code().equals("http-refused");
        }

        private static void check(ApiDocument.Operation operation, Answer answer, List<String> wrong) {
            Map<String, Object> responses =
                    ApiDocument.map(operation.described().get("responses"));
            Object described = responses.get(Integer.toString(answer.status()));
            if (described == null && answer.status() < 400) {
                wrong.add("undocumented status");
                return;
            }
            @Nullable
            Object content = DOCUMENT.resolved(described == null ? responses.get("default") : described)
                    .get("content");
            if (content == null) {
                return;
            }
            ApiDocument.map(content).forEach((type, form) -> {
                if (type.endsWith("json")) {
                    DOCUMENT.check(
                            "answer", ApiDocument.map(ApiDocument.map(form).get("schema")), answer.body(), wrong);
                }
            });
        }
    }
}
