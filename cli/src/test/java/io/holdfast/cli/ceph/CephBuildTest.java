package io.holdfast.cli.ceph;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.cli.RecordedServer;
import io.holdfast.cli.Run;
import io.holdfast.cli.client.ExitCode;
import io.holdfast.cli.client.RootShell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What is refused before a disk is touched. The test's own ssh answers each call from a file of that name. */
class CephBuildTest {
    private static final String CREATE = "create ceph fast --hosts host1,host2,host3 --disk /dev/sdb";
    private static final String FRESH = "= release 16\n= /dev/sdb empty";

    @TempDir
    Path folder;

    private final RecordedServer server = new RecordedServer();

    @BeforeEach
    void world() throws IOException {
        answer("ssh", """
        #!/bin/sh
        cd "${0%/*}"
        call=$(tail -n 1 | tr -d ';' | cut -d' ' -f2) host=${5##*.}
        case $call in survey | address_in | monitors | usage | admin_key | osd_map | data_at_risk | witness_address | keys_due | users | sessions | watchers) ;; *) echo $call $host >>changes ;; esac
        echo "Warning: a banner"; echo "= address 203.0.113.$host/24"; echo "= key secret"
        for file in $call $call$host; do [ ! -e $file ] || cat $file; done
        [ ! -e $call.fails ]
        """);
        assertThat(folder.resolve("ssh").toFile().setExecutable(true)).isTrue();
        answer("survey", FRESH);
        answer("keys_due", "= due {}");
        answer("monitors", json("= monitors {'fsid':'f','mons':[{'name':'host1','addr':'203.0.113.1:6789/0'}]}"));
        List<String> hosts = new ArrayList<>();
        for (String number : List.of("1", "2", "3")) {
            hosts.add(json("{'name':'hostN','address':'203.0.113.N','state':'ok','cluster':{'id':'c'}}")
                    .replace("N", number));
            server.text("GET /hosts/host" + number, 200, hosts.getLast());
        }
        server.text("GET /hosts", 200, "{\"items\":" + hosts + "}")
                .text("GET /datastores", 200, "{}")
                .text("POST /datastores", 201, "{}")
                .text(
                        "GET /datastores/fast",
                        200,
                        json(
                                "{'name':'fast','cluster':{'id':'c'},'ceph':{'fsid':'f'},'cephStatus':{'osds':[{'host':'host1'}]}}"));
    }

    @AfterEach
    void close() {
        server.close();
    }

    private static String json(String text) {
        return text.replace('\'', '"');
    }

    private void answer(String call, String text) throws IOException {
        Files.writeString(folder.resolve(call), text + "\n");
    }

    private Run datastore(String words) {
        return Run.with(
                Map.of(
                        "HOLDFAST_SERVER",
                        server.url(),
                        "HOLDFAST_SSH",
                        folder.resolve("ssh").toString()),
                ("datastore " + words).split(" "));
    }

    private List<String> changes() throws IOException {
        return Files.readAllLines(folder.resolve("changes"));
    }

    private void refused(String words, String... reasons) {
        Run run = datastore(words);
        assertThat(run.out() + run.err()).contains(reasons);
        assertThat(run.exitCode()).isNotZero();
        assertThat(folder.resolve("changes")).doesNotExist();
    }

    @Test
    void nothingChangesWithoutConsentOrWithOneUnfitHost() throws IOException {
        assertThat(datastore(CREATE + " --preview --yes").out()).contains("host3: format /dev/sdb", "203.0.113.0/24");
        refused(CREATE, "Use --yes");
        refused(CREATE.replace("host3", "host2") + " --yes", "three different hosts");
        answer("survey1", "= release");
        answer("survey2", "= member foreign");
        answer("survey3", "= /dev/sdb data");
        refused(CREATE + " --yes", "host1 lacks Ceph", "host2 has files", "on host3 bears data");
    }

    @Test
    void secondTryJoinsTheClusterThatTheFirstOneBegan() throws IOException {
        answer("survey2", "= member fast host2\n= fsid f\n= network 203.0.113.0/24");
        Run run = datastore(CREATE + " --yes --json");
        assertThat(run.out()).as(run.err()).startsWith("{\"applied\":true").doesNotContain("secret");
        assertThat(changes()).startsWith("found 2", "enrol 1", "enrol 3").endsWith("add_disk 3", "make_pool 2");
        assertThat(changes()).contains("equip_agent 1", "equip_agent 2", "equip_agent 3");
        assertThat(server.requests().getLast().body()).contains("203.0.113.1:3300", "secret");
    }

    private void smallWith(String osds, String monitors) throws IOException {
        answer("survey1", "= member fast host1\n= fsid f\n= network 203.0.113.0/24");
        answer("monitors", json("= monitors {'fsid':'f','mons':[" + monitors + "]}"));
        server.text("PATCH /datastores/fast", 200, "{}")
                .text(
                        "GET /datastores/fast",
                        200,
                        json(
                                "{'name':'fast','cluster':{'id':'c'},'ceph':{'fsid':'f'},'cephStatus':{'failureDomain':'osd','osds':["
                                        + osds + "]}}"));
    }

    @Test
    void twoHostsNeedTwoDisksEachAndAThirdMachine() throws IOException {
        String two = CREATE.replace(",host3", "") + " --yes --witness 203.0.113.";
        answer("survey", FRESH + "\n= /dev/sdc empty");
        answer("survey8", "= adapters 00:00:00:00:00:00 52:54:00:00:00:08");
        server.text("GET /vms", 200, json("{'items':[{'name':'tiny','nics':[{'mac':'52:54:00:00:00:08'}]}]}"));
        refused(two + "9", "host1 needs two disks");
        refused(two + "x --disk /dev/sdc", "IPv4");
        refused(two + "2 --disk /dev/sdc", "would be host2");
        refused(two + "8 --disk /dev/sdc", "virtual machine tiny");
        refused(CREATE + " --yes --witness 203.0.113.9", "Leave --witness out");

        assertThat(datastore(two + "9 --disk /dev/sdc").exitCode()).isZero();
        assertThat(changes())
                .containsSubsequence("add_monitor 2", "enrol 9", "run_monitor 9", "use_witness 1", "add_disk 1")
                .endsWith("keep_two_per_host 1", "make_pool 1");
    }

    @Test
    void aSmallCephGrowsOnlyWhileItsHostsRunAndNeverShrinksByAHost() throws IOException {
        String first = "{'name':'host1','addr':'203.0.113.1:6789/0'}";
        smallWith("{'host':'host1'},{'host':'host1'}", first);
        refused("expand fast --hosts host2 --disk /dev/sdb --yes", "need a witness", "host2 needs two disks");
        usage(10);
        refused("shrink fast --osd 0 --yes", "Fewer than two working disks");
        refused("shrink fast --host host1 --yes", "cannot do without");

        smallWith(
                "{'host':'host1'},{'host':'host1'},{'host':'host2'},{'host':'host2'}",
                first + ",{'name':'host2','addr':'203.0.113.2:6789/0'},{'name':'witness','addr':'203.0.113.9:6789/0'}");
        String third = "expand fast --hosts host3 --disk /dev/sdb --yes";
        refused(third, "this one does not: host2");
        answer("survey2", "= member fast host2\n= fsid f");
        answer("survey3", "= member fast witness\n= fsid f");
        refused(third, "host3 is the witness");

        answer("survey3", "");
        answer("survey9", "= member fast witness\n= fsid f");
        assertThat(datastore(third).exitCode()).isZero();
        assertThat(changes())
                .containsSubsequence("add_monitor 3", "add_disk 3", "drop_witness 1", "leave 9", "keep_replicas 1");
    }

    private void sites(String... sites) {
        List<String> hosts = new ArrayList<>();
        for (int number = 1; number <= sites.length; number++) {
            hosts.add(json("{'name':'host%d','address':'203.0.113.%1$d','site':'%s','state':'ok','cluster':{'id':'c'}}"
                    .formatted(number, sites[number - 1])));
            server.text("GET /hosts/host" + number, 200, hosts.getLast());
        }
        server.text("GET /hosts", 200, "{\"items\":" + hosts + "}");
    }

    @Test
    void stretchModeNeedsTwoEqualSitesAndAThird() throws IOException {
        String create = CREATE.replace("host3", "host3,host4") + " --yes --tiebreaker 203.0.113.";
        sites("a", "a", "b", "b", "b", "c");
        refused(create.replace("host4", "host6") + "9", "exactly two sites");
        refused(create.replace("host4", "host4,host5") + "9", "equal sites");
        refused(create + "x", "IPv4");
        refused(create + "4", "would be host4");
        refused(create + "5", "would be host5");

        assertThat(datastore(create + "9").exitCode()).isZero();
        assertThat(changes())
                .containsSubsequence("add_monitor 4", "enrol 9", "run_monitor 9", "locate_host 1", "add_disk 1")
                .endsWith("make_pool 1", "stretch 1", "make_pool 1");
        assertThat(changes()).filteredOn("locate_monitor 1"::equals).hasSize(5);
    }

    @Test
    void aStretchedCephKeepsTwoHostsAndTwoMonitorsAtEachSite() throws IOException {
        sites("a", "a", "a", "c");
        answer("survey1", "= member fast host1\n= fsid f");
        answer(
                "monitors",
                json(
                        "= monitors {'fsid':'f','stretch_mode':true,'mons':[{'name':'host1','addr':'203.0.113.1:6789/0','crush_location':'{datacenter=site-a}'}]}"));
        usage(10);
        answer(
                "usage",
                Files.readString(folder.resolve("usage"))
                        .replace(json("'nodes':["), json("'nodes':[{'name':'site-a','children':[-1,-2]},"))
                        .replaceAll(json("'host(.)'"), json("$0,'id':-$1")));
        refused("shrink fast --osd 2 --yes", "Fewer than two");
        refused("shrink fast --host tiebreaker --yes", "nor removes the tiebreaker");
        refused("expand fast --hosts host4 --disk /dev/sdb --yes", "site of host4");

        datastore("expand fast --hosts host2,host3 --disk /dev/sdb --yes");
        assertThat(changes())
                .containsSubsequence("expect_monitor 1", "add_monitor 2", "locate_host 1", "add_disk 3")
                .doesNotContain("add_monitor 3");
    }

    /** Host 1 has two disks of 100 KiB, and the others have one of 200 KiB. */
    private void usage(int percent) throws IOException {
        List<String> nodes = new ArrayList<>(List.of(
                "{'name':'host1','children':[0,1]}",
                "{'name':'host2','children':[2]}",
                "{'name':'host3','children':[3]}"));
        for (int id = 0; id < 4; id++) {
            int size = 1 + id / 2;
            nodes.add("{'id':%d,'status':'up','reweight':1,'crush_weight':1,'kb':%d,'kb_used':%d}"
                    .formatted(id, 100 * size, percent * size));
        }
        answer("usage", json("= usage {'nodes':" + nodes + "}"));
    }

    @Test
    void diskLeavesOnlyWhenThreeHostsHoldItsData() throws IOException {
        refused("shrink fast --osd 0 --yes", "did not build");
        answer("survey1", "= member fast host1\n= fsid f");
        usage(45);
        refused("shrink fast --osd 9 --yes", "no part");
        refused("shrink fast --host host1 --yes", "Fewer than three");
        refused("shrink fast --osd 0 --yes", "80 % full");

        usage(35);
        answer("drained.fails", "");
        assertThat(datastore("shrink fast --osd 0 --yes").exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(changes()).containsExactly("drain 1", "drained 1");

        Files.delete(folder.resolve("drained.fails"));
        answer("drained", "= safe yes");
        assertThat(datastore("shrink fast --osd 0 --yes").exitCode()).isZero();
        assertThat(changes()).endsWith("drained 1", "retire_osd 1", "erase_disk 1", "purge_osd 1");

        answer("erase_disk", "= kept /dev/sdb");
        assertThat(datastore("shrink fast --osd 0 --yes").toString()).contains("/dev/sdb could not be erased");
        assertThat(changes()).endsWith("erase_disk 1", "purge_osd 1");
    }

    @Test
    void aRealDiskThatLeavesIsErasedInPartsAndNoOtherIs() throws IOException {
        String said = RootShell.here(_ -> "").run(CephHost.functions() + "cd '" + folder + "'\n" + """
        lib=$PWD uuid=$(cat /proc/sys/kernel/random/uuid) erase_bytes=4194304
        systemctl() { :; }
        mkdir -p tmp osd/ceph-2 osd/ceph-3
        echo $uuid >osd/ceph-2/fsid
        cat /proc/sys/kernel/random/uuid >osd/ceph-3/fsid
        { echo 'bluestore block device'; echo $uuid; yes guest; } | head -c 8M >image
        loop=$(losetup --find --show image)
        trap 'losetup --detach $loop' EXIT
        retire_osd 3; erase_disk 3
        retire_osd 2; erase_disk 2
        retire_osd 2; erase_disk 2; erase_disk 2; erase_disk 2
        cmp -n 8M $loop /dev/zero && find tmp osd -mindepth 1
        """);
        assertThat(said.lines().filter(line -> !line.isEmpty()))
                .containsExactly("= kept osd.3", "= erased 50", "= erased 100");
    }

    /** The disk gets a node of its own, because other tests open /dev/loopN when they look for a free device. */
    @Test
    void realDiskIsEmptyOnlyWithoutDataAndUsers() throws IOException {
        String said = RootShell.here(_ -> "").run(CephHost.functions() + "cd '" + folder + "'\n" + """
        truncate -s 6G image
        loop=$(losetup --find --show image) disk=/dev/holdfast-test-$$
        trap 'rm -f $disk; losetup --detach $loop' EXIT
        cp -a $loop $disk
        write() { dd of=$disk bs=1M seek=$1 conv=fsync status=none; }
        disk_state image
        disk_state $disk
        disk_state $disk 3<$disk
        printf x | write 6143; disk_state $disk
        head -c 1 /dev/zero | write 6143; disk_state $disk
        echo 'bluestore block device 11111111-2222-3333-4444-555555555555' | write 0; disk_state $disk
        """);
        assertThat(said.lines()).containsExactly("missing", "empty", "busy", "data", "empty", "data");
    }

    private void builtWith(boolean up) throws IOException {
        answer(
                "survey",
                FRESH
                        + "\n= member fast host1\n= fsid f\n= network 203.0.113.0/24\n= /dev/sdb#bytes 100\n= /dev/sdb#uuid a-b");
        answer("osd_map", json("= map {'osds':[{'osd':4,'uuid':'a-b','up':" + (up ? 1 : 0) + "}]}"));
        server.text(
                "GET /datastores/fast",
                200,
                json(
                        "{'name':'fast','cluster':{'id':'c'},'ceph':{'fsid':'f'},'cephStatus':{'osds':[{'id':4,'host':'host1','sizeBytes':100,'up':"
                                + up + "}]}}"));
    }

    @Test
    void onlyADeadDiskIsReplacedAndOnlyIfItsDataIsElsewhere() throws IOException {
        String replace = "replace fast --osd 4 --disk /dev/sdb --yes";
        builtWith(true);
        refused(replace, "osd.4 is still up");
        builtWith(false);
        refused(replace.replace('4', '5'), "osd.5");
        answer("survey1", "= /dev/sdb data");
        refused(replace, "bears data");
        answer("survey1", "= /dev/sdb#bytes 50");
        refused(replace, "is smaller");
        answer("survey1", "");
        answer("data_at_risk", "= risk 3 down");
        refused(replace, "only current copy", "3 down");
        answer("data_at_risk", "");
        assertThat(datastore(replace).exitCode()).isZero();
        assertThat(changes()).containsExactly("replace_disk 1");
    }

    @Test
    void anIntactDiskIsTakenBackButNoCloneAndNoneOfAnotherCeph() throws IOException {
        String expand = "expand fast --hosts host1 --disk /dev/sdb";
        answer("survey1", "= /dev/sdb data");
        builtWith(true);
        refused(expand + " --yes", "bears data");
        builtWith(false);
        assertThat(datastore(expand + " --preview").out())
                .contains("back as osd.4")
                .doesNotContain("format");
        answer("survey1", "= /dev/sdb data\n= /dev/sdb#uuid c-d");
        refused(expand + " --yes", "bears data");
    }

    @Test
    void aMachineThatLeavesOrWasInstalledAnewTakesNoValidKeyAlong() throws IOException {
        String[] steps = {"keys which host2 had must change", "keys of the administrator", "revoke the former key"};
        server.text("GET /datastores/fast", 200, json("""
                {'name':'fast','cluster':{'id':'c'},'ceph':{'fsid':'f'},
                 'cephStatus':{'osds':[{'host':'host1'},{'host':'host2'},{'host':'host3'},{'host':'host4'}]}}"""));
        sites("", "", "", "");
        for (String number : List.of("1", "3", "4")) {
            answer("survey" + number, "= network 203.0.113.0/24\n= fsid f\n= member fast host" + number);
        }
        assertThat(datastore("expand fast --hosts host2 --disk /dev/sdb --preview")
                        .out())
                .containsSubsequence(steps);
        assertThat(datastore("expand fast --hosts host3 --disk /dev/sdb --preview")
                        .out())
                .contains("format")
                .doesNotContain("key");

        usage(10);
        answer(
                "usage",
                Files.readString(folder.resolve("usage"))
                        .replace(json("{'id':2,'status':'up'"), json("{'id':2,'status':'down'"))
                        .replace(json("[0,1]}"), json("[0]},{'name':'host4','children':[1]}")));
        assertThat(datastore("shrink fast --host host2 --preview").out()).containsSubsequence(steps);
        refused("rotate-keys fast --yes", "this one does not: host2");
    }

    @Test
    void theFormerKeyOfThePoolStaysValidWhileAGuestNeedsIt() throws IOException {
        answer("survey1", "= member fast host1\n= fsid f");
        answer("keys_due", json("= due {'holdfast/keys-due':'holdfast-2'}"));
        answer("users", "= users client.admin client.holdfast client.holdfast-agent client.holdfast-2");
        answer("sessions", json("= host1 [{'entity_name':'client.holdfast','global_id':7}]"));
        answer("watchers", json("= web {'watchers':[{'client':7}]}"));
        server.text("GET /datastores/fast", 200, json("""
                        {'id':'d','name':'fast','ceph':{'fsid':'f','username':'holdfast-2'},
                         'cephStatus':{'osds':[{'host':'host1'}]}}"""))
                .text("PATCH /datastores/fast", 200, "{}")
                .text("GET /vms", 200, json("{'items':[{'id':'v'}]}"))
                .text("GET /vms/v", 200, json("""
                        {'id':'v','name':'web1','state':'running','host':{'id':'h'},
                         'disks':[{'datastore':{'id':'d'},'volume':'web'}]}"""))
                .text(
                        "GET /vms/v/move-targets",
                        200,
                        json("{'items':[{'fits':false,'reason':{'text':{'en':'No room'}}}]}"));
        assertThat(datastore("rotate-keys fast --yes").err()).contains("stays valid", "web1: No room");
        assertThat(changes()).containsExactly("pool_user 1");

        answer("sessions", json("= host1 [{'entity_name':'client.holdfast-2','global_id':7}]"));
        assertThat(datastore("rotate-keys fast --yes").exitCode()).isZero();
        assertThat(changes()).containsExactly("pool_user 1", "pool_user 1", "remove_user 1", "keys_changed 1");
    }

    @Test
    void theMonitorsOfASiteStandInDifferentRacks() {
        List<CephHost> hosts = Stream.of("a1", "a2", "b1")
                .map(name ->
                        new CephHost(name, "east", name.substring(0, 1), RootShell.here(_ -> ""), List.of(), Map.of()))
                .toList();
        assertThat(CephStretch.byRacks(hosts, Set.of()))
                .extracting(CephHost::name)
                .containsExactly("a1", "b1", "a2");
        assertThat(CephStretch.byRacks(hosts, Set.of("a2")))
                .extracting(CephHost::name)
                .containsExactly("a2", "b1", "a1");
    }
}
