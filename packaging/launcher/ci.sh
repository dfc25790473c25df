# shellcheck shell=bash
# What CI runs after the quick run, and by which minute. The plan counts with slow cores, so every machine has the same.

CI_PLANNED_SECONDS=$((70 * 60))
# Only a machine that has ended its plan by then goes on. Any other runs exactly the plan.
CI_EARLY_SECONDS=$((55 * 60))
# A machine that is behind the plan begins no story that would end later.
CI_LATE_SECONDS=$((80 * 60))
# shellcheck disable=SC2034 # test.sh ends whatever still runs then
CI_LAST_SECOND=$((84 * 60))
# The quick run with the linters.
QUICK_SECONDS=$((20 * 60))
# On a new machine: packages, start-up caches, and four minutes to make a Debian 13.
PREPARATION_SECONDS=$((7 * 60))
# What stories take on slow cores, in per cent of the list's seconds. They wait more than they compute.
PLANNED_PACE=120

# How many of the list's seconds the plan has for the rotation.
rotation_seconds() {
  echo $(((CI_PLANNED_SECONDS - QUICK_SECONDS - PREPARATION_SECONDS) * 100 / PLANNED_PACE - $(seconds_of "${SECTION[each]}")))
}

# How slow this machine has been so far, in per cent of the list's seconds; 100 at least.
pace() {
  local name seconds listed=0 taken=0
  while read -r name _ _ _ seconds _; do
    if [ -n "${STORY_SECONDS[$name]:-}" ]; then listed=$((listed + STORY_SECONDS[$name])) taken=$((taken + seconds)); fi
  done <"$RESULTS"
  echo $((taken > listed && listed > 0 ? 100 * taken / listed : 100))
}

# ends_by SECOND NAME
ends_by() { [ $(($(run_seconds) + STORY_SECONDS[$2] * $(pace) / 100)) -le "$1" ]; }

# Sets CI_NOTE, for the summary.
run_due_stories() {
  local name left_out='' red='' green=''
  find_turn
  for name in ${SECTION[each]} $TURN; do
    if ends_by "$CI_LATE_SECONDS" "$name"; then run_due_story "$name"; else left_out+=" $name"; fi
  done
  if [ "$(run_seconds)" -le "$CI_EARLY_SECONDS" ]; then
    for name in $(except "$(by_urgency)" "$TURN"); do
      if ends_by "$CI_PLANNED_SECONDS" "$name"; then run_due_story "$name"; fi
    done
  fi
  note_results "$(in_order "$green" "$QUEUE")" "$(in_order "$red" "$QUEUE")"
  save_rotation
  # shellcheck disable=SC2034 # test.sh prints it
  CI_NOTE="${left_out:+WARNING: no time was left for$left_out. Run these by name. }Touched, and still due: ${TOUCHED:-none}."
}

run_due_story() {
  run_story "$1"
  if stage_passed "$1"; then green+=" $1"; else red+=" $1"; fi
}

print_plan() {
  local name later ends=0
  find_turn
  echo "Changes since: $(git -C "$HOLDFAST_HOME" log -1 --format='%h %s' "$BASE" -- 2>/dev/null || echo 'the beginning')"
  printf 'Seed: %s\n\n' "$HOLDFAST_SEED"
  printf '%-22s %7s %7s  %-7s  %s\n' STORY MINUTES 'ENDS AT' WHY COMMAND
  plan_row '(the quick run)' "$QUICK_SECONDS" './holdfast test --lint'
  plan_row '(preparation)' "$PREPARATION_SECONDS" 'packages, start-up caches, Debian 13'
  for name in ${SECTION[each]} '' $TURN; do
    if [ -z "$name" ]; then echo 'In rotation:' && continue; fi
    plan_row "$name" $((STORY_SECONDS[$name] * PLANNED_PACE / 100)) "${STORY_COMMAND[$name]}"
  done
  later=$(except "$FAILED $TOUCHED" "$TURN")
  printf '\nTouched, and due later: %s\n' "${later:--}"
  echo "Then: $(except "$(by_urgency)" "$TURN $later")"
  [ -z "${SECTION[all]}" ] || echo "Only with --all: ${SECTION[all]% }"
  echo "The minutes are those of slow cores. A machine that is done by minute $((CI_EARLY_SECONDS / 60)) goes on in this order."
}

# plan_row NAME SECONDS COMMAND
plan_row() {
  ends=$((ends + $2))
  printf '%-22s %7s %7s  %-7s  %.70s\n' "$1" $((($2 + 59) / 60)) $(((ends + 59) / 60)) "$(why_due "$1")" "$3"
}
