#!/bin/sh
# server-kernel.sh TARGET [MODULES]: makes a GUEST for small-vm.sh of Debian's kernel for servers, with Intel's watchdog
# and IPMI, which the cloud kernel lacks, with what a host on a SAN needs, and with MODULES. Does nothing when TARGET has them.
set -eu
PATH=$PATH:/usr/sbin:/sbin
modules="virtio_pci virtio_console virtiofs overlay virtio_net virtio_blk ext4 bridge tun softdog lpc_ich iTCO_wdt
  nf_tables nft_compat ebt_vlan
  ipmi_si ipmi_devintf sd_mod iscsi_tcp crc32c_generic dm_multipath dm_round_robin dm_service_time scsi_dh_alua${2:+ $2}"
[ "$(cat "$1/modules" 2>/dev/null)" != "$modules" ] || exit 0
rm -rf "$1" "$1.new"
mkdir -p "$1.new/made" "$1.new/few"
cd "$1.new"
apt-get -q download "$(apt-cache depends linux-image-amd64 | awk '/Depends: linux-image/ { print $2; exit }')"
dpkg-deb -e linux-image-*.deb few/DEBIAN
mkdir all
dpkg-deb --fsys-tarfile linux-image-*.deb | tar -C all -x --exclude sound --exclude gpu --exclude media --exclude wireless
[ -d all/lib ] || ln -s usr/lib all/lib
version=$(ls all/lib/modules)
depmod -b all "$version"
# shellcheck disable=SC2086
needed=$(modprobe -d "$PWD/all" -S "$version" --show-depends -a $modules | sed -n 's,^insmod .*/all/\([^ ]*\).*,\1,p' | sort -u)
# shellcheck disable=SC2086
(cd all && cp --parents $needed lib/modules/*/modules.builtin* lib/modules/*/modules.order ../few)
mv all/boot/vmlinuz-* made/vmlinux
echo "$modules" >made/modules
dpkg-deb -Znone -b few "$1.deb"
mv made "$1"
rm -r "$1.new"
