/* A shared disk, as a model for Spin: legs.pml, whose VM now has a partner on a healthy host.
 *
 * The partner writes all the time. It evicts run 1 at any moment at which that stands still. The keeper may still park
 * the run, as a faulty one would. So the leader alone has to keep it from going on.
 *
 * legs.pml asserts that the VM never runs twice. This file adds: an evicted run never goes on, and the take-over by
 * run 2 never locks the partner out.
 */

bit evicted = 0;
byte blocklist = 0;

/* Clients of the disk. */
#define RUN_1 1
#define PARTNER 2

#ifdef SABOTAGE_MEMBER_IS_WOKEN
#define leaderWakes (1)
#else
#define leaderWakes (0)
#endif

#ifdef SABOTAGE_TAKE_OVER_OF_EVERY_CLIENT
#define formerClients (RUN_1 | PARTNER)
#else
#define formerClients RUN_1
#endif

#ifdef SABOTAGE_EVICTION_IS_A_PROOF
#define evictionProves (1)
#else
#define evictionProves (0)
#endif

#define MORE_STEPS \
  :: d_step { guest != RUNNING -> evicted = 1 } \
  :: d_step { evicted && evictionProves -> replaced = 1 } \
  :: d_step { replaced -> blocklist = formerClients } \
  :: d_step { evicted && guest == RUNNING -> assert(0) } \
  :: d_step { (blocklist & PARTNER) -> assert(0) }

#include "legs.pml"
