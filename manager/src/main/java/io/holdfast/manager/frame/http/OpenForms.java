package io.holdfast.manager.frame.http;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.holdfast.manager.frame.problem.ProblemException;
import io.holdfast.manager.frame.problem.ProblemText;
import io.javalin.http.Context;
import io.javalin.http.Handler;
import io.javalin.http.HandlerType;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a form from undoing what somebody else has written while it was open. The leader remembers which fields of
 * which thing the latest writes have set. A write that says for how long its form has been open is refused if it sets
 * one of these again. A PUT and a DELETE set all fields. A form that is older than this memory may have missed any
 * write, so it may only add.
 */
public final class OpenForms {
    /** {@code ID}, or {@code ID MILLIS} for a form that has been open so long. Writes of one id never conflict. */
    public static final String HEADER = "Holdfast-Editor";

    private static final Pattern EDITOR = Pattern.compile("([\\w-]{1,64})(?: (\\d{1,12}))?");
    private static final Pattern PARAMETER = Pattern.compile("\\{(\\w+)}");
    /** Such as {@code addTags}. It changes the field {@code tags}, but undoes nothing there. */
    private static final Pattern PARTIAL = Pattern.compile("^/(?:add|remove)([A-Z])");

    private static final Set<HandlerType> EDITS = Set.of(HandlerType.PUT, HandlerType.PATCH, HandlerType.DELETE);
    private static final List<String> ALL_FIELDS = List.of("/");
    private static final int MOST_FIELDS = 32;
    private static final int REMEMBERED = 10_000;
    private static final JsonMapper JSON = new JsonMapper();

    private final Directory directory;
    private final LongSupplier nanos;
    private final LongSupplier ledSinceNanos;
    private final Deque<Write> latest = new ArrayDeque<>();
    /** The newest write for which there was no more room. */
    private @Nullable Write dropped;

    /** @param fields as {@code /quota/vms/} */
    private record Write(String thing, List<String> fields, String editor, long nanos) {}

    /** @param ledSinceNanos since when no other process has taken a write */
    public OpenForms(Directory directory, LongSupplier nanos, LongSupplier ledSinceNanos) {
        this.ledSinceNanos = ledSinceNanos;
        this.directory = directory;
        this.nanos = nanos;
    }

    /** Whether an operation edits something that several people share. An upload has no form. */
    private static boolean guards(HandlerType method, String path) {
        return EDITS.contains(method) && !path.startsWith("/session") && !path.endsWith("/content");
    }

    Handler guard(Route route, Handler handler) {
        if (!guards(route.method(), route.path())) {
            return handler;
        }
        return context -> {
            Write write = admit(context, route);
            try {
                handler.handle(context);
            } catch (ProblemException refused) {
                // From 500 on, the write may have happened.
                if (refused.status() < 500) {
                    forget(write);
                }
                throw refused;
            }
        };
    }

    private Write admit(Context context, Route route) {
        String header = context.header(HEADER);
        Matcher editor = EDITOR.matcher(header == null ? "-" : header);
        if (!editor.matches()) {
            throw ProblemException.about(HEADER, ProblemText.PARAMETER, HEADER, String.valueOf(header), "ID MILLIS");
        }
        String thing = PARAMETER
                .matcher(route.path())
                .replaceAll(name -> Matcher.quoteReplacement(findId(name.group(1), context.pathParam(name.group(1)))));
        List<String> fields = route.method().equals(HandlerType.PATCH) ? listFields(context.body()) : ALL_FIELDS;
        boolean edits =
                editor.group(2) != null && !route.method().equals(HandlerType.DELETE) && !NamedPut.onlyAdds(context);
        long now = nanos.getAsLong();
        Long opened = edits ? now - TimeUnit.MILLISECONDS.toNanos(Long.parseLong(editor.group(2))) : null;
        return remember(new Write(thing, fields, editor.group(1), now), opened);
    }

    private synchronized Write remember(Write write, @Nullable Long openedNanos) {
        if (openedNanos != null
                && latest.stream().anyMatch(other -> other.nanos() - openedNanos > 0 && undoes(write, other))) {
            throw ProblemException.of(ProblemText.CHANGED_MEANWHILE);
        }
        if (openedNanos != null && !remembers(openedNanos) && overwrites(write)) {
            throw ProblemException.of(ProblemText.FORM_TOO_OLD);
        }
        latest.addLast(write);
        if (latest.size() > REMEMBERED) {
            dropped = latest.removeFirst();
        }
        return write;
    }

    private boolean remembers(long sinceNanos) {
        return sinceNanos - ledSinceNanos.getAsLong() >= 0 && (dropped == null || sinceNanos - dropped.nanos() >= 0);
    }

    private static boolean overwrites(Write write) {
        return write.fields().stream().anyMatch(field -> !PARTIAL.matcher(field).find());
    }

    private synchronized void forget(Write write) {
        latest.removeLastOccurrence(write);
    }

    private static boolean undoes(Write write, Write earlier) {
        return earlier.thing().equals(write.thing())
                && !earlier.editor().equals(write.editor())
                && earlier.fields().stream()
                        .map(field -> PARTIAL.matcher(field)
                                .replaceFirst(start -> "/" + start.group(1).toLowerCase(Locale.ROOT)))
                        .anyMatch(set ->
                                write.fields().stream().anyMatch(own -> own.startsWith(set) || set.startsWith(own)));
    }

    /** The console writes ids, and people write names. */
    private String findId(String parameter, String given) {
        try {
            return switch (parameter) {
                case "vm" -> directory.vm(given).thing().id().value();
                case "host" -> directory.host(given).thing().id().value();
                case "datastore" -> directory.datastore(given).thing().id().value();
                case "volume" -> directory.volume(given).thing().id().value();
                case "folder" -> directory.folder("", given).thing().id();
                case "cluster" -> directory.cluster("", given).cluster().value();
                default -> given;
            };
        } catch (ProblemException leftToTheRoute) {
            return given;
        }
    }

    private static List<String> listFields(String body) {
        List<String> fields = new ArrayList<>();
        try {
            addFields("/", JSON.readTree(body), fields);
        } catch (JsonProcessingException leftToTheRoute) {
            return List.of();
        }
        return fields.size() > MOST_FIELDS ? ALL_FIELDS : List.copyOf(fields);
    }

    private static void addFields(String path, JsonNode value, List<String> into) {
        if (value.isObject()) {
            value.properties().forEach(field -> addFields(path + field.getKey() + "/", field.getValue(), into));
        } else if (into.size() <= MOST_FIELDS) {
            into.add(path);
        }
    }
}
