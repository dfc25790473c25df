package io.holdfast.provider.plugin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.holdfast.cli.client.Json;
import io.holdfast.provider.resources.Connection;
import io.holdfast.provider.resources.Resource;
import io.holdfast.provider.schema.Change;
import io.holdfast.provider.schema.Refusal;
import io.holdfast.provider.schema.Values;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What a plan allows and refuses. No plan asks a manager. */
class PlansTest {
    private static final String SYSTEM = "{'label': 'system', 'datastore': 'store', 'size_gib': 10";
    private static final String DATA = "{'label': 'data', 'datastore': 'store', 'size_gib': 20";
    private static final String DISKS = "'disk': [" + SYSTEM + ", 'image': 'debian'}, " + DATA + "}]";
    private static final String PRIOR = "{'id': 'v', 'name': 'db', 'firmware': 'uefi', 'tpm': true, 'notes': 'theirs',"
            + " 'cloud_init': {'user': 'admin'}, 'disk': ["
            + SYSTEM
            + ", 'image': 'debian', 'id': 'disk0', 'volume_id': 'a', 'volume_name': 'db-disk0', 'owned': true}, "
            + DATA + ", 'id': 'disk1', 'volume_id': 'b', 'volume_name': 'db-disk1', 'owned': true}],"
            + " 'nic': [{'network': 'front', 'mac': '52:54:00:00:00:01'},"
            + " {'network': 'back', 'mac': '52:54:00:00:00:02'}]}";

    private static Change plan(String type, String prior, String written) {
        Resource resource = Resource.all(new Connection(_ -> "")).stream()
                .filter(each -> each.schema().name().equals("holdfast_" + type))
                .findFirst()
                .orElseThrow();
        JsonNode before =
                prior.isEmpty() ? MissingNode.getInstance() : resource.schema().whole(parse(prior));
        JsonNode values = parse("{'name': 'db', " + written + "}");
        resource.schema().check(values);
        resource.check(values);
        Change change = new Change(before, values, resource.schema().planned(values, before));
        resource.plan(change);
        return change;
    }

    @Test
    void aRecoveryPlanIsOfOneKindAndAnotherSiteMakesItAnew() {
        assertThatThrownBy(() -> plan("recovery_plan", "", "'site': 'west', 'repository': 'nas'"))
                .hasMessageContaining("either a site or a repository");
        assertThatThrownBy(() -> plan("recovery_plan", "", "'repository': 'nas', 'witness': true"))
                .hasMessageContaining("witness is not for");
        assertThat(plan("recovery_plan", "{'name': 'db', 'site': 'west'}", "'site': 'north'")
                        .warnings())
                .containsKey("Replication ends");
    }

    @Test
    void encryptionNeverMakesAThingAnew() {
        refused(DISKS + ", 'encrypted': true, 'allow_data_loss': true", "holdfast vm encrypt");
        assertThat(vm(DISKS + ", 'encrypted': false").replacing()).isEmpty();
        String encrypted = PRIOR.replace("'tpm'", "'encrypted': true, 'tpm'");
        assertThat(plan("vm", encrypted, DISKS).differs("encrypted")).isFalse();
        assertThatThrownBy(() -> plan("vm", encrypted, DISKS + ", 'encrypted': false"))
                .hasMessageContaining("stays so");
    }

    /** A question mark stands for an unknown value. */
    private static JsonNode parse(String text) {
        JsonNode tree = Json.parse(text.replace('\'', '"'));
        markUnknown(tree);
        return Packing.unpack(Packing.pack(tree));
    }

    private static void markUnknown(JsonNode tree) {
        tree.forEach(PlansTest::markUnknown);
        tree.properties().stream()
                .filter(each -> each.getValue().asText().equals("?"))
                .forEach(each -> each.setValue(Values.UNKNOWN));
    }

    private static Change vm(String written) {
        return plan("vm", PRIOR, written);
    }

    private static void refused(String written, String why) {
        assertThatThrownBy(() -> vm(written)).isInstanceOf(Refusal.class).hasMessageContaining(why);
    }

    @Test
    void whatIsLeftOutStays() {
        Change change = vm(DISKS);

        assertThat(change.planned().path("notes").asText()).isEqualTo("theirs");
        assertThat(change.differs("disk")).isFalse();
        assertThat(change.replacing()).isEmpty();
    }

    @Test
    void aVmIsReplacedOnlyWithConsent() {
        for (String written : List.of(
                DISKS + ", 'firmware': 'bios'",
                DISKS + ", 'cloud_init': {'user': 'other'}",
                DISKS.replace("debian", "ubuntu"))) {
            refused(written, "would delete db with all its data");
            assertThat(vm(written + ", 'allow_data_loss': true").replacing()).hasSize(1);
        }
    }

    @Test
    void anUnknownValueReplacesNothingWithoutConsent() {
        assertThat(vm(DISKS + ", 'firmware': '?'").replacing()).isEmpty();
        assertThat(vm("'disk': '?'").replacing()).isEmpty();
    }

    @Test
    void theRemovalOfTheFirstDiskLeavesTheSecondAsItIs() {
        String written = "'disk': [" + DATA + "}]";

        refused(written, "would lose its disk db-disk0");
        assertThat(vm(written + ", 'allow_data_loss': true")
                        .planned()
                        .at("/disk/0/id")
                        .asText())
                .isEqualTo("disk1");
    }

    @Test
    void noChangeOfADiskLosesData() {
        refused(DISKS.replace("20", "19"), "has 20 GiB");
        refused(DISKS.replace("'store'", "'fast'"), "holdfast volume migrate");
        refused(DISKS.replace("20}", "20, 'volume': 'another'}"), "another label");
        refused(DISKS + ", 'tpm': false", "can't open the disks");
        assertThatThrownBy(() -> plan("vm", PRIOR.replace("'id': 'disk1'", "'id': 'disk1', 'volume': 'b'"), DISKS))
                .hasMessageContaining("db-disk1 would be deleted with the VM");
    }

    @Test
    void aValueFromBeforeAChangeByHandIsNoEdit() {
        String prior = PRIOR.replace(
                        "'tpm': true", "'tpm': true, 'cluster': 'new', 'drift': ['tpm=false', 'cluster=old']")
                .replace("'id': 'disk1'", "'id': 'disk1', 'drift': ['size_gib=15']");
        String outdated = DISKS.replace("20", "15") + ", 'tpm': false, 'cluster': 'old'";

        Change change = plan("vm", prior, outdated);
        assertThat(List.of("disk", "tpm", "cluster")).noneMatch(change::differs);
        assertThat(change.warnings()).containsKey("Changed by hand");
        assertThat(plan("vm", prior, outdated + ", 'allow_data_loss': true").replacing())
                .isEmpty();
        assertThatThrownBy(() -> plan("vm", prior, DISKS.replace("20", "14"))).hasMessageContaining("has 20 GiB");
    }

    @Test
    void aStateThatListsSomebodyElsesDiskBlocksNothing() {
        String prior = PRIOR.replace("'db-disk1', 'owned': true", "'db-disk1', 'owned': false");

        assertThat(plan("vm", prior, "'disk': [" + SYSTEM + "}]").planned().path("disk"))
                .hasSize(1);
    }

    @Test
    void noVmOwnsASharedDiskAndNoPlanChangesItsSharing() {
        refused(DISKS.replace("20}", "20, 'sharing': 'multi-writer'}"), "must outlive this VM");
        refused(DISKS.replace("20}", "20, 'volume': 'b', 'sharing': 'multi-writer'}"), "second apply");
        assertThatThrownBy(() -> plan("volume", "{'name': 'db'}", "'sharing': 'multi-writer'"))
                .hasMessageContaining("A change of sharing would delete");
    }

    @Test
    void aCardKeepsItsAddress() {
        assertThat(macs("{'network': 'back'}")).containsExactly("52:54:00:00:00:02");
        assertThat(macs("{'network': 'new'}, {'network': 'front'}"))
                .containsExactly("52:54:00:00:00:02", "52:54:00:00:00:01");
        assertThat(macs("{'network': 'front', 'mac': '?'}, {'network': 'back', 'mac': '?'}"))
                .containsOnly("");
    }

    private static List<String> macs(String cards) {
        return Values.blocks(vm(DISKS + ", 'nic': [" + cards + "]").planned(), "nic").stream()
                .map(card -> Values.text(card, "mac"))
                .toList();
    }

    @Test
    void wrongValuesAreNamed() {
        refused(DISKS + ", 'memory_mib': -1", "memory_mib is -1");
        refused(DISKS + ", 'memory_mib': 9007199254740992", "whole number from 0 to");
        refused(DISKS + ", 'tags': ['two words']", "tags has \"two words\"");
        refused(DISKS + ", 'power': 'on'", "one of started, stopped");
        refused(DISKS.replace("'data'", "'system'"), "Two disks have the label system");
        refused(DISKS.replace("}]", "}, {'label': 'more', 'datastore': 'store'}]"), "needs size_gib, image or volume");
        assertThatThrownBy(() -> plan("rule", "", "'kind': 'vm-host', 'vms': ['a'], 'host': []"))
                .hasMessageContaining("blocks host");
        assertThatThrownBy(() -> plan(
                        "rule",
                        "",
                        "'kind': 'vm-host', 'vms': ['a'], 'host': [{'name': 'h'}], 'site': [{'name': 's'}]"))
                .hasMessageContaining("either");
        assertThatThrownBy(() -> plan("rule", "", "'kind': 'together', 'vms': ['a'], 'by_site': true"))
                .hasMessageContaining("by_site");
        assertThatThrownBy(() -> plan("volume", "", "'datastore': 'store', 'image': true"))
                .hasMessageContaining("needs a content");
    }

    @Test
    void aVolumeIsReplacedOnlyWithConsent() {
        String prior = "{'id': 'a', 'name': 'db', 'datastore': 'store', 'size_gib': 5}";

        assertThatThrownBy(() -> plan("volume", prior, "'datastore': 'fast'")).hasMessageContaining("allow_data_loss");
        assertThat(plan("volume", prior, "'datastore': 'fast', 'allow_data_loss': true")
                        .replacing())
                .containsExactly("datastore");
        assertThat(plan("volume", prior, "'datastore': 'store', 'copy_of': 'x'").warnings())
                .containsKey("Only noted");
    }
}
