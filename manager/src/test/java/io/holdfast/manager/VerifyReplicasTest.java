package io.holdfast.manager;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.holdfast.protocol.agent.VerifyOrder;
import io.holdfast.protocol.agent.VerifyStatus;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class VerifyReplicasTest {
    private static final String VERIFY = "/recovery-plans/shop/actions/verify";
    private static final String DIFFERED = "alarm-replica-differed";
    private static final VerifyStatus EQUAL =
            VerifyStatus.newBuilder().setDone(true).build();
    private static final VerifyStatus HALF =
            VerifyStatus.newBuilder().setPassedBytes(1).setSizeBytes(2).build();
    private static final VerifyStatus MENDING = HALF.toBuilder()
            .setMending(true)
            .addDifferences(VerifyStatus.Difference.newBuilder()
                    .setDiskId("disk0")
                    .setFirstOffset(8192)
                    .setSizeBytes(4096))
            .build();

    private TaskWorld a;
    private TaskWorld b;
    private TwinReplication hosts;
    private String onlyFirst;

    @BeforeEach
    void aPlanOfTwoVms(@TempDir Path directory) {
        a = new TaskWorld(directory);
        b = a.sites().b;
        hosts = a.agents.replication;
        onlyFirst = "{'vms': ['" + a.sites().runningVm(a) + "']}";
        a.must(
                "PUT",
                "/recovery-plans/shop",
                "{'site': 'b', 'groups': [" + onlyFirst + ", {'vms': ['" + a.stoppedVm() + "']}]}");
        a.sites().awaitRpo("shop");
    }

    @AfterEach
    void close() {
        a.close();
    }

    @Test
    void bothSitesRememberADifferenceUntilAVerificationFindsNone() {
        String task = halfway(MENDING);
        awaitAlarm(b, DIFFERED, true);
        assertThat(vm(a, 0).path("verifiedAt").isNull()).isTrue();
        assertThat(a.get("/events").toString()).containsOnlyOnce("is being mended: 4 KiB of disk0");

        // A new agent process finds nothing more.
        a.replaceLeader(() -> hosts.verification = EQUAL);
        assertThat(a.ended(task).at("/warning/text/en").asText()).contains("4 KiB of disk0, from byte 8192");
        JsonNode time = vm(a, 0).path("verifiedAt");
        assertThat(time.isTextual()).isTrue();
        assertThat(vm(a, 1).path("verifiedAt").isNull()).isTrue();
        b.until("the time", () -> vm(b, 0).path("verifiedAt").equals(time));
        a.sites().cutLink(true);
        for (TaskWorld site : List.of(a, b)) {
            site.replaceLeader();
            awaitAlarm(site, DIFFERED, true);
            assertThat(vm(site, 0).path("verifiedAt")).isEqualTo(time);
        }

        a.sites().cutLink(false);
        assertThat(a.finish("POST", VERIFY, "{}").hasNonNull("warning")).isFalse();
        awaitAlarm(a, DIFFERED, false);
        awaitAlarm(b, DIFFERED, false);
        assertThat(vm(b, 0).path("differedAt")).isEqualTo(time);
    }

    @Test
    void aSwitchOverWaitsForARepair() {
        halfway(MENDING);
        String move = a.must("POST", "/recovery-plans/shop/actions/switch-over", "{'confirm': 'shop'}")
                .path("id")
                .asText();
        a.agents.advance(Duration.ofSeconds(10));
        a.until("the wait", () -> a.get("/tasks/" + move).toString().contains("site-awaits-copy"));
        hosts.verification = EQUAL;
        assertThat(a.ended(move).path("state").asText()).isEqualTo("done");
        assertThat(vm(b, 0).path("verifiedAt").isNull()).isTrue();
    }

    @Test
    void theScrubTakesOneVmAtATimeSlowlyAndOnceAWeek() {
        hosts.verification = HALF;
        assertThat(tasksOnDay(0)).isZero();
        assertThat(tasksOnDay(1)).isLessThan(2);
        a.until("the scrub", () -> !hosts.verifyOrders.isEmpty());
        assertThat(hosts.verifyOrders.values())
                .extracting(VerifyOrder::getBytesPerSecond)
                .containsExactly(32L << 20);
        hosts.verification = EQUAL;
        a.until("both", () -> vm(a, 0).hasNonNull("verifiedAt") && vm(a, 1).hasNonNull("verifiedAt"));
        assertThat(tasksOnDay(7)).isEqualTo(2);
        a.until("the next week", () -> tasksOnDay(9) == 4);
    }

    @Test
    void whatIsNotComparedNeverCountsAsVerified() {
        assertThat(b.send("POST", VERIFY, "{}").body().toString()).contains("site-at-primary");
        assertThat(a.send("POST", VERIFY, "{'vms': ['nobody']}").status()).isEqualTo(404);
        String cancelled = halfway(HALF);
        a.must("POST", "/tasks/" + cancelled + "/actions/cancel", "");
        assertThat(a.ended(cancelled).path("state").asText()).isEqualTo("cancelled");
        a.until("no order", hosts.verifyOrders::isEmpty);

        String stuck = halfway(HALF.toBuilder().setProblem("error 5").build());
        a.agents.clock.setWrongBy(Duration.ofMinutes(15));
        assertThat(a.ended(stuck).at("/failure/text/en").asText()).contains("error 5");
        awaitAlarm(a, "alarm-replica-not-verified", true);
        assertThat(vm(a, 0).path("verifiedAt").isNull()).isTrue();
        hosts.verification = EQUAL;
        a.finish("POST", VERIFY, "{}");
        awaitAlarm(a, "alarm-replica-not-verified", false);

        hosts.verifies = false;
        a.until(
                "the refusal",
                () -> a.send("POST", VERIFY, "{}").body().toString().contains("site-verify-too-old"));
    }

    private String halfway(VerifyStatus status) {
        hosts.verification = status;
        String task = a.must("POST", VERIFY, onlyFirst).path("id").asText();
        a.until("its progress", () -> a.get("/tasks/" + task).path("percent").asInt() == 50);
        return task;
    }

    private int tasksOnDay(int day) {
        a.agents.clock.setWrongBy(Duration.ofDays(day));
        a.agents.advance(Duration.ofSeconds(5));
        return a.get("/tasks?kind=replica-verification").path("items").size();
    }

    private static JsonNode vm(TaskWorld site, int index) {
        return TwoSites.replication(site, "shop").path("vms").path(index);
    }

    private static void awaitAlarm(TaskWorld site, String code, boolean active) {
        site.until(
                code,
                () -> site.get("/alarms")
                                .path("items")
                                .valueStream()
                                .anyMatch(alarm -> alarm.path("active").asBoolean()
                                        && alarm.path("code").asText().equals(code))
                        == active);
    }
}
