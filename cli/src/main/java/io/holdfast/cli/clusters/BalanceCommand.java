package io.holdfast.cli.clusters;

import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.cli.client.ExitCode;
import io.holdfast.cli.client.Json;
import io.holdfast.cli.client.Waiting;
import io.holdfast.cli.command.ClusterChoice;
import io.holdfast.cli.command.Holdfast;
import io.holdfast.cli.command.Session;
import io.holdfast.cli.output.Bytes;
import io.holdfast.cli.output.Progress;
import io.holdfast.cli.output.Table;
import io.holdfast.cli.output.Words;
import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code holdfast balance}: shows the recommendations of load balancing, and applies them. */
@Command(
        name = "balance",
        description = "Load balancing (DRS): recommends live migrations that even out the load",
        footer = {"", "Exit code 6: with --apply, balancing is held up or a VM has not arrived."})
public final class BalanceCommand implements Callable<Integer> {

    /** Without a copy of memory. A large guest may take hours, and the manager gives up a move that stands still. */
    private static final Duration LIMIT = Duration.ofMinutes(15);

    private final Holdfast root;

    @Mixin
    private ClusterChoice cluster = new ClusterChoice();

    @Option(names = "--apply", description = "Make the migrations, one after the other")
    private boolean apply;

    public BalanceCommand(Holdfast root) {
        this.root = root;
    }

    @Override
    public Integer call() {
        Session session = root.session();
        String answer;
        try (Progress progress = session.progress()) {
            Progress.Step step = progress.begin(session.words().of("balance.looking"));
            answer = session.api().get(ApiClient.path("clusters", cluster.name(), "balance"));
            step.done();
        }
        session.show(answer, Api.Balance::new, shown -> print(session, shown));
        if (!apply) {
            return ExitCode.OK;
        }
        Api.Balance balance = Json.parse(answer, Api.Balance::new);
        for (Api.Balance.MovesItem move : balance.moves()) {
            if (!arrives(session, move)) {
                if (!session.json()) {
                    session.terminal()
                            .line(session.words().of("balance.failed", move.vm().name()));
                }
                return ExitCode.NOT_WELL;
            }
        }
        return balance.hasObstacle() ? ExitCode.NOT_WELL : ExitCode.OK;
    }

    private boolean arrives(Session session, Api.Balance.MovesItem move) {
        String id = move.vm().id();
        String host = move.to().host().id();
        try (Progress progress = session.progress()) {
            Progress.Step step = progress.begin(session.words()
                    .of("balance.moving", move.vm().name(), move.to().host().name()));
            Api.Vm vm = Json.parse(
                    session.api()
                            .post(
                                    ApiClient.path("clusters", cluster.name(), "actions", "balance"),
                                    new Api.ApplyRecommendationRequest()
                                            .vm(id)
                                            .host(host)
                                            .json()),
                    Api.Vm::new);
            if (vm.hasMove()) {
                Waiting waiting = Waiting.atMost(LIMIT).afterPause();
                vm = waiting.until(
                        () -> session.api().read(ApiClient.path("vms", id), Api.Vm::new),
                        now -> !now.hasMove(),
                        now -> {
                            if (now.move().hasMemory()) {
                                waiting.renew();
                            }
                        });
            }
            boolean arrived = !vm.hasMove() && vm.host().id().equals(host);
            if (arrived) {
                step.done();
            }
            return arrived;
        }
    }

    private void print(Session session, Api.Balance balance) {
        Words words = session.words();
        Table hosts = session.table("host", ">memory", ">vcpus", ">busy", "load");
        for (Api.Balance.HostsItem host : balance.hosts()) {
            hosts.row(
                    host.host().name(),
                    percent(host.memory()),
                    percent(host.cpu()),
                    percent(host.busy()),
                    change(host.before(), host.after()));
        }
        hosts.print(session.terminal(), "");
        session.terminal().line("");
        Table moves = session.table("vm", "from", "to", ">gain", ">memory");
        for (Api.Balance.MovesItem move : balance.moves()) {
            moves.row(
                    move.vm().name(),
                    side(move.from()),
                    side(move.to()),
                    move.hasSwapWith()
                            ? words.of("balance.swap", move.swapWith().name())
                            : percent(move.gain()),
                    Bytes.text(move.memoryBytes()));
        }
        moves.print(
                session.terminal(), balance.hasObstacle() ? words.text(balance.obstacle()) : words.of("balance.none"));
        if (!apply && !moves.isEmpty()) {
            session.terminal().line(words.of("balance.hint", cluster.name()));
        }
    }

    private static String side(Api.LoadChange load) {
        return load.host().name() + " (" + change(load.before(), load.after()) + ")";
    }

    private static String change(double before, double after) {
        return percent(before) + " → " + percent(after);
    }

    private static String percent(double share) {
        return Math.round(100 * share) + " %";
    }
}
