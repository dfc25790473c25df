# shellcheck shell=bash
# The gate: the stories that CI runs after the quick run, the same at each landing.

# CI is stopped from outside at minute 90, and would then print no summary.
CI_LAST_SECOND=$((89 * 60 + 30))

# The minutes count from the beginning of the quick run, and the summary covers both.
run_gate() {
  local name
  if [ ! -s "$RESULTS" ] || ! stage_passed build || [ "$(run_seconds)" -gt "$CI_LAST_SECOND" ] || [ "$(run_seconds)" -lt 0 ]; then
    fail "$EXIT_FAILED" "--ci goes on after a quick run, and none has just been built here." "Run .ci/run, which does both."
  fi
  # shellcheck disable=SC2034 # stages.sh reads it
  LAST_SECOND=$CI_LAST_SECOND
  stage preparation "$QUICK_STAGE_LIMIT" shown_check prepare_stories "$HOLDFAST_HOME/holdfast" lab prepare
  for name in ${SECTION[gate]}; do run_story "$name"; done
}

print_gate() {
  printf 'CI runs ./holdfast test --lint, and then these stories with the seed %s:\n\n' "$HOLDFAST_SEED"
  print_stories "${SECTION[gate]}"
}
