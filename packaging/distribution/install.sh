#!/usr/bin/env bash
# install.sh: puts this version of Holdfast on this machine, as root:
#   /opt/holdfast/VERSION/   this version, with its own Java runtime; others may lie beside it
#   /opt/holdfast/current    the one in use                                  /usr/lib/holdfast       -> /opt/holdfast/current
#   /usr/bin/holdfast, /usr/bin/holdfast-supervisor                          /etc/systemd/system/holdfast-*
# Nothing is started, and no configuration is changed but /etc/holdfast/manager.properties, which is made where it is missing.
#   install.sh              on a machine that has none, or another version; running managers and agents are restarted
#   install.sh --beside     only beside the version in use, which stays: what holdfast ha upgrade does first on each node of a pair
#   install.sh --units      only the units, from where it lies: what an upgrade does with the version that it changes to
#   install.sh --package    what the Debian packages do: as without it, but files are linked instead of copied, versions that nobody uses go,
#                           and on a node of a pair the version in use stays
# A version for arm64 gets its start-up caches here. HOLDFAST_CACHES names the modules; the default is "agent cli manager".
# Exit codes: 0 done, 1 it failed, 4 refused.
set -euo pipefail
here=$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")
version=$(cat "$here/VERSION")
base=/opt/holdfast
units=/etc/systemd/system
trap 'echo "holdfast install: line $LINENO of $here/install.sh failed; nothing that runs was changed" >&2' ERR

refuse() {
  printf 'holdfast install: %s\n' "$1" >&2
  exit 4
}

units() {
  local unit
  for unit in holdfast-manager.service holdfast-agent.service holdfast-agentd.service holdfast-keeper.service holdfast-agent.path holdfast-backup.service holdfast-backup.timer holdfast-witness.service holdfast-supervisor.service; do
    # The supervisor's is written by ha enable: only a node of a pair has it.
    [ "$unit" != holdfast-supervisor.service ] || [ -e "$units/$unit" ] || continue
    cmp -s "$here/systemd/$unit" "$units/$unit" && continue
    # Whole or not at all: a power cut must not leave an empty one.
    install -m 644 "$here/systemd/$unit" "$units/.$unit.new"
    sync "$units/.$unit.new"
    mv "$units/.$unit.new" "$units/$unit"
  done
  # The units of a Ceph that an earlier release has built. The command line that upgrades is still of that release.
  [ ! -e /etc/ceph/holdfast-member ] || sh -c '. "$0"; keep_trying' "$here/systemd/ceph-host.sh"
  [ ! -d /run/systemd/system ] || systemctl daemon-reload
  # These need Ceph's monitors, for which no installation shall wait. It fails only while an earlier try goes on.
  if [ -d /run/systemd/system ] && [ -e /etc/ceph/holdfast-member ] && [ ! -e /etc/ceph/ceph.client.crash.keyring ]; then
    systemd-run --quiet --no-block --collect --unit=holdfast-ceph-renewal -p Restart=on-failure -p RestartSec=60 \
      /bin/sh -c ". '$here/systemd/ceph-host.sh'; encrypt_traffic; report_crashes" || true
  fi
}

# What is linked belongs to the package and so to root; what a person has unpacked may be anybody's.
place() { # place TARGET
  [ -z "$package" ] || { cp -al "$here" "$1" 2>/dev/null && return; rm -rf "$1"; }
  cp -r --preserve=links,timestamps "$here" "$1"
}

# train MODULE: prints its start-up cache. A training run is a whole agent or manager, beside those in service. So it
# gets no privileges and no network. The manager's may give up late on a busy machine, and still leaves a good cache.
train() {
  local program=holdfast-$1 apart=()
  [ ! -d /run/systemd/system ] ||
    apart=(systemd-run --quiet --pipe --collect -p DynamicUser=yes -p PrivateNetwork=yes -p PrivateDevices=yes -p ProtectProc=invisible -p RuntimeMaxSec=30min)
  "${apart[@]}" sh -es "$base/$version/bin/${program%-cli}" "$1" <<'SCRIPT'
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
"$1" --train "$folder/cache" >&2 </dev/null || [ "$2" = manager ]
cat "$folder/cache"
SCRIPT
}

# Without its cache a lease keeper is slow to come back, so no version is taken into use without the agent's.
caches() {
  local module cache
  chmod go+rx "$base"
  chmod -R go+rX "$base/$version"
  for module in ${HOLDFAST_CACHES-agent cli manager}; do
    cache=$base/$version/lib/$module/holdfast-$module.aot
    [ ! -s "$cache" ] || continue
    if ! train "$module" >"$cache.new" 2>"$cache.log" || [ ! -s "$cache.new" ]; then
      rm -f "$cache.new"
      [ "$module" != agent ] ||
        refuse "the start-up cache of the $module can't be made, and nothing that runs was changed. See $cache.log, then install again (packages: dpkg --configure -a)"
      echo "Warning: the $module has no start-up cache, and starts more slowly. See $cache.log" >&2
      continue
    fi
    chmod 644 "$cache.new"
    sync "$cache.new"
    mv "$cache.new" "$cache"
    rm "$cache.log"
  done
}

[ "$(id -u)" -eq 0 ] || refuse "it needs root"
beside='' package=''
for argument in "$@"; do
  case $argument in
    --units)
      units
      exit 0
      ;;
    --beside) beside=1 ;;
    --package) package=1 ;;
    # Former versions ask for it; start-up caches come with the version now.
    --no-training) ;;
    *) refuse "'$argument' is not understood; see the head of $here/install.sh" ;;
  esac
done
[ -n "$package" ] || (cd "$here" && sha256sum --quiet -c SHA256SUMS) || refuse "$here is damaged: copy it here again"
arm64='' needs='Debian 12 or newer on a 64-bit PC (amd64)'
! grep -qs '^OS_ARCH="aarch64"' "$here/java/release" || arm64=1 needs='Debian 13 or newer on ARM64'
"$here/java/bin/java" -version >/dev/null 2>&1 || refuse "the Java runtime of this version does not run here; it needs $needs"
mkdir -p "$base" /etc/holdfast
in_use=$(readlink "$base/current" || true)
if [ "$here" != "$base/$version" ] && ! cmp -s "$base/$version/SHA256SUMS" "$here/SHA256SUMS"; then
  [ "$in_use" != "$version" ] || refuse "other files of version $version are in use here; the same sources were packed twice, so keep those, or take a later build"
  # A full disk, or an end in the middle: nothing stays but what was there.
  trap 'rm -rf "$base/.$version.new"' EXIT
  rm -rf "$base/.$version.new"
  place "$base/.$version.new"
  rm -rf "${base:?}/$version"
  mv "$base/.$version.new" "$base/$version"
  sync -f "$base"
fi
[ -z "$arm64" ] || caches
[ -z "$beside" ] || exit 0
if [ -e /etc/holdfast/supervisor.properties ] && [ -n "$in_use" ] && [ "$in_use" != "$version" ]; then
  how="this is a node of a pair that runs $in_use: holdfast ha upgrade --archive FILE changes both nodes, one after the other"
  [ -n "$package" ] || refuse "$how"
  echo "Version $version lies ready; $how"
  exit 0
fi
# An agent that runs is asked for before anything changes: nobody can manage a host whose agent this version doesn't let come back.
agent=''
settings=/etc/holdfast/agent.properties
accepted=/var/lib/holdfast/agent.properties
runs() { [ -d /run/systemd/system ] && systemctl -q is-active "$1"; }
# Before there was holdfast-agentd, holdfast-agent was the agent itself.
if [ -e "$settings" ] && { runs holdfast-agentd.service || runs holdfast-agent.service; }; then
  mkdir -p "${accepted%/*}"
  if "$base/$version/bin/holdfast-agent" --check "$settings" "$accepted"; then
    agent=holdfast-agent.service
  elif runs holdfast-agentd.service && "$base/$version/bin/holdfast-agent" --check "$accepted"; then
    agent=holdfast-agentd.service
    echo "holdfast install: $settings is refused; the agent goes on with the settings that it has. Correct the file, then: systemctl restart holdfast-agent" >&2
  else
    refuse "version $version refuses the settings of the agent that runs here, which goes on as it is. Correct $settings, then install again (packages: dpkg --configure -a)"
  fi
fi
ln -sfn "$version" "$base/.current.new"
mv -T "$base/.current.new" "$base/current"
[ -e /usr/lib/holdfast ] && [ ! -L /usr/lib/holdfast ] && refuse "/usr/lib/holdfast is a folder of something else; move it away"
ln -sfn "$base/current" /usr/lib/holdfast
for program in holdfast holdfast-supervisor; do ln -sfn "/usr/lib/holdfast/bin/$program" "/usr/bin/$program"; done
if [ ! -e /etc/holdfast/manager.properties ]; then
  printf 'manager.id=%s\nstate=/var/lib/holdfast-manager\nconsole=/usr/lib/holdfast/console\nlisten=0.0.0.0:7480\nhttps=on\nsign-in=required\nseal-keys=on\n' "$(uname -n)" >/etc/holdfast/manager.properties
fi
units
# Those that run go on with it. A host that had no lease keeper yet has only seconds, so the agent gets the processor for itself until it answers again.
if [ -n "$agent" ]; then
  [ "$agent" != holdfast-agent.service ] || touch /run/holdfast-settings-checked
  systemctl restart "$agent"
  for _ in {1..50}; do
    (: </dev/tcp/127.0.0.1/7420) 2>/dev/null && break
    sleep 0.2
  done
fi
# A node of a pair has its manager on this version already: holdfast ha upgrade has done that.
[ ! -d /run/systemd/system ] || [ -e /etc/holdfast/supervisor.properties ] || systemctl try-restart holdfast-manager.service
# A spare has to wait with the version that it would run.
[ ! -d /run/systemd/system ] || [ ! -e "$units/holdfast-spare.service" ] || systemctl try-restart holdfast-spare.service
[ ! -d /run/systemd/system ] || systemctl try-restart holdfast-witness.service
if [ -n "$package" ]; then
  # The former one stays, for the way back. So does the lease keeper's, which no update restarts under virtual machines.
  keeper=$(readlink "/proc/$(systemctl show --value -p MainPID holdfast-keeper.service 2>/dev/null || true)/exe" || true)
  find "$base" -mindepth 1 -maxdepth 1 -type d ! -name "$version" ! -name "${in_use:-$version}" ! -path "${keeper%/java/bin/java*}" ! -name '.*' -exec rm -rf {} +
else
  echo "Version $version is installed. Packages that it needs: $here/debian-packages.txt"
  echo "Management node: systemctl enable --now holdfast-manager.  Host: systemctl enable --now libvirtd holdfast-agent."
fi
