# shellcheck shell=bash
# What CI runs after the quick run: the stories of each run, and then those that have waited longest.

# CI begins no story that would end later, and ends whatever still runs at the second limit.
CI_PLANNED_SECONDS=$((70 * 60))
# shellcheck disable=SC2034 # test.sh sets the limit
CI_LAST_SECOND=$((84 * 60))
# The limit of the quick run, with which the plan counts.
QUICK_SECONDS=$((12 * 60))
# The rotation on this machine: a story a line, and first the one that has waited longest.
QUEUE=${XDG_CACHE_HOME:-${HOME:-/root}/.cache}/holdfast/rotation

seconds_of() {
  local name sum=0
  for name in "$@"; do sum=$((sum + STORY_SECONDS[$name])); done
  echo "$sum"
}

# turns NAME...: these stories as the runs of CI take them, a line each. A run takes each story that still fits.
turns() {
  local name room used turn later
  # shellcheck disable=SC2086 # one word per story is meant
  room=$((CI_PLANNED_SECONDS - QUICK_SECONDS - $(seconds_of ${SECTION[each]})))
  while [ $# -gt 0 ]; do
    used=0 turn=() later=()
    for name in "$@"; do
      if [ "$used" -gt 0 ] && [ $((used + STORY_SECONDS[$name])) -gt "$room" ]; then
        later+=("$name")
      else
        turn+=("$name") used=$((used + STORY_SECONDS[$name]))
      fi
    done
    echo "${turn[*]}"
    set -- "${later[@]}"
  done
}

# CI takes an hour. So a pause of an hour between two commits marks a landing.
landings() {
  git -C "$HOLDFAST_HOME" log --first-parent --format=%ct 2>/dev/null |
    awk 'NR > 1 && later - $1 >= 3600 { count++ } { later = $1 } END { print count + 0 }' || true
}

# The whole rotation, beginning with the story that is due. A new story comes first. A machine without a queue takes its
# turn from the history, so the rotation goes round on new machines too.
rotation() {
  local all first queued
  if [ -s "$QUEUE" ]; then
    queued=$(in_order "$(cat "$QUEUE")" "${SECTION[rotation]}")
    { xargs -n 1 <<<"${SECTION[rotation]}" | grep -vxFf "$QUEUE" || true; echo "$queued"; } | xargs
  else
    # shellcheck disable=SC2086
    mapfile -t all < <(turns ${SECTION[rotation]})
    first=$(($(landings) % ${#all[@]}))
    echo "${all[@]:first}" "${all[@]:0:first}"
  fi
}

# How slow this machine has been so far, in per cent of the list's seconds; 100 at least.
pace() {
  local name seconds listed=0 taken=0
  while read -r name _ _ _ seconds _; do
    if [ -n "${STORY_SECONDS[$name]:-}" ]; then listed=$((listed + STORY_SECONDS[$name])) taken=$((taken + seconds)); fi
  done <"$RESULTS"
  echo $((taken > listed && listed > 0 ? 100 * taken / listed : 100))
}

# in_time NAME
in_time() { [ $(($(run_seconds) + STORY_SECONDS[$1] * $(pace) / 100)) -le "$CI_PLANNED_SECONDS" ]; }

# Sets CI_NOTE, for the summary. A story that has failed comes first again, so nothing lands by waiting for another turn.
run_due_stories() {
  local name left_out='' red=() waiting=() green=()
  for name in ${SECTION[each]}; do
    if in_time "$name"; then run_story "$name"; else left_out+=" $name"; fi
  done
  for name in $(rotation); do
    if in_time "$name"; then
      run_story "$name"
      if stage_passed "$name"; then green+=("$name"); else red+=("$name"); fi
    else
      waiting+=("$name")
      # It is too long for a whole turn of this machine.
      [ $((${#red[@]} + ${#green[@]})) -gt 0 ] || left_out+=" $name"
    fi
  done
  mkdir -p "$(dirname "$QUEUE")" && printf '%s\n' "${red[@]}" "${waiting[@]}" "${green[@]}" >"$QUEUE"
  # shellcheck disable=SC2034 # test.sh prints it
  CI_NOTE="${left_out:+WARNING: no time was left for$left_out. Run these by name. }The rotation goes on with $(head -n 1 "$QUEUE")."
}

print_plan() {
  local name all index ends=$QUICK_SECONDS
  printf '%-22s %7s %7s  %s\n' STORY MINUTES 'ENDS AT' COMMAND
  printf '%-22s %7s %7s  %s\n' '(the quick run)' $((QUICK_SECONDS / 60)) $((ends / 60)) './holdfast test'
  # shellcheck disable=SC2046
  mapfile -t all < <(turns $(rotation))
  for name in ${SECTION[each]} '' ${all[0]}; do
    if [ -z "$name" ]; then echo 'In rotation:' && continue; fi
    ends=$((ends + STORY_SECONDS[$name]))
    printf '%-22s %7s %7s  %.70s\n' "$name" $(((STORY_SECONDS[$name] + 59) / 60)) $(((ends + 59) / 60)) "${STORY_COMMAND[$name]}"
  done
  echo
  for index in "${!all[@]}"; do
    [ "$index" -eq 0 ] || echo "Landing $((index + 1)): ${all[index]}"
  done
  echo "Only with --all: ${SECTION[all]% }"
  echo "CI begins no story that would end after minute $((CI_PLANNED_SECONDS / 60)). A fast machine gets further."
}
