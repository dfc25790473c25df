package io.holdfast.manager;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.manager.frame.store.AccessRecord;
import io.holdfast.protocol.agent.SiteLeaseOrder;
import io.holdfast.protocol.agent.SiteLeaseStatus;
import io.holdfast.protocol.site.SiteWitness;
import io.holdfast.protocol.site.WitnessCode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two managers and a real site witness. The test asks for the grants of the played hosts. */
@SuppressWarnings("NullAway.Init")
class WitnessedPlanTest {
    private TwoSites sites;
    private TaskWorld a;
    private TaskWorld b;
    private TwinReplication hosts;
    private SiteWitness witness;
    private String plan;

    @BeforeEach
    void pair(@TempDir Path directory) throws IOException {
        a = new TaskWorld(directory);
        sites = a.sites();
        b = sites.b;
        hosts = a.agents.replication;
        witness = new SiteWitness(
                directory.resolve("witness"),
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                this::nanos,
                _ -> {});
        plan = sites.replicated(a);
        a.must("PUT", "/peer-sites/b/witness", naming(witness.code()));
    }

    @AfterEach
    void close() throws IOException {
        a.close();
        witness.close();
    }

    private long nanos() {
        return a.agents.clock.get().monotonicNanos();
    }

    private String naming(WitnessCode code) {
        return "{'address': '127.0.0.1:" + witness.port() + "', 'code': '" + code.text() + "'}";
    }

    private void set(boolean witnessed) {
        a.must(
                "PUT",
                "/recovery-plans/" + plan,
                "{'site': 'b', 'groups': [{'vms': ['" + plan + "']}], 'witness': " + witnessed + "}");
    }

    private void await(TaskWorld site, String field, String text) {
        site.until(
                text,
                () -> TwoSites.replication(site, plan).path(field).toString().contains(text));
    }

    private SiteLeaseOrder lease() {
        return Objects.requireNonNull(hosts.leases.orders.get(1L));
    }

    private boolean grants(boolean ofWitness) throws IOException {

        String url = ofWitness ? lease().getWitnessUrl() : "http://127.0.0.1:" + b.manager.manager.restPort();
        return TwinSiteLeases.ask(lease(), url);
    }

    private String failOver() {
        return b.must("POST", "/recovery-plans/" + plan + "/actions/failover", "{'confirm': '" + plan + "'}")
                .path("id")
                .asText();
    }

    @Test
    void itsVmsChangeTheirClusterOnlyWithoutTheWitness() {
        b.must("PUT", "/peer-sites/a/witness", naming(witness.code()));
        set(true);
        await(b, "failoverProof", "witness");
        a.addSecondCluster();
        String change = "/vms/" + plan + "/actions/change-cluster";

        assertThat(a.send("POST", change, "{'cluster': 'gen2'}").body().toString())
                .contains("has a site witness");

        set(false);
        a.finish("POST", change, "{'cluster': 'gen2'}");
        set(true);
        await(b, "failoverProof", "witness");
    }

    @Test
    void aFailoverHasItsProofOnlyLongAfterTheLastGrant() throws IOException {
        b.must("PUT", "/peer-sites/a/witness", naming(witness.code()));
        set(true);
        await(b, "failoverProof", "witness");
        sites.cutLink(true);

        assertThat(grants(true)).isTrue();
        String refused = failOver();
        b.until(
                "a refusal",
                () -> grants(true)
                        && grants(false)
                        && b.get("/tasks/" + refused).toString().contains("site-still-renews"));
        b.ended(refused);

        String cancelled = failOver();
        b.until("the revocation", () -> !grants(false));
        assertThat(grants(true)).isFalse();
        b.must("POST", "/tasks/" + cancelled + "/actions/cancel", "");
        b.until("both legs", () -> grants(false) && grants(true));

        String task = failOver();
        a.agents.advance(Duration.ofSeconds(6));
        long takeOver = nanos();
        b.replaceLeader();
        await(b, "homeProof", "witness");
        assertThat(Duration.ofNanos(nanos() - takeOver)).isGreaterThan(Duration.ofSeconds(35));
        assertThat(b.ended(task).path("state").asText()).isEqualTo("done");
        assertThat(hosts.guests.getLast().getSitePlan())
                .as("a new primary needs no lease")
                .isEmpty();
        assertThat(grants(true) || grants(false)).isFalse();

        sites.cutLink(false);
        a.until("the end of the original", () -> a.state(plan).equals("stopped"));
        sites.assertRunsOnlyAt(b, plan);
        await(a, "role", "standby");
        await(a, "failoverProof", "witness");
        assertThat(lease().getVmIdsList())
                .as("the former home has freed no guest")
                .hasSize(1);
    }

    @Test
    void theLeaseBeginsWithBothLegsAndEndsWhenTheStandbyKnows() {
        set(true);
        await(a, "problems", "site-other-witness");
        assertThat(b.send("PUT", "/peer-sites/a/witness", naming(WitnessCode.random()))
                        .code())
                .isEqualTo("site-witness-fails");
        assertThat(b.send("PUT", "/peer-sites/a/witness", "{'address': 'a b'}").status())
                .isEqualTo(400);
        hosts.leases.trouble =
                SiteLeaseStatus.newBuilder().setWitnessProblem("no route").build();
        a.agents.advance(Duration.ofSeconds(2));
        b.must("PUT", "/peer-sites/a/witness", naming(witness.code()));
        await(a, "problems", "no route");
        assertThat(lease().getVmIdsList()).isEmpty();
        hosts.leases.trouble = SiteLeaseStatus.getDefaultInstance();
        await(b, "failoverProof", "witness");
        assertThat(b.send("DELETE", "/peer-sites/a/witness", "").code()).isEqualTo("site-witness-in-use");

        hosts.leases.trouble = SiteLeaseStatus.newBuilder()
                .setStandbyProblem("no route")
                .addFrozenVmIds(lease().getVmIds(0))
                .build();
        sites.cutLink(true);
        assertThat(a.get("/alarms").toString()).contains("alarm-site-leg-lost", "alarm-site-frozen");
        hosts.leases.trouble = SiteLeaseStatus.getDefaultInstance();
        set(false);
        await(a, "problems", "site-still-guarded");
        a.agents.advance(Duration.ofSeconds(3));
        assertThat(lease().getVmIdsList()).hasSize(1);
        sites.cutLink(false);
        a.until("the release", () -> lease().getVmIdsCount() == 0);
        assertThat(TwoSites.replication(b, plan).path("failoverProof").asText()).isEqualTo("none");

        set(true);
        await(b, "failoverProof", "witness");
        a.must("DELETE", "/recovery-plans/" + plan + "?force=true", "");
        a.until("the release by force", () -> lease().getVmIdsCount() == 0);
        await(b, "failoverProof", "none");
    }

    private void guard() {
        b.must("PUT", "/peer-sites/a/witness", naming(witness.code()));
        set(true);
        await(b, "failoverProof", "witness");
    }

    private RestClient.Answer thaw(String lease) {
        return a.send("POST", "/site-leases/" + lease + "/actions/thaw", "{'confirm': '" + lease + "'}");
    }

    @Test
    void aThawKeepsThePlanWhichYieldsToAFailoverThatOnlyTheWitnessTellsOf() {
        guard();
        sites.cutLink(true);
        assertThat(thaw(plan).body().toString()).contains("No host reports a frozen guest");
        a.until("the thaw", () -> lease().getVmIdsCount() == 0);
        assertThat(thaw(plan).body().toString()).contains("Nothing was thawed");
        sites.cutLink(false);
        a.until("the lease's return", () -> lease().getVmIdsCount() == 1);
        await(a, "failoverProof", "witness");

        sites.cutLink(true);
        assertThat(thaw(plan).status()).isEqualTo(200);
        String task = failOver();
        b.until("the revocation", () -> !grants(false));
        assertThat(thaw(plan).code()).isEqualTo("site-taking-over");
        assertThat(a.send("DELETE", "/recovery-plans/" + plan + "?force=true", "")
                        .code())
                .isEqualTo("site-taking-over");
        assertThat(b.ended(task).path("state").asText()).isEqualTo("done");
        sites.assertRunsOnlyAt(b, plan);
    }

    @Test
    void aVmThatLeavesItsPlanJustBeforeAFailoverLosesItsLease() {
        guard();
        String leaver = sites.runningVm(a);
        a.must(
                "PUT",
                "/recovery-plans/" + plan,
                "{'site': 'b', 'witness': true, 'groups': [{'vms': ['%s', '%s']}]}".formatted(plan, leaver));
        sites.awaitRpo(plan);
        a.until("its lease", () -> lease().getVmIdsCount() == 2);
        hosts.leases.deaf = true;
        set(true);
        a.until(
                "its leaving",
                () -> a.get("/vms/" + leaver).path("recoveryPlan").asText("").isEmpty());
        sites.cutLink(true);
        b.finish(
                "POST",
                "/recovery-plans/" + plan + "/actions/failover",
                "{'withoutProof': true, 'confirm': '" + plan + "'}");
        sites.cutLink(false);
        sites.assertRunsOnlyAt(b, plan);

        hosts.leases.trouble =
                SiteLeaseStatus.newBuilder().addGuardedVmIds("forgotten").build();
        a.agents.advance(Duration.ofSeconds(3));
        hosts.leases.deaf = false;
        a.agents.advance(Duration.ofSeconds(5));
        assertThat(lease().getVmIdsList())
                .as("while it also guards an unknown guest")
                .isNotEmpty();
        hosts.leases.trouble = SiteLeaseStatus.getDefaultInstance();

        a.until("the release", () -> lease().getVmIdsCount() == 0);
        assertThat(a.state(leaver)).isEqualTo("running");
    }

    @Test
    void aForgottenLeaseHasAnAlarmAndKeepsItsWitnessUntilItIsThawed() throws Exception {
        guard();
        String id = lease().getPlan();
        a.manager.ledger.storeAccess(
                List.of(new AccessRecord("site-plan", id, null), new AccessRecord("site-pledge", id, null)));
        a.replaceLeader();
        a.until("the alarm", () -> a.get("/alarms").toString().contains("under the site lease " + id));
        assertThat(a.send("DELETE", "/peer-sites/b/witness", "").code()).isEqualTo("site-unknown-lease");
        assertThat(thaw("other").status()).isEqualTo(404);
        assertThat(thaw(id).status()).isEqualTo(200);
        a.until("the thaw", () -> lease().getVmIdsCount() == 0);
        assertThat(a.send("DELETE", "/peer-sites/b/witness", "").status()).isEqualTo(204);
    }
}
