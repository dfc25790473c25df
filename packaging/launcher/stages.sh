# shellcheck shell=bash
# The stages of a test run: each has a time limit and a result, and the run closes with a summary.

TEST_LOGS=$TOOLS/log/test
# A line for each stage that has ended: name, passed, failed, skipped, seconds, longest stall in milliseconds.
RESULTS=$TEST_LOGS/results
# What runs beside something else: name to process group.
declare -A ASIDE=()
# Not empty: no stage outlasts this second of the run.
LAST_SECOND=''

begin_run() {
  rm -rf "$TEST_LOGS" "$HOLDFAST_HOME"/*/target/surefire-reports
  mkdir -p "$TEST_LOGS"
  : >"$RESULTS"
  uptime_seconds >"$TEST_LOGS/began"
}

# The wall clock may leap.
uptime_seconds() { cut -d. -f1 /proc/uptime; }

run_seconds() { echo $(($(uptime_seconds) - $(cat "$TEST_LOGS/began"))); }

# aside NAME FUNCTION ARGUMENT...: begins it in a process group of its own, which ends with this shell.
aside() {
  local name=$1
  shift
  set -m
  { ASIDE=() && "$@"; } &
  set +m
  ASIDE[$name]=$!
  trap 'end_aside "${!ASIDE[@]}"' EXIT
}

await_aside() {
  wait "${ASIDE[$1]}" || true
  unset "ASIDE[$1]"
}

end_aside() {
  local name
  for name in "$@"; do
    kill -- "-${ASIDE[$name]}" 2>/dev/null || true
    unset "ASIDE[$name]"
  done
}

# stage NAME LIMIT_SECONDS FUNCTION ARGUMENT...: the function sets passed, failed and skipped. It finds STAGE, STAGE_LOG
# and STAGE_LIMIT set. The end of the run may come before that limit.
stage() (
  local STAGE=$1 STAGE_LIMIT=$2 STAGE_LOG=$TEST_LOGS/$1.log began=$SECONDS left first='' passed failed skipped stall
  shift 2
  ASIDE=()
  printf '\n== %s\n' "$STAGE"
  left=$((${LAST_SECOND:-999999} - $(run_seconds)))
  left=$((left >= STAGE_LIMIT ? STAGE_LIMIT : left > 0 ? left : 0))
  aside stalls meter_stalls >"$TEST_LOGS/$STAGE.stalls" 2>/dev/null
  aside limit sleep "$left"
  # A signal to the command does not reach the stage's process groups.
  aside command tail --pid=$$ -f /dev/null >/dev/null
  aside work count_tests "$@"
  wait -n -p first "${ASIDE[work]}" "${ASIDE[limit]}" "${ASIDE[command]}" || true
  [ "${first:-}" != "${ASIDE[limit]}" ] || tell_of_hang "${ASIDE[work]}" "$left" | tee -a "$STAGE_LOG"
  end_aside work limit stalls command
  # A stage without counts has not come to its end.
  read -r passed failed skipped < <(cat "$TEST_LOGS/$STAGE.counts" 2>/dev/null || echo 0 1 0)
  stall=$(tail -n 1 "$TEST_LOGS/$STAGE.stalls")
  echo "$STAGE $passed $failed $skipped $((SECONDS - began)) ${stall:--}" >>"$RESULTS"
  printf '== %s: %s in %s\n' "$STAGE" "$(verdict "$passed" "$failed" "$skipped" "${stall:--}")" "$(elapsed $((SECONDS - began)))"
)

# begin_row NAME FUNCTION ARGUMENT...: stages beside those that follow. end_row shows what came of them.
begin_row() { aside "$@" >"$TEST_LOGS/$1.said" 2>&1; }

end_row() {
  await_aside "$1"
  cat "$TEST_LOGS/$1.said"
}

count_tests() {
  local passed=0 failed=0 skipped=0
  "$@" || true
  [ $((passed + failed)) -gt 0 ] || { echo "$STAGE has run no test" && failed=1; }
  echo "$passed $failed $skipped" >"$TEST_LOGS/$STAGE.counts"
}

# Prints nothing before the test kit is built.
meter_stalls() { exec "$JAVA_HOME/bin/java" -Xint -Xmx16m -XX:+UseSerialGC -cp "$(module_jar testkit)" io.holdfast.testkit.StallMeter; }

# tell_of_hang PROCESS SECONDS
tell_of_hang() {
  local limit='its time limit of'
  [ "$2" -eq "$STAGE_LIMIT" ] || limit="the run's remaining time of"
  echo "$STAGE has passed $limit $(elapsed "$2"), and is ended. These processes were left:"
  ps -o pid,stat,etime,time,args --pid "$(descendants "$1" | paste -sd,)" | cut -c1-200 | head -n 40 || true
}

descendants() {
  local child
  echo "$1"
  for child in $(pgrep -P "$1"); do descendants "$child"; done
}

# one_check COMMAND...: counts as one test. Its output is shown when it fails.
one_check() {
  if "$@" >"$STAGE_LOG" 2>&1; then
    passed=1
  else
    failed=1
    grep -av '^\[INFO\]' "$STAGE_LOG" | tail -n 60
  fi
}

# shown_check COMMAND...: the same for long work, whose output is shown as it comes.
shown_check() {
  if "$@" 2>&1 | tee "$STAGE_LOG"; then passed=1; else failed=1; fi
}

# verdict PASSED FAILED SKIPPED STALL_MILLIS
verdict() {
  printf '%s passed, %s failed' "$1" "$2"
  [ "$3" -eq 0 ] || printf ', %s SKIPPED' "$3"
  [ "$2" -eq 0 ] || [ "$4" = - ] || printf " (the machine's longest stall: %s ms)" "$4"
}

# stage_passed NAME
stage_passed() { awk -v name="$1" '$1 == name { good = $3 + $4 == 0 } END { exit !good }' "$RESULTS"; }

all_stages_passed() { awk '$3 + $4 > 0 { exit 1 }' "$RESULTS"; }

# The last line is "N passed, N failed". No test is skipped silently: a skipped one counts as failed. Returns 0 if all passed.
print_summary() {
  local name passed failed skipped seconds stall all_passed=0 all_failed=0
  # They come this late because a CI may keep only the end of the output.
  while read -r name _; do stage_passed "$name" || print_failures "$name"; done <"$RESULTS"
  print_slowest 5
  printf '\n%-26s %-10s %s\n' STAGE TIME RESULT
  while read -r name passed failed skipped seconds stall; do
    printf '%-26s %-10s %s\n' "$name" "$(elapsed "$seconds")" "$(verdict "$passed" "$failed" "$skipped" "$stall")"
    all_passed=$((all_passed + passed)) all_failed=$((all_failed + failed + skipped))
  done <"$RESULTS"
  printf 'Whole run: %s. Logs: %s\n' "$(elapsed "$(run_seconds)")" "${TEST_LOGS#"$PWD"/}"
  [ $# -eq 0 ] || printf '%s\n' "$@"
  printf '%s passed, %s failed\n' "$all_passed" "$all_failed"
  [ "$all_failed" -eq 0 ] && [ "$all_passed" -gt 0 ]
}

# print_failures STAGE: how its first failures begin, or else how its log ends.
print_failures() {
  local failures
  failures=$(cat "$HOLDFAST_HOME"/*/target/surefire-reports/"$1"/*.txt 2>/dev/null |
    awk '/<<< (FAILURE|ERROR)!$/ { left = 9 } /^-----/ { left = 0 }
      !/^\tat (org|java)|^$/ && left-- > 0 && shown++ < 36') || true
  [ -n "$failures" ] || failures=$(grep -av '^\[INFO\]' "$TEST_LOGS/$1.log" 2>/dev/null | tail -n 25) || true
  printf '\n== %s has failed\n' "$1"
  cut -c1-400 <<<"$failures"
  grep -ah -m 4 '^Longest stall before' "$TEST_LOGS/$1.log" 2>/dev/null || true
}

# print_slowest N: the test classes that took longest. Whoever adds a test sees here what it costs.
print_slowest() {
  local slowest
  slowest=$(grep -ahm1 '<testsuite ' "$HOLDFAST_HOME"/*/target/surefire-reports/*/TEST-*.xml 2>/dev/null |
    sed -n 's/.* name="\([^"]*\)".* time="\([0-9.]*\)".*/\2 \1/p' | sort -rn | awk -v most="$1" 'NR <= most') || true
  [ -z "$slowest" ] || printf '\nSlowest test classes:\n%s\n' "$(awk '{ printf "  %7.1f s  %s\n", $1, $2 }' <<<"$slowest")"
}
