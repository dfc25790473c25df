#!/usr/bin/env bash
# collection.sh OUT: makes OUT/holdfast-cluster-VERSION.tar.gz, the collection for Ansible.
set -euo pipefail
home=$(dirname "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")")
version=$(sed -n '0,/<version>/s/.*<version>\(.*\)<\/version>.*/\1/p' "$home/pom.xml")
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cp -r "$home/collection/." "$home/LICENSE" "$work/"
printf 'version: %s\n' "$version" >>"$work/galaxy.yml"
LC_ALL=C.UTF-8 ansible-galaxy collection build --force --output-path "$1" "$work"
