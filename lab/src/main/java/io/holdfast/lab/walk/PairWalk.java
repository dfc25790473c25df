package io.holdfast.lab.walk;

import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.cli.client.ApiException;
import io.holdfast.cli.output.Progress;
import io.holdfast.cli.walk.Bilingual;
import io.holdfast.cli.walk.Case;
import io.holdfast.cli.walk.CaseRun;
import io.holdfast.cli.walk.Fault;
import io.holdfast.cli.walk.OwnObjects;
import io.holdfast.cli.walk.Plan;
import io.holdfast.cli.walk.Requests;
import io.holdfast.cli.walk.Scope;
import io.holdfast.cli.walk.Storage;
import io.holdfast.cli.walk.TestVms;
import io.holdfast.cli.walk.WalkFailure;
import io.holdfast.lab.system.LabException;
import io.holdfast.lab.system.Waiting;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The self-test's cases, with the faults and the looks behind the API that only the lab has. */
public final class PairWalk {
    private final Site site;
    private final Requests requests;
    private final Scope scope;
    private final Set<String> refusals = new HashSet<>();
    private TestVms vms;

    /** @param number of the case in the whole pass, from 1 */
    public record Violation(int number, String did, String differs) {}

    /**
     * @param refusals how many refused pairs were tried besides
     * @param notHere what this lab has no pairs for
     */
    public record Report(
            int pairs,
            int covered,
            int refusals,
            List<Violation> violations,
            List<String> uncovered,
            List<String> notHere) {}

    public PairWalk(Site site, ApiClient api) {
        this.site = site;
        requests = new Requests(api, Duration.ofMillis(site.patienceMillis()));
        List<Api.Reference> hosts =
                site.client().items("/hosts").stream().map(Api.Reference::new).toList();
        List<Api.Datastore> datastores = site.client().items("/datastores").stream()
                .map(Api.Datastore::new)
                .toList();
        scope = new Scope("default", hosts, datastores, site.network(), Site.REPOSITORY, true)
                .withSpare(datastores.stream().map(Api.Datastore::id).collect(Collectors.toSet()));
        vms = newVms();
    }

    private TestVms newVms() {
        return new TestVms(requests, new OwnObjects(requests, List.of(), _ -> {}));
    }

    private List<Fault> faults() {
        return List.of(
                new Fault("agent-kill", false, () -> {}, site.mistakes()::restartAgent),
                new Fault("manager-kill", false, () -> {}, _ -> site.mistakes().restartManager()),
                new Fault(
                        "power-cut",
                        true,
                        () -> Waiting.pause(site.patienceMillis() / Acting.SAVES_PER_PATIENCE),
                        this::powerCut));
    }

    /** A host that is back before the manager has missed it would seem well too early. */
    private void powerCut(String host) {
        site.powerCut(host);
        requests.await(() -> site.client().host(host).state(), state -> !state.equals("ok"));
        site.powerOn(host);
    }

    /**
     * @param plain only the pairs with a kind of storage
     * @param chosen by the number of a case
     * @param told gets the report after each case
     */
    public Report run(boolean plain, IntPredicate chosen, Progress progress, Consumer<Report> told) {
        List<Case> cases = plain ? Plan.plainCases(scope) : Plan.cases(scope, faults());
        List<Integer> numbers =
                IntStream.rangeClosed(1, cases.size()).filter(chosen).boxed().toList();
        Set<String> open = new TreeSet<>();
        numbers.forEach(number -> open.addAll(cases.get(number - 1).pairs()));
        int pairs = open.size();
        List<Violation> violations = new ArrayList<>();
        Supplier<Report> report = () -> new Report(
                pairs, pairs - open.size(), refusals.size(), List.copyOf(violations), List.copyOf(open), notHere());
        for (int number : numbers) {
            Case next = cases.get(number - 1);
            String title = next.title().english();
            Progress.Step shown = progress.begin(number + "/" + cases.size() + " " + title);
            List<String> found = play(next, number);
            found.forEach(differs -> violations.add(new Violation(number, title, differs)));
            if (found.isEmpty()) {
                next.pairs().forEach(open::remove);
                shown.done();
            } else {
                shown.failed(String.join("; ", found));
            }
            told.accept(report.get());
        }
        return report.get();
    }

    private List<String> play(Case next, int number) {
        List<String> found = new ArrayList<>();
        Set<String> before = inventory();
        attempt(
                found,
                () -> CaseRun.play(next, vms, scope, scope.host(number), scope.datastore(next, number), refusals));
        if (!attempt(found, vms::deleteVms)) {
            // What can't be deleted must not fail the later cases too.
            vms = newVms();
        }
        inventory().stream().filter(each -> !before.contains(each)).forEach(left -> found.add(left + " is left over"));
        return found;
    }

    private static boolean attempt(List<String> found, Runnable work) {
        try {
            work.run();
            return true;
        } catch (WalkFailure | ApiException | LabException failure) {
            found.add(Bilingual.of(failure).english());
            return false;
        }
    }

    /** Without the guest's images, which the next case needs. */
    private Set<String> inventory() {
        Set<String> all = new TreeSet<>();
        site.client().items("/volumes").stream()
                .map(Api.Volume::new)
                .filter(volume -> !volume.stage().equals("deleting") && (!volume.image() || volume.hasTemplate()))
                .forEach(volume -> all.add("volume " + volume.name()));
        site.client().items("/vms").forEach(vm -> all.add("VM " + new Api.Vm(vm).name()));
        site.hosts()
                .forEach(host -> site.qemus(host)
                        .forEach(line -> all.add("QEMU " + line.replaceFirst("(?s).* -name guest=([^,]*).*", "$1"))));
        return all;
    }

    private List<String> notHere() {
        List<Storage> here = scope.datastores().stream()
                .flatMap(each -> Storage.of(each).stream())
                .toList();
        return Stream.concat(
                        Stream.of(
                                "add-device/*",
                                "replicate/*",
                                "cluster-migration/*",
                                "*/host-device",
                                "*/replicated",
                                "*/whole-lun"),
                        Stream.of(Storage.values())
                                .filter(kind -> !here.contains(kind))
                                .map(kind -> "*/" + kind.code()))
                .toList();
    }
}
