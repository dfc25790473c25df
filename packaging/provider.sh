#!/usr/bin/env bash
# provider.sh MIRROR [RUNTIME]: lays the provider that has been built out in MIRROR, as OpenTofu looks for it there.
# RUNTIME is a Java runtime that goes with it (distribution.sh makes one); without it the provider needs JAVA_HOME.
set -euo pipefail
home=$(dirname "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")")
version=$(sed -n '0,/<version>/s/.*<version>\(.*\)<\/version>.*/\1/p' "$home/pom.xml")
jar=$home/provider/target/holdfast-provider-$version.jar
# No public registry can ever have a name in .internal.
folder=$1/holdfast.internal/holdfast/holdfast/$version/linux_amd64
program=$folder/terraform-provider-holdfast_v$version

[ -f "$jar" ] || {
  echo "provider: it is not built; run ./holdfast build provider" >&2
  exit 1
}
rm -rf "$folder"
mkdir -p "$folder/lib"
cp -p "$jar" "$home/provider/target/lib"/*.jar "$folder/lib/"
cp "$home/LICENSE" "$home/NOTICE" "$folder/"
[ -z "${2:-}" ] || cp -aL "$2" "$folder/java"
install -m 755 "$home/provider/src/main/dist/terraform-provider-holdfast" "$program"
"$program" --train
