package io.holdfast.manager;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;

/** For {@link EveryCommandTest}: virtual machines, their disks, networks and backups. */
final class VmTrials {
    private static final String NAS = "/backup-repositories/nas";
    private static final String LOGIN = " --vcenter $vcenter --thumbprint $thumbprint --user reader";

    private VmTrials() {}

    static void add(Trials trials) {
        volumes(trials);
        machines(trials);
        snapshots(trials);
        networks(trials);
        diskExports(trials);
        backups(trials);

        copies(trials);
        folders(trials);
        sets(trials);
        keys(trials);
        encryptedVms(trials);
        DeviceTrials.add(trials);
        RescueTrials.add(trials);
    }

    private static void volumes(Trials trials) {
        trials.then(typist -> {
            byte[] hybrid = new byte[4096];
            hybrid[510] = 0x55;
            hybrid[511] = (byte) 0xAA;
            Files.write(typist.folder.resolve("debian.iso"), hybrid);
            Files.writeString(typist.folder.resolve("id.pub"), "ssh-ed25519 AAAAC3Nza admin@desk\n");
        });
        trials.type("image upload $here/debian.iso", "debian.iso");
        trials.type("image upload $here/debian.iso --name cloud", "cloud");
        // The manager fetches nothing from its own loopback, and tests reach nothing else.
        trials.type("image download $web/cloud.qcow2", "127.0.0.1").exits(4);
        trials.type("image list", "debian.iso", "cloud");
        trials.type("import $here/debian.iso --name imported --memory 64MiB --nic business", "imported");
        trials.type("import $here/debian.iso --name imported --memory 96MiB --nic business --preview", "96 MiB")
                .exits(4);
        trials.type("vm export imported $here/imported.ova", "imported.ova");
        trials.then(typist -> assertThat(typist.folder.resolve("imported.ova")).isNotEmptyFile());
        trials.type("datastore add second --path /srv/second", "second");
        trials.type("datastore set second --in-flight-millis 500", "second");
        trials.type("datastore list", "shared", "second");
        trials.type("datastore show shared", "/srv/shared", "host1");
        trials.type("volume create data 20MiB --datastore shared", "data");
        trials.type("volume copy data data2", "data2");
        trials.type("datastore add retired --path /srv/retired", "retired");
        trials.type("volume migrate data2 --datastore retired", "data2").untilTaken();
        trials.type("volume delete data2-old", "data2-old");
        trials.type("datastore evacuate retired --to shared --preview", "data2", "20 MiB");
        trials.type("datastore evacuate retired --to shared --parallel 1", "retired");
        trials.type("datastore remove retired", "retired");
        trials.type("volume clone cloud thin", "thin");
        trials.type(
                        "image upload $here/debian.iso --name wrong --datastore shared --checksum " + "0".repeat(40),
                        "SHA-1")
                .exits(4);
        trials.type("volume upload wrong $here/debian.iso --datastore shared --checksum " + "0".repeat(128), "SHA-512")
                .exits(4);
        trials.type("volume upload sent $here/debian.iso --datastore shared", "sent");
        trials.type("volume download sent $here/sent.qcow2", "sent.qcow2");
        trials.then(typist -> assertThat(typist.folder.resolve("sent.qcow2")).hasContent("disk"));
        trials.type("volume show data", "20 MiB");
        trials.type("volume list", "data2", "imported");
        trials.type("volume delete data2", "data2");
    }

    private static void machines(Trials trials) {
        trials.type("vm systems", "win11");
        trials.type(
                "vm create web --cpu 1 --memory 64MiB --disk shared:16MiB --cdrom debian.iso --nic business --start",
                "web");
        trials.awaitVm("web", "running");
        trials.type("vm set web --priority high --tag shop --notes 'the shop'", "web");
        trials.type("vm set web --contact 'Shop team'", "web");
        trials.type("vm show web", "Shop team");
        trials.type("vm schedule web --start 07:30 --days mon-fri", "07:30");
        trials.type("vm nic web --disconnect", "52:54:00");
        trials.await("/vms/web", "/nics/0/connected", "false");
        trials.type("vm nic web business --network business --connect", "52:54:00");
        trials.type("vm plug web --disk shared:data --nic business", "web");
        trials.type("volume resize data 30MiB", "data");
        trials.type("vm show web", "the shop", "disk1", "07:30", "debian");
        trials.type("vm schedule web --off", "web");
        trials.type("vm list", "web", "vm1", "64 MiB");
        trials.type("vm guest web", "192.0.2.7");
        trials.type("vm console web").reads("").verbatim();
        trials.type("vm disc web", "web");
        trials.type("vm reset web", "web");
        trials.type("vm set web --cpu-shares 200 --cpu-reservation 0.25", "web");
        trials.type("vm show web", "200", "0.25");
        trials.type("vm reboot web", "web");
        trials.awaitVm("web", "running");
        trials.type("volume migrate web disk1 --datastore second").untilTaken();
        trials.type("vm unplug web disk1", "disk1").untilTaken();
        trials.type("vm plug web --disk shared:8MiB --replaces disk1", "web");
        trials.type("vm set web --boot-disk disk1,disk0 --machine-version auto", "web");
        trials.type("vm show web", "disk1,disk0,cdrom", "scsi-0:0:0:1", "pci-0000:01:00.0");
        trials.type("vm set web --boot-disk disk0", "web");
        trials.type("vm set web --nested-virtualization true", "web");
        trials.await("/vms/web", "/nestedVirtualization", "true");
        trials.type("vm unplug web disk1", "disk1").untilTaken();
        trials.then(typist ->
                typist.values.put("other", typist.cluster.hostOf("web").equals("host1") ? "host2" : "host1"));
        trials.type("vm operations web", "OVA");
        trials.type("vm targets web", "$other");
        trials.type("vm targets web --cold", "$other");
        trials.type("vm move web $other", "$other");
        trials.await("/vms/web", "/host/name", "$other");
        trials.awaitVm("web", "running");
    }

    static void sets(Trials trials) {
        trials.type("vm create set1 --cpu 1 --memory 64MiB --disk shared:8MiB --priority high", "set1");
        trials.type("vm create set2 --cpu 1 --memory 64MiB --disk shared:8MiB --priority low", "set2");
        trials.type("vm set set1 set2 --add-tag patch", "set1", "set2");
        trials.type("vm start --with-tag patch --wait", "set1", "set2");
        trials.type("snapshot create --with-tag patch before-patch", "set1", "set2");
        trials.type("snapshot delete --with-tag patch before-patch --dry-run", "set1", "set2");
        trials.type("snapshot delete set1 before-patch", "set1");
        trials.type("snapshot delete --with-tag patch before-patch", "set2");
        trials.type("vm stop --with-tag patch --in-state running --wait", "set1", "set2");
        trials.await("/vms/set1", "/state", "stopped");
        trials.type("vm delete set1 --disks", "set1");
        trials.type("vm delete set2 --disks", "set2");
    }

    private static void snapshots(Trials trials) {
        trials.type("snapshot create web before", "before").untilTaken();
        trials.type("snapshot list web", "before");
        trials.type("snapshot list --since 1h", "web", "before", "shared");
        trials.type("snapshot revert web before --restart", "before").untilTaken();
        trials.awaitVm("web", "running");
        trials.type("vm suspend web", "web").untilTaken();
        trials.await("/vms/web", "/suspended", "true");
        trials.type("vm set web --memory 128MiB", "discard-memory").exits(4);
        trials.type("vm resume web", "web");
        trials.type("snapshot create web warm --memory", "warm").untilTaken();
        trials.type("snapshot revert web warm --restart", "warm").untilTaken();
        trials.awaitVm("web", "running");
        trials.type("snapshot delete web warm", "warm").untilTaken();
        trials.type("vm suspend web", "web").untilTaken();
        trials.type("vm discard-memory web", "web").untilTaken();
        trials.type("vm start web", "web").untilTaken();
        trials.awaitVm("web", "running");
        trials.type("snapshot plan web --hours 24 --keep 3", "24");
        trials.type("snapshot plan web", "24");
        trials.type("snapshot plan web --off", "web");
        trials.type("vm set web --shutdown-grace-millis 900000 --may-power-off true --patience-millis 7000", "web");
        trials.type("vm show web", "900000", "7000 ms");
        trials.type("vm set web --add-tag tier1 --add-tag tier2", "web");
        trials.type("vm show web", "tier1 tier2");
        trials.type("vm set web --remove-tag tier1 --remove-tag tier2", "web");
        trials.type("vm set web --patience-millis 15001", "15000").exits(4);
        trials.type("vm stop web --no-kill", "web");
        trials.type("vm stop web --kill", "web");
        trials.awaitVm("web", "stopped");
        trials.type("snapshot revert web before --settings --yes", "before");
        trials.then(typist -> typist.agents.findings.diskWorkFailure = "nothing was changed: no such snapshot");
        trials.type("snapshot revert web before", "no such snapshot").exits(1);
        trials.then(typist -> typist.agents.findings.diskWorkFailure = "");
        trials.type("snapshot revert web before --give-up", "before");
        trials.type("snapshot delete web before", "before").untilTaken();
        trials.type("vm targets web --start", "host1");
        trials.type("vm start web --host host1", "web").untilTaken();
        trials.awaitVm("web", "running");
    }

    private static void networks(Trials trials) {
        trials.then(typist -> typist.cluster.host("host2").ownNetworks.installFromIso(2));
        trials.type("host-network set migration --vlan 40 --addresses 10.0.9.11-10.0.9.99/24", "default");
        trials.type("host-network show", "10.0.9.11/24", "host1", "eno1");
        trials.type("host-network apply", "default");
        trials.type("host-network remove migration", "default");
        trials.type("switch create vms --uplinks eno3,eno4", "vms");
        trials.type("switch set vms --mtu 9000", "vms");
        trials.type("port-group add vms office --vlan 20", "vms");
        trials.type("cluster set default --anti-spoofing business=true", "default");
        trials.type("port-group set vms office --vlan 21 --anti-spoofing", "vms");
        trials.type("port-group add-rule vms office deny in --protocol tcp --ports 23", "vms");
        trials.type("switch apply vms", "vms");
        trials.type(
                "vm create desk --memory 64MiB --disk shared:16MiB --nic office --priority low --max-restarts 2",
                "desk");
        trials.await("/vms/desk", "/priority", "low");
        trials.await("/vms/desk", "/maxRestarts", "2");
        trials.type("port-group bind vms office desk 192.0.2.9", "vms");
        trials.type("port-group show vms office", "23", "192.0.2.9");
        trials.type("switch list", "9000");
        trials.type("switch show vms", "office", "eno3", "21");
        trials.type("port-group remove-rule vms office 1", "vms");
        trials.type("vm delete desk", "desk");
        trials.type("port-group remove vms office", "vms");
        trials.type("switch remove vms", "vms");
    }

    private static void diskExports(Trials trials) {
        String open = "vm-backup export open web --decrypt --client nightly --certificates $here/tls";
        trials.type(open, "nbds://", "/disk0?tls-certificates=$here/tls");
        trials.then(typist -> assertThat(typist.folder.resolve("tls/client-key.pem"))
                .content()
                .contains("PRIVATE KEY"));
        trials.keep("checkpoint", "/tasks?kind=disk-export", "/items/0/id");
        trials.type("vm-backup export close web $checkpoint", "--since $checkpoint");
        trials.type(open + " --since $checkpoint", "qemu:dirty-bitmap:");
        trials.type("vm-backup export close web $checkpoint", "web").exits(4);
        trials.keep("checkpoint", "/tasks?kind=disk-export", "/items/0/id");
        trials.type("vm-backup export close web $checkpoint");
    }

    private static void backups(Trials trials) {
        trials.then(typist -> typist.variables.put("HOLDFAST_REPOSITORY_PASSWORD", TwinRepository.PASSWORD));
        trials.type("repository add nas /mnt/backup --read-back-days 2 --region north --bucket-lookup dns", "nas");
        trials.type("repository list", "/mnt/backup");
        trials.type("repository signing-key");
        trials.type("repository retire-key");
        trials.type("vm-backup create web");
        trials.keep("task", "/tasks?kind=backup", "/items/0/id");
        trials.type("task list --kind backup", "$task", "web", "nas");
        trials.type("task show $task", "web", "root");
        trials.type("task wait $task", "web");
        trials.type("task show nothing").exits(3);
        trials.keep("backup", NAS + "/backups", "/items/0/id");
        trials.type("repository check nas --no-repair");
        trials.type("vm-backup list", "$backup", "web");
        trials.type("vm-backup files web /part1/etc", "hosts");
        trials.type("vm-backup restore web --name web-again", "web-again");
        trials.then(typist -> typist.cluster.guestsAnswer());
        trials.type("vm-backup test web");
        trials.type("vm-backup-policy set nightly --tag nobody --keep-last 3 --keep-deleted-days 91", "nightly");
        trials.type("vm-backup-policy list", "nightly", "nas", "91");
        trials.type("vm-backup status", "web");
        trials.type("vm-backup prune");
        trials.type("vm-backup-policy remove nightly", "nightly");

        trials.type("recovery-plan set shop --group web --max-age-hours 72", "shop");
        trials.type("recovery-plan drill shop");
        trials.type("recovery-plan list", "shop", "web");
        trials.type("site-backup create");
        trials.keep("site", NAS + "/site-backups", "/items/0/id");
        trials.type("site-backup list", "$site");
        trials.type("site-backup save $site $here/site.json", "site.json");
        trials.type("recovery-plan remove shop", "shop");
        trials.type("site-backup import $site", "shop");
        trials.type("vm stop web --force", "web");
        trials.awaitVm("web", "stopped");
        trials.type("vm delete web --disks", "web-disk0");
        trials.type("recovery-plan recover shop --confirm shop");
        trials.type("recovery-plan remove shop", "shop");

        trials.then(VmTrials::beginSlowBackup);
        trials.type("vm-backup jobs", "$job");
        trials.type("vm-backup cancel $job");
        trials.await("/backup-jobs/$job", "/stage", "failed");
        trials.then(VmTrials::beginSlowBackup);
        trials.type("task list --active", "$job");
        trials.type("task wait $job --timeout-seconds 0", "web").exits(1);
        trials.type("task cancel $job", "web");
        trials.type("task wait $job", "web").exits(1);
        trials.await("/tasks/$job", "/state", "cancelled");
        trials.then(typist -> typist.agents.repository.slow = false);
        trials.type("vm-backup delete $backup", "$backup");
        trials.type("repository remove nas", "nas").untilTaken();
    }

    private static void beginSlowBackup(Typist typist) {
        typist.agents.repository.slow = true;
        var begun = typist.manager().post("/vms/web/backups", "{\"repository\": \"nas\"}");
        typist.values.put("job", begun.body().path("id").asText());
    }

    private static void copies(Trials trials) {
        trials.type("vm clone imported twin", "twin");
        trials.type("vm template imported golden", "golden");
        trials.type("template create imported silver --datastore shared", "silver");
        trials.type("template list", "silver", "golden");
        trials.type("template rename silver Silver-2026", "Silver-2026");
        trials.type("template set silver --template-version 2026.3 --deprecated true --notes old", "silver");
        trials.type("template show silver", "2026.3", "old");
        trials.type("template set silver --deprecated false", "silver");
        trials.type("template deploy silver deployed --cpu 1 --customize --domain example.com", "deployed");
        trials.type("vm list --from-template silver", "deployed");
        trials.type("vm customization deployed", "deployed");
        trials.type("vm customization deployed --dismiss", "deployed");
        trials.await("/volumes/deployed-disk0", "/stage", "ready");
        trials.type("vm delete deployed --disks", "deployed");
        trials.type("template delete silver", "silver");
        trials.type("template set silver --notes gone", "template list").exits(3);
        trials.type("vm list --from-template bronze", "bronze").exits(3);
        trials.type("vm create fresh --memory 64MiB --image golden --user admin --ssh-key $here/id.pub", "fresh");
        trials.type(
                "vm create safe --memory 64MiB --disk shared:16MiB --firmware uefi --tpm --firmware-datastore shared",
                "safe");
        trials.type("vm clone safe other --tpm-state new --firmware-datastore shared", "other");
        trials.type("vm show other", "other-firmware-");
        trials.type("vm template safe sealed", "sealed");
        trials.type("vm create heir --image sealed --tpm-state copy", "heir");
        trials.type("vm show heir", "uefi, TPM 2.0", "64");
        trials.type("volume move safe disk0 --datastore second").untilTaken();
        trials.type("vm delete safe --disks --keep-firmware", "safe-disk0");
        String later = "vm create later --memory 64MiB --disk shared:safe-disk0-old --firmware uefi --tpm"
                + " --firmware-volume safe-firmware";
        trials.type(later, "--allow-replaced").exits(4);
        trials.type(later + " --allow-replaced", "later");
        trials.await("/volumes/later-firmware", "/stage", "ready");
        trials.type("vm delete later --disks", "safe-disk0-old");
        trials.type("vm create past --memory 64MiB --disk shared:16MiB", "past");
        trials.type("snapshot create past once", "once");
        trials.type("vm delete past", "past").untilTaken();
        trials.type("volume delete-snapshots past-disk0", "past-disk0");
        trials.type("volume delete-snapshots past-disk0", "past-disk0").exits(4);
        trials.type("image delete debian.iso", "debian.iso");
        trials.type("datastore add nas --nfs nas1:/vms --nfs-version 4.2", "nas");
        trials.await("/datastores/nas", "/hosts/0/mount/version", "4.2");
        trials.type("datastore show nas", "nfs nas1:/vms", "/var/lib/holdfast-mounts/", "1 m 30 s");
        trials.type("datastore set nas --nfs-version 3", "nas");
        trials.await("/datastores/nas", "/nfs/version", "3");
        trials.type("datastore remove nas", "nas");
        trials.type("datastore import nas --nfs nas1:/vms --former-hosts-off", "nas");
        trials.type("datastore remove nas", "nas");
        trials.type(
                "vm create big --cpu 2 --memory 128MiB --disk shared:16MiB --max-cpu 4 --max-memory 1GiB --numa-nodes 2 --huge-pages --disk-iops 5000 --start",
                "big");
        trials.awaitVm("big", "running");
        trials.type("vm set big --cpu 4 --memory 256MiB --disk-rate 50MiB --network-rate 10MiB/s", "big");
        trials.await("/vms/big", "/cpuCores", "4");
        trials.type("vm set big --cpu 2 --no-fast", "2 CPU, 256 MiB");
        trials.type("vm show big", "NUMA", "1 GiB", "5000 IOPS", "50 MiB/s", "10 MiB/s");
        trials.type("vm stop big --force", "big");
        trials.awaitVm("big", "stopped");
        trials.type("vm delete big --disks", "big");
        trials.type("datastore add third --path /srv/third", "third");
        trials.type("datastore remove third", "third");
        trials.type("datastore import third --path /srv/third --former-hosts-off --start", "third");
        trials.type("datastore set third --path /srv/third", "third");
        trials.type("datastore forget third --confirm third", "third");
    }

    private static void saveRecoveryKey(Trials trials) {
        trials.type("encryption create-recovery-key --output $here/recovery.key", "recovery.key");
        trials.type("encryption confirm-recovery-key --file $here/recovery.key");
    }

    private static void keys(Trials trials) {
        trials.type("encryption show", "create-recovery-key");
        trials.type("encryption create-recovery-key", "HFRK1");
        trials.type("encryption confirm-recovery-key", "HFRK1")
                .reads("mistyped\n")
                .exits(4);
        saveRecoveryKey(trials);
        trials.then(typist -> assertThat(Files.getPosixFilePermissions(typist.folder.resolve("recovery.key")))
                .isEqualTo(PosixFilePermissions.fromString("rw-------")));
        trials.then(typist -> Files.writeString(typist.folder.resolve("kmip-password"), "a password\r\n"));
        trials.type(
                "encryption set-key-server $kmip --ca $kmipca --certificate $kmipclient --key $kmipkey --server-name 127.0.0.1"
                        + " --username holdfast --password-file $here/kmip-password",
                "$kmip");
        trials.type("encryption rotate");
        trials.type("encryption show", "KMIP $kmip");
        trials.type("encryption unlock --file $here/recovery.key");
        trials.type("encryption remove-key-server");
    }

    private static void encryptedVms(Trials trials) {
        trials.type("vm create payroll --memory 64MiB --disk shared:16MiB", "payroll");
        trials.type("vm clone payroll payroll2 --encrypted", "payroll2");
        trials.type("vm encrypt payroll", "payroll");
        trials.type("vm create vault --memory 64MiB --disk shared:16MiB --encrypted", "vault");
        trials.type("import $here/debian.iso --name sealed --memory 64MiB --datastore shared --encrypted", "sealed");
        trials.type("vm export sealed $here/sealed.ova", "--decrypt").exits(4);
        trials.type("vm export sealed $here/sealed.ova --decrypt", "sealed.ova");
        for (String vm : List.of("payroll", "payroll2", "vault", "sealed")) {
            trials.await("/vms/" + vm, "/encryption", "full");
            trials.type("vm delete " + vm + " --disks", vm).untilTaken();
        }
        for (String how : List.of("create secrets 1MiB", "copy cloud secrets", "upload secrets $here/debian.iso")) {
            trials.type("volume " + how + " --datastore shared --encrypted", "secrets");
            trials.await("/volumes/secrets", "/encrypted", "true");
            trials.type("volume delete secrets", "secrets");
        }
    }

    private static void folders(Trials trials) {
        trials.type("folder create '/Веб магазин' --max-vms 1 --max-memory 1GiB", "/Веб магазин");
        trials.type("folder create 'Веб магазин/test'", "/Веб магазин/test");
        trials.type(
                "vm create 'Заказы Web 1' --memory 64MiB --disk shared:16MiB --folder '/Веб магазин/test'", "web-1-");
        trials.type("vm show 'Заказы Web 1'", "Заказы Web 1", "/Веб магазин/test");
        trials.type("vm set twin --folder '/Веб магазин'", "/Веб магазин").exits(4);
        trials.type("folder set '/Веб магазин' --name shop --max-vms none", "/shop");
        trials.type("vm set twin --folder shop --display-name 'The twin'", "twin");
        trials.type("vm list --folder shop", "twin (The twin)", "Заказы Web 1");
        trials.type("folder set /shop/test --max-cpu 8 --networks none --datastores all", "/shop/test");
        trials.type("folder list", "/shop/test", "128 MiB / 1 GiB");
        trials.type("folder show shop", "shared", "business");
        trials.type("folder show nothing", "nothing").exits(3);
        trials.type("snapshot create 'Заказы Web 1' 'До обновления' --description 'kernel 6.1'", "snapshot-")
                .untilTaken();
        trials.type("snapshot set 'Заказы Web 1' 'До обновления' --display-name 'Before it'", "До обновления");
        trials.type("snapshot list 'Заказы Web 1'", "Before it", "kernel 6.1");
        trials.type("image set cloud --display-name 'Облачный образ'", "cloud");
        trials.type("search ОБРАЗ", "cloud (Облачный образ)");
        trials.type("vm delete 'Заказы Web 1' --disks", "Заказы Web 1").untilTaken();
        trials.type("folder delete /shop/test", "/shop/test");
    }

    /** All typists share one vCenter. So they take only a VM that is off, of which nothing changes there. */
    static Trials fromVsphere() {
        Trials trials = new Trials();
        trials.then(typist -> typist.variables.put("HOLDFAST_VSPHERE_PASSWORD", VsphereSimulator.PASSWORD));
        trials.type("import vsphere --map DC0_C0_RP0_VM0=vm1" + LOGIN, "priority=highest")
                .untranslated();
        trials.type("import vm" + LOGIN, "old shop");
        trials.type("import vm 'old shop' --preview --nic nowhere" + LOGIN, "nowhere")
                .exits(3);
        trials.type("import vm web --preview --nic business" + LOGIN, "DC0_DVPG0", "BIOS UUID", "B/s");
        trials.then(
                typist -> assertThat(typist.manager().get("/imports").items()).isEmpty());
        saveRecoveryKey(trials);
        trials.type("import vm 'old shop' --name shop --nic business --encrypted" + LOGIN, "shop");
        trials.await("/vms/shop", "/encryption", "full");
        trials.await("/vms/shop", "/displayName", "old shop");
        trials.then(typist -> {
            typist.agents.transfers.unattended = false;
            String body = """
                    {"url": "https://%s", "thumbprint": "%s", "user": "reader", "password": "%s",
                     "vm": "old shop", "name": "late", "datastore": "shared", "networks": ["business"]}""";
            assertThat(typist.manager().send("DELETE", "/vms/shop", null).status())
                    .isEqualTo(204);
            var begun = typist.manager()
                    .post(
                            "/imports",
                            body.formatted(
                                    typist.values.get("vcenter"),
                                    typist.values.get("thumbprint"),
                                    VsphereSimulator.PASSWORD));
            assertThat(begun.status()).as("%s", begun.body()).isEqualTo(202);
        });
        trials.type("import list", "shop", "late");
        trials.type("import cancel late", "late");
        trials.await("/imports/late", "/state", "cancelled");
        startAtOnce(trials);
        waves(trials);
        return trials;
    }

    private static void startAtOnce(Trials trials) {
        trials.then(typist -> typist.agents.repository.slowCopy = true);
        trials.type(
                "import vm 'old shop' --name quick --nic business --start-at-once --disk-bus virtio-scsi"
                        + " --nic-model virtio" + LOGIN,
                "quick",
                "import list");
        trials.await("/vms/quick", "/hardware/diskBus", "virtio-scsi");
        trials.await("/imports/quick", "/step", "copy-behind");
        trials.type("import list", "quick", "%");
        trials.type("import cancel quick", "quick").exits(4);
        trials.type("import resume quick" + LOGIN, "quick");
        trials.type("import resume quick --unchanged", "quick");
        // The way back, as the manual has it.
        trials.type("vm stop quick --force", "quick");
        trials.awaitVm("quick", "stopped");
        trials.type("vm delete quick --disks", "quick-disk0").untilTaken();
        trials.await("/imports/quick", "/state", "cancelled");
    }

    private static void waves(Trials trials) {
        String plan = "wave set move --vm 'old shop' --name 'old shop=store' --map DC0_DVPG0=business" + LOGIN;
        trials.type(plan + " --vm nobody --after 'nobody=old shop'", "move");
        trials.type("wave check move", "store", "nobody").exits(6);

        // No host finishes this copy, so the cut-over is still under way.
        trials.type(plan + " --full-copy", "move");
        trials.then(typist -> assertThat(typist.manager()
                        .send("POST", "/waves/move/actions/cut-over", null)
                        .status())
                .isEqualTo(202));
        trials.await("/waves/move", "/vms/0/state", "copying");
        trials.type("wave cancel move", "root");

        trials.type(plan + " --pause 0 --encrypted", "move");
        trials.type("wave check move", "store", "1 MiB");
        trials.type("wave test move", "store-test", "wave end-test move");
        trials.type("wave list", "move", "$vcenter");
        trials.type("wave end-test move", "move");
        trials.type("wave cut-over move --yes", "store", "wave show move");
        trials.awaitVm("store", "running");
        trials.await("/vms/store", "/encryption", "full");
        trials.then(typist -> typist.agents.repository.slowCopy = false);
        trials.await("/waves/move", "/vms/0/state", "started");
        trials.type("wave show move", "DC0_DVPG0=business", "store");
        trials.type("wave delete move", "move");
    }
}
