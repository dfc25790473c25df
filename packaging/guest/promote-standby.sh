#!/bin/sh
# promote-standby.sh URL TOKEN_FILE PRIMARY_VM DATA_FOLDER
# Promotes this PostgreSQL standby as soon as Holdfast proves that the primary's guest has ended.
# Run it in the standby's guest, as the database's user. It needs curl and pg_ctl. See docs/guides/guest-proofs.md.
set -eu
[ $# -eq 4 ] || { sed -n '2,4s/^# //p' "$0" >&2 && exit 2; }
vm=$1/api/v1/vms/$3
token=$(tr -d '\r\n' <"$2")
data=$4
[ -e "$data/standby.signal" ] || { echo "$data is no standby; nothing to do" >&2 && exit 1; }

# The token goes by standard input, so that no list of processes shows it.
ask() {
  curl --silent --show-error --fail --connect-timeout 2 --max-time 8 --header @- "$@" <<TOKEN
Authorization: Bearer $token
TOKEN
}
says() { case $answer in *"$1"*) ;; *) return 1 ;; esac }

# Without the hold, HA would start the old primary again, as a primary.
until answer=$(ask "$vm/fence?waitMillis=5000") && says '"ended":true' && says '"held":true'; do
  if [ -z "$answer" ]; then
    sleep 1
  elif ! says '"hold":true'; then
    ask --header 'Content-Type: application/json' --data '{"kill": false, "hold": true}' "$vm/actions/fence" >/dev/null || sleep 1
  fi
done
exec pg_ctl promote --pgdata "$data"
