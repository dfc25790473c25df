# shellcheck shell=bash
# The gate: the stories that CI runs after the quick run, the same at each landing.

# CI is stopped from outside at minute 90, and would then print no summary.
CI_LAST_SECOND=$((89 * 60 + 30))

# These stories mostly wait, and outlast a disk that stalls for half a second. They need nothing of "lab prepare".
WAITING_STORIES='policy-table hosts pairs agent'
# This one only computes, and has no lab.
COMPUTING_STORIES='every-command'

# The minutes count from the beginning of the quick run, and the summary covers both.
run_gate() {
  local name
  if [ ! -s "$RESULTS" ] || ! stage_passed build || [ "$(run_seconds)" -gt "$CI_LAST_SECOND" ] || [ "$(run_seconds)" -lt 0 ]; then
    fail "$EXIT_FAILED" "--ci goes on after a quick run, and none has just been built here." "Run .ci/run, which does both."
  fi
  # shellcheck disable=SC2034 # stages.sh reads it
  LAST_SECOND=$CI_LAST_SECOND
  # Only one apt can run at a time, so these packages come beforehand.
  stage preparation "$QUICK_STAGE_LIMIT" shown_check prepare_stories require_packages kvm storage ceph planes
  begin_row computing compute_beside
  for name in $(in_order "${SECTION[gate]}" "$WAITING_STORIES"); do run_story "$name"; done
  end_row computing
  for name in ${SECTION[gate]}; do
    [[ " $WAITING_STORIES $COMPUTING_STORIES " = *" $name "* ]] || run_story "$name"
  done
}

# It uses the processor time that the waiting stories leave.
compute_beside() {
  local name row=$BASHPID
  renice -n 10 -p "$row" >/dev/null
  for name in $(in_order "${SECTION[gate]}" "$COMPUTING_STORIES"); do run_story "$name"; done
  stage images "$QUICK_STAGE_LIMIT" shown_check "$HOLDFAST_HOME/holdfast" lab prepare
}

print_gate() {
  printf 'CI runs ./holdfast test --lint, and then these stories with the seed %s:\n\n' "$HOLDFAST_SEED"
  print_stories "${SECTION[gate]}"
}
