package io.holdfast.lab.launcher;

import io.holdfast.lab.daily.DailyTasks;
import io.holdfast.lab.encryption.EncryptionStory;
import io.holdfast.lab.everyday.AgedStory;
import io.holdfast.lab.everyday.ClusterChangeStory;
import io.holdfast.lab.everyday.EvacuationStory;
import io.holdfast.lab.everyday.FirmwareStory;
import io.holdfast.lab.everyday.RemediesStory;
import io.holdfast.lab.everyday.SelftestStory;
import io.holdfast.lab.failover.QualifyStory;
import io.holdfast.lab.guests.RealGuestCommands;
import io.holdfast.lab.guests.SharedDisksStory;
import io.holdfast.lab.iso.IsoStory;
import io.holdfast.lab.kvm.Arm64Story;
import io.holdfast.lab.kvm.KvmStory;
import io.holdfast.lab.kvm.PassthroughStory;
import io.holdfast.lab.management.HealingStory;
import io.holdfast.lab.management.NodesStory;
import io.holdfast.lab.planes.PlanesBench;
import io.holdfast.lab.setups.CephKeysStory;
import io.holdfast.lab.setups.CephLifeStory;
import io.holdfast.lab.setups.CephUpgradeStory;
import io.holdfast.lab.setups.HostNetworksStory;
import io.holdfast.lab.setups.OfflineStory;
import io.holdfast.lab.setups.ReleaseUpgradeStory;
import io.holdfast.lab.setups.TwoHostsStory;
import picocli.CommandLine.Command;

/** {@code ./holdfast lab run}. */
@Command(
        name = "run",
        mixinStandardHelpOptions = true,
        description = "Plays a scenario once.",
        subcommands = {
            PlanesBench.PolicyTable.class,
            RealGuestCommands.Round.class,
            RealGuestCommands.CloudImage.class,
            RealGuestCommands.Import.class,
            Arm64Story.Run.class,
            DailyTasks.class,
            EncryptionStory.Run.class,
            FirmwareStory.Run.class,
            EvacuationStory.Run.class,
            ClusterChangeStory.Run.class,
            SelftestStory.Run.class,
            RemediesStory.Run.class,
            AgedStory.Run.class,
            CephKeysStory.class,
            CephLifeStory.class,
            CephUpgradeStory.class,
            ReleaseUpgradeStory.class,
            TwoHostsStory.class,
            OfflineStory.class,
            HostNetworksStory.class,
            IsoStory.class,
            HealingStory.class,
            KvmStory.class,
            NodesStory.class,
            PassthroughStory.Run.class,
            QualifyStory.class,
            SharedDisksStory.Run.class
        })
final class RunCommand {}
