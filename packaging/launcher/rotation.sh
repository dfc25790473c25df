# shellcheck shell=bash
# Which stories of the rotation are due: those that a change has touched, and then those that have waited longest.

# What the last run of CI on this machine has left.
ROTATION_FILE=${XDG_CACHE_HOME:-${HOME:-/root}/.cache}/holdfast/rotation
# The commit that was tested last.
BASE=''
# The whole rotation, and first the story that has waited longest.
QUEUE=''
# Stories that have not passed since a change touched them, the latest change first; and those that have failed.
TOUCHED='' FAILED=''
# It had waited longest, and the last run had no room for it.
OVERDUE=''
# What this run takes.
TURN=''

seconds_of() {
  local name sum=0
  for name in $1; do sum=$((sum + STORY_SECONDS[$name])); done
  echo "$sum"
}

# except WORDS UNWANTED: the other words, once each.
except() {
  local word found=''
  for word in $1; do [[ " $2 $found " = *" $word "* ]] || found+="${found:+ }$word"; done
  echo "$found"
}

# Sets all of the above for the work tree.
find_turn() {
  BASE='' QUEUE='' TOUCHED='' FAILED='' OVERDUE=''
  load_rotation || replay_landings
  note_changes "$(changed_files HEAD 2>/dev/null || true; committed_files "$BASE" HEAD)"
  choose_turn
}

load_rotation() {
  local key value
  grep -qs '^QUEUE ' "$ROTATION_FILE" || return
  while read -r key value; do
    case $key in BASE | QUEUE | TOUCHED | FAILED | OVERDUE) printf -v "$key" %s "$value" ;; esac
  done <"$ROTATION_FILE"
  # The commit may have been rewritten since.
  BASE=$(git -C "$HOLDFAST_HOME" merge-base "$BASE" HEAD 2>/dev/null || landings | tail -n 1)
}

save_rotation() {
  local key
  BASE=$(git -C "$HOLDFAST_HOME" rev-parse HEAD 2>/dev/null || true)
  mkdir -p "${ROTATION_FILE%/*}"
  for key in BASE QUEUE TOUCHED FAILED OVERDUE; do echo "$key ${!key}"; done >"$ROTATION_FILE.new"
  mv "$ROTATION_FILE.new" "$ROTATION_FILE"
}

# A new machine works out what each earlier landing has planned, by the list of that day. It has landed, so that passed.
replay_landings() {
  local commit list
  for commit in $(landings); do
    if list=$(git -C "$HOLDFAST_HOME" show "$commit:.ci/stories.txt" 2>/dev/null) && (parse_stories <<<"$list" 2>/dev/null); then
      parse_stories <<<"$list"
      note_changes "$(committed_files "$BASE" "$commit")"
      choose_turn
      note_results "$TURN" ''
    fi
    BASE=$commit
  done
  read_stories
}

# note_changes FILES: a new story has waited longest, and a removed one is forgotten.
note_changes() {
  QUEUE=$(in_order "$(except "${SECTION[rotation]}" "$QUEUE") $QUEUE" "${SECTION[rotation]}")
  FAILED=$(in_order "$FAILED" "$QUEUE") OVERDUE=$(in_order "$OVERDUE" "$QUEUE")
  TOUCHED=$(in_order "$(except "$(touched_stories "$1" "$QUEUE") $TOUCHED" '')" "$QUEUE")
}

# note_results PASSED FAILED
note_results() {
  OVERDUE=$(except "${OVERDUE:-${QUEUE%% *}}" "$1 $2")
  FAILED=$(except "$FAILED $2" "$1") TOUCHED=$(except "$TOUCHED" "$1")
  QUEUE=$(except "$(except "$QUEUE" "$1") $1" '')
}

# Most landings touch more than fits. So the touched stories leave a third of the time to those that have waited longest.
choose_turn() {
  local room used=0
  room=$(rotation_seconds) TURN=''
  take "$room" "$FAILED $OVERDUE ${TOUCHED%% *}"
  take $((room * 2 / 3 + $(seconds_of "$OVERDUE"))) "$TOUCHED"
  take "$room" "$QUEUE"
  TURN=$(in_order "$(by_urgency)" "$TURN")
}

# take SECONDS NAMES: each story that still fits. The first of a turn always does, so none is too long to run.
take() {
  local name limit=$(($1 < room ? $1 : room))
  for name in $(except "$2" "$TURN"); do
    if [ "$used" -eq 0 ] || [ $((used + STORY_SECONDS[$name])) -le "$limit" ]; then
      TURN+=" $name" used=$((used + STORY_SECONDS[$name]))
    fi
  done
}

by_urgency() { except "$FAILED $TOUCHED $OVERDUE $QUEUE" ''; }

# why_due NAME
why_due() {
  case " $FAILED / $TOUCHED / $QUEUE " in
    *" $1 "*/*/*) echo failed ;;
    *" $1 "*/*) echo touched ;;
    *" $1 "*) echo waited ;;
    *) echo always ;;
  esac
}
