#!/bin/bash
# trixie-packages.sh BASE NAME PACKAGE...: fetches into BASE/NAME what a system of debian-base.sh needs to install these
# packages of Debian 13.
# Does nothing when that folder is up to date.
set -euo pipefail
if [ "${HOLDFAST_OWN_MOUNTS:-}" != 1 ]; then HOLDFAST_OWN_MOUNTS=1 exec unshare --mount --propagation private bash "$0" "$@"; fi
base=$1 folder=$1/$2
shift 2
if [ "$folder" -nt "$base/made-of" ] && [ "$folder" -nt "$0" ]; then exit 0; fi
rm -rf "$folder" "$folder.new"
mount --mkdir -t tmpfs -o mode=755 tmpfs "$folder.work"
cd "$folder.work"
mkdir added layer both "$folder.new"
mount -t overlay overlay -o "lowerdir=$base/ready:$base/clean,upperdir=added,workdir=layer" both
mount -t proc proc both/proc
find both/etc/apt \( -name '*.list' -o -name '*.sources' \) -exec sed -i s/bookworm/trixie/g {} +
chroot both sh -ec 'apt-get clean; apt-get -qq update
  apt-get -qq -y --no-install-recommends --download-only install "$@"' sh "$@"
cp both/var/cache/apt/archives/*.deb "$folder.new"
mv "$folder.new" "$folder"
