#!/usr/bin/env bash
# The version of Holdfast stands in pom.xml.
#   version.sh             prints that of this build: VERSION+TIME.gCOMMIT, or VERSION+TIME.dDIGEST of sources that no commit holds.
#                          Packages and installed programs bear it. A later build sorts higher, also for apt.
#   version.sh --set NEW   changes it, with the copies that Maven and OpenAPI demand
set -euo pipefail
cd "$(dirname "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")")"
version=$(sed -n '0,/<version>/s/.*<version>\(.*\)<\/version>.*/\1/p' pom.xml)
sources=(pom.xml ./*/pom.xml ./*/src/main console/src console/package-lock.json packaging docs README.md)

build() {
  local newest
  if [ -e .git ] && changed=$(git status --porcelain -- "${sources[@]}" 2>/dev/null) && [ -z "$changed" ]; then
    TZ=UTC git log -1 --abbrev=8 --date=format-local:%Y%m%d%H%M%S --format=%cd.g%h
  else
    newest=$(find "${sources[@]}" -type f -printf '%T@\n' | sort -n | tail -n 1)
    printf '%s.d%.8s\n' "$(date -u -d "@$newest" +%Y%m%d%H%M%S)" \
      "$(find "${sources[@]}" -type f -print0 | LC_ALL=C sort -z | xargs -0 sha256sum | sha256sum)"
  fi
}

if [ $# -eq 0 ]; then
  printf '%s+%s\n' "$version" "$(build)"
elif [ $# -eq 2 ] && [ "$1" = --set ] && [[ $2 =~ ^[0-9]+\.[0-9]+\.[0-9]+$ ]]; then
  sed -i "0,/<version>/s|<version>.*</version>|<version>$2</version>|" pom.xml ./*/pom.xml
  sed -i "0,/^  version:/s|^  version:.*|  version: $2|" manager/src/main/resources/openapi.yaml
else
  echo "usage: version.sh [--set MAJOR.MINOR.PATCH]" >&2
  exit 2
fi
