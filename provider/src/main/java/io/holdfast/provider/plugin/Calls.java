package io.holdfast.provider.plugin;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.grpc.stub.StreamObserver;
import io.holdfast.cli.client.ApiException;
import io.holdfast.cli.client.Json;
import io.holdfast.provider.resources.Connection;
import io.holdfast.provider.resources.Lookup;
import io.holdfast.provider.resources.Resource;
import io.holdfast.provider.schema.Change;
import io.holdfast.provider.schema.Refusal;
import io.holdfast.provider.schema.Values;
import io.holdfast.provider.wire.ProviderGrpc;
import io.holdfast.provider.wire.Wire;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** Answers OpenTofu's calls. A failure is a note in the answer, never a failed call. */
final class Calls extends ProviderGrpc.ProviderImplBase {
    private static final int ERROR = 1;
    private static final int WARNING = 2;

    private final Connection connection;
    private final Map<String, Resource> resources;
    private final Map<String, Lookup> lookups;
    private final Set<Thread> working = new HashSet<>();

    Calls(UnaryOperator<String> environment) {
        connection = new Connection(environment);
        resources = Resource.all(connection).stream()
                .collect(Collectors.toMap(each -> each.schema().name(), each -> each));
        lookups = Lookup.all(connection).stream()
                .collect(Collectors.toMap(each -> each.schema().name(), each -> each));
    }

    @Override
    public void getProviderSchema(Wire.Nothing request, StreamObserver<Wire.Catalogue> to) {
        Wire.Catalogue.Builder answer = Wire.Catalogue.newBuilder().setSettings(Layouts.of(Connection.SETTINGS));
        resources.forEach((type, resource) -> answer.putResources(type, Layouts.of(resource.schema())));
        lookups.forEach((type, lookup) -> answer.putLookups(type, Layouts.of(lookup.schema())));
        answer.getAbilitiesBuilder().setCatalogueOnce(true).setPlansDeletions(true);
        send(to, answer.build());
    }

    @Override
    public void validateProviderConfig(Wire.Nothing request, StreamObserver<Wire.Nothing> to) {
        send(to, Wire.Nothing.getDefaultInstance());
    }

    @Override
    public void configureProvider(Wire.Settings request, StreamObserver<Wire.Notes> to) {
        send(to, notes(() -> connection.configure(Packing.unpack(request.getValues()))));
    }

    @Override
    public void validateResourceConfig(Wire.Subject request, StreamObserver<Wire.Notes> to) {
        send(to, notes(() -> {
            Resource resource = named(resources, request.getType());
            JsonNode written = Packing.unpack(request.getValues());
            resource.schema().check(written);
            resource.check(written);
        }));
    }

    @Override
    public void validateDataResourceConfig(Wire.Subject request, StreamObserver<Wire.Notes> to) {
        send(to, notes(() -> named(lookups, request.getType()).schema().check(Packing.unpack(request.getValues()))));
    }

    @Override
    public void upgradeResourceState(Wire.Stored request, StreamObserver<Wire.Found> to) {
        send(
                to,
                found(() -> named(resources, request.getType())
                        .schema()
                        .whole(Json.parse(request.getState().getJson()))));
    }

    @Override
    public void readResource(Wire.Subject request, StreamObserver<Wire.Found> to) {
        send(to, found(() -> read(named(resources, request.getType()), Packing.unpack(request.getValues()))));
    }

    @Override
    public void readDataSource(Wire.Subject request, StreamObserver<Wire.Found> to) {
        send(to, found(() -> named(lookups, request.getType()).read(Packing.unpack(request.getValues()))));
    }

    @Override
    public void importResourceState(Wire.Wanted request, StreamObserver<Wire.Imported> to) {
        Wire.Imported.Builder answer = Wire.Imported.newBuilder();
        answer.addAllNotes(attempt(() -> {
            Resource resource = named(resources, request.getType());
            JsonNode state = read(resource, resource.imported(request.getId()));
            if (state.isMissingNode()) {
                throw new Refusal(
                        "Not found", "There is no " + request.getType() + " " + request.getId() + ". Check its name.");
            }
            answer.addFoundBuilder().setType(request.getType()).setValues(Packing.pack(state));
        }));
        send(to, answer.build());
    }

    @Override
    public void planResourceChange(Wire.Step request, StreamObserver<Wire.Planned> to) {
        Wire.Planned.Builder answer = Wire.Planned.newBuilder().setValues(request.getAfter());
        answer.addAllNotes(attempt(() -> {
            Resource resource = named(resources, request.getType());
            JsonNode written = Packing.unpack(request.getWritten());
            JsonNode prior = Packing.unpack(request.getBefore());
            if (written.isMissingNode()) {
                Change.requireUnprotected(prior);
                return;
            }
            Change change = new Change(prior, written, resource.schema().planned(written, prior));
            resource.plan(change);
            if (!change.replacing().isEmpty()) {
                Change.requireUnprotected(prior);
            }
            answer.setValues(Packing.pack(change.planned())).addAllNotes(warnings(change));
            change.replacing()
                    .forEach(name ->
                            answer.addReplacingBuilder().addPartsBuilder().setField(name));
        }));
        send(to, answer.build());
    }

    @Override
    public void applyResourceChange(Wire.Step request, StreamObserver<Wire.Applied> to) {
        Resource resource = named(resources, request.getType());
        JsonNode planned = Packing.unpack(request.getAfter());
        Change change = new Change(
                Packing.unpack(request.getBefore()),
                Packing.unpack(request.getWritten()),
                planned instanceof ObjectNode values ? values : Values.object());
        Wire.Applied.Builder answer = Wire.Applied.newBuilder();
        List<Wire.Note> failure = attempt(() -> answer.setValues(Packing.pack(apply(resource, change))));
        if (!failure.isEmpty()) {
            // No look at the manager, which may be what has failed. The next plan looks.
            answer.setValues(Packing.pack(Values.filled(change.reached(), MissingNode.getInstance())));
        }
        send(to, answer.addAllNotes(warnings(change)).addAllNotes(failure).build());
    }

    private static JsonNode apply(Resource resource, Change change) {
        if (change.planned().isEmpty()) {
            Change.requireUnprotected(change.prior());
            resource.delete(change);
            return MissingNode.getInstance();
        }
        if (change.isNew()) {
            resource.create(change);
        } else {
            resource.update(change);
        }
        return Values.settled(change.planned())
                ? change.planned()
                : Values.filled(change.planned(), read(resource, change.planned()));
    }

    /** After Ctrl-C. Waits end; what the manager has taken in goes on. */
    @Override
    public void stopProvider(Wire.Nothing request, StreamObserver<Wire.Nothing> to) {
        synchronized (working) {
            working.forEach(Thread::interrupt);
        }
        send(to, request);
    }

    private static JsonNode read(Resource resource, JsonNode known) {
        JsonNode state = resource.read(known);
        return state == null ? MissingNode.getInstance() : resource.schema().whole(state);
    }

    private static <T> T named(Map<String, T> all, String type) {
        T found = all.get(type);
        if (found == null) {
            throw new Refusal("Unknown type", "This version of the provider has no " + type + ". Install a newer one.");
        }
        return found;
    }

    private Wire.Notes notes(Runnable work) {
        return Wire.Notes.newBuilder().addAllNotes(attempt(work)).build();
    }

    private Wire.Found found(Supplier<JsonNode> look) {
        Wire.Found.Builder answer = Wire.Found.newBuilder();
        return answer.addAllNotes(attempt(() -> answer.setValues(Packing.pack(look.get()))))
                .build();
    }

    /** Its error, if it has one. */
    private List<Wire.Note> attempt(Runnable work) {
        synchronized (working) {
            working.add(Thread.currentThread());
        }
        try {
            work.run();
            return List.of();
        } catch (Refusal refusal) {
            return List.of(note(ERROR, refusal.headline(), String.valueOf(refusal.getMessage())));
        } catch (ApiException failure) {
            Refusal refusal = Connection.explained(failure);
            return List.of(note(ERROR, refusal.headline(), String.valueOf(refusal.getMessage())));
        } catch (CancellationException stopped) {
            return List.of(note(ERROR, "Interrupted", "What the manager has begun goes on. Plan again to see it."));
        } catch (RuntimeException unforeseen) {
            unforeseen.printStackTrace();
            return List.of(note(ERROR, "The provider has failed", unforeseen + ". TF_LOG=debug shows where."));
        } finally {
            synchronized (working) {
                working.remove(Thread.currentThread());
                boolean _ = Thread.interrupted();
            }
        }
    }

    private static List<Wire.Note> warnings(Change change) {
        return change.warnings().entrySet().stream()
                .map(each -> note(WARNING, each.getKey(), each.getValue()))
                .toList();
    }

    private static Wire.Note note(int weight, String headline, String text) {
        return Wire.Note.newBuilder()
                .setWeight(weight)
                .setHeadline(headline)
                .setText(text)
                .build();
    }

    private static <T> void send(StreamObserver<T> to, T answer) {
        to.onNext(answer);
        to.onCompleted();
    }
}
