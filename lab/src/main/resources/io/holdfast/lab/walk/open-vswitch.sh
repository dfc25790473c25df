#!/bin/bash
# open-vswitch.sh BASE ARCHIVE: installs Open vSwitch over a system of debian-base.sh, and packs the files that this adds.
# Unpacking them in User-Mode Linux is much faster than running dpkg there. Does nothing when ARCHIVE is up to date.
set -euo pipefail
if [ "${HOLDFAST_OWN_MOUNTS:-}" != 1 ]; then HOLDFAST_OWN_MOUNTS=1 exec unshare --mount --propagation private bash "$0" "$@"; fi
base=$1 archive=$2
if [ "$archive" -nt "$base/made-of" ] && [ "$archive" -nt "$0" ]; then exit 0; fi
mount --mkdir -t tmpfs -o mode=755 tmpfs "$archive.work"
cd "$archive.work"
mkdir added layer both
mount -t overlay overlay -o "lowerdir=$base/ready:$base/clean,upperdir=added,workdir=layer" both
mount -t proc proc both/proc
printf '#!/bin/sh\nexit 101\n' >both/usr/sbin/policy-rc.d
chmod 755 both/usr/sbin/policy-rc.d
DEBIAN_FRONTEND=noninteractive chroot both sh -ec 'apt-get -qq update; apt-get -qq -y --no-install-recommends install openvswitch-switch'
rm both/usr/sbin/policy-rc.d
tar -C added --exclude=usr/lib/python3 --exclude=usr/share/{doc,man} -cf "$archive.new" \
  usr etc/{alternatives,default,init.d,openvswitch} var/{lib,log}/openvswitch
mv "$archive.new" "$archive"
