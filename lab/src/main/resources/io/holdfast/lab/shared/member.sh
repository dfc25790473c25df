#!/bin/sh
# shellcheck shell=dash
# Runs one line of its input as an order. The answer's last line has the exit code.

# cluster ADDRESS...: the nodes of OCFS2, with the shortest wait for a dead one that it allows.
cluster() {
  mount -t configfs none /sys/kernel/config
  mkdir /sys/kernel/config/cluster/lab
  cd /sys/kernel/config/cluster/lab || return
  echo 7 >heartbeat/dead_threshold
  for address; do
    mkdir "node/$address"
    echo 7777 >"node/$address/ipv4_port"
    echo "$address" >"node/$address/ipv4_address"
    echo "${address##*.}" >"node/$address/num"
  done
  echo 1 >"node/${ADDRESS:?}/local"
}

# fence on|off KEY. Its own limits of time are too short for an emulated guest.
fence() {
  fence_scsi --action "$1" --key "$2" --devices /dev/sda --sg_persist-path /bin/plain-preempt --power-timeout 120
}

# write NAME FILE OFFSET BYTES
write() {
  writer "$@" </dev/null >/dev/console 2>&1 &
}

rest() {
  touch /rest
  while pidof writer; do sleep 0.2; done
}

read -r order
(set -e; eval "$order") </dev/null 2>&1
printf '\nexit %s\n' $?
