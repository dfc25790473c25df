"""Volumes by the names that playbooks know, also after they have moved."""

from __future__ import annotations

from .manager import Json, Manager, Refusal, path


def holds(volume: Json | None, disk: Json | None) -> bool:
    if disk is None or volume is None:
        return False
    return bool(disk["datastore"]["id"] == volume["datastore"]["id"] and disk["volume"] == volume["file"])


def follow(manager: Manager, volume: Json | None, name: str) -> Json | None:
    """An old copy from before an upgrade has kept the name that its data went by."""
    if volume is None or not volume.get("replacedBy"):
        return volume
    heir = manager.get(path("volumes", volume["replacedBy"]["id"]))
    return heir if name in heir["formerNames"] else volume


def place(manager: Manager, datastore: str, name: str) -> tuple[str, str]:
    """Datastore and volume for a new disk. What has moved is taken where it lies now."""
    try:
        volume = follow(manager, manager.named("volumes", name), name)
    except Refusal:
        # The name may be that of several volumes. The manager tells them apart by the datastore.
        return datastore, name
    return (volume["datastore"]["id"], volume["id"]) if volume and volume.get("moved") else (datastore, name)
