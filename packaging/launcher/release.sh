# shellcheck shell=bash
# The release suite: the quick run and every story. It remembers what has passed for each state of the code, so it can be
# stopped, and goes on where it was.

SUITE_RECORDS=${XDG_CACHE_HOME:-${HOME:-/root}/.cache}/holdfast/release-suite
# Stands for the whole quick run among the names of stories.
QUICK_RUN=quick-run
# The file that lists what has passed on the present state. Empty: this run is no part of the release suite.
SUITE_RECORD=''

# The hash of git's tree of all files as they are now, committed or not.
code_state() (
  GIT_INDEX_FILE=$(mktemp -u)
  export GIT_INDEX_FILE
  trap 'rm -f "$GIT_INDEX_FILE"' EXIT
  git -C "$HOLDFAST_HOME" add -A 2>/dev/null && git -C "$HOLDFAST_HOME" write-tree
)

open_suite() {
  local state
  state=$(code_state) || fail "$EXIT_USAGE" "--all needs a checkout of git, to tell one state of the code from another." \
    "Clone the repository, or name the stories to run."
  SUITE_RECORD=$SUITE_RECORDS/$state
}

# not_passed NAMES
not_passed() {
  local name left=()
  for name in $1; do grep -qs "^$name " "$SUITE_RECORD" || left+=("$name"); done
  echo "${left[*]}"
}

# note_passed NAME SECONDS: an edit during the run ends the counting, for the result would be that of other code.
note_passed() {
  [ -n "$SUITE_RECORD" ] && [ "$(code_state)" = "${SUITE_RECORD##*/}" ] || return 0
  mkdir -p "$SUITE_RECORDS"
  echo "$1 $2" >>"$SUITE_RECORD"
}

suite_note() {
  local all left state=${SUITE_RECORD##*/}
  all="$QUICK_RUN $(all_stories)" left=$(not_passed "$all")
  if [ -z "$left" ]; then
    echo "The whole release suite has passed on the tree ${state:0:12}, in $(elapsed "$(awk '{ sum += $2 } END { print sum }' "$SUITE_RECORD")")."
  else
    echo "Of the release suite, $(($(wc -w <<<"$all") - $(wc -w <<<"$left"))) of $(wc -w <<<"$all") parts have passed on the tree ${state:0:12}. Left: $left"
  fi
}
