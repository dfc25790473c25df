# shellcheck shell=sh disable=SC2154
# Debian's initramfs runs this for boot=holdfast. It mounts the ISO by its label and nothing else: a search would mount
# each disk, and so replay the journals of file systems that nobody has named.
mountroot() {
  local_device_setup "$ROOT" "the ISO of Holdfast"
  modprobe -a isofs loop squashfs overlay
  mkdir -p /run/medium /run/system /run/changes
  mount -t iso9660 -o ro "$DEV" /run/medium &&
    mount -t squashfs -o ro,loop /run/medium/system.squashfs /run/system &&
    mount -t tmpfs -o mode=755 tmpfs /run/changes &&
    mkdir /run/changes/upper /run/changes/work &&
    mount -t overlay -o lowerdir=/run/system,upperdir=/run/changes/upper,workdir=/run/changes/work overlay "$rootmnt" ||
    panic "The ISO of Holdfast can't be read. Copy it again."
}
