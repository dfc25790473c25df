package io.holdfast.cli.walk;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.api.Api;
import io.holdfast.cli.client.Json;
import io.holdfast.core.decision.operations.VmOperation;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PlanTest {
    private static final Api.Reference HOST = new Api.Reference().id("h").name("host1");
    private static final Fault FAULT = new Fault("power-cut", true, () -> {}, _ -> {});

    private static Api.Datastore datastore(String kind) {
        return Json.parse("{\"id\": \"%1$s\", \"%1$s\": {}}".formatted(kind), Api.Datastore::new);
    }

    private static List<Case> whole() {
        return withSpare("nfs", "ceph");
    }

    private static List<Case> withSpare(String... spare) {
        List<Api.Datastore> datastores = List.of(datastore("nfs"), datastore("ceph"));
        return Plan.cases(
                new Scope("c", List.of(HOST, HOST), datastores, "business", "nas", true, "other", Set.of(spare)),
                List.of(FAULT));
    }

    private static List<String> pairs(List<Case> cases) {
        return cases.stream().flatMap(each -> each.pairs().stream()).distinct().toList();
    }

    @Test
    void everyAllowedPairHasACaseAndNoOtherHas() {
        List<String> allowed = Stream.of(
                        Trait.values(), Power.values(), Work.values(), new Factor[] {Storage.NFS, Storage.CEPH, FAULT})
                .flatMap(Stream::of)
                .flatMap(factor -> Stream.of(Operation.values())
                        .filter(factor::allows)
                        .map(operation -> operation.code() + "/" + factor.code()))
                // Such a VM can't have the snapshot.
                .filter(pair -> !pair.matches("(revert|delete-snapshot)/shared-disk"))
                .toList();
        assertThat(pairs(whole())).containsExactlyInAnyOrderElementsOf(allowed);
        assertThat(whole())
                .isEqualTo(whole())
                .hasSizeLessThan(allowed.size() / 2)
                .allSatisfy(each -> assertThat(each.title().chinese()).isNotBlank());
    }

    @Test
    void plainCasesCoverEachPairWithStorageWithoutWorkOrFaults() {
        Scope san = new Scope(
                "c", List.of(HOST, HOST), List.of(datastore("san")), "business", "nas", true, "other", Set.of());
        List<Case> plain = Plan.plainCases(san);
        assertThat(pairs(plain))
                .filteredOn(pair -> pair.endsWith("/san"))
                .hasSameSizeAs(plain)
                .containsExactlyInAnyOrderElementsOf(pairs(Plan.cases(san, List.of(FAULT))).stream()
                        .filter(pair -> pair.endsWith("/san"))
                        .toList());
        assertThat(plain.stream().flatMap(each -> each.factors().stream()))
                .allMatch(factor -> factor instanceof Storage || factor instanceof Power || factor == Trait.SNAPSHOTS);
    }

    @Test
    void aWalkThatIsCutShortHasTriedEachOperation() {
        assertThat(whole().stream().limit(Operation.values().length).map(Case::operation))
                .containsExactly(Operation.values());
    }

    @Test
    void aNewOperationOfTheCoreJoinsTheWalk() {
        assertThat(Stream.concat(Stream.of(Operation.values()).map(Enum::name), Stream.of("ADD_DEVICE", "REPLICATE")))
                .containsExactlyInAnyOrderElementsOf(
                        Stream.concat(Stream.of(VmOperation.values()).map(Enum::name), Stream.of("EVACUATION"))
                                .toList());
    }

    @Test
    void onlyASpareDatastoreIsEvacuated() {
        assertThat(pairs(withSpare("nfs")))
                .contains("evacuation/nfs", "evacuation/snapshots", "evacuation/power-cut")
                .doesNotContain("evacuation/ceph");
        assertThat(withSpare("nfs"))
                .filteredOn(each -> each.operation() != Operation.EVACUATION)
                .isEqualTo(withSpare());
    }

    @Test
    void aSmallClusterGetsOnlyWhatItCanDo() {
        assertThat(pairs(
                        Plan.cases(new Scope("c", List.of(HOST), List.of(datastore("san")), "", "", false), List.of())))
                .contains("clone/san")
                .noneMatch(pair -> pair.matches(".*(migrat|backup|encrypt|adapter|suspend|memory).*"));
    }

    @Test
    void theShippedGuestIsMadeOfTodaysSource() throws Exception {
        byte[] source = Files.readAllBytes(Path.of("src/main/resources/io/holdfast/cli/walk/guest.c"));
        String hash =
                HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(source));
        assertThat(new String(TestVms.image(), StandardCharsets.ISO_8859_1).indexOf(hash))
                .as("run disk.sh, and copy its guest.qcow2.gz")
                .isPositive();
    }
}
