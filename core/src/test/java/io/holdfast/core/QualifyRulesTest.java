package io.holdfast.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.core.decision.readiness.QualifyRules;
import io.holdfast.core.decision.readiness.QualifyRules.Managers;
import io.holdfast.core.decision.readiness.QualifyRules.Objection;
import io.holdfast.core.decision.readiness.QualifyRules.Obstacle;
import io.holdfast.core.inventory.AdminState;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.readiness.ManagerFacts.Pair;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** No host is measured or reset while a guest, a manager or a datastore needs it. */
class QualifyRulesTest {
    private static final Pair WHOLE = new Pair(true, true);
    private static final Managers ELSEWHERE = new Managers(false, WHOLE, false, "10.77.1.12:4567");

    private final World world = new World(3).withVms(3);

    private Host host() {
        return world.state.hosts().get(World.host(1));
    }

    private Optional<Obstacle> againstMeasuring() {
        return QualifyRules.againstMeasuring(world.state, host()).map(Objection::obstacle);
    }

    private Optional<Obstacle> againstReset(Managers managers) {
        return QualifyRules.againstReset(world.state, host(), managers, List.of(world.state), Map.of())
                .map(Objection::obstacle);
    }

    private void empty() {
        world.request(new Request.SetAdminState(World.host(1), AdminState.MAINTENANCE));
        world.until(60_000, () -> world.state.liveOn(World.host(1)).isEmpty());
    }

    @Test
    void onlyAnEmptyHostInMaintenanceThatReportsIsMeasured() {
        assertThat(againstMeasuring()).contains(Obstacle.NOT_IN_MAINTENANCE);
        String guest = world.state.vms().get(world.on(1).getFirst()).name();
        world.request(new Request.SetAdminState(World.host(1), AdminState.MAINTENANCE));
        assertThat(QualifyRules.againstMeasuring(world.state, host()))
                .contains(new Objection(Obstacle.NOT_EMPTY, guest));
        empty();
        assertThat(againstMeasuring()).isEmpty();
        world.at(1).powerOff();
        world.run(5000);
        assertThat(againstMeasuring()).contains(Obstacle.SILENT);
    }

    @Test
    void aFailoverOfAnotherHostComesFirst() {
        empty();
        world.at(2).bmcDead = true;
        world.at(2).powerOff();
        world.run(5000);
        assertThat(againstMeasuring()).contains(Obstacle.UNQUIET);
    }

    @Test
    void managersAndArbiterMustDoWithoutTheHost() {
        assertThat(againstReset(ELSEWHERE)).isEmpty();
        assertThat(againstReset(new Managers(false, null, false, null))).isEmpty();
        assertThat(againstReset(new Managers(true, null, false, null))).contains(Obstacle.ONLY_MANAGER);
        assertThat(againstReset(new Managers(true, WHOLE, false, null))).contains(Obstacle.LEADS_HERE);
        for (Pair pair : List.of(new Pair(false, true), new Pair(true, false), new Pair(null, null))) {
            assertThat(againstReset(new Managers(false, pair, false, null))).contains(Obstacle.PAIR_NOT_WHOLE);
        }
        assertThat(againstReset(new Managers(false, WHOLE, true, null))).contains(Obstacle.ARBITER_HERE);
        assertThat(againstReset(new Managers(false, WHOLE, false, "10.77.1.11:4567")))
                .contains(Obstacle.ARBITER_HERE);
    }

    @Test
    void aHostThatServesAnotherClustersStorageIsNotReset() {
        for (Datastore.Location location : List.of(
                new Datastore.Location.Iscsi("10.77.1.11:3260", "iqn.store", 0),
                new Datastore.Location.SharedPath("/srv/vms", new Datastore.Nfs("host1", "/export", "")),
                new Datastore.Location.Iscsi("filer.example:3261", "iqn.store", 0))) {
            State other = World.withDefaults(1, 0, location).state;
            List<State> clusters = List.of(world.state, other);
            Map<String, Set<String>> resolved = QualifyRules.servers(clusters).contains("filer.example")
                    ? Map.of("filer.example", Set.of("10.77.1.11"))
                    : Map.of();
            assertThat(QualifyRules.againstReset(world.state, host(), ELSEWHERE, clusters, resolved))
                    .contains(new Objection(Obstacle.SERVES_STORAGE, "store"));
        }
    }
}
