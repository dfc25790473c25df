"""What only a new virtual machine takes: its template, its first disks and cards, and its identity."""

from __future__ import annotations

from . import vm_settings, volumes
from .manager import Json, Manager, Refusal
from .task import GIB, Task, given, times

TEXT: Json = {"type": "str"}
TEXTS = {"type": "list", "elements": "str"}
# The options of a customization besides its address, and their fields.
CUSTOMIZATION = {
    "host_name": "hostName",
    "domain": "domain",
    "admin_password": "adminPassword",
    "workgroup": "workgroup",
    "domain_user": "domainUser",
    "domain_password": "domainPassword",
    "organizational_unit": "organizationalUnit",
    "locale": "locale",
    "product_key": "productKey",
    "time_zone": "timeZone",
    "local_user": "localUser",
    "local_password": "localPassword",
}
OPTIONS: Json = {
    "template": TEXT,
    "template_datastore": TEXT,
    "template_disk_gib": {"type": "int"},
    "customization": {
        "type": "dict",
        "options": {
            **{name: {**TEXT, "no_log": name.endswith(("_password", "_key"))} for name in CUSTOMIZATION},
            "address": TEXT,
            "gateway": TEXT,
            "name_servers": TEXTS,
        },
    },
    "clone_of": TEXT,
    "encrypted": {"type": "bool"},
    "firmware_volume": TEXT,
    "disks": {
        "type": "list",
        "elements": "dict",
        "options": {
            "datastore": {"type": "str", "required": True},
            "size_gib": {"type": "int"},
            "image": TEXT,
            "volume": TEXT,
            "sharing": {**TEXT, "choices": ["multi-writer", "scsi-reservations"]},
        },
        "mutually_exclusive": [("image", "volume")],
        "required_one_of": [("size_gib", "image", "volume")],
    },
    "nics": {"type": "list", "elements": "dict", "options": {"network": {**TEXT, "required": True}, "mac": TEXT}},
    "cloud_init": {
        "type": "dict",
        "options": {
            "host_name": TEXT,
            "user": TEXT,
            "ssh_keys": {**TEXTS, "no_log": False},
            "user_data": {**TEXT, "no_log": True},
            "address": TEXT,
            "gateway": TEXT,
            "name_servers": TEXTS,
        },
    },
}


def request(manager: Manager, options: Json) -> Json:
    disks, nics, seed = options["disks"], options["nics"], options["cloud_init"]
    return given(
        name=options["name"],
        cluster=options["cluster"],
        copyOf=options["clone_of"],
        template=options["template"],
        datastore=options["template_datastore"],
        firstDiskBytes=times(options["template_disk_gib"], GIB),
        customization=options["customization"] and _customization(options["customization"]),
        encrypted=options["encrypted"] or None,
        firmwareVolume=options["firmware_volume"],
        disks=disks and [_disk(manager, disk) for disk in disks],
        nics=nics and [given(**nic) for nic in nics],
        cloudInit=seed and _cloud_init(seed),
        **vm_settings.of_new(options),
    )


def _disk(manager: Manager, disk: Json) -> Json:
    size = times(disk["size_gib"], GIB)
    datastore, volume = disk["datastore"], disk["volume"]
    if volume:
        datastore, volume = volumes.place(manager, datastore, volume)
    return given(datastore=datastore, image=disk["image"], volume=volume, sizeBytes=size, sharing=disk["sharing"])


def _network(guest: Json) -> Json | None:
    return given(address=guest["address"], gateway=guest["gateway"], nameServers=guest["name_servers"]) or None


def _customization(guest: Json) -> Json:
    return given(network=_network(guest), **{field: guest[name] for name, field in CUSTOMIZATION.items()})


def _cloud_init(seed: Json) -> Json:
    return given(
        hostName=seed["host_name"],
        user=seed["user"],
        sshKeys=seed["ssh_keys"],
        userData=seed["user_data"],
        network=_network(seed),
    )


def require_encryption(task: Task, vm: Json) -> None:
    """A playbook that asks for encryption must not pass over plain disks."""
    wanted, present = task.options["encrypted"], vm.get("encryption", "none")
    if wanted and present != "full":
        raise Refusal(f"{vm['name']} has unencrypted disks. Shut it down, and run: holdfast vm encrypt {vm['name']}")
    if wanted is False and present != "none":
        task.warn(f"{vm['name']} is encrypted, and stays so.")


def warn_of_unmet(task: Task, vm: Json) -> None:
    """An edit of these options does nothing to a VM that exists, and must not pass in silence."""
    origin = vm.get("template")
    if origin and task.options["template"] not in (None, origin["name"], origin["id"]):
        task.warn(f"{vm['name']} was deployed from {origin['name']}, and stays so. Make a new VM for another template.")
    sizes = sorted((disk["sizeBytes"] for disk in vm["disks"] if disk["id"] != "seed"), reverse=True)
    wanted = sorted(((disk["size_gib"] or 0) * GIB for disk in task.options["disks"] or []), reverse=True)
    if len(sizes) < len(wanted) or any(size < least for size, least in zip(sizes, wanted)):
        task.warn(f"{vm['name']} has fewer or smaller disks than the option disks names. Use the module vm_disk.")
    if {nic["network"] for nic in task.options["nics"] or []} - {nic["network"] for nic in vm["nics"]}:
        task.warn(f"{vm['name']} lacks a network that the option nics names. Use the module vm_nic.")
