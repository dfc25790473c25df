# shellcheck shell=bash
# Finds the landings in the history. CI has a fresh clone, whose upstream branch says nothing of what was tested before.

# CI takes an hour, so a pause follows each landing. Authors pause too: fewer commits than these count with those before.
LANDING_PAUSE_SECONDS=3600
LANDING_COMMITS=20

# The last commit of each earlier landing, the oldest first. A trailer "CI-Base: COMMIT" goes before the estimate.
landings() {
  git -C "$HOLDFAST_HOME" log --first-parent --format='%H %ct %(trailers:key=CI-Base,valueonly,separator=%x20)' 2>/dev/null |
    awk -v pause="$LANDING_PAUSE_SECONDS" -v least="$LANDING_COMMITS" '
      { hash[NR] = $1; time[NR] = $2; base[NR] = $3 }
      END {
        last = 1
        for (at = 2; at <= NR; at++) {
          if (!named && length(base[at - 1]) >= 7)
            for (older = at; older <= NR; older++) if (index(hash[older], base[at - 1]) == 1) named = older
          if (named ? at == named : at - last >= least && time[at - 1] - time[at] >= pause) {
            print hash[at]
            last = at
            named = 0
          }
        }
      }' | tac || true
}

# committed_files BASE COMMIT: the files of each commit after BASE, the latest first. A line "/" begins a commit.
committed_files() {
  git -C "$HOLDFAST_HOME" -c core.quotePath=false log --first-parent -m --name-only --no-renames --format=tformat:/ \
    "${1:+$1..}$2" -- 2>/dev/null || true
}
