#!/bin/bash
# keep-alive.sh libvirtd|agent|keeper: starts the program again as soon as it ends, as systemd does with Restart=always (busybox's
# own respawn waits a second).
case $1 in
  libvirtd)
    # Guests inherit it.
    renice -n 0 -p $$ >/dev/null 2>&1
    while :; do
      rm -f /run/libvirtd.pid
      /usr/sbin/libvirtd >>/var/log/libvirt/libvirtd.out 2>&1
      sleep 0.2
    done
    ;;
  agent | keeper)
    # Both work against the clock: no guest may keep them waiting.
    renice -n -15 -p $$ >/dev/null 2>&1
    bundle=/run/lab/hosts/$(hostname)/enrolment
    while [ ! -e "$bundle/complete" ]; do sleep 0.05; done
    if [ "$1" = agent ]; then
      cp "$bundle"/* /etc/holdfast/
      touch /run/enrolled
    fi
    while [ ! -e /run/enrolled ]; do sleep 0.05; done
    # shellcheck source=/dev/null
    . /run/lab/bin/programs
    # The last word names the settings.
    [ "$1" = agent ] || AGENT=("${AGENT[@]:0:${#AGENT[@]}-1}" --keeper "${AGENT[-1]}")
    # The bundle names its files without a folder.
    cd /etc/holdfast || exit
    # No lab may take a device of this machine. A test can invent some there.
    export HOLDFAST_DEVICE_SYSFS=/run/lab/devices
    log=/run/lab/hosts/$(hostname)/agent.log
    while :; do
      "${AGENT[@]}" >>"$log" 2>&1
      echo "$1 ended with exit code $?" >>"$log"
      sleep 0.2
    done
    ;;
esac
