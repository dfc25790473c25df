package io.holdfast.manager;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A plan is compared with its standby site before it is stored. Each test has plans of its own. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init")
class PlanCheckTest {
    private TwoSites sites;
    private TaskWorld a;
    private TaskWorld b;

    @BeforeAll
    void pair(@TempDir Path directory) {
        a = new TaskWorld(directory);
        sites = a.sites();
        b = sites.b;
    }

    @BeforeEach
    void mend() {
        sites.cutLink(false);
    }

    @AfterAll
    void close() {
        a.close();
    }

    /** The plan has the name of its first VM. */
    private RestClient.Answer set(String more, String... vms) {
        return a.send(
                "PUT",
                "/recovery-plans/" + vms[0],
                "{'site': 'b', 'groups': [{'vms': ['%s']}]%s}".formatted(String.join("', '", vms), more));
    }

    private static List<String> warnings(RestClient.Answer answer) {
        assertThat(answer.status()).as("%s", answer).isEqualTo(200);
        return answer.body().path("warnings").findValuesAsText("code");
    }

    private static String standing(TaskWorld site, String plan) {
        return TwoSites.replication(site, plan).path("warnings").toString();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            'networks': ['business=stanby'] | site-target-network       | networks   | business
            'drillNetwork': 'nowhere'       | site-target-drill-network | networks   | business
            'datastore': 'nowhere'          | site-target-datastore     | datastores | shared
            """)
    void anUnknownTargetIsRefusedWithThePeersNames(String setting, String code, String kind, String offered) {
        String vm = sites.runningVm(a);

        RestClient.Answer refused = set(", " + setting, vm);

        assertThat(refused.code()).isEqualTo(code);
        assertThat(refused.body().path("detail").asText()).containsPattern("one of: .*" + offered);
        assertThat(TwoSites.replication(a, vm).isMissingNode()).isTrue();
        assertThat(a.get("/peer-sites").at("/items/0/" + kind).toString()).contains(offered);
    }

    @Test
    void aTakenNameIsRefusedAlsoAmongManyVms() {
        String[] vms = Stream.generate(a::stoppedVm).limit(21).toArray(String[]::new);
        String theirs = sites.runningVm(b);
        for (String taken : List.of(vms[0], vms[20])) {
            b.must("PATCH", "/vms/" + theirs, "{'name': '" + taken + "'}");
            theirs = taken;
            assertThat(set("", vms).toString()).contains("another VM named " + taken);
        }

        b.addRepository();
        b.must("PUT", "/recovery-plans/" + vms[1], "{'repository': 'nas', 'groups': [{'vms': ['" + theirs + "']}]}");
        assertThat(set("", vms[1]).code()).isEqualTo("site-target-plan-name");
    }

    @Test
    void aSilentPeerAndAFormerFaultBlockNoChange() {
        String vm = sites.runningVm(a);
        String wrong = ", 'datastore': 'nowhere'";
        sites.cutLink(true);
        assertThat(warnings(set(wrong, vm, sites.runningVm(a)))).containsExactly("site-unchecked");
        sites.cutLink(false);

        assertThat(warnings(set(wrong, vm))).containsExactly("site-target-datastore");
        assertThat(warnings(set("", vm))).isEmpty();
    }

    @Test
    void bothSitesWarnOfAStoppedVmThatAFailoverWouldStart() {
        String vm = a.stoppedVm();
        assertThat(warnings(set("", vm))).containsExactly("site-starts-stopped");
        sites.awaitRpo(vm);
        sites.cutLink(true);
        assertThat(standing(b, vm)).contains("would start them: " + vm);
        sites.cutLink(false);
        assertThat(warnings(set(", 'stayOff': ['" + vm + "']", vm))).isEmpty();
    }

    @Test
    void aMappingThatMatchesNothingIsAWarningThatStays() {
        String vm = sites.runningVm(a);
        String mac = "52:54:00:00:00:0a=52:54:00:00:01:0a";

        assertThat(warnings(set(", 'networks': ['Business=x', 'business=business'], 'addresses': ['" + mac + "']", vm)))
                .containsExactly("site-unused-mapping");

        assertThat(standing(a, vm)).contains(": Business=x, " + mac + ".");
    }

    @Test
    void bothSitesWarnUntilTheStandbysOwnPeopleGiveTheReplicaAFolder() {
        String vm = sites.runningVm(a);
        List.of(a, b).forEach(site -> site.must("POST", "/folders", "{'name': 'team'}"));
        a.must("PATCH", "/vms/" + vm, "{'folder': '/team'}");
        assertThat(warnings(set("", vm))).containsExactly("site-no-folder");
        sites.awaitRpo(vm);
        assertThat(standing(b, vm)).contains(vm + " (/team)");

        b.must("PATCH", "/vms/" + vm, "{'folder': '/team'}");

        a.until(
                "no warning",
                () -> standing(a, vm).equals("[]") && standing(b, vm).equals("[]"));
        a.finish("POST", "/recovery-plans/" + vm + "/actions/switch-over", "{'confirm': '" + vm + "'}");
        assertThat(b.get("/vms/" + vm).path("folder").toString()).contains("team");
    }
}
