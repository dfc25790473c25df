package io.holdfast.manager.vsphere;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.holdfast.core.Request;
import io.holdfast.core.inventory.Volume;
import io.holdfast.manager.engine.Answer;
import io.holdfast.manager.engine.ClusterLoop;
import io.holdfast.manager.engine.RejectedException;
import io.holdfast.manager.engine.Submission;
import io.holdfast.manager.view.ProblemException;
import io.holdfast.manager.view.ProblemText;
import io.holdfast.manager.view.Texts;
import io.holdfast.manager.volumes.Reception;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies one VM from vSphere. Its volumes count as unfinished until one commit makes them ready and adds the VM. So a
 * manager that dies leaves nothing that could start. The next one cannot go on, because the password is never stored.
 */
public final class VmImport {
    private static final Logger LOG = LoggerFactory.getLogger(VmImport.class);

    private enum Stage {
        RUNNING,
        DONE,
        FAILED,
        CANCELLED
    }

    /**
     * What is to be made.
     *
     * @param volumes one for each disk of the source, in their order
     * @param last requests for the commit that makes the volumes ready
     * @param definition the body of a request for the VM with these volumes
     */
    public record Order(String actor, List<Volume> volumes, List<Request> last, ObjectNode definition) {}

    private final ClusterLoop loop;
    private final Order order;
    private final Reception reception;
    private final Consumer<Volume> fileRemover;
    private final AtomicLong copiedBytes = new AtomicLong();
    private Stage stage = Stage.RUNNING;
    private @Nullable ProblemException failure;
    private boolean cancelled;
    /** Null when the copy is over: a cancellation must disturb neither the commit nor the clean-up. */
    private @Nullable Thread copier;

    public VmImport(ClusterLoop loop, Order order, Reception reception, Consumer<Volume> fileRemover) {
        this.loop = loop;
        this.order = order;
        this.reception = reception;
        this.fileRemover = fileRemover;
    }

    /** Returns at once. Only the new thread holds the source, and with it the password. */
    public synchronized void start(VsphereVm source) {
        copier = Thread.ofVirtual().name("import").start(() -> run(source));
    }

    /** Returns at once. The import counts as running until its volumes are removed. */
    public synchronized void cancel() {
        if (copier != null) {
            cancelled = true;
            copier.interrupt();
        }
    }

    public synchronized boolean running() {
        return stage == Stage.RUNNING;
    }

    /** An Import of openapi.yaml. */
    public synchronized ObjectNode json() {
        long all = order.volumes().stream().mapToLong(Volume::sizeBytes).sum();
        ObjectNode result = JsonNodeFactory.instance
                .objectNode()
                .put("name", order.definition().path("name").asText())
                .put("state", Texts.code(stage))
                .put("percent", Math.min(100, 100 * copiedBytes.get() / Math.max(1, all)));
        result.set("definition", order.definition());
        if (failure != null) {
            result.set("failure", failure.asRefusal());
        }
        return result;
    }

    private void run(VsphereVm source) {
        try {
            List<Request> requests = copy(source);
            if (endCopy()) {
                throw new CancellationException();
            }
            store(requests);
            end(Stage.DONE, null);
        } catch (RuntimeException broken) {
            boolean wanted = endCopy();
            order.volumes().forEach(this::discard);
            if (wanted) {
                end(Stage.CANCELLED, null);
                return;
            }
            LOG.warn("The import of {} has failed", order.definition().path("name"), broken);
            end(
                    Stage.FAILED,
                    broken instanceof ProblemException known ? known : ProblemException.of(ProblemText.INTERNAL));
        }
    }

    private List<Request> copy(VsphereVm source) {
        store(order.volumes().stream().<Request>map(Request.AddVolume::new).toList());
        List<Request> requests = new ArrayList<>();
        for (Volume volume : order.volumes()) {
            long before = copiedBytes.get();
            source.read(requests.size(), content -> {
                Request.FinishVolume made =
                        reception.sendRawDisk(loop.state(), volume, content, sent -> progress(before + sent));
                if (made.format() != volume.format()) {
                    throw VsphereText.OLD_AGENT.refusal(volume.name());
                }
                requests.add(made);
            });
        }
        source.checkUnchanged();
        requests.addAll(order.last());
        return requests;
    }

    /** An interrupt ends only a wait, and a fast copy may never wait. */
    private synchronized void progress(long bytes) {
        if (cancelled) {
            throw new CancellationException();
        }
        copiedBytes.set(bytes);
    }

    /** Whether the import was cancelled in time. */
    private synchronized boolean endCopy() {
        copier = null;
        boolean _ = Thread.interrupted();
        return cancelled;
    }

    private synchronized void end(Stage last, @Nullable ProblemException why) {
        stage = last;
        failure = why;
    }

    /** If a commit of unknown outcome has added the VM after all, the core refuses the first step. */
    private void discard(Volume volume) {
        try {
            store(List.of(new Request.DeleteVolume(volume.id())));
            fileRemover.accept(volume);
            store(List.of(new Request.ForgetVolume(volume.id())));
        } catch (RuntimeException later) {
            LOG.info("Volume {} is left to be deleted: {}", volume.name(), later.getMessage());
        }
    }

    private void store(List<Request> requests) {
        try {
            loop.ask(new Submission(
                            order.actor(),
                            "ImportVm",
                            state -> requests,
                            Map.of(),
                            state -> new Answer(204, ""),
                            null,
                            "",
                            null))
                    .join();
        } catch (CompletionException refused) {
            throw refused.getCause() instanceof RejectedException rejected
                    ? ProblemException.of(rejected.rejected())
                    : ProblemException.of(ProblemText.OUTCOME_UNKNOWN);
        }
    }
}
