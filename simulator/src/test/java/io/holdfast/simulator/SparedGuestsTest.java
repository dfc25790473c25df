package io.holdfast.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

/** Rare meetings of faults in which no guest may be ended. Each is the shrunk schedule of a random history. */
class SparedGuestsTest {
    @Test
    void agentThatHangsAtTheHandOverIsWaitedFor() {
        harmless(1002158, "841638/operator-maintenance@201851+48642:0.1," + "agent-stopped@204872+22891:0.0");
    }

    @Test
    void parkedGuestsAreKeptWhileTheLeaderReachesHardlyAnyHost() {
        harmless(
                1008999,
                "792368/manager-stops-before-commit@84427+20166:1.1,"
                        + "host-cloned@96734+75765:2.1,"
                        + "both-switches-down@330429+31760:0.1,"
                        + "host-unseen@332434+55673:2.0,"
                        + "management-cut@352358+44355:1.0");
    }

    @Test
    void hostIsNotAloneWithoutStorageWhileTheOthersPauseBetweenTheirReports() {
        harmless(1008509, "824516/storage-silent@604998+43008:1.0," + "storage-slow@606773+58492:0.0");
    }

    @Test
    void hostIsNotAloneWithoutStorageWhileTheSwitchBringsItsPortsUp() {
        harmless(
                1002414,
                "798730/storage-unplugged@84186+17695:1.0,"
                        + "vm-killed@101199+0:0.1,"
                        + "management-cut@488788+47399:2.0,"
                        + "storage-switch-down@489415+3890:0.0");
    }

    @Test
    void fewLateReportsOfAHostWithoutUplinkStopNoGuest() {
        harmless(
                1013368,
                "654680/manager-stops-after-commit@72118+14013:0.1,"
                        + "management-slow@96926+54635:0.1,"
                        + "operator-stops@99411+37485:2.1,"
                        + "vm-killed@104028+0:3.0,"
                        + "business-cut@306662+48263:0.0");
    }

    @Test
    void hostThatComesBackWithAFullDiskCountsAsComingBack() {
        harmless(
                6803,
                "667833/both-networks-cut@83467+17486:0.1," + "storage-take-over@96239+84700:1.0,"
                        + "disk-full@122058+68363:0.1");
    }

    @Test
    void agentThatHangsAtTheHandOverIsWaitedForWhileMostHostsAreSilent() {
        harmless(
                18655,
                "880437/both-switches-down@358135+78940:0.1," + "host-enrolled@367267+39064:0.0,"
                        + "operator-confirms-hastily@368566+0:2.1," + "power-off@694370+13835:1.1,"
                        + "operator-maintenance@703035+35225:0.0," + "agent-stopped@713592+15418:0.0");
    }

    @Test
    void oneLateReportAfterAFullStorageCostsNoParkedGuest() {
        harmless(
                20255,
                "685056/managers-apart@134400+29105:0.1," + "arbiter-down@134854+45055:0.0,"
                        + "agent-killed@151394+0:2.1," + "manager-stops-before-sending@173348+27239:0.1,"
                        + "bmc-dead@342317+43816:1.1," + "storage-full@445879+34862:1.1,"
                        + "both-switches-down@446922+31901:0.0," + "management-slow@456845+31703:0.0");
    }

    @Test
    void parkedGuestsOfAHostWhoseLockOutIsForgottenAreAdopted() {
        harmless(
                7330,
                "620827/disk-full@403952+46423:0.1," + "both-networks-cut@422152+25600:2.1,"
                        + "database-restored@436016+0:0.1");
    }

    @Test
    void oldDatabaseIsShownByARunThatOnlyTheKeeperLists() {
        harmless(
                25839,
                "614975/manager-stops-before-commit@48762+22480:0.1," + "storage-switch-down@56135+31675:0.0,"
                        + "program-fences@327316+56443:3.1," + "database-restored@327800+0:0.0,"
                        + "agent-broken@327947+16340:2.1");
    }

    @Test
    void guestThatHasLeftLiveIsNotStoppedForTheRebootOfItsFormerHost() {
        harmless(
                57716,
                "779596/host-unseen@271332+10973:1.0," + "operator-moves@540483+0:0.1,"
                        + "manager-dies-after-commit@550663+0:1.1," + "operator-reboots@560214+44072:2.0");
    }

    @Test
    void releaseOfAnUnverifiedVmDeclaresNoEnd() {
        harmless(59216, "664100/program-fences@84987+44658:3.0," + "database-restored@92322+0:0.1");
    }

    @Test
    void handOverCountsAlsoWhenItsHostHasBootedSince() {
        harmless(
                71006,
                "901480/keeper-stopped@173794+13469:1.0," + "arbiter-down@206592+54381:0.0,"
                        + "commit-lands-late@211079+0:1.0," + "operator-moves@305260+0:2.1,"
                        + "manager-side-cut@306419+32433:0.1," + "host-frozen@310676+18326:0.1");
    }

    @Test
    void handOverInTheSlotCountsBeforeItsHostIsHeldForDead() {
        harmless(
                71006,
                "901480/keeper-stopped@173794+13469:1.0," + "commit-lands-late@211079+0:1.0,"
                        + "operator-moves@305260+0:2.1," + "manager-side-cut@306419+32433:0.1,"
                        + "host-frozen@310676+18326:0.1");
    }

    @Test
    void hostThatBootedDuringAnOutageIsNoWitnessThatOthersAreAlone() {
        harmless(
                74623,
                "835778/both-switches-down@178306+64577:0.0," + "host-frozen@178790+12382:1.0,"
                        + "both-switches-down@232519+51667:0.1");
    }

    @Test
    void parkedGuestsAreKeptWhileOtherHostsComeBackToTheLeader() {
        harmless(14480, "781125/both-switches-down@532725+71465:0.1," + "management-cut@598446+32063:2.1");
    }

    @Test
    void newLeaderEndsNoMovedGuestForAReportOfBeforeTheMove() {
        harmless(
                85679,
                "642668/host-reset@70768+0:0.1," + "operator-maintenance@369173+33145:2.0,"
                        + "host-unseen@371179+25215:0.1," + "manager-killed@383346+13502:0.0");
    }

    @Test
    void parkedGuestThatIsToLeaveGetsItsStopFromANewLeader() {
        harmless(
                80895,
                "858659/management-cut-in@463573+24913:2.1," + "storage-unplugged@464289+39130:2.0,"
                        + "manager-stops-after-commit@464818+16046:0.1");
    }

    @Test
    void forgottenVmOfAHostThatIsOffDoesNotUndoAnAdoption() {
        harmless(
                10431,
                "738136/management-slow@79835+58838:2.1," + "database-restored@270654+0:0.1,"
                        + "storage-switch-down@564567+53171:0.0," + "power-off@587708+10690:0.1");
    }

    @Test
    void hostThatComesBackFromBothNetworksWithAFullDiskCountsAsComingBack() {
        harmless(103765, "897418/disk-full@101966+71915:2.1," + "both-switches-down@103899+58739:0.0");
    }

    @Test
    void targetOfACrashedSourceIsEndedByTheSecondNewLeader() {
        harmless(
                108076,
                "838654/manager-stops-before-commit@202216+18930:0.1," + "migration-breaks@203694+0:1.1,"
                        + "manager-dies-after-commit@204107+0:1.0");
    }

    @Test
    void failedHandOverIsNotTriedAgainUnderTheSameRun() {
        harmless(
                115819,
                "883418/operator-confirms-hastily@173890+0:2.0," + "management-lossy@265174+28238:1.1,"
                        + "operator-moves@576749+0:3.0," + "agent-stopped@576829+34503:2.1,"
                        + "management-cut-out@577077+25220:1.1");
    }

    @Test
    void wokenGuestIsNotTakenForParkedByADatabaseThatForgotTheWake() {
        harmless(
                129253,
                "820570/both-switches-down@99060+56987:0.0," + "database-restored@461122+0:0.0,"
                        + "management-cut-out@461437+52299:0.0");
    }

    @Test
    void guestThatIsParkedWhileItStartsOnItsNextHostIsWoken() {
        harmless(142349, "686838/storage-unplugged@111178+10059:0.0," + "both-switches-down@114212+78076:0.1");
    }

    @Test
    void moveToAHostThatAnOldDatabaseLacksIsCancelledByTheAdoption() {
        harmless(
                218591,
                "943158/host-enrolled@59750+30747:2.1," + "both-networks-cut@87354+33315:0.1,"
                        + "management-cut@92173+55995:2.0," + "management-switch-down@241894+32856:0.0,"
                        + "managers-apart@243228+36887:0.1," + "operator-changes-lease@253013+17422:0.1,"
                        + "keeper-killed@494043+0:1.1," + "operator-maintenance@494723+24591:1.0,"
                        + "database-restored@494889+0:0.0");
    }

    @Test
    void targetWithoutAgentIsNotResetForAnIncomingRunThatHasEnded() {
        harmless(
                249162,
                "948198/host-replaced@498335+10131:0.0," + "operator-maintenance@738548+38315:1.1,"
                        + "agent-broken@739453+75673:0.0," + "both-switches-down@743102+35447:0.1");
    }

    @Test
    void hostThatReadsAgainAfterATimeWithoutGrantsCountsAsComingBack() {
        harmless(
                269147,
                "883155/management-lossy@271590+15044:2.0," + "commit-lands-late@307330+0:0.0,"
                        + "disk-full@403980+44675:0.0," + "both-networks-cut@405112+31913:0.0,"
                        + "storage-silent@418152+32444:1.1");
    }

    @Test
    void hostIsNotAloneWithoutCarrierWhileAnotherCannotTellOfItsOwn() {
        harmless(
                271952,
                "943926/storage-repeats@272544+30834:1.1," + "management-cut-out@368074+34051:2.0,"
                        + "storage-switch-down@370027+2624:0.0");
    }

    @Test
    void runThatBeganJustBeforeARestoreIsNotOverlookedInItsSlot() {
        harmless(
                1868,
                "200000/both-switches-down@20060+20987:0.0,database-restored@101122+0:0.0,management-cut-out@101437+52299:0.0");
    }

    @Test
    void parkedRunIsNotAdoptedWhileAStrangerHasALaterOne() {
        harmless(2693, "877624/both-networks-cut@358627+62233:2.1,database-restored@415123+0:0.1");
    }

    @Test
    void killThatHangsKeepsItsRoom() {
        harmlessInAPair(9406000328L, "937760/storage-cut@82540+53202:0.0");
    }

    @Test
    void guestThatIsHandedOverAfterItsFailoverOpenedGoesOn() {
        harmlessInAPair(
                9504000160L,
                "833055/power-cut@119209+10596:0.0," + "business-cut@294210+22835:1.0,"
                        + "bmc-says-off@294823+18936:1.0," + "manager-side-cut@305846+24571:0.1");
    }

    @Test
    void guestThatALockOutHasCostStartsOnTheChosenHost() {
        harmlessInAPair(9600001559L, "664130/both-networks-cut@295080+8581:0.0");
    }

    @Test
    void leaseOfAnUnpluggedDiskOnNfsEndsNoParkedGuest() {
        harmlessInAPair(
                9600002731L,
                "927204/operator-reboots@299191+47805:0.1," + "operator-unplugs@495261+0:3.1,"
                        + "rack-switch-down@496093+72103:1.0");
    }

    @Test
    void hostThatANewManagerHasNotHeardMayPark() {
        harmlessInAPair(9610003108L, "915680/storage-cut@52625+20310:0.1," + "database-restored@71915+0:0.1");
    }

    @Test
    void adoptionReadsTheHandOverOfASourceThatIsOff() {
        harmlessInAPair(
                9620001799L,
                "698021/operator-confirms-hastily@163010+0:1.1," + "power-off@165165+6660:1.0,"
                        + "operator-reboots@298580+57883:0.1," + "storage-switch-down@369443+50781:0.0,"
                        + "database-restored@525483+0:0.0," + "host-replaced@550778+38070:1.1");
    }

    @Test
    void rebootOfASilentHostAsksForNoKill() {
        harmlessInAPair(9626001604L, "679924/rack-switch-down@132870+56692:0.1," + "operator-reboots@133159+43265:0.0");
    }

    @Test
    void guestWhoseKillWasLostAndTakenBackIsWoken() {
        harmlessInAPair(
                9630007237L,
                "675721/storage-take-over@111553+26737:1.0," + "host-unseen@112411+54952:0.1,"
                        + "operator-stops@121547+7535:0.1");
    }

    @Test
    void bootThatTheLeaderHasRefusedGetsNoVmFromItsStandby() {
        harmlessInAPair(
                9631003292L,
                "674299/manager-killed@138482+3814:0.1," + "host-replaced@138809+34253:1.1,"
                        + "host-cloned@140407+78944:1.1," + "host-enrolled@151685+34981:1.1,"
                        + "manager-stops-after-commit@178633+19275:1.1");
    }

    @Test
    void coldMoveOffASilentHostNeedsATarget() {
        harmlessInAPair(9670008167L, "619683/rack-switch-down@258115+36113:1.1," + "operator-reboots@258239+15009:1.0");
    }

    @Test
    void copyOfAFencedHostEndsNoAlarm() {
        harmlessInAPair(
                9700040302L,
                "625257/both-networks-blink@44630+3219:0.0," + "operator-maintenance@45499+24040:0.0,"
                        + "program-fences@46135+21125:0.0," + "host-cloned@160682+55664:0.1,"
                        + "manager-killed@284841+10737:1.1");
    }

    @Test
    void guestThatHasArrivedWaitsUntilItsStorageIsSeenToWork() {
        harmlessInAPair(
                9720009930L,
                "742465/operator-freezes-ha@142667+34520:0.0," + "operator-reboots@143840+27546:0.1,"
                        + "both-networks-blink@144500+3968:1.0," + "operator-maintenance@297111+9593:1.1,"
                        + "storage-stalled@297407+11363:0.1," + "manager-stops-before-sending@297678+11353:1.0,"
                        + "host-cloned@303728+11552:0.0");
    }

    @Test
    void guestIsNotEndedForAPlaceThatAWaitingVmTakes() {
        harmlessInAPair(9730003053L, "804081/storage-unplugged@43678+38165:1.1");
    }

    @Test
    void guestIsNotEndedForAPlaceThatStaysPromisedToAnother() {
        harmless(169213657, "1202730/host-replaced@243425+69858:2.1,links-flap@792730+350000:1.1");
    }

    @Test
    void hostThatIsCutOffFromAReadOnlyDiskIsNotOnACopy() {
        harmless(
                320000833,
                "857447/operator-moves-cold@68684+0:2.1," + "host-frozen@414011+22661:0.0,"
                        + "operator-changes-lease@416136+3531:0.1," + "storage-cut@431829+41359:0.1");
    }

    @Test
    void outagesOfAFormerBootShortenNoPatience() {
        harmless(
                500001369,
                "1055155/manager-power-off@78972+42319:1.0,rack-switch-down@389423+87491:0.1,"
                        + "rack-power-cut@598421+44206:1.0,both-networks-cut@877155+118000:0.0");
    }

    @Test
    void hostThatDiesBeforeItsRebootCanBeReplaced() {
        harmless(320003301, "767316/operator-reboots@84737+22397:1.0,host-replaced@86321+87233:1.0");
    }

    @Test
    void roomStaysHeldWhileTheGraceDelaysTheProof() {
        harmless(360000590, "827314/rack-switch-down@699925+72219:1.1");
    }

    @Test
    void observersFollowARestoredLeaderThoughTheyHadGrantsOfAHigherEpoch() {
        harmless(
                370002445,
                "876957/commit-lands-late@117437+0:0.1," + "manager-stops-after-commit@118770+14682:0.1,"
                        + "storage-slow@119284+53124:2.1," + "database-restored@388078+0:0.1,"
                        + "power-cut@698957+118000:2.0");
    }

    @Test
    void startOfAKilledAgentDoesNotGoOnInTheNextOne() {
        harmless(
                370003470,
                "1153609/power-cut@45072+12819:1.0," + "vm-killed@45296+0:3.0," + "agent-killed@46719+0:2.1,"
                        + "management-slow@47069+56926:2.1");
    }

    @Test
    void parkedRunOfAVmThatIsLeftOutIsLeftOutToo() {
        harmlessInAPair(
                9710012935L,
                "911047/storage-switch-down@383038+73997:0.1," + "operator-moves@618799+0:3.1,"
                        + "both-networks-cut@624114+50507:0.0," + "database-restored@636256+0:0.1");
    }

    @Test
    void endOfAnAdoptedRunSaysNothingOfAStrangersRun() {
        harmlessInAPair(9740027344L, "652889/rack-switch-down@373210+78748:1.1," + "database-restored@407444+0:0.0");
    }

    @Test
    void storageThatHasJustComeBackLocksOutNoNeighbour() {
        String schedule = "908595/rack-switch-down@98672+75944:4.0,storage-take-over@119557+60229:0.1";
        plays("--seeds", "1", "--from", "7300001787", "--schedule", schedule, "--hosts", "6", "--vms", "10");
    }

    @Test
    void vmsOfAHostThatDiesInItsRebootWaitForItsBoot() {
        harmless(
                500000201,
                "719686/hosts-apart@221673+21668:1.0,business-cut@226439+18478:2.1,operator-reboots@256977+48091:0.0,"
                        + "manager-stops-before-sending@257924+11570:0.1,host-replaced@327522+55120:0.1");
    }

    @Test
    void heldRoomYieldsToAHigherPriorityWhoseHostHasJustLostItsPower() {
        harmless(
                510002623,
                "627628/storage-unplugged@306972+29944:2.0,management-cut-out@308062+40250:1.0,"
                        + "power-off@320878+53162:1.1");
    }

    @Test
    void aVmRestartsWhoseOldRecordNamesADiskThatItsRunHasGivenBack() {
        harmless(
                730003621,
                "846712/operator-unplugs@151155+0:4.1,database-restored@349686+0:0.0,operator-freezes-ha@475478+34181:0.0,"
                        + "management-cut@668712+118000:1.0,storage-cut@668712+118000:1.0");
    }

    @Test
    void aSlowBmcIsWaitedForAlsoSoonAfterItHasMissedARead() {
        harmless(
                730008879,
                "898737/bmc-lazy@137222+67970:0.0,manager-stops-before-commit@194450+29397:0.0,bmc-dead@408779+27956:2.1,"
                        + "rack-power-cut@409589+8564:1.0,bmc-slow@680737+158000:2.1,both-networks-cut@720737+118000:2.0");
    }

    @Test
    void aKilledGuestWithDisksOnTwoKindsOfExportResetsNoHost() {
        harmless(
                830000246,
                "902855/power-off@138449+24043:1.1,storage-switch-down@155762+75037:0.1,"
                        + "both-networks-cut@164106+14920:0.0,keeper-killed@690988+0:2.1,"
                        + "rack-switch-down@692179+58335:0.1");
    }

    @Test
    void neitherDoesOneThatEndsByItself() {
        harmless(
                930001742,
                "706130/disk-full@144995+84306:0.1,both-switches-down@304085+89763:0.1,guest-shut-down@304109+0:1.1");
    }

    @Test
    void aVmWithRetainedWritesRestartsAlthoughItsHostKeepsItsOtherDatastore() {
        harmless(930003757, "838468/storage-cut@660468+118000:1.0");
        harmless(
                930003757,
                "838468/guest-shut-down@148219+0:1.1,host-enrolled@150041+17725:1.1,agent-broken@166952+48483:2.1,"
                        + "power-cut@329646+51237:0.0,agent-killed@331591+0:0.1,power-off-on-hang@620468+0:1.4,"
                        + "management-cut@660468+118000:1.0,storage-cut@660468+118000:1.0");
    }

    @Test
    void theCloneOfAHostHasNoCertificateAfterAnEnrolment() {
        harmless(
                930002108,
                "861008/power-cut@111638+43353:2.1,storage-repeats@112093+46921:2.1,"
                        + "manager-dies-before-commit@114524+0:1.1,bmc-says-off@318288+25139:0.1,"
                        + "storage-stalled@318637+4096:1.1,bmc-says-off@352137+36279:0.0,host-cloned@405398+22358:0.0,"
                        + "host-enrolled@414718+51611:0.0,power-cut@683008+118000:2.0");
    }

    @Test
    void aLockedOutHostIsLetInOnlyAfterItsLastWrites() {
        harmless(940002867, "662399/host-updated@44867+0:0.0,arbiter-down@46505+38995:0.1,host-frozen@247509+9710:2.0");
    }

    @Test
    void aHostThatIsLockedOutBeforeItsFirstRenewalIsLetIn() {
        harmless(940004162, "618639/host-cloned@282860+90000:2.1,host-reset@311539+0:2.1");
    }

    @Test
    void aVmLeavesAHostThatGoesOnRefusingItsStart() {
        harmless(970006367, "637728/host-reset@54354+0:0.0,disk-full@79378+77613:1.0");
    }

    private static void harmless(long seed, String schedule) {
        plays("--seeds", "1", "--from", Long.toString(seed), "--schedule", schedule);
    }

    private static void harmlessInAPair(long seed, String schedule) {
        plays("--seeds", "1", "--from", Long.toString(seed), "--schedule", schedule, "--hosts", "2", "--vms", "4");
    }

    private static void plays(String... arguments) {
        ByteArrayOutputStream said = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(said, true, StandardCharsets.UTF_8);
        int code = Main.run(arguments, out, out);
        assertThat(code).as(() -> said.toString(StandardCharsets.UTF_8)).isZero();
    }
}
