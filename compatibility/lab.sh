# shellcheck shell=bash disable=SC2154 # record.sh sets the variables
# For record.sh: starts a lab of the release, and speaks to its managers, hosts and guests.

holdfast() { "${trees[0]}" "$@" </dev/null; }
fault() { HOLDFAST_LAB=$lab "$release/holdfast" lab fault "$@" </dev/null; }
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

start_lab() {
  "$release/holdfast" lab "$@" >"$work/lab.log" 2>&1 </dev/null &
  lab=$!
  # shellcheck disable=SC2034 # for the parts
  folder=/var/tmp/holdfast-lab/$lab
  until_true grep -qs '^End ' "$work/lab.log"
}

# start_cluster OPTIONS: those of "lab up". Later commands go to its manager.
start_cluster() {
  start_lab up "$@"
  HOLDFAST_SERVER=$(grep -m 1 '^Console' "$work/lab.log" | grep -oE 'https?://[0-9.:]+')
  HOLDFAST_TOKEN=$(cat "$folder/root.key")
  export HOLDFAST_SERVER HOLDFAST_TOKEN
}

get() { curl -ks --noproxy '*' -H "Authorization: Bearer $HOLDFAST_TOKEN" "$HOLDFAST_SERVER/api/v1$1" "${@:2}"; }
# holds PATH CONDITION: in the language of jq.
holds() { [ "$(get "$1" | jq "$2")" = true ]; }
await_vm() { until_true holds "/vms/$1" ".state == \"$2\""; }
host_of() { get "/vms/$1" | jq -r .host.name; }

# processes PATTERN: those of this lab with such a command line.
processes() { pgrep -f "$1" | grep -xFf <(below "$lab"); }

agent_of() {
  local process
  for process in $(processes AgentMain); do
    if grep -qsx "$1" "/proc/$process/root/etc/hostname"; then echo "$process" && return; fi
  done
  return 1
}

# write_disk VM ARGUMENTS: as its guest would, with the arguments of qemu-io's write.
write_disk() {
  local agent domain
  await_vm "$1" running
  agent=$(agent_of "$(host_of "$1")")
  domain=$(nsenter -a -t "$agent" virsh list --name | grep "^$1")
  nsenter -a -t "$agent" virsh qemu-monitor-command "$domain" --hmp "qemu-io -d scsi0-0-0-0 \"write -f $2\""
}

# read_all QUESTIONS: prints a line for each: path, HTTP status, answer, command, exit code, what it printed with --json.
read_all() {
  local path command code printed
  while read -r path command; do
    case $path in '' | '#'*) continue ;; esac
    code=0
    # shellcheck disable=SC2086 # the command's words
    printed=$(holdfast $command --json 2>/dev/null) || code=$?
    printf '%s\t%s\t%s\t%s\t%s\t%s\n' "$path" "$(get "$path" -o "$work/answer" -w '%{http_code}')" "$(cat "$work/answer")" "$command" $code "$printed"
  done <"$1" | gzip -9n
}
