package io.holdfast.provider.resources;

import static io.holdfast.provider.schema.Attribute.MIB;
import static io.holdfast.provider.schema.Attribute.flag;
import static io.holdfast.provider.schema.Attribute.list;
import static io.holdfast.provider.schema.Attribute.number;
import static io.holdfast.provider.schema.Attribute.set;
import static io.holdfast.provider.schema.Attribute.text;

import io.holdfast.api.ApiRequests;
import io.holdfast.api.VmOption;
import io.holdfast.provider.schema.Attribute;
import io.holdfast.provider.schema.Block;
import io.holdfast.provider.schema.Change;
import io.holdfast.provider.schema.Drift;

/** The attributes of {@code holdfast_vm}. None tells where it runs, so a failover or a move is no drift. */
final class VmSchema {
    static final Block CLOUD_INIT = Block.of(
            "cloud_init",
            "What cloud-init in a new guest is told.",
            text("host_name", "Default: the VM's name.").at("/hostName"),
            text("user", "Signs in by key, and may use sudo.").at("/user"),
            list("ssh_keys", "Public keys.").at("/sshKeys"),
            text("user_data", "A whole #cloud-config, instead of user and keys. It is kept in the state.")
                    .secret()
                    .at("/userData"),
            text("address", "Of the first card, such as 192.0.2.10/24. Default: DHCP.")
                    .at("/network/address"),
            text("gateway", "With address.").at("/network/gateway"),
            list("name_servers", "With address.").at("/network/nameServers"));

    static final Block CUSTOMIZATION = Block.of(
            "customization",
            "Gives the installed guest of a new VM its own identity, without cloud-init. The state keeps its passwords.",
            text("host_name", "Default: the VM's name.").at("/hostName"),
            text("domain", "Linux: its DNS domain. Windows: the domain to join.")
                    .at("/domain"),
            text("address", "Of the first card, such as 192.0.2.10/24. Default: DHCP.")
                    .at("/network/address"),
            text("gateway", "With address.").at("/network/gateway"),
            list("name_servers", "With address.").at("/network/nameServers"),
            text("admin_password", "Windows: of Administrator.").secret().at("/adminPassword"),
            text("workgroup", "Windows: instead of a domain.").at("/workgroup"),
            text("domain_user", "Windows: who may join it to the domain.").at("/domainUser"),
            text("domain_password", "Windows: of that user.").secret().at("/domainPassword"),
            text("organizational_unit", "Windows: where in the domain.").at("/organizationalUnit"),
            text("locale", "Windows: such as en-US.").at("/locale"),
            text("product_key", "Windows.").secret().at("/productKey"),
            text("time_zone", "Windows: as tzutil /l lists it.").at("/timeZone"),
            text("local_user", "Windows: a further local administrator.").at("/localUser"),
            text("local_password", "Windows: of that user.").secret().at("/localPassword"));

    static final Block VM = Block.of(
                    "holdfast_vm",
                    "A virtual machine. A setting without a default stays as the manager has it, where it is left out.",
                    text("id", "Its id.").computed(),
                    text("name", "Its name.").required().at("/name"),
                    text("display_name", "As people write it.").kept().at("/displayName"),
                    text("cluster", "The name of its cluster.").kept(),
                    text("folder", "The path or id of its folder; /: none.")
                            .kept()
                            .at("/folder"),
                    text("power", "What is wanted of it.")
                            .oneOf("started", "stopped")
                            .orElse("started"),
                    number("cpu_cores", "A template brings its own.").kept().at("/cpuCores"),
                    number("memory_mib", "A template brings its own.")
                            .kept()
                            .at("/memoryBytes")
                            .in(MIB),
                    number("max_cpu_cores", "It can grow to so many while it runs.")
                            .kept()
                            .at("/hardware/tuning/maxCpuCores"),
                    number("max_memory_mib", "It can grow to so much while it runs.")
                            .kept()
                            .at("/hardware/tuning/maxMemoryBytes")
                            .in(MIB),
                    // These three are sent after the VM is made. So they are checked here.
                    set("tags", "Words that group VMs.")
                            .matching(
                                    "[\\p{L}\\p{N}][\\p{L}\\p{N}._:=-]{0,62}",
                                    "made of up to 63 letters, digits and ._:=- each")
                            .kept()
                            .at("/tags"),
                    text("notes", "Any text.")
                            .matching(".{0,4000}", "at most 4000 characters long")
                            .kept()
                            .at("/notes"),
                    text("contact", "Whom to ask about it.")
                            .matching(".{0,200}", "at most 200 characters long")
                            .kept()
                            .at("/contact"),
                    text("firmware", "Set when it is made.")
                            .oneOf("bios", "uefi", "secure-boot")
                            .kept()
                            .at("/hardware/firmware"),
                    text("machine", "Set when it is made.")
                            .oneOf("q35", "pc", "virt")
                            .kept()
                            .at("/hardware/machine"),
                    flag("encrypted", "Its disks and its TPM state are encrypted. Set when it is made.")
                            .kept(),
                    flag("tpm", "It has a TPM 2.0.").kept().at("/hardware/tpm"),
                    text("template", "A new VM gets copies of all its disks, and its settings. Blocks add more disks."),
                    text("template_datastore", "For those copies. Default: that of the template."),
                    number("template_disk_gib", "A larger size for the template's first disk."),
                    set(VmDisks.DEPLOYED, "The ids of the volumes that came with the template. They go with the VM.")
                            .computed(),
                    text("firmware_volume", "A new VM begins with the TPM that a destroyed one has left there."),
                    flag("windows", "Its hardware suits Windows.").kept().at("/hardware/windows"),
                    list("boot_order", "What the firmware tries.")
                            .oneOf("disk", "cdrom", "network")
                            .kept()
                            .at("/hardware/bootOrder"),
                    text("cpu_model", "auto, host-model, or a model of libvirt.")
                            .kept()
                            .at("/hardware/cpuModel"),
                    text("disk_bus", "Of all disks.")
                            .oneOf("virtio-scsi", "virtio-blk", "sata", "ide", "lsi", "megasas", "pvscsi", "mptsas")
                            .kept()
                            .at("/hardware/diskBus"),
                    text("nic_model", "Of all cards.")
                            .oneOf("virtio", "e1000e", "e1000", "rtl8139", "vmxnet3")
                            .kept()
                            .at("/hardware/nicModel"),
                    list("devices", "The label of each passthrough device, from its next start on.")
                            .kept()
                            .at("/hardware/passthrough"),
                    text("cdrom", "The name or id of the image in its drive; empty: none.")
                            .kept(),
                    number("disk_iops", "Limit for each disk; 0: none.").kept().at("/limits/diskIops"),
                    number("disk_bytes_per_second", "Limit for each disk; 0: none.")
                            .kept()
                            .at("/limits/diskBytesPerSecond"),
                    number("network_bytes_per_second", "Limit for each card; 0: none.")
                            .kept()
                            .at("/limits/networkBytesPerSecond"),
                    flag("allow_restart", "It is shut down and started when a change needs that.")
                            .orElse(false),
                    flag("force_power_off", "Its power is cut when its guest has not shut down after the grace.")
                            .orElse(false),
                    flag("keep_disks", "Its disks stay when it is destroyed, and so does its TPM.")
                            .orElse(false),
                    Change.deletionProtection(),
                    set(VmDisks.OTHERS, "The volumes that somebody else has plugged in. They are left alone.")
                            .computed(),
                    Drift.attribute(),
                    flag(Change.ALLOW_DATA_LOSS, "A change may remove a disk, or delete the VM and make it anew.")
                            .orElse(false))
            .plus(ApiRequests.VM_OPTIONS.stream().map(VmSchema::attribute).toList())
            .with(VmDisks.DISK, VmNics.NIC, CLOUD_INIT, CUSTOMIZATION);

    private VmSchema() {}

    private static Attribute attribute(VmOption option) {
        String name = option.name('_');
        String help = option.description() + ".";
        Attribute attribute = switch (option.type()) {
            case BOOLEAN -> flag(name, help);
            case INTEGER -> number(name, help);
            case STRING ->
                option.choices().isEmpty()
                        ? text(name, help)
                        : text(name, help).oneOf(option.choices().toArray(String[]::new));
        };
        return attribute.kept().at("/" + option.field());
    }
}
