/* The home of a plan and its site lease, as a model for Spin: no two sites run one lineage, unless a person erred.
 *
 * Site A has the home, and one host. Site B may take the home, and from then on counts as running the guest. A failback
 * is the same play with the sites swapped.
 *
 * Faults have no budget. Words, starts and grants come late, never, or many times. The keeper hangs, the host loses its
 * power, the witness restarts, and B changes its leader. A witness that has lost its state has another key, so it is
 * one that never answers. Time is as in legs.pml.
 */

#define LOSS 1
#define WATCHDOG 1
#define EXPIRY (LOSS + WATCHDOG + 1)

#define OFF 0
#define RUNNING 1
#define FROZEN 2

/* The manager of A. */
bit given = 0;
bit bound = 0;              /* its orders and starts demand the site lease */
byte serial = 0;            /* of its word. 1: the guest is guarded; 2: no longer */
bit placed = 1;
bit startDemands = 0;       /* the start of the placed run names the lease */

/* The host of A. */
byte guest = RUNNING;
bit guards = 0;
bit hung = 0;
byte age = LOSS;            /* of the younger leg */
byte requestAge = LOSS;     /* of the last request that was granted */
byte hunger = 0;

/* B. An odd turn asks the witness to revoke, and the next one takes that back. */
byte heard = 0;
byte turn = 0;
bit withheld = 0;
byte quiet = 0;
byte expiredIn = 0;         /* the turn of which the witness has said: no grant for EXPIRY */
bit taken = 0;
bit erred = 0;

/* The witness. */
byte witnessTurn = 0;
byte witnessQuiet = 0;

#define odd(number) (number % 2 == 1)
#define older(value, limit) value = (value < limit -> value + 1 : limit)
#define lapsed (guards && age >= LOSS)
#define uncovered (guest == RUNNING && lapsed)

#ifdef SABOTAGE_HOME_GIVEN_BESIDE_A_RUN
#define mayGive (guest == OFF)
#else
#define mayGive (!placed)
#endif

#ifdef SABOTAGE_START_IGNORES_THE_LEASE
#define admitted (!lapsed)
#else
#define admitted (!lapsed && (guards || !startDemands))
#endif

#ifdef SABOTAGE_PRIMARY_LETS_GO_UNHEARD
#define mayLetGo (serial == 2)
#else
#define mayLetGo (heard == 2)
#endif

#ifdef SABOTAGE_REVOCATION_OF_A_FORMER_TURN
#define witnessProves (expiredIn != 0)
#else
#define witnessProves (expiredIn == turn)
#endif

#ifdef SABOTAGE_RESTART_IS_NO_GRANT
#define quietAtRestart EXPIRY
#else
#define quietAtRestart 0
#endif

init {
  do
  :: d_step { taken && guest == RUNNING && !erred -> assert(0) }
#ifdef REACH_FAILOVER
  :: d_step { taken && guest == FROZEN && turn == 3 && !erred -> assert(0) }
#endif

  :: d_step { !(uncovered && (!hung || hunger >= WATCHDOG)) ->
       hunger = (uncovered -> hunger + 1 : 0);
       older(age, LOSS); older(requestAge, LOSS); older(quiet, EXPIRY); older(witnessQuiet, EXPIRY) }

  /* Runs at A. The next one may be on a host that has missed every order. */
  :: d_step { !placed && !given -> placed = 1; startDemands = bound }
  :: d_step { placed && guest == OFF && admitted -> guest = RUNNING }
  :: d_step { placed && guest == OFF -> placed = 0; startDemands = 0 }
  :: d_step { !placed -> guards = 0 }

  /* Switching on and off. */
  :: d_step { serial == 0 -> bound = 1 }
  :: d_step { !bound || age < LOSS -> guards = bound }
  :: d_step { serial == 0 && bound && (guards || !placed) -> serial = 1 }
  :: d_step { serial == 1 -> serial = 2 }
  :: d_step { heard < serial && !odd(turn) && !taken -> heard++ }
  :: d_step { mayLetGo -> bound = 0 }

  /* The legs, the keeper and the watchdog. */
  :: d_step { !withheld && !taken -> requestAge = 0; quiet = 0 }
  :: d_step { !odd(witnessTurn) -> requestAge = 0; witnessQuiet = 0 }
  :: d_step { requestAge < age -> age = requestAge }
  :: d_step { !hung && uncovered -> guest = FROZEN }
  :: d_step { !hung && guest == FROZEN && !lapsed -> guest = RUNNING }
  :: d_step { guest != OFF -> guest = OFF; hunger = 0 }

  /* B seeks the proof, gives up, and seeks it again. */
  :: d_step { heard == 1 && !taken && turn < 3 -> turn++; withheld = 0 }
  :: d_step { witnessTurn < turn -> witnessTurn++ }
  :: d_step { odd(turn) -> withheld = 1 }
  :: d_step { odd(witnessTurn) && witnessQuiet >= EXPIRY -> expiredIn = witnessTurn }
  :: d_step { withheld && quiet >= EXPIRY && witnessProves -> taken = 1 }

  /* The other two proofs. A person errs who says that A will run nothing, while it still could. */
  :: d_step { mayGive -> given = 1 }
  :: d_step { given -> taken = 1 }
  :: d_step { !taken && !given -> taken = 1; erred = 1 }

  /* Faults. */
  :: d_step { hung = 1 - hung }
  :: d_step { quiet = quietAtRestart }
  :: d_step { witnessQuiet = quietAtRestart }
  od
}
