#!/usr/bin/env bash
# record.sh CHECKOUT FOLDER [PART]: lets the release in CHECKOUT live through the stories in its own labs, and keeps in FOLDER what it wrote and said.
# PART is cluster, setup, sites, link or interfaces; default: all. A part that fails keeps nothing, and can be repeated alone.
# Needs root, jq, sqlite3, PyKMIP, the JDK in JAVA_HOME, and "./holdfast package --archive-only" in CHECKOUT. All keys are the labs' own. docs/development/releases.md says what the files are.
set -euo pipefail
shopt -s nullglob
here=$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")
case $#:${3:-} in
  2:)
    for part in interfaces cluster setup sites link; do "$here/record.sh" "$1" "$2" $part; done
    exit
    ;;
  3:interfaces) result=VERSION ;;
  3:cluster) result=manager.tar.gz ;;
  3:setup | 3:sites | 3:link) result=$3 ;;
  *) echo "usage: record.sh CHECKOUT FOLDER [cluster|setup|sites|link|interfaces]" >&2 && exit 2 ;;
esac
release=$(readlink -f "$1") out=$(readlink -m "$2")
[ ! -e "$out/$result" ] || { echo "$out has the part $3; a release is recorded once" >&2 && exit 2; }
trees=("$release"/target/holdfast-*/bin/holdfast)
[ ${#trees[@]} -eq 1 ] || { echo "$release/target must hold one package; run ./holdfast package --archive-only there" >&2 && exit 2; }
work=$(mktemp -d)
trap 'jobs -p | xargs -r kill 2>/dev/null || true; wait; rm -rf "$work"' EXIT
kept=$work/kept
mkdir "$kept"
export HOLDFAST_REPOSITORY_PASSWORD='a made-up password' HOLDFAST_BMC_PASSWORD=made-up HOLDFAST_SNMP_PASSWORD=made-up-too LC_ALL=C.UTF-8

# shellcheck source=compatibility/lab.sh
. "$here/lab.sh"
# shellcheck source=compatibility/cluster.sh
. "$here/cluster.sh"
# shellcheck source=compatibility/sites.sh
. "$here/sites.sh"
# shellcheck source=compatibility/setup.sh
. "$here/setup.sh"
# shellcheck source=compatibility/link.sh
. "$here/link.sh"

record_interfaces() {
  local jars
  jars=$(printf '%s:' "$release"/cli/target/*.jar "$release"/cli/target/lib/*.jar)
  "${JAVA_HOME:+$JAVA_HOME/bin/}javac" -d "$work/classes" -cp "$jars" "$here/../cli/src/test/java/io/holdfast/cli/CommandList.java"
  "${JAVA_HOME:+$JAVA_HOME/bin/}java" -cp "$jars$work/classes" io.holdfast.cli.CommandList | gzip -9n >"$kept/commands.txt.gz"
  gzip -9n <"$release/manager/src/main/resources/openapi.yaml" >"$kept/openapi.yaml.gz"
  "$release/holdfast" version | cut -d' ' -f2 >"$kept/VERSION"
  "$here/formats.sh" "$release" >"$kept/formats.sha256"
}

"record_$3"
mkdir -p "$out"
mv "$kept"/* "$out"
