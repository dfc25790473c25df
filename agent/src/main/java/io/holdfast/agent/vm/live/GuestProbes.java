package io.holdfast.agent.vm.live;

import io.holdfast.agent.vm.Hypervisor;
import io.holdfast.agent.vm.LocalRun;
import io.holdfast.agent.vm.LocalRuns;
import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.CommandResult;
import io.holdfast.protocol.agent.Outcome;
import io.holdfast.protocol.agent.ProbeGuest;
import io.holdfast.protocol.probe.NetworkProbe;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Makes the probes of services for the guests here. */
public final class GuestProbes {
    private static final int AGENT_SECONDS = 2;
    private static final long LOOK_MILLIS = 100;
    private static final Pattern PROCESS = Pattern.compile("\"pid\"\\s*:\\s*(\\d{1,10})");
    private static final Pattern EXITED = Pattern.compile("\"exited\"\\s*:\\s*true");
    private static final Pattern CODE = Pattern.compile("\"exitcode\"\\s*:\\s*(-?\\d{1,10})");

    private final LocalRuns runs;
    private final Hypervisor hypervisor;
    /** Commands that have outlasted their probe. The guest agent can't end them, so no second one is begun. */
    private final Map<Running, String> unfinished = new ConcurrentHashMap<>();
    /** Libvirt lets one question at a time through to a guest, and has few workers for those that wait. */
    private final Semaphore questions = new Semaphore(2, true);

    private record Running(String vmId, long run, List<String> command) {}

    public GuestProbes(LocalRuns runs, Hypervisor hypervisor) {
        this.runs = runs;
        this.hypervisor = hypervisor;
    }

    public CommandResult carryOut(Command command) {
        unfinished.keySet().removeIf(each -> running(each.vmId(), each.run()).isEmpty());
        ProbeGuest probe = command.getProbeGuest();
        CommandResult result;
        try {
            Optional<LocalRun> run = running(probe.getVmId(), probe.getRun());
            result = run.isEmpty() ? notAsked("its guest does not run at the moment") : probe(run.get(), probe);
        } catch (Hypervisor.Failure failure) {
            result = notAsked(String.valueOf(failure.getMessage()));
        } catch (InterruptedException stop) {
            Thread.currentThread().interrupt();
            result = notAsked("the agent ends");
        }
        return result.toBuilder().setOperationId(command.getOperationId()).build();
    }

    private Optional<LocalRun> running(String vmId, long run) {
        return runs.find(vmId).filter(each -> each.run() == run && each.phase() == LocalRun.Phase.RUNNING);
    }

    private CommandResult probe(LocalRun run, ProbeGuest probe) throws Hypervisor.Failure, InterruptedException {
        if (probe.getCommandCount() > 0) {
            return execute(run, probe);
        }
        Optional<String> address = probe.getAddress().isEmpty() ? address(run) : Optional.of(probe.getAddress());
        return address.map(found ->
                        NetworkProbe.ask(probe.toBuilder().setAddress(found).build()))
                .orElseGet(() -> notAsked(NetworkProbe.NO_GUEST_AGENT));
    }

    /** A guest may name any address, so none counts that leads to this host's loopback or to a link's own services. */
    private Optional<String> address(LocalRun run) throws Hypervisor.Failure, InterruptedException {
        String interfaces = ask(run, GuestAnswers.INTERFACES);
        return GuestAnswers.facts("", interfaces, GuestAnswers.macs(hypervisor, run.uuid())).getAddressesList().stream()
                .filter(GuestProbes::ordinary)
                .findFirst();
    }

    private static boolean ordinary(String text) {
        try {
            InetAddress address = InetAddress.ofLiteral(text);
            return !address.isLoopbackAddress()
                    && !address.isLinkLocalAddress()
                    && !address.isAnyLocalAddress()
                    && !address.isMulticastAddress();
        } catch (IllegalArgumentException none) {
            return false;
        }
    }

    private CommandResult execute(LocalRun run, ProbeGuest probe) throws Hypervisor.Failure, InterruptedException {
        Running key = new Running(run.vmId(), run.run(), List.copyOf(probe.getCommandList()));
        String earlier = unfinished.get(key);
        if (earlier != null) {
            String status = status(run, earlier);
            if (!status.isEmpty() && !EXITED.matcher(status).find()) {
                return NetworkProbe.result(Outcome.FAILED, "the command of an earlier probe still runs");
            }
            unfinished.remove(key);
        }
        long limit = System.nanoTime() + probe.getTimeoutMillis() * 1_000_000L;
        Matcher process = PROCESS.matcher(ask(run, execution(probe.getCommandList())));
        if (!process.find()) {
            return notAsked(NetworkProbe.NO_GUEST_AGENT);
        }
        unfinished.put(key, process.group(1));
        do {
            Thread.sleep(LOOK_MILLIS);
            String status = status(run, process.group(1));
            if (status.isEmpty()) {
                return notAsked("the guest agent does not answer");
            }
            if (EXITED.matcher(status).find()) {
                unfinished.remove(key);
                return outcome(status);
            }
        } while (System.nanoTime() - limit < 0);
        return NetworkProbe.result(
                Outcome.FAILED, "the command has not ended within " + probe.getTimeoutMillis() + " ms");
    }

    private static CommandResult outcome(String status) {
        Matcher code = CODE.matcher(status);
        if (!code.find()) {
            return NetworkProbe.result(Outcome.FAILED, "a signal has ended the command");
        }
        return code.group(1).equals("0")
                ? NetworkProbe.result(Outcome.DONE, "")
                : NetworkProbe.result(Outcome.FAILED, "the command has ended with " + code.group(1));
    }

    private String status(LocalRun run, String process) throws Hypervisor.Failure, InterruptedException {
        return ask(run, "{\"execute\":\"guest-exec-status\",\"arguments\":{\"pid\":" + process + "}}");
    }

    private String ask(LocalRun run, String question) throws Hypervisor.Failure, InterruptedException {
        if (!questions.tryAcquire(AGENT_SECONDS, TimeUnit.SECONDS)) {
            return "";
        }
        try {
            return hypervisor.askGuest(run.uuid(), question, AGENT_SECONDS);
        } finally {
            questions.release();
        }
    }

    static String execution(List<String> command) {
        String arguments = command.stream().skip(1).map(GuestProbes::quoted).collect(Collectors.joining(","));
        return "{\"execute\":\"guest-exec\",\"arguments\":{\"path\":" + quoted(command.getFirst()) + ",\"arg\":["
                + arguments + "]}}";
    }

    private static String quoted(String text) {
        StringBuilder json = new StringBuilder("\"");
        for (char letter : text.toCharArray()) {
            boolean plain = letter >= ' ' && letter != '"' && letter != '\\';
            json.append(plain ? String.valueOf(letter) : "\\u%04x".formatted((int) letter));
        }
        return json.append('"').toString();
    }

    private static CommandResult notAsked(String why) {
        return NetworkProbe.result(Outcome.REFUSED, why);
    }
}
