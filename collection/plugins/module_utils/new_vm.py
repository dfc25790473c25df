"""What only a new virtual machine takes: its first disks and cards, and cloud-init."""

from __future__ import annotations

from . import vm_settings, volumes
from .manager import Json, Manager, Refusal
from .task import GIB, Task, given, times

TEXT = {"type": "str"}
TEXTS = {"type": "list", "elements": "str"}
OPTIONS: Json = {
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


def _cloud_init(seed: Json) -> Json:
    network = given(address=seed["address"], gateway=seed["gateway"], nameServers=seed["name_servers"])
    return given(
        hostName=seed["host_name"],
        user=seed["user"],
        sshKeys=seed["ssh_keys"],
        userData=seed["user_data"],
        network=network or None,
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
    sizes = sorted((disk["sizeBytes"] for disk in vm["disks"] if disk["id"] != "seed"), reverse=True)
    wanted = sorted(((disk["size_gib"] or 0) * GIB for disk in task.options["disks"] or []), reverse=True)
    if len(sizes) < len(wanted) or any(size < least for size, least in zip(sizes, wanted)):
        task.warn(f"{vm['name']} has fewer or smaller disks than the option disks names. Use the module vm_disk.")
    if {nic["network"] for nic in task.options["nics"] or []} - {nic["network"] for nic in vm["nics"]}:
        task.warn(f"{vm['name']} lacks a network that the option nics names. Use the module vm_nic.")
