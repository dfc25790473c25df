# shellcheck shell=bash disable=SC2154 # record.sh sets the variables
# For record.sh: two sites with three plans. guest1 is switched over to the west. The link is cut, and the encrypted payroll is failed over
# with the witness's proof, of which the east never hears. ledger stays in the east, and has a replica with an hourly point and a newer, named one.

# at SITE: later commands go there.
at() {
  eval "$(grep -A 1 "^$1 " "$work/lab.log" | grep -o 'export HOLDFAST_SERVER=.*')"
  HOLDFAST_SERVER=${HOLDFAST_SERVER%/}
}

peer_of() { if [ "$1" = east ]; then echo west; else echo east; fi; }
manager_of() { processes "^[^ ]*java .*ManagerMain .*/$1/state"; }
await_plan() { until_true holds /recovery-plans ".items[] | select(.name == \"$1\") | .replication | $2"; }
# These guests have no guest agent, so a run ends with a warning.
run_plan() { holdfast recovery-plan "$1" "$2" --confirm "$2" || [ $? -eq 6 ]; }

# The witness stands in the west, so that one cut takes both legs of the site lease.
equip_sites() {
  local site address
  at east
  address=$(get /peer-sites | jq -r '.items[0].address' | grep -oE '[0-9]+(\.[0-9]+){3}')
  nsenter -n -t "$(manager_of west)" "${trees[0]}-supervisor" witness --state "$work/witness" &
  until_true test -s "$work/witness/code"
  for site in east west; do
    at $site
    holdfast peer-site witness "$(peer_of $site)" "$address" --code "$(cat "$work/witness/code")"
    holdfast encryption create-recovery-key --output "$work/$site.key"
    holdfast encryption confirm-recovery-key --file "$work/$site.key"
  done
}

replicate() {
  local written
  at east
  holdfast vm create ledger --cpu 1 --memory 64MiB --disk vms:2MiB --nic east --start
  holdfast vm create payroll --cpu 1 --memory 64MiB --disk vms:2MiB --encrypted --start
  write_disk ledger '-P 17 0 128k'
  holdfast recovery-plan set ledger --site west --rpo 30s --group ledger --network east=west --stay-off ledger --ip ledger:10.1.0.5=10.2.0.5
  holdfast recovery-plan set payroll --site west --rpo 30s --group payroll --witness --wait-seconds 10
  run_plan switch-over guest1
  at west
  holdfast vm stop guest1
  await_plan ledger '.vms[0].points != []'
  at east
  write_disk ledger '-P 34 64k 64k'
  written=$(date -u +%FT%T.%3NZ)
  at west
  await_plan ledger ".vms[0].pointAt > \"$written\""
  holdfast replica keep-point ledger before-patch
  holdfast replica retention --hours 48 --days 14 --minutes 30 --budget 100GiB
  await_plan payroll '.rpoMet and .failoverProof == "witness"'
}

# The question that this site asks its peer, and the peer's two kinds of answer.
keep_messages() {
  local peer listener question
  peer=$(peer_of "$1")
  at "$1"
  nsenter -n -t "$(manager_of "$1")" timeout 60 busybox nc -l -p 9 -e sh -c 'head -n 1 >"$0"' "$work/request" &
  listener=$!
  holdfast peer-site set "$peer" --address http://127.0.0.1:9 --bandwidth 10MiB
  wait $listener
  question=$(grep -o '/site-link[^ ]*' "$work/request")
  at "$peer"
  jq -n --arg question "$question" --argjson hello "$(get "${question%%&*}" -f)" --argjson word "$(get "$question" -f)" \
    '{question: $question, hello: $hello.sealed, word: $word.sealed}' | gzip -9n >"$kept/sites/$1/messages.json.gz"
}

# keep_site SITE PART
keep_site() {
  local manager
  at "$1"
  read_all "$here/site-questions.txt" >"$kept/$2/$1/answers.tsv.gz"
  manager=$(manager_of "$1")
  kill -STOP "$manager"
  cp -a "$folder/management/$1/state" "$work/$1"
  kill -CONT "$manager"
  # The log is ten times as large as its database.
  sqlite3 "$work/$1/holdfast.db" 'pragma wal_checkpoint(truncate)' >/dev/null
  pack "$2/$1/manager" "$work/$1" holdfast.db pki root.key
}

record_sites() {
  local site sender
  start_lab bench sites --stay
  mkdir -p "$kept"/sites/{east,west}
  equip_sites
  replicate
  at east
  sender=$(agent_of "$(host_of payroll)")
  pack sites/sender "/proc/$sender/root/var/lib/holdfast" replication-1 site-leases
  fault switch-down management
  at west
  run_plan failover payroll
  for site in east west; do keep_messages $site; done
  for site in east west; do keep_site $site sites; done
  pack sites/witness "$work/witness" state code
  (cd "/proc/$(agent_of host3)/root/run/lab/mounts/west" && pack sites/replica . ledger-*)
}
