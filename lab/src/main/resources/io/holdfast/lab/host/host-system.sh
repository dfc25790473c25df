#!/bin/bash
# host-system.sh FOLDER: prints the root folder of the Debian that the hosts of tests run. HOLDFAST_HOST_RELEASE names the
# release. This machine's own release is "/". Another one is made below FOLDER, once for each list of packages.
set -euo pipefail
umask 022
packages=(
  # What the agent calls.
  libvirt-daemon-system libvirt-clients qemu-system-x86 qemu-utils qemu-block-extra ovmf swtpm swtpm-tools mtools xorriso
  galera-arbitrator-4 ipmitool restic fuse3 cryptsetup-bin grub-common lvm2 openvswitch-switch lldpd xz-utils bzip2 zstd
  # What tests run in a host.
  busybox-static tini procps socat ethtool iputils-ping e2fsprogs openssl libnbd-bin
  # What the agent's tests run beside it.
  tgt ceph-mon ceph-osd gcc libc6-dev libc6-dev-arm64-cross qemu-guest-agent
)
release=${HOLDFAST_HOST_RELEASE:-trixie}
case $release in
  bookworm | trixie) ;;
  *) echo "HOLDFAST_HOST_RELEASE=$release: it is trixie (Debian 13) or bookworm (Debian 12)" >&2 && exit 2 ;;
esac
[ "$release" != "$(. /etc/os-release && echo "${VERSION_CODENAME:-}")" ] || exec echo /

target=$(readlink -m "$1/$release-host")
mkdir -p "$target"
cd "$(dirname "$0")"
exec {lock}>"$target/lock"
flock "$lock"
if [ "$(cat "$target/made-of" 2>/dev/null)" != "${packages[*]}" ]; then
  layers=$target-layers
  rm -rf "${target:?}"/{made-of,root} "$layers"
  bash debian-base.sh "$release" "$layers" "${packages[@]}" >"$target/log" 2>&1 </dev/null || {
    echo "Debian $release can't be made for the hosts:"
    tail -n 10 "$target/log" "$layers/log"
    exit 1
  } >&2
  # One plain folder: hosts put overlays on it, and Linux stacks only two. A character device marks a deleted file.
  cd "$target"
  mv "$layers/clean" root
  cp -al --remove-destination "$layers/ready/." root
  find root -type c -delete
  rm -rf "$layers" root/var/cache/apt root/var/lib/apt
  echo "${packages[*]}" >made-of
fi
echo "$target/root"
