package io.holdfast.agent.transfer;

import io.holdfast.agent.result.Results;
import io.holdfast.agent.volume.VolumeFiles;
import io.holdfast.protocol.agent.CommandResult;
import io.holdfast.protocol.agent.Datastore;
import io.holdfast.protocol.agent.Outcome;
import io.holdfast.protocol.agent.PauseUpload;
import io.holdfast.protocol.agent.ReceiveVolume;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The uploads of this host. A resumable one outlasts its call and its manager. It stays on this host, so its draft
 * never has a second writer.
 */
final class Arrivals {
    private static final Logger LOG = LoggerFactory.getLogger(Arrivals.class);
    /** For the next call, and for somebody who asks for the result. */
    private static final Duration PATIENCE = Duration.ofMinutes(30);
    /** Each has a thread, and a few MiB. */
    private static final int MOST = 16;

    private static final int DROP_SECONDS = 5;

    private record Arrival(Inflow inflow, CompletableFuture<CommandResult> result) {
        boolean failed() {
            return result.isDone() && result.join().getOutcome() != Outcome.DONE;
        }
    }

    private final VolumeFiles volumes;
    private final Map<String, Arrival> resumable = new ConcurrentHashMap<>();
    private final Semaphore threads = new Semaphore(MOST);

    /** Dials a call of a manager. */
    interface Line {
        void carry(Inflow.Call call);
    }

    Arrivals(VolumeFiles volumes) {
        this.volumes = volumes;
    }

    private static String key(Datastore datastore, String file) {
        return datastore.getDatastoreId() + "/" + file;
    }

    /** Gives the result when the volume is whole, or when it's clear that it won't be. */
    CompletableFuture<CommandResult> receive(String id, ReceiveVolume asked, Line line) {
        String key = key(asked.getDatastore(), asked.getFile());
        Arrival former = resumable.get(key);
        if (asked.getOffset() == 0) {
            drop(key);
            return begin(id, asked, line);
        }
        if (former != null && former.inflow().pause() == asked.getOffset()) {
            dial(former.inflow(), id, line);
            return former.result()
                    .thenApply(result -> result.toBuilder().setOperationId(id).build());
        }
        if (asked.getOffset() == asked.getSizeBytes()
                && present(asked.getDatastore(), asked.getFile(), id, asked.getShared())
                        instanceof CommandResult whole) {
            dial(new Inflow(0, Duration.ZERO), id, line);
            return CompletableFuture.completedFuture(whole);
        }
        return CompletableFuture.completedFuture(
                Results.refused(id, "broke-off", "this host does not hold the first " + asked.getOffset() + " bytes"));
    }

    private CompletableFuture<CommandResult> begin(String id, ReceiveVolume asked, Line line) {
        if (!threads.tryAcquire()) {
            return CompletableFuture.completedFuture(
                    Results.refused(id, "broke-off", "this host receives " + MOST + " uploads already"));
        }
        Inflow inflow = new Inflow(asked.getSizeBytes(), asked.getResumable() ? PATIENCE : Duration.ZERO);
        Arrival arrival = new Arrival(inflow, new CompletableFuture<>());
        String key = key(asked.getDatastore(), asked.getFile());
        if (asked.getResumable()) {
            resumable.put(key, arrival);
        }
        dial(inflow, id, line);
        Thread.ofPlatform().daemon().name("upload").start(() -> {
            try {
                arrival.result().complete(new Upload(id, asked, volumes).receive(inflow));
            } catch (RuntimeException | Error e) {
                LOG.error("the upload into {} failed", key, e);
                arrival.result()
                        .complete(
                                Results.failed(
                                        id,
                                        "the agent met an error of its own; its log says more: journalctl -u 'holdfast-agent*'"));
            } finally {
                inflow.close();
                threads.release();
                CompletableFuture.delayedExecutor(PATIENCE.toSeconds(), TimeUnit.SECONDS)
                        .execute(() -> resumable.remove(key, arrival));
            }
        });
        return arrival.result();
    }

    private static void dial(Inflow inflow, String id, Line line) {
        Inflow.Call call = inflow.call(id);
        line.carry(call);
        call.begin();
    }

    /** See {@link PauseUpload}. */
    CommandResult pause(String id, PauseUpload asked) {
        String key = key(asked.getDatastore(), asked.getFile());
        if (asked.getDrop()) {
            drop(key);
            return Results.done(id);
        }
        if (resumable.get(key) instanceof Arrival arrival && !arrival.failed()) {
            return Results.done(id).toBuilder()
                    .setUploadOffset(arrival.inflow().pause())
                    .build();
        }
        CommandResult whole = present(asked.getDatastore(), asked.getFile(), id, false);
        if (whole == null) {
            // The question does not say which kind it is, and Ceph takes an image for one kind only.
            whole = present(asked.getDatastore(), asked.getFile(), id, true);
        }
        return whole != null
                ? whole.toBuilder().setUploadOffset(asked.getSizeBytes()).build()
                : Results.failed(id, "this host has no such upload");
    }

    private @Nullable CommandResult present(Datastore datastore, String file, String id, boolean shared) {
        try {
            return volumes.present(datastore, file, id, shared);
        } catch (IOException | IllegalArgumentException unknown) {
            return null;
        } catch (InterruptedException stop) {
            Thread.currentThread().interrupt();
            return null;
        }
    }

    /** Waits a moment for its end, because Ceph removes no draft that is open. */
    private void drop(String key) {
        if (resumable.remove(key) instanceof Arrival arrival) {
            arrival.inflow().fail("it was given up");
            var _ = arrival.result()
                    .copy()
                    .completeOnTimeout(CommandResult.getDefaultInstance(), DROP_SECONDS, TimeUnit.SECONDS)
                    .join();
        }
    }
}
