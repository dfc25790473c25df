package io.holdfast.lab.kernels;

import io.holdfast.lab.machines.Fabric;
import io.holdfast.lab.machines.Network;
import io.holdfast.lab.system.Programs;
import io.holdfast.lab.system.Shell;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Linux' iSCSI target LIO in User-Mode Linux, with one LUN behind two portals. Unlike tgt, it knows preempt and abort.
 * The LUN is a file that the lab can read. The business network plays the second storage network.
 */
public final class LioArray implements AutoCloseable {
    private static final String TARGET = "iqn.2026-11.com.example:array";

    /** A held write reaches the file so much later. */
    public static final long HOLD_MILLIS = 20_000;

    private static final String SERIAL = "a1b2c3d4e5f60718293a4b5c6";
    public static final String WWID = "36001405" + SERIAL;

    private static final List<Network> NETWORKS = List.of(Network.STORAGE, Network.BUSINESS);
    private static final String PORT = "lio";

    /** Leases and LVM's metadata lie before this sector, and their writes are never held. Neither are flushes. */
    private static final int FIRST_HELD_SECTOR = 65_536;

    private final int address;
    private final SmallVm vm;

    /**
     * Begins to boot. It ends with the calling thread.
     *
     * @param address the last part of both its addresses
     */
    public LioArray(Programs programs, Fabric fabric, int address, Path lun, long bytes) {
        this.address = address;
        Shell.run("truncate", "-s", String.valueOf(bytes), lun.toString());
        List<String> arguments = new ArrayList<>(List.of("256", "disk=" + lun));
        for (Network network : NETWORKS) {
            fabric.plugTap(PORT, network);
            arguments.add(network.port(PORT) + "," + network.mac(address));
        }
        vm = SmallVm.inUserMode(programs, 0, arguments);
    }

    /** Downloads and unpacks its kernel, once. The lab itself has no network for that. */
    public static void fetchPackages(Programs programs) {
        SmallVm.fetchUserMode(programs);
    }

    /** Its two addresses. */
    public List<String> portals() {
        return NETWORKS.stream().map(network -> network.address(address)).toList();
    }

    /** Returns when it serves. The LUN has two ways to its disk, and the second one holds writes. */
    public void start() {
        vm.run("""
                modprobe -a configfs crc32c_generic dm_multipath dm_round_robin dm_delay
                modprobe -a target_core_iblock iscsi_target_mod
                mount -t configfs none /sys/kernel/config
                mkdir -p /var/target/pr
                export DM_DISABLE_UDEV=1
                size=$(blockdev --getsz /dev/ubda)
                dmsetup create quick --table "0 $size linear /dev/ubda 0"
                printf '0 %1$d linear /dev/ubda 0\\n%1$d %%d delay /dev/ubda %1$d 0 /dev/ubda %1$d %2$d %%s\\n' \\
                    $((size - %1$d)) '/dev/ubda %1$d 0' | dmsetup create slow
                way() { echo "round-robin 0 1 1 /dev/mapper/$1 1"; }
                dmsetup create lun --table "0 $size multipath 2 queue_mode bio 0 2 1 $(way quick) $(way slow)"
                disk=/sys/kernel/config/target/core/iblock_0/lun
                group=/sys/kernel/config/target/iscsi/%3$s/tpgt_1
                mkdir -p $disk $group/lun/lun_0
                echo udev_path=/dev/mapper/lun >$disk/control
                echo 1 >$disk/enable
                echo %4$s >$disk/wwn/vpd_unit_serial
                ln -s $disk $group/lun/lun_0/lun
                card=0
                for portal in %5$s; do
                  ip addr add $portal/24 dev eth$card
                  ip link set eth$card up
                  mkdir $group/np/$portal:3260
                  card=$((card + 1))
                done
                for setting in authentication=0 generate_node_acls=1 cache_dynamic_acls=1 demo_mode_write_protect=0; do
                  echo ${setting#*=} >$group/attrib/${setting%%=*}
                done
                echo 1 >$group/enable
                """.formatted(FIRST_HELD_SECTOR, HOLD_MILLIS, TARGET, SERIAL, String.join(" ", portals())));
    }

    /** Whether this host holds the LUN's reservation. */
    public boolean isReservedBy(String host) {
        return vm.run("cat /sys/kernel/config/target/core/iblock_0/lun/pr/res_holder")
                .contains(":" + host + ",");
    }

    /** For a second, it holds each write that it takes. Later ones overtake them. */
    public void holdWrites() {
        vm.run("dmsetup message lun 0 switch_group 2; sleep 1; dmsetup message lun 0 switch_group 1");
    }

    @Override
    public void close() {
        vm.close();
    }
}
