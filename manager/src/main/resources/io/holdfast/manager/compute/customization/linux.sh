# shellcheck shell=sh
# Gives a cloned Linux its own name, keys and addresses. Its guest agent runs this as root, maybe more than once.
# The exit codes are those of GuestScript. With links=down, it only replaces the settings, and is run again afterwards.
set -eu
vm=$1 name=$2 domain=$3 macs=$4 address=$5 gateway=$6 servers=$7
PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
export PATH LC_ALL=C SHELL=/bin/sh
umask 022
own=/var/lib/holdfast-customization
# What the original had. Nothing of it is deleted.
former=$own/before-$vm
[ ! -e "$own/done-$vm" ] || exit 0

has() { command -v "$1" >/dev/null 2>&1; }
enabled() { has systemctl && systemctl -q is-enabled "$1" 2>/dev/null; }
linked() { [ "${links:-up}" = up ]; }
later() { trap - EXIT && exit 10; }

# The guest agent starts early in the boot.
mkdir -p "$former" /var/log || later
true >>/var/log/holdfast-customization.log || later
exec >>/var/log/holdfast-customization.log 2>&1
set -x

adapter_of() {
  for path in /sys/class/net/*; do
    # A bridge, bond or VLAN has the address of the adapter below it.
    if [ "$(cat "$path/address" 2>/dev/null)" = "$1" ] && ! grep -qE '^DEVTYPE=(bridge|bond|vlan)' "$path/uevent"; then
      echo "${path##*/}"
      return
    fi
  done
  return 1
}

# Else the guest would go on with the address of its original.
disconnect() {
  for mac in $macs; do
    if adapter=$(adapter_of "$mac"); then ip link set "$adapter" down || true; fi
  done
}

set_aside() {
  for file; do
    [ -f "$file" ] || continue
    mkdir -p "$former${file%/*}"
    if [ -e "$former$file" ]; then rm "$file"; else mv "$file" "$former$file"; fi
  done
}

keep() {
  mkdir -p "$former${1%/*}"
  [ -e "$former$1" ] || cp -p "$1" "$former$1"
}

flush() {
  for mac in $macs; do ip address flush dev "$(adapter_of "$mac")" scope global; done
}

is_static() { [ -n "$address" ] && [ "$1" = "${macs%% *}" ]; }

by_netplan() {
  # A second try finds the original's files only among the former ones.
  renderer=networkd
  if grep -qs 'renderer: *NetworkManager' /etc/netplan/*.yaml /lib/netplan/*.yaml "$former"/etc/netplan/*.yaml; then
    renderer=NetworkManager
  fi
  set_aside /etc/netplan/*.yaml
  {
    printf 'network:\n  version: 2\n  renderer: %s\n  ethernets:\n' "$renderer"
    for mac in $macs; do
      printf '    %s:\n' "$(adapter_of "$mac")"
      if is_static "$mac"; then
        echo "      addresses: [\"$address\"]"
        [ -z "$gateway" ] || echo "      routes: [{to: \"$everywhere\", via: \"$gateway\"}]"
        printf '      nameservers:\n        search: [%s]\n        addresses: [' "$domain"
        for server in $servers; do printf '"%s",' "$server"; done
        echo ']'
      else
        printf '      dhcp4: true\n      dhcp-identifier: mac\n'
        [ "$mac" = "${macs%% *}" ] || echo '      optional: true'
      fi
    done
  } >/etc/netplan/50-holdfast.yaml
  chmod 600 /etc/netplan/50-holdfast.yaml
  flush
  netplan apply
}

# BusyBox's ifup takes no prefix length for IPv4.
netmask() {
  bits=${address#*/}
  [ "$family" = inet ] || { echo "$bits" && return; }
  mask=$((0xffffffff << (32 - bits)))
  echo "$((mask >> 24 & 255)).$((mask >> 16 & 255)).$((mask >> 8 & 255)).$((mask & 255))"
}

by_ifupdown() {
  for mac in $macs; do ifdown "$(adapter_of "$mac")" || true; done
  set_aside /etc/network/interfaces /etc/network/interfaces.d/*
  {
    [ ! -d /etc/network/interfaces.d ] || printf 'source /etc/network/interfaces.d/*\n\n'
    printf 'auto lo\niface lo inet loopback\n\n# Holdfast has customized these adapters.\n'
    for mac in $macs; do
      adapter=$(adapter_of "$mac")
      # The boot waits for an adapter with "auto". BusyBox knows no other kind.
      if [ "$mac" != "${macs%% *}" ] && [ -e /lib/udev/ifupdown-hotplug ]; then kind=allow-hotplug; else kind=auto; fi
      printf '\n%s %s\n' "$kind" "$adapter"
      if is_static "$mac"; then
        printf 'iface %s %s static\n  address %s\n  netmask %s\n' "$adapter" "$family" "${address%/*}" "$(netmask)"
        [ -z "$gateway" ] || echo "  gateway $gateway"
        [ -z "$servers" ] || echo "  dns-nameservers $servers"
        [ -z "$domain" ] || echo "  dns-search $domain"
      else
        echo "iface $adapter inet dhcp"
      fi
    done
  } >/etc/network/interfaces
  # The DHCP client would ask for the original's lease again.
  set_aside /var/lib/dhcp/*.leases /var/lib/dhcpcd/duid /var/lib/dhcpcd/*.lease
  flush
  linked || return 0
  for mac in $macs; do
    adapter=$(adapter_of "$mac")
    # A network without a DHCP server is no failure, and must not hold up the other adapters.
    if is_static "$mac"; then ifup "$adapter"; else ifup "$adapter" & fi
  done
}

by_network_manager() {
  for uuid in $(nmcli -t -f UUID,TYPE connection show | sed -n 's/:802-3-ethernet$//p'); do
    nmcli connection modify "$uuid" connection.autoconnect no
    nmcli connection down "$uuid" || true
  done
  flush
  for mac in $macs; do
    adapter=$(adapter_of "$mac")
    nmcli connection delete "holdfast-$adapter" || true
    set -- type ethernet con-name "holdfast-$adapter" ifname "$adapter"
    if is_static "$mac"; then
      set -- "$@" "$version.method" manual "$version.addresses" "$address"
      [ -z "$gateway" ] || set -- "$@" "$version.gateway" "$gateway"
      [ -z "$domain" ] || set -- "$@" "$version.dns-search" "$domain"
      for server in $servers; do
        case $server in
          *:*) set -- "$@" +ipv6.dns "$server" ;;
          *) set -- "$@" +ipv4.dns "$server" ;;
        esac
      done
    else
      set -- "$@" ipv4.method auto ipv4.dhcp-client-id mac
    fi
    nmcli connection add "$@"
    if linked; then nmcli --wait 0 connection up "holdfast-$adapter"; fi
  done
}

# NetworkManager lets the boot go on only when every adapter has an address, or has given up.
await_one_connection() {
  units=/etc/systemd/system/NetworkManager-wait-online.service.d
  if [ "$macs" != "${macs%% *}" ] && enabled NetworkManager-wait-online; then
    mkdir -p "$units"
    printf '[Service]\nExecStart=\nExecStart=/usr/bin/nm-online -q\n' >"$units/holdfast.conf"
  fi
}

# Each failover would wait as long as the menu. One second still lets a person press a key.
shorten_menu() {
  # Without this, the next update of the kernel brings back Ubuntu's 30 s for an unfinished boot, and for UEFI with LVM.
  file=/etc/default/grub
  if [ -f "$file" ] && ! grep -qE '^[[:space:]]*GRUB_RECORDFAIL_TIMEOUT=' "$file"; then
    keep "$file"
    printf '\nGRUB_RECORDFAIL_TIMEOUT=1\n' >>"$file"
  fi
  for file in /etc/default/grub /etc/default/grub.d/*.cfg /boot/grub/grub.cfg /boot/grub2/grub.cfg; do
    long='^([[:space:]]*(set timeout|GRUB_TIMEOUT|GRUB_RECORDFAIL_TIMEOUT)=)"?(-1|[2-9]|[1-9][0-9]+)"?[[:space:]]*$'
    grep -qsE "$long" "$file" || continue
    keep "$file"
    sed -i -E "s/$long/\\11/" "$(readlink -f "$file")" || true
  done
}

by_networkd() {
  # Of all files that match an adapter, only the first by name counts.
  mkdir -p /etc/systemd/network
  for mac in $macs; do
    adapter=$(adapter_of "$mac")
    {
      printf '[Match]\nName=%s\n\n' "$adapter"
      [ "$mac" = "${macs%% *}" ] || printf '[Link]\nRequiredForOnline=no\n\n'
      echo '[Network]'
      if is_static "$mac"; then
        echo "Address=$address"
        [ -z "$gateway" ] || echo "Gateway=$gateway"
        [ -z "$servers" ] || echo "DNS=$servers"
        [ -z "$domain" ] || echo "Domains=$domain"
      else
        printf 'DHCP=yes\n\n[DHCPv4]\nClientIdentifier=mac\n'
      fi
    } >"/etc/systemd/network/00-holdfast-$adapter.network"
  done
  flush
  systemctl restart systemd-networkd
}

network_service() {
  if has netplan && grep -qs ethernets /etc/netplan/*.yaml; then
    echo netplan
  elif has ifup && grep -hs '^ *iface ' /etc/network/interfaces /etc/network/interfaces.d/* | grep -qv ' lo '; then
    echo ifupdown
  elif has nmcli && enabled NetworkManager; then
    echo NetworkManager
  elif enabled systemd-networkd; then
    echo systemd-networkd
  elif has netplan; then
    echo netplan
  elif has ifup && [ -f /etc/network/interfaces ]; then
    echo ifupdown
  fi
}

# A cloud-init that runs without data writes DHCP settings at each boot, and makes its default user and new keys.
restrain_cloud_init() {
  [ -f /etc/cloud/cloud.cfg ] || return 0
  mkdir -p /etc/cloud/cloud.cfg.d /etc/cloud/clean.d
  cat >/etc/cloud/cloud.cfg.d/99_holdfast.cfg <<'END'
# Holdfast has customized this guest. "cloud-init clean" removes this file.
network: {config: disabled}
datasource:
  None:
    userdata_raw: |
      #cloud-config
      {users: [], preserve_hostname: true, manage_etc_hosts: false, ssh_deletekeys: false}
END
  cat >/etc/cloud/clean.d/99-holdfast <<'END'
#!/bin/sh
# Gives the network back to cloud-init. The present settings work until it writes its own, which replace or precede them.
set -e
rm -f /etc/cloud/cloud.cfg.d/99_holdfast.cfg
[ ! -f /etc/netplan/50-holdfast.yaml ] || mv /etc/netplan/50-holdfast.yaml /etc/netplan/50-cloud-init.yaml
for file in /etc/systemd/network/00-holdfast-*.network; do
  [ ! -f "$file" ] || mv "$file" "/etc/systemd/network/11-${file##*/00-}"
done
if grep -qsx '# Holdfast has customized these adapters.' /etc/network/interfaces && [ -d /etc/network/interfaces.d ]; then
  sed -n '/^# Holdfast has customized/,$p' /etc/network/interfaces >/etc/network/interfaces.d/50-cloud-init
  sed -i '/^# Holdfast has customized/,$d' /etc/network/interfaces
fi
rm -f /etc/cloud/clean.d/99-holdfast
END
  chmod +x /etc/cloud/clean.d/99-holdfast
}

set_name() {
  echo "$name" >/etc/hostname
  hostname "$name" || echo "$name" >/proc/sys/kernel/hostname
  touch /etc/hosts
  sed -i '/^127\.0\.1\.1[[:space:]]/d' /etc/hosts
  [ -z "$(tail -c 1 /etc/hosts)" ] || echo >>/etc/hosts
  echo "127.0.1.1 ${domain:+$name.$domain }$name" >>/etc/hosts
}

renew_keys() {
  random=$(tr -d - </proc/sys/kernel/random/uuid)
  for file in /etc/machine-id /var/lib/dbus/machine-id; do
    if [ -f "$file" ] && [ ! -L "$file" ]; then echo "$random" >"$file"; fi
  done
  if has ssh-keygen && [ -f /etc/ssh/sshd_config ]; then
    rm -f /etc/ssh/ssh_host_*_key /etc/ssh/ssh_host_*_key.pub
    ssh-keygen -A
    # Since OpenSSH 9.8, a server that runs already goes on with the keys that it has loaded.
    [ ! -s /run/sshd.pid ] || kill -HUP "$(cat /run/sshd.pid)" || true
  fi
}

# Where this is a link, a service writes it.
set_resolver() {
  [ -n "$servers" ] && [ ! -L /etc/resolv.conf ] && [ "$service" != NetworkManager ] || return 0
  {
    [ -z "$domain" ] || echo "search $domain"
    for server in $servers; do echo "nameserver $server"; done
  } >/etc/resolv.conf
}

await_address() {
  [ -n "$address" ] || return 0
  tries=0
  until [ -n "$(ip -o address show dev "$(adapter_of "${macs%% *}")" to "${address%/*}")" ]; do
    tries=$((tries + 1))
    [ "$tries" -lt 30 ] || exit 13
    sleep 1
  done
}

case $address in
  *:*) family=inet6 version=ipv6 everywhere=::/0 ;;
  *) family=inet version=ipv4 everywhere=0.0.0.0/0 ;;
esac

for mac in $macs; do
  if ! adapter_of "$mac"; then
    # Its driver may still be loading.
    [ "$(cut -d. -f1 /proc/uptime)" -ge 60 ] || later
    exit 11
  fi
done
service=$(network_service)
if has systemctl; then
  for unit in systemd-udev-trigger networking NetworkManager systemd-networkd; do
    if systemctl list-jobs --no-legend "$unit.service" 2>/dev/null | grep -q "$unit"; then later; fi
  done
fi

trap disconnect EXIT
restrain_cloud_init
set_name
if [ -n "$macs" ]; then
  case $service in
    netplan) by_netplan ;;
    ifupdown) by_ifupdown ;;
    NetworkManager) by_network_manager ;;
    systemd-networkd) by_networkd ;;
    *) exit 12 ;;
  esac
  set_resolver
  if linked; then await_address; fi
fi
trap - EXIT
if linked; then
  await_one_connection
  shorten_menu
fi
[ -e "$own/keys-$vm" ] || renew_keys
sync
touch "$own/keys-$vm"
if linked; then touch "$own/done-$vm"; fi
sync
