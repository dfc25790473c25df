#!/usr/bin/env bash
# offline.sh PACKAGES: adds the folder "debian" to what debian.sh has made. It is a signed repository with all of Debian 13
# for amd64 that Holdfast and its guides need, and with a standard system for its updates.
# HOLDFAST_OFFLINE_PACKAGES names further packages.
set -euo pipefail
home=$(dirname "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")")
packages=$(readlink -f "$1")
state=$home/.tools/offline
tool=$home/packaging/debian/holdfast-packages
draft=$packages/debian.new
apt() { ARCHITECTURE=amd64 COMPONENTS=non-free-firmware "$home/packaging/trixie-apt.sh" "$state" "$@"; }

# take PACKAGE...: with all that they need on an empty system. The cache has older versions too, so apt names the files.
take() {
  local file
  apt --download-only install "$@"
  apt -o "Dir::Cache::archives=$state/empty" --print-uris install "$@" | while read -r _ file _; do
    # An epoch's "%3a" would not survive as an address.
    [[ $file = holdfast-* ]] || cp -f "$state/archives/$file" "$draft/${file//%3a/-}"
  done
}

rm -rf "$draft"
mkdir -p "$draft" "$state/empty/partial"
apt update
read -ra wanted <<<"$(sh "$tool" list | cut -d: -f2 | xargs) ${HOLDFAST_OFFLINE_PACKAGES:-}"
echo "fetching what Holdfast and its guides need"
take systemd-sysv "$packages"/holdfast-*_amd64.deb "${wanted[@]}"
echo "fetching a standard system"
take '?essential' '?priority(required)' '?priority(important)' '?priority(standard)' openssh-server apparmor mdadm \
  linux-image-amd64 intel-microcode amd64-microcode grub-efi-amd64 grub-efi-amd64-signed shim-signed efibootmgr \
  systemd-timesyncd systemd-cryptsetup systemd-container systemd-resolved
echo "fetching the system of the ISO"
read -ra wanted <<<"$(xargs <"$home/packaging/iso/packages.txt")"
take '?essential' apt "$packages"/holdfast-*_amd64.deb "${wanted[@]}"
# It conflicts with the one for UEFI.
take grub-pc
apt autoclean
echo "signing"
echo "trixie amd64" >"$draft/system"
cp "$tool" "$draft/"
"$home/packaging/repository.sh" "$draft" amd64
rm -rf "$packages/debian"
mv "$draft" "$packages/debian"
