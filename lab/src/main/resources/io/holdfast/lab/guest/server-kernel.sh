#!/bin/sh
# server-kernel.sh TARGET: makes a GUEST for small-vm.sh of Debian's kernel for servers, with its watchdog drivers.
# The cloud kernel lacks Intel's. Does nothing when TARGET is there.
set -eu
[ ! -d "$1" ] || exit 0
rm -rf "$1.new"
mkdir -p "$1.new/made" "$1.new/few"
cd "$1.new"
apt-get -q download "$(apt-cache depends linux-image-amd64 | awk '/Depends: linux-image/ { print $2; exit }')"
dpkg-deb -e linux-image-*.deb few/DEBIAN
dpkg-deb --fsys-tarfile linux-image-*.deb | tar -C few -x --wildcards '*/boot/vmlinuz-*' '*/modules.*' '*/virtio*.ko*' \
  '*/fuse.ko*' '*/overlay.ko*' '*/drivers/watchdog/*.ko*' '*/lpc_ich.ko*' '*/intel_pmc_bxt.ko*'
mv few/boot/vmlinuz-* made/vmlinux
dpkg-deb -Znone -b few "$1.deb"
mv made "$1"
rm -r "$1.new"
