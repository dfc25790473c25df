#!/usr/bin/env bash
# record.sh CHECKOUT FOLDER: lets the release in CHECKOUT live through story.txt in its own lab, and keeps in FOLDER what it wrote and said.
# Needs root, and "./holdfast package --archive-only" in CHECKOUT. All keys are that lab's own. docs/development/releases.md says what the files are.
set -euo pipefail
shopt -s nullglob
here=$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")
[ $# -eq 2 ] || { echo "usage: record.sh CHECKOUT FOLDER" >&2 && exit 2; }
release=$(readlink -f "$1") out=$(readlink -m "$2")
[ ! -e "$out" ] || { echo "$out exists; a release is recorded once" >&2 && exit 2; }
work=$(mktemp -d)
kept=$work/kept
mkdir "$kept"
failed=0
export HOLDFAST_REPOSITORY_PASSWORD='a made-up password' HOLDFAST_BMC_PASSWORD=made-up HOLDFAST_SNMP_PASSWORD=made-up-too LC_ALL=C.UTF-8

holdfast() { "$release/holdfast" "$@" </dev/null; }
pack() { tar -C "$2" --owner=0 --group=0 --sort=name --sparse -c "${@:3}" | gzip -9n >"$kept/$1.tar.gz"; }
below() { for child in $(pgrep -P "$1"); do echo "$child" && below "$child"; done; }

# until_true COMMAND…: for at most five minutes.
until_true() {
  local end=$((SECONDS + 300))
  until "$@"; do
    [ $SECONDS -lt $end ] && kill -0 "$lab" || { cat "$work/lab.log" >&2 && echo "record: in vain: $*" >&2 && return 1; }
    sleep 1
  done
}

get() { curl -ks -H "Authorization: Bearer $(cat "$folder/root.key" 2>/dev/null)" "$HOLDFAST_SERVER/api/v1$1" "${@:2}"; }
says() { get "$1" | grep -q "$2"; }
host_of() { get "/vms/$1" | grep -o '"host":{[^}]*}' | grep -o 'host[0-9]' | head -n 1; }
runs_elsewhere() { says "/vms/$1" '"state":"running"' && [ "$(host_of "$1")" != "$2" ]; }

agent_of() {
  for process in $(below "$lab"); do
    if grep -qsa AgentMain "/proc/$process/cmdline" && grep -qsx "$1" "/proc/$process/root/etc/hostname"; then echo "$process"; fi
  done | head -n 1
}

# Releases differ: what one does not know yet (exit code 2) is left out.
tell() {
  local line code
  while IFS= read -r line; do
    case $line in '' | '#'*) continue ;; esac
    code=0
    eval "holdfast $line" >"$work/said" 2>&1 || code=$?
    case $code in
      0) ;;
      2) echo "left out: $line: $(head -n 1 "$work/said")" ;;
      *) cat "$work/said" >&2 && echo "record: exit code $code of: $line" >&2 && failed=1 ;;
    esac
  done <"$here/story.txt"
}

fail_over() {
  local victim
  victim=$(host_of vm1)
  holdfast lab fault power-cut "$victim"
  until_true runs_elsewhere vm1 "$victim"
  holdfast lab fault power-on "$victim"
  until_true says /status '"connected":3'
  until_true says /status '"activeFailovers":0'
}

# A full and an incremental backup of a running VM.
back_up_vm() {
  local write agent domain
  until_true says /vms/files '"state":"running"'
  agent=$(agent_of "$(host_of files)")
  domain=$(nsenter -a -t "$agent" virsh list --name | grep '^files')
  for write in '17 0 128k' '34 1M 64k'; do
    nsenter -a -t "$agent" virsh qemu-monitor-command "$domain" --hmp "qemu-io -d scsi0-0-0-0 \"write -f -P $write\""
    holdfast vm-backup create files
  done
  qemu-img convert -U -O raw "$folder"/vault/files-disk0* "$work/disk"
  sha256sum <"$work/disk" | cut -d' ' -f1 >"$folder/vault/disk.sha256"
  pack vm-backup "$folder/vault" repository disk.sha256
}

# Each line: path, HTTP status, answer, command, exit code, what it printed with --json.
read_all() {
  local path command code printed
  while read -r path command; do
    case $path in '' | '#'*) continue ;; esac
    code=0
    # shellcheck disable=SC2086 # the command's words
    printed=$(holdfast $command --json 2>/dev/null) || code=$?
    [ $code -ne 2 ] || continue
    printf '%s\t%s\t%s\t%s\t%s\t%s\n' "$path" "$(get "$path" -o "$work/answer" -w '%{http_code}')" "$(cat "$work/answer")" "$command" $code "$printed"
  done <"$here/questions.txt" | gzip -9n >"$kept/answers.tsv.gz"
}

keep_host() {
  local root
  root=/proc/$(agent_of "$(host_of vm1)")/root
  mkdir -p "$work/host"
  cp -a "$root/var/lib/holdfast" "$work/host/state"
  cp "$root/etc/holdfast/agent.properties" "$work/host/"
  [ ! -d "$root/run/holdfast/vms" ] || pack vm-copies "$root/run/holdfast/vms" .
  pack agent "$work/host" .
  gzip -9n <"/proc/$(below "$lab" | sed -n 2p)/root/run/lab/san/lease.img" >"$kept/lease-area.gz"
}

# By the release's own command, which takes this machine for a management node. Only that command sees these folders.
back_up_manager() {
  local trees=("$release"/target/holdfast-*/bin/holdfast)
  mkdir -p "$work/backups" "$work/layers"
  touch "$work/backups/.holdfast-backups"
  unshare --mount --propagation private bash -ec '
    mount -t tmpfs tmpfs "$2/layers"
    for top in /etc /usr/lib /var/lib; do
      mkdir -p "$2/layers$top"/{upper,work}
      mount -t overlay overlay -o "lowerdir=$top,upperdir=$2/layers$top/upper,workdir=$2/layers$top/work" $top
    done
    rm -rf /etc/holdfast /usr/lib/holdfast /var/lib/holdfast-manager
    mkdir /etc/holdfast
    ln -s "${0%/bin/holdfast}" /usr/lib/holdfast
    cp -a "$1" /var/lib/holdfast-manager
    echo state=/var/lib/holdfast-manager >/etc/holdfast/manager.properties
    echo "folder=$2/backups" >/etc/holdfast/backup.properties
    echo MADEX-UPXXX-KEYXX-FORXX-TESTS >/etc/holdfast/backup.key
    "$0" backup create' "${trees[0]}" "$folder/manager/state" "$work"
  mv "$work"/backups/*.tar.gpg "$kept/manager-backup.tar.gpg"
}

keep_interfaces() {
  local jars
  jars=$(printf '%s:' "$release"/cli/target/*.jar "$release"/cli/target/lib/*.jar)
  "${JAVA_HOME:+$JAVA_HOME/bin/}javac" -d "$work/classes" -cp "$jars" "$here/../cli/src/test/java/io/holdfast/cli/CommandList.java"
  "${JAVA_HOME:+$JAVA_HOME/bin/}java" -cp "$jars$work/classes" io.holdfast.cli.CommandList | gzip -9n >"$kept/commands.txt.gz"
  gzip -9n <"$release/manager/src/main/resources/openapi.yaml" >"$kept/openapi.yaml.gz"
}

"$release/holdfast" lab up --hosts 3 --vms 2 --profile standard >"$work/lab.log" 2>&1 </dev/null &
lab=$!
trap 'kill $lab 2>/dev/null; wait; rm -rf "$work"' EXIT
folder=/var/tmp/holdfast-lab/$lab
until_true grep -q '^End ' "$work/lab.log"
HOLDFAST_SERVER=$(grep -m 1 '^Console' "$work/lab.log" | grep -oE 'https?://[0-9.:]+')
export HOLDFAST_SERVER
mkdir "$folder/vault"
# A boot record, without which a VM is refused.
{ head -c 510 /dev/zero && printf '\x55\xaa'; } >"$folder/vault/db1.img"
truncate -s 8M "$folder/vault/db1.img"
fail_over
tell
! says /backup-repositories '"nas"' || back_up_vm
read_all
keep_host
holdfast lab fault manager-kill
pack manager "$folder/manager/state" --exclude='*-shm' --exclude=./lock .
! grep -qs restore-manager "$release/README.md" || back_up_manager
# The commands of the very first release could not be listed yet.
! grep -qs 'CommandLine whole' "$release/cli/src/main/java/io/holdfast/cli/Main.java" || keep_interfaces
holdfast version | cut -d' ' -f2 >"$kept/VERSION"
"$here/formats.sh" "$release" >"$kept/formats.sha256"
mv "$kept" "$out"
exit $failed
