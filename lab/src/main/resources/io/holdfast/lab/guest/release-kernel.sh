#!/bin/bash
# release-kernel.sh BASE TARGET: makes a GUEST for small-vm.sh of the cloud kernel of the Debian that debian-base.sh has
# made in BASE. Does nothing when TARGET was made for that one.
set -euo pipefail
base=$(readlink -f "$1") target=$(readlink -m "$2")
[ ! "$target/vmlinux" -nt "$base/made-of" ] || exit 0
rm -rf "$target" "$target.new"
mkdir -p "$target.new"/{made,few}
cd "$target.new"
apt=(-o "Dir=$base/clean" -o Dir::Cache::pkgcache= -o Dir::Cache::srcpkgcache= -o APT::Sandbox::User=root)
apt-get "${apt[@]}" -q download "$(apt-cache "${apt[@]}" depends linux-image-cloud-amd64 | awk '/Depends: linux-image/ { print $2 }')"
dpkg-deb -e linux-image-*.deb few/DEBIAN
dpkg-deb -x linux-image-*.deb all
[ -d all/lib ] || mv all/usr/lib all/
mkdir few/lib
mv all/lib/modules few/lib/
# An emulated host would take its time to unpack them.
find few -name '*.ko.xz' -exec xz -d {} +
mv all/boot/vmlinuz-* made/vmlinux
touch made/vmlinux
dpkg-deb -Znone -b few "$target.deb"
mv made "$target"
rm -r "$target.new"
