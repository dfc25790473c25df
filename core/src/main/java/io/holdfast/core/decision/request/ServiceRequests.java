package io.holdfast.core.decision.request;

import io.holdfast.core.Change;
import io.holdfast.core.Rejected;
import io.holdfast.core.StepDraft;
import io.holdfast.core.decision.recovery.Services;
import io.holdfast.core.guests.Probe;
import io.holdfast.core.guests.ProbeSight;
import io.holdfast.core.guests.Service;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.text.Message;
import io.holdfast.core.text.Refusal;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What may be written about services. */
final class ServiceRequests {
    private static final int MOST_MEMBERS = 64;
    private static final int MOST_LETTERS = 2000;
    private static final int DAY_MILLIS = 86_400_000;
    private static final String ADDRESS = "|[0-9A-Za-z:][0-9A-Za-z.:-]{0,252}";

    private ServiceRequests() {}

    static @Nullable Rejected put(StepDraft turn, Service asked) {
        Rejected rejected = Rejected.first(
                Validation.name(asked.name()),
                members(turn, asked),
                probe(asked.probe()),
                asked.recoveryMillis() == 0
                        ? null
                        : Validation.range("recoveryMillis", asked.recoveryMillis(), 1000, DAY_MILLIS),
                reset(asked));
        if (rejected != null) {
            return rejected;
        }
        Service before = turn.stored().services().get(asked.name());
        Service service = asked.with(before == null ? Service.Status.definedAt(turn.wall()) : before.status());
        for (Service.Member member : before == null ? List.<Service.Member>of() : before.members()) {
            if (asked.member(member.vm()) instanceof Service.Member same
                    && same.address().equals(member.address())
                    && before != null
                    && asked.probe().equals(before.probe())) {
                service = service.with(member);
            } else {
                // What another probe has shown must not reset a guest.
                turn.probes = turn.probes.minus(ProbeSight.key(asked.name(), member.vm()));
            }
        }
        turn.change(new Change.PutService(service));
        Services.review(turn, service);
        return null;
    }

    private static @Nullable Rejected members(StepDraft turn, Service service) {
        long different =
                service.members().stream().map(Service.Member::vm).distinct().count();
        if (different == 0
                || different > MOST_MEMBERS
                || different < service.members().size()) {
            return invalid("vms", Refusal.REJECT_SERVICE_VMS, String.valueOf(MOST_MEMBERS));
        }
        for (Service.Member member : service.members()) {
            if (!turn.vms().containsKey(member.vm())) {
                return Rejected.unknown(member.vm());
            }
            // No guest shall choose where the manager connects to.
            if (member.address().isEmpty() && service.probe().from() == Probe.From.MANAGER) {
                return invalid("vms", Refusal.REJECT_SERVICE_NO_ADDRESS, turn.name(member.vm()));
            }
            if (!member.address().matches(ADDRESS)) {
                return invalid("vms", Refusal.REJECT_SERVICE_ADDRESS, member.address());
            }
        }
        return null;
    }

    private static @Nullable Rejected probe(Probe probe) {
        boolean web = probe.kind() == Probe.Kind.HTTP || probe.kind() == Probe.Kind.HTTPS;
        boolean runs = probe.kind() == Probe.Kind.COMMAND;
        String line = String.join("", probe.command());
        boolean command = runs
                ? !probe.command().isEmpty()
                        && !probe.command().getFirst().isBlank()
                        && line.length() + probe.command().size() <= MOST_LETTERS
                        && line.indexOf(0) < 0
                        && probe.port() == 0
                        && probe.from() == Probe.From.HOST
                : probe.command().isEmpty();
        boolean path =
                web ? probe.path().matches("/[!-~]{0,1999}") : probe.path().isEmpty();
        return Rejected.first(
                command ? null : invalid("probe.command", Refusal.REJECT_PROBE_COMMAND),
                path ? null : invalid("probe.path", Refusal.REJECT_PROBE_PATH, probe.path()),
                runs ? null : Validation.range("probe.port", probe.port(), 1, 65_535),
                Validation.range("probe.timeoutMillis", probe.timeoutMillis(), 100, 20_000));
    }

    private static @Nullable Rejected reset(Service service) {
        if (service.resetAfterMillis() == 0) {
            return null;
        }
        List<String> addresses = service.members().stream()
                .map(Service.Member::address)
                .filter(address -> !address.isEmpty())
                .toList();
        return addresses.stream().distinct().count() < addresses.size()
                ? invalid("resetAfterMillis", Refusal.REJECT_SERVICE_SHARED_ADDRESS)
                : Validation.range("resetAfterMillis", service.resetAfterMillis(), 30_000, DAY_MILLIS);
    }

    private static Rejected invalid(String field, Refusal why, String... arguments) {
        return Rejected.reject(Rejected.Code.INVALID, field, why, arguments);
    }

    static @Nullable Rejected remove(StepDraft turn, String name) {
        Service service = turn.stored().services().get(name);
        if (service == null) {
            return Rejected.reject(Rejected.Code.NOT_FOUND, "service", Refusal.REJECT_UNKNOWN_SERVICE, name);
        }
        service.members().forEach(member -> turn.probes = turn.probes.minus(ProbeSight.key(name, member.vm())));
        turn.clear(Message.ALARM_SERVICE_DOWN, name);
        turn.clear(Message.ALARM_SERVICE_UNSEEN, name);
        turn.change(new Change.RemoveService(name));
        return null;
    }

    /** Why this VM can't be removed, or null. */
    static @Nullable Rejected names(StepDraft turn, Vm vm) {
        return Services.of(turn, vm.id()).stream()
                .findFirst()
                .map(service -> Rejected.reject(
                        Rejected.Code.CONFLICT, "vm", Refusal.REJECT_VM_IN_SERVICE, vm.name(), service.name()))
                .orElse(null);
    }
}
