#!/bin/bash
# Gives the hypervisor of an installed server a kernel with NFS, iSCSI, multipath and AppArmor: Debian's User-Mode Linux.
# That kernel boots a copy of the server's disk, and runs libvirt, the agent and the lease keeper. Two cores can't carry
# a management node there, so its services stay outside. Both parts share the server's address, cables, watchdog and power.
#   install N   on server N: makes the copy, and boots it now and at each power-on
#   run N       the service that runs the kernel
#   inside N    the first service of that kernel
set -euo pipefail
verb=$1 n=$2
self=/usr/local/sbin/lab-kernel disk=/var/lib/lab-kernel.img address=10.77.1.$((10 + n))
# The link between the two parts has no ARP, so both of its ends need the same hardware address.
link=02:77:00:00:09:0$n
# See tcp-diag.sh. Only a server whose guests are to be parked on NFS has it.
tcp_diag=/root/tcp_diag.ko
# A server that has this script runs no management services, and leaves its networks to systemd-networkd.
switch=/root/lab-switch.sh
# These ports belong to the outer part: ssh, those of its own connections, and those of a management node.
outer_ports='22 32768-48999 3306 4444 4567-4568 7430-7433 7443 7480'
HYPERVISOR=(holdfast-agent.path holdfast-{agent,agentd,keeper}.service {libvirtd,virtlogd}{.service,.socket,-admin.socket}
  libvirtd-ro.socket libvirt-guests.service)
MANAGEMENT=(holdfast-{manager,supervisor}.service mariadb.service keepalived.service)
# Holdfast does not use these, and each costs seconds in User-Mode Linux.
UNUSED=({getty@,serial-getty@,getty-static,user@,ceph-crash,rbdmap,garb,nvmf-autoconnect,e2scrub_reap}.service
  modprobe@{drm,efi_pstore,nvme_fabrics}.service {apt-daily,apt-daily-upgrade,dpkg-db-backup,logrotate,fstrim}.timer)

# mac NETWORK: the hardware address that the other machines know of this server.
mac() { printf '02:77:00:00:%02x:%02x' "$1" $((10 + n)); }

# only_in uml|container UNIT...
only_in() {
  local unit
  for unit in "${@:2}"; do
    mkdir -p "/etc/systemd/system/$unit.d"
    printf '[Unit]\nConditionVirtualization=%s\n' "$1" >"/etc/systemd/system/$unit.d/lab.conf"
  done
}

install_kernel() {
  install "$0" $self
  cat >/etc/systemd/system/lab-kernel.service <<X
[Unit]
ConditionVirtualization=container
DefaultDependencies=no
[Service]
ExecStart=$self run $n
[Install]
WantedBy=sysinit.target
X
  cat >/etc/systemd/system/lab-inside.service <<X
[Unit]
ConditionVirtualization=uml
DefaultDependencies=no
Before=sysinit.target network-pre.target network.target network-online.target
[Service]
Type=oneshot
RemainAfterExit=yes
ExecStart=$self inside $n
[Install]
WantedBy=sysinit.target
X
  systemctl stop "${HYPERVISOR[@]}"
  printf V >/dev/watchdog
  only_in uml "${HYPERVISOR[@]}"
  only_in container "${MANAGEMENT[@]}" "${UNUSED[@]}"
  systemctl enable --quiet lab-kernel lab-inside
  if [ -e $switch ]; then
    only_in uml systemd-networkd{.service,.socket,-wait-online.service} openvswitch-switch.service
    systemctl enable --quiet systemd-networkd openvswitch-switch
  fi
  printf 'Port 22\nPort 2222\nUsePAM no\n' >/etc/ssh/sshd_config.d/lab.conf
  # The servers share the layer in which open-iscsi has made up its name.
  echo "InitiatorName=iqn.2026-11.com.example:server$n" >/etc/iscsi/initiatorname.iscsi
  mkdir -p /lib/modules
  ln -s /usr/lib/uml/modules/* /lib/modules/
  depmod "$(ls /usr/lib/uml/modules)"
  install -m 644 qmp-reads.so /usr/lib/
  unshare --mount --propagation private bash -ec '
    mount --bind / /mnt
    for folder in /mnt/var/{cache/apt/archives,lib/mysql,lib/holdfast-manager,log/journal}; do
      [ ! -d $folder ] || mount -t tmpfs -o mode=755 tmpfs $folder
    done
    mkfs.ext4 -q -E assume_storage_prezeroed=1 -d /mnt /tmp/disk 24G'
  mv /tmp/disk $disk
  systemctl start lab-kernel
}

# Packets for this server's own address may now leave by another route, and come in from the other part.
share_address() {
  echo 1 >/proc/sys/net/ipv4/conf/all/accept_local
  echo "$2" >/proc/sys/net/ipv4/ip_local_port_range
  ip -batch - <<X
link set $1 arp off up
route add $address dev $1 src $address table 7
rule add pref 3 lookup local
rule del pref 0
X
}

run_kernel() {
  local port cores left_out=harddog_miscdev_init
  [ ! -e $tcp_diag ] || left_out+=,tcp_diag_init
  ip -batch - <<X
tuntap add tap1 mode tap
link set tap1 address $link
addr flush dev eno2
link set eno2 address 06:77:00:00:02:0$n
link set eno3 address 06:77:00:00:03:0$n
link add storage up type bridge forward_delay 0 stp_state 0
link set eno2 master storage
tuntap add tap2 mode tap
link set tap2 master storage up
tuntap add tap3 mode tap
link set tap3 master vmbr0 up
X
  if [ -e $switch ]; then
    bash $switch outside "$n"
  else
    echo 1 >/proc/sys/net/ipv4/ip_forward
    share_address tap1 '32768 48999'
    for port in $outer_ports; do ip rule add pref 1 to "$address" dport "$port" lookup local; done
    ip rule add pref 2 to "$address" dport 1-65534 lookup 7
  fi
  mapfile -t cores < <(taskset --cpu-list --pid $$ | sed 's/.* //; s/,/\n/g' | awk -F- '{ for (n = $1; n <= $NF; n++) print n }')
  # All services of the hypervisor share this one session's part of the processor.
  { echo -3 >/proc/self/autogroup; } 2>/dev/null || true
  # Each system call passes between two processes, which takes twice as long between two cores.
  TMPDIR=/dev/shm HOME=/run exec taskset --cpu-list "${cores[n % ${#cores[@]}]}" linux.uml mem=3G "ubd0=$disk" root=/dev/ubda rw \
    "eth0=tuntap,tap1,$link" "eth1=tuntap,tap2,$(mac 2)" \
    "eth2=tuntap,tap3,$(mac 3)" net.ifnames=0 lsm=yama,apparmor hostfs=/var/log/libvirt/qemu \
    "initcall_blacklist=$left_out" quiet con=null con0=null,fd:2 ssl=null ssl0=null,fd:3 3<>/dev/watchdog
}

set_up_networks() {
  local port
  ip -batch - <<X
link set eth0 name eno1
link set eth1 name eno2
link set eth2 name eno3
addr add $address/24 dev eno1
addr add 10.77.2.$((10 + n))/24 dev eno2
link set eno2 up
link add vmbr0 address $(mac 3) up type bridge forward_delay 0 stp_state 0
link set eno3 master vmbr0 up
addr add 10.77.3.$((10 + n))/24 dev vmbr0
X
  share_address eno1 '50000 60999'
  for port in $outer_ports; do ip rule add pref 1 to "$address" dport "$port" lookup 7; done
}

prepare_inside() {
  echo /usr/lib/qmp-reads.so >/etc/ld.so.preload
  [ ! -e $tcp_diag ] || insmod $tcp_diag
  if [ -e $switch ]; then bash $switch inside "$n"; else set_up_networks; fi
  # What a guest has acknowledged on its console must outlast the power.
  mount -t hostfs none /var/log/libvirt/qemu
  mkdir -p /run/libvirt
  ln -sfn /var/log/libvirt/qemu /run/libvirt/holdfast-consoles
  # The server's watchdog is at the other end of the serial line.
  mkfifo /dev/watchdog
  nice -n -20 cat <>/dev/watchdog >/dev/ttyS0 &
}

case $verb in
  install) install_kernel ;;
  run) run_kernel ;;
  inside) prepare_inside ;;
esac
