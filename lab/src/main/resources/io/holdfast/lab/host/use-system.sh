#!/bin/bash
# use-system.sh SYSTEM CHANGES FOLDER…: gives the caller's mount namespace, which must be private, the /usr, /etc and /var of
# the root folder SYSTEM. What is written to /etc and /var goes to the folder CHANGES. Each FOLDER stays what it is now.
set -euo pipefail
shopt -s nullglob
system=${1%/} changes=$2
shift 2
if [ -n "$system" ] && [ ! -L /lib ]; then
  echo "the programs of another Debian need a machine whose /lib is a link into /usr; install the package usrmerge" >&2
  exit 1
fi

# The mounts may hide these folders, so they are opened first.
declare -A kept=()
for folder in "$@"; do
  for name in "$folder" "$(readlink -f "$folder")"; do
    [[ $name =~ ^/(etc|var${system:+|usr})/ ]] || continue
    exec {descriptor}<"$name"
    kept[$name]=$descriptor
    [[ $name != /usr/* ]] || mkdir -p "$system$name"
  done
done

mkdir -p "$changes"/{etc,var}{,.work}
overlay() { mount -t overlay overlay -o "lowerdir=$system/$1,upperdir=$changes/$1,workdir=$changes/$1.work" "/$1"; }
if [ -n "$system" ]; then
  # Debian's own JDK has its settings in /etc.
  for file in /etc/{hosts,localtime,machine-id,java-*}; do [ ! -e "$file" ] || cp -a "$file" "$changes/etc/"; done
fi
overlay etc
if [ -n "$system" ]; then
  # A mount can't become read-only while a reader updates an access time on it, and the lab already runs programs of /usr.
  mount --bind -o ro "$system/usr" "$system/usr"
  mount -n --move "$system/usr" /usr
fi
overlay var
for name in "${!kept[@]}"; do
  mkdir -p "$name"
  mount --no-canonicalize --rbind "/proc/self/fd/${kept[$name]}" "$name"
done
