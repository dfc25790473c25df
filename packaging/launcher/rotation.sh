# shellcheck shell=bash
# What CI runs after the quick run: the stories of each run, and then the rotation, from where it last stopped.

# CI begins no story that would end later, and ends whatever still runs at the second limit.
CI_PLANNED_SECONDS=$((70 * 60))
# shellcheck disable=SC2034 # test.sh sets the limit
CI_LAST_SECOND=$((84 * 60))
# The limit of the quick run, with which the plan counts.
QUICK_SECONDS=$((12 * 60))
# Names the story at which the next run of CI on this machine goes on.
BOOKMARK=${XDG_CACHE_HOME:-${HOME:-/root}/.cache}/holdfast/next-story

seconds_of() {
  local name sum=0
  for name in "$@"; do sum=$((sum + STORY_SECONDS[$name])); done
  echo "$sum"
}

# turns NAME...: these stories cut into what one run of CI has time for, a line each.
turns() {
  local name room used=0 turn=()
  # shellcheck disable=SC2086 # one word per story is meant
  room=$((CI_PLANNED_SECONDS - QUICK_SECONDS - $(seconds_of ${SECTION[each]})))
  for name in "$@"; do
    if [ "$used" -gt 0 ] && [ $((used + STORY_SECONDS[$name])) -gt "$room" ]; then
      echo "${turn[*]}"
      turn=() used=0
    fi
    turn+=("$name") used=$((used + STORY_SECONDS[$name]))
  done
  echo "${turn[*]}"
}

# CI takes an hour. So a pause of an hour between two commits marks a landing.
landings() {
  git -C "$HOLDFAST_HOME" log --first-parent --format=%ct 2>/dev/null |
    awk 'NR > 1 && later - $1 >= 3600 { count++ } { later = $1 } END { print count + 0 }' || true
}

# A machine without a bookmark takes its turn from the history. So the rotation goes round on new machines too.
first_story() {
  local name all
  name=$(cat "$BOOKMARK" 2>/dev/null) || true
  case " ${SECTION[rotation]}" in *" ${name:-?} "*) echo "$name" && return ;; esac
  # shellcheck disable=SC2086
  mapfile -t all < <(turns ${SECTION[rotation]})
  name=${all[$(landings) % ${#all[@]}]}
  echo "${name%% *}"
}

# The whole rotation, beginning with the story that is due.
rotation() {
  local first ring=" ${SECTION[rotation]}"
  first=$(first_story)
  echo "$first ${ring#*" $first "}${ring%%" $first "*}"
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

# Sets CI_NOTE, for the summary. The bookmark stays at a story that has failed, so nothing lands by waiting for another
# turn. A story that is too long for a whole turn is passed over and named, because it would stop the rotation for good.
run_due_stories() {
  local name next='' failed_first='' begun='' left_out='' due
  for name in ${SECTION[each]}; do
    if in_time "$name"; then run_story "$name"; else left_out+=" $name"; fi
  done
  due=$(rotation)
  for name in $due; do
    if in_time "$name"; then
      begun=1
      run_story "$name"
      stage_passed "$name" || failed_first=${failed_first:-$name}
    elif [ -z "$begun" ]; then
      left_out+=" $name"
    else
      next=$name
      break
    fi
  done
  next=${failed_first:-${next:-${due%% *}}}
  mkdir -p "$(dirname "$BOOKMARK")" && echo "$next" >"$BOOKMARK"
  # shellcheck disable=SC2034 # test.sh prints it
  CI_NOTE="${left_out:+WARNING: no time was left for$left_out. Run these by name. }The rotation goes on with $next."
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
