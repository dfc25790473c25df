/* The two legs of a host lease, parking and waking, as a model for Spin. It complements holdfast.pml.
 *
 * One host runs run 1 of a VM. An observer watches its slot. Two managers take turns, and the leader may place run 2 on
 * another host as soon as it has a proof. From then on run 2 counts as a writer, so run 1 must never write again.
 *
 * Faults have no budget here. Renewals, reports, grants, observations and wake commands take any time, or get lost.
 * The keeper hangs for any time. The kernel holds a write of the guest for any time, and nobody can take it back.
 * An old keeper is a host to which no grant arrives, and which always kills.
 *
 * Time is as in holdfast.pml: whole ticks, and each timer has its earliest and its latest instant.
 *
 * Every -DSABOTAGE_... breaks one rule; the test ModelTest expects a violation for each of them.
 */

#define MAX_GENERATION 3

/* shared.pml sets these two. */
#ifndef MORE_STEPS
#define MORE_STEPS
#define leaderWakes (1)
#endif

#define LOSS 2
#define KILL 1
#define WATCHDOG 1
#define FLIGHT 1
#define EXPIRY (LOSS + KILL + WATCHDOG + FLIGHT)

#define LOST 0
#define HELD 1
#define ACQUIRING 2

/* A renewal. */
#define IDLE 0
#define SENT 1
#define ANSWERED 2

#define ENDED 0
#define RUNNING 1
#define PARKED 2

/* The host. An age of LOSS means that the leg is gone. */
bit power = 1;
bit hung = 0;
byte lease = HELD;
byte generation = 1;
byte storageAge = 0;
byte grantAge = LOSS;
byte renewal = IDLE;
byte renewalAge = 0;
bit grantUnderWay = 0;
byte reportAge = 0;         /* of the report that it answers */
byte guest = RUNNING;
bit writeHeld = 0;          /* the kernel holds a write of the guest */
byte flight = 0;            /* ticks for which writes of the reset host may still land */
byte sinceLoss = 0;
byte sinceFeed = 0;

/* The slot, and the observer's count. */
byte slotGeneration = 1;
byte unchanged = 0;

/* The journal. */
byte placedGeneration = 1;
bit replaced = 0;           /* run 2 is placed */

/* The leader's memory. */
byte sinceGrant = 0;        /* ticks since its last grant or its take-over */
byte seenExpired = 0;       /* generation of an observation "unchanged for E", however old it is; 0: none */
bit readAfterGrants = 0;    /* the read behind it began E or more after the last grant: read_after */
byte wake = 0;              /* generation of the latest wake command; 0: none */

#define keeperRuns (power && !hung)
#define storageLeg (lease == HELD && storageAge < LOSS)
#define eitherLeg (lease == HELD && (storageAge < LOSS || grantAge < LOSS))
#define writes (guest == RUNNING || writeHeld || flight > 0)

/* What the keeper takes for a writer. */
#ifdef SABOTAGE_PARK_WITH_WRITE_IN_FLIGHT
#define mayPark (1)
#define guarded (guest == RUNNING || (guest == ENDED && writeHeld))
#else
#define mayPark (!writeHeld)
#define guarded (guest == RUNNING || writeHeld)
#endif

#ifdef SABOTAGE_GRANT_COUNTS_FROM_ARRIVAL
#define ageOfGrant 0
#else
#define ageOfGrant reportAge
#endif

/* The report that a grant answers must have arrived while the manager still led. */
#ifdef SABOTAGE_DEPOSED_LEADER_GRANTS
#define deposedGrants (1)
#else
#define deposedGrants (0)
#endif

#ifdef SABOTAGE_NEW_LEADER_DOES_NOT_WAIT
#define sinceGrantAtTakeOver EXPIRY
#else
#define sinceGrantAtTakeOver 0
#endif

#ifdef SABOTAGE_PROOF_IGNORES_GRANTS
#define grantsOver (1)
#else
#ifdef SABOTAGE_PROOF_IGNORES_READ_AFTER
#define grantsOver (sinceGrant >= EXPIRY)
#else
#define grantsOver (readAfterGrants)
#endif
#endif

#ifdef SABOTAGE_WAKE_IN_ANY_GENERATION
#define wakeArrives (wake != 0)
#else
#define wakeArrives (wake == generation)
#endif

#ifdef SABOTAGE_WAKE_WITHOUT_AGE_CHECK
#define mayWake (lease == HELD)
#else
#define mayWake (storageLeg)
#endif

#ifdef SABOTAGE_WAKE_BEFORE_PLACEMENT_IS_STORED
#define mayOrderWake (lease == HELD)
#else
#define mayOrderWake (placedGeneration == generation)
#endif

#ifdef SABOTAGE_OBSERVATION_OUTLIVES_A_REPORT
#define reportCountsAsGranted (0)
#else
#define reportCountsAsGranted (1)
#endif

#ifdef SABOTAGE_NEW_GENERATION_THAWS
#define thaws (guest == PARKED)
#else
#define thaws (0)
#endif

inline lose() {
  lease = LOST; storageAge = LOSS; grantAge = LOSS; sinceLoss = 0; grantUnderWay = 0; reportAge = 0
}
/* A keeper looks at the age before it believes an answer. */
inline look() {
  if :: lease == HELD && !eitherLeg -> lose() :: else fi
}
inline countAsGranted() {
  sinceGrant = 0; readAfterGrants = 0
}
inline endRenewal() {
  renewal = IDLE; renewalAge = 0
}
inline cutPower() {
  flight = (writes -> FLIGHT : 0);
  power = 0; hung = 0; guest = ENDED; writeHeld = 0; sinceFeed = 0;
  lose(); endRenewal()
}
#define older(age, limit) age = (age < limit -> age + 1 : limit)

#define lossDue (keeperRuns && lease == HELD && !eitherLeg)
#define fenceDue (keeperRuns && lease == LOST && guest == RUNNING && sinceLoss >= KILL)
#define watchdogDue (power && sinceFeed >= WATCHDOG)
#define feeds (keeperRuns && (eitherLeg || !guarded))

init {
  do
  :: d_step { replaced && writes -> assert(0) }
#ifdef REACH_RESTART
  :: d_step { replaced && guest == PARKED -> assert(0) }
#endif
#ifdef REACH_WAKE
  :: d_step { guest == RUNNING && generation == MAX_GENERATION -> assert(0) }
#endif
#ifdef REACH_LONG_PAUSE
  :: d_step { guest == RUNNING && generation == 1 && unchanged >= EXPIRY && eitherLeg -> assert(0) }
#endif

  :: d_step { !lossDue && !fenceDue && !watchdogDue ->
       /* A hung keeper without a writer would be reset, too. It is spared, which leaves more to go wrong. */
       sinceFeed = (feeds || !guarded -> 0 : 1);
       older(storageAge, LOSS); older(grantAge, LOSS);
       if :: !replaced -> older(unchanged, EXPIRY); older(sinceGrant, EXPIRY) :: else fi;
       if :: renewal != IDLE -> older(renewalAge, LOSS) :: else fi;
       if :: grantUnderWay -> older(reportAge, LOSS) :: else fi;
       if :: lease == LOST && guest == RUNNING -> older(sinceLoss, KILL) :: else fi;
       if :: flight > 0 -> flight-- :: else fi }

  /* The storage leg. It may lapse and come back while grants carry the lease. */
  :: d_step { keeperRuns && guest != ENDED && renewal == IDLE && lease != LOST -> renewal = SENT }
  :: d_step { renewal == SENT -> renewal = ANSWERED; slotGeneration = generation; unchanged = 0 }
  :: d_step { keeperRuns && renewal != IDLE -> endRenewal() }
  :: d_step { keeperRuns && renewal == ANSWERED ->
       look();
       if
       :: lease == HELD -> storageAge = renewalAge
       :: lease == ACQUIRING && renewalAge < LOSS ->
            lease = HELD; storageAge = renewalAge;
            if :: thaws -> guest = RUNNING :: else fi
       :: else -> lose()
       fi;
       endRenewal() }

  /* The manager leg. The leader answers at once: that is the earliest start of its count, so the worst case.
   * A grant arrives late, never, or many times, which also stands for a queue of grants that trickle in. */
  :: d_step { power && lease == HELD -> grantUnderWay = 1; reportAge = 0; countAsGranted() }
  :: d_step { power && lease == HELD && deposedGrants -> grantUnderWay = 1; reportAge = 0 }
  :: d_step { keeperRuns && grantUnderWay ->
       look();
       if :: lease == HELD && ageOfGrant < grantAge -> grantAge = ageOfGrant :: else fi }

  /* Loss, parking or the kill, the watchdog, and the next generation. */
  :: d_step { lossDue -> lose() }
  :: d_step { keeperRuns && lease == LOST && guest == RUNNING && mayPark -> guest = PARKED; sinceLoss = 0 }
  :: d_step { keeperRuns && lease == LOST && guest == RUNNING -> guest = ENDED; sinceLoss = 0 }
  :: d_step { watchdogDue -> cutPower() }
  :: d_step { keeperRuns && lease == LOST && guest == PARKED && !guarded && renewal == IDLE && generation < MAX_GENERATION ->
       generation++; lease = ACQUIRING }

  /* Waking. A command that was sent arrives at any later moment, any number of times.
   * The leader learns a generation from a report, which counts as granted. Without that, an old observation of the
   * generation's first write would be a false proof: that write may land, fail, and be repeated after E. */
  :: d_step { !replaced && guest == PARKED && lease == HELD && placedGeneration < generation ->
       placedGeneration = generation;
       if :: reportCountsAsGranted -> countAsGranted() :: else fi }
  :: d_step { !replaced && guest == PARKED && leaderWakes && mayOrderWake -> wake = generation }
  :: d_step { keeperRuns && guest == PARKED && wakeArrives && mayWake -> guest = RUNNING }

  /* The observer, the proof, and a change of leader. An observation outlives the change, but its instant does not. */
  :: d_step { !replaced && unchanged >= EXPIRY -> seenExpired = slotGeneration; readAfterGrants = (sinceGrant >= EXPIRY) }
  :: d_step { !replaced && seenExpired >= placedGeneration && grantsOver ->
       replaced = 1; seenExpired = 0; unchanged = 0; countAsGranted() }
  :: d_step { !replaced -> sinceGrant = sinceGrantAtTakeOver; readAfterGrants = 0 }

  MORE_STEPS

  /* Faults. */
  :: d_step { power -> hung = 1 - hung }
  :: d_step { power -> cutPower() }
  :: d_step { guest == RUNNING -> writeHeld = 1 }
  :: d_step { writeHeld -> writeHeld = 0 }
  od
}
