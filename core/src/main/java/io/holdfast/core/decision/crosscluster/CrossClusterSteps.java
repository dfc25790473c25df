package io.holdfast.core.decision.crosscluster;

import io.holdfast.core.Rejected;
import io.holdfast.core.Request;
import io.holdfast.core.StepDraft;
import io.holdfast.core.crosscluster.CrossClusterRequest;
import io.holdfast.core.text.Phrase;
import io.holdfast.core.text.Refusal;
import io.holdfast.core.text.Wording;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Carries out the steps of a migration between two clusters (docs/decisions/cross-cluster.md). */
public final class CrossClusterSteps {
    private CrossClusterSteps() {}

    /** Carries out an ordinary request within the same step, and returns its refusal. */
    public interface Nested {
        @Nullable
        Rejected apply(Request request);

        /** Stops at the first refusal. */
        default @Nullable Rejected applyAll(List<? extends Request> requests) {
            for (Request request : requests) {
                if (apply(request) instanceof Rejected refused) {
                    return refused;
                }
            }
            return null;
        }
    }

    public static @Nullable Rejected apply(StepDraft turn, CrossClusterRequest request, Nested nested) {
        return switch (request) {
            case CrossClusterRequest.Begin begin -> Departures.begin(turn, begin);
            case CrossClusterRequest.Stop stop -> Departures.stop(turn, stop, nested);
            case CrossClusterRequest.Pause pause -> Departures.pause(turn, pause, nested);
            case CrossClusterRequest.Seal seal -> Departures.seal(turn, seal);
            case CrossClusterRequest.Cancel cancel -> Departures.cancel(turn, cancel.vm(), nested);
            case CrossClusterRequest.Release release -> Departures.release(turn, release, nested);
            case CrossClusterRequest.Receive receive -> Arrivals.receive(turn, receive, nested);
            case CrossClusterRequest.ReleaseTies release -> TieHandOver.release(turn, release.ties(), nested);
            case CrossClusterRequest.ReceiveTies receive -> TieHandOver.receive(turn, receive, nested);
            case CrossClusterRequest.ReleaseTemplate release -> TemplateHandOver.release(turn, release, nested);
            case CrossClusterRequest.ReceiveTemplate receive -> TemplateHandOver.receive(turn, receive);
            case CrossClusterRequest.ReleaseHost release -> HostHandOver.release(turn, release.host(), nested);
            case CrossClusterRequest.ReceiveHost receive -> HostHandOver.receive(turn, receive, nested);
        };
    }

    /** A refusal that lasts until a person changes something. */
    static Rejected blocked(String name, Phrase why, String... arguments) {
        return Rejected.reject(
                Rejected.Code.CONFLICT, "", Refusal.REJECT_CLUSTER_CHANGE, name, why.asArgument(arguments));
    }

    /** A refusal that may end by itself. */
    static Rejected notYet(String name, Wording why, String... arguments) {
        return Rejected.reject(
                Rejected.Code.NOT_NOW, "", Refusal.REJECT_CLUSTER_CHANGE, name, why.asArgument(arguments));
    }
}
