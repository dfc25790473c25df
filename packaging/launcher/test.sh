# shellcheck shell=bash
# ./holdfast test: installs what is missing, runs the tests, and closes with "N passed, N failed".

TEST_LOGS=$TOOLS/log/test
INSTALLED_MODULES=${HOME:-/root}/.m2/repository/io/holdfast
STAGE_NAMES=() STAGE_RESULTS=() STAGE_SECONDS=()
# What runs beside something else: name to process group.
declare -A ASIDE=()
TOTAL_PASSED=0 TOTAL_FAILED=0 TOTAL_SKIPPED=0
# Not empty: the tests with the JUnit tag "long" run too.
WITH_LONG=''

test_usage() {
  cat <<'HELP'
./holdfast test [--all] [--only MODULE] [--fast]
  --all           also the long stories (JUnit tag "long"), such as the installation on Debian
  --only MODULE   this module's tests and those of the modules it needs; "console" for the web console
  --fast          without the lab's end-to-end tests (which take most of the time)
Runs formatting, scripts, console, the tests of every module, then the lab's end-to-end tests, and closes with a line
"N passed, N failed". What waits runs beside what computes. Exit code 0 only when all passed and none was skipped. Needs
root. Logs: .tools/log/test/
HELP
}

command_test() {
  local only='' fast=''
  while [ $# -gt 0 ]; do
    case $1 in
      --only)
        only=${2:-}
        [ $# -ge 2 ] && shift
        case " $ALL_MODULES console " in *" ${only:-?} "*) ;; *)
          fail "$EXIT_USAGE" "there is no module '${only}' to test." "Modules: $ALL_MODULES console"
          ;;
        esac
        ;;
      --all) WITH_LONG=1 ;;
      --fast) fast=1 ;;
      --help | -h) test_usage && return 0 ;;
      *) fail "$EXIT_USAGE" "'$1' is not an option of ./holdfast test." "See ./holdfast test --help" ;;
    esac
    shift
  done
  [ "$(id -u)" -eq 0 ] || fail "$EXIT_FAILED" "the tests need root: they run real libvirt, storage and networks in namespaces of their own." "Run: sudo ./holdfast test"
  run_stages "$only" "$fast"
}

run_stages() {
  local only=$1 fast=$2 began=$SECONDS
  exec </dev/null
  rm -rf "$TEST_LOGS"
  mkdir -p "$TEST_LOGS"
  # Maven looks there first, and would test the copies of another day.
  [ ! -e "$INSTALLED_MODULES" ] || fail "$EXIT_FAILED" "$INSTALLED_MODULES holds modules of Holdfast that somebody has installed. They would be tested instead of these." \
    "Type: rm -r $INSTALLED_MODULES"
  require_jdk
  require_maven
  # A report of an older run must not count for this one.
  rm -rf "$HOLDFAST_HOME"/*/target/surefire-reports
  # The programs are built while Debian's packages are installed.
  case $only in
    console) ;;
    '') begin_stage build one_check maven -T2 -DskipTests verify ;;
    *) begin_stage build one_check maven -T2 -DskipTests verify -am -pl "$only" ;;
  esac
  require_packages agent manager management lab installation console test ansible python ${WITH_LONG:+long outlets service peers}
  case $only in '' | manager) [ -z "$WITH_LONG" ] || find_opentofu ;; esac
  [ "$only" = console ] || end_stage build
  if [ "$TOTAL_FAILED" -eq 0 ]; then test_stages "$only" "$fast"; else printf '\nNothing else is run before it builds.\n'; fi
  print_failures
  print_stages $((SECONDS - began))
  [ "$TOTAL_FAILED" -eq 0 ] && [ "$TOTAL_SKIPPED" -eq 0 ] && [ "$TOTAL_PASSED" -gt 0 ]
}

test_stages() {
  local only=$1 fast=$2 name
  link_modules
  case $only in
    '')
      train_programs
      # Three rows of about the same length. The first two wait for real daemons half of the time.
      begin_stage hosts with_caches module_tests "agent supervisor" 1
      begin_stage manager with_caches module_tests manager
      stage scripts one_check check_scripts
      stage console console_tests
      stage modules with_caches module_tests "$(tr ' ' '\n' <<<"$ALL_MODULES" | grep -vx 'agent\|supervisor\|manager\|simulator\|lab' | xargs)" 1
      [ -n "$fast" ] || stage packages one_check prepare_installation
      # These only compute, and the first lab mostly waits. The later labs need the processors for themselves.
      begin_stage formatting when_idle one_check maven spotless:check
      begin_stage simulator when_idle module_tests simulator
      for name in manager hosts; do end_stage $name; done
      if [ -z "$fast" ]; then stage lab lab_tests; else printf '\n== lab: left out, as --fast asks\n'; fi
      for name in formatting simulator; do end_stage $name; done
      ;;
    console) stage console console_tests ;;
    lab) stage lab lab_tests ;;
    *) stage "$only" module_tests "$(module_dependencies "$only" | xargs)" ;;
  esac
}

# stage NAME FUNCTION ARGUMENT...: the function sets passed, failed and skipped.
stage() {
  printf '\n== %s\n' "$1"
  run_stage "$@"
  count_stage "$1"
}

# begin_stage NAME FUNCTION ARGUMENT...: the same beside the stages that follow. end_stage shows what came of it.
begin_stage() { aside "$1" run_stage "$@" >"$TEST_LOGS/$1.said" 2>&1; }

end_stage() {
  await_aside "$1" || true
  printf '\n== %s\n' "$1"
  cat "$TEST_LOGS/$1.said"
  count_stage "$1"
}

# aside NAME FUNCTION ARGUMENT...: begins it in a process group of its own, which ends with this program. await_aside NAME
# returns its exit code.
aside() {
  local name=$1
  shift
  set -m
  "$@" &
  set +m
  ASIDE[$name]=$!
  trap end_aside EXIT
}

await_aside() {
  local code=0
  wait "${ASIDE[$1]}" || code=$?
  unset "ASIDE[$1]"
  return "$code"
}

end_aside() {
  local group
  for group in "${ASIDE[@]}"; do kill -- "-$group" 2>/dev/null || true; done
}

run_stage() {
  local name=$1 began=$SECONDS passed=0 failed=0 skipped=0 STAGE_LOG=$TEST_LOGS/$1.log
  shift
  "$@" || true
  echo "$passed $failed $skipped $((SECONDS - began))" >"$TEST_LOGS/$name.result"
}

# A stage that left no result was ended from outside.
count_stage() {
  local passed failed skipped seconds
  read -r passed failed skipped seconds < <(cat "$TEST_LOGS/$1.result" 2>/dev/null || echo 0 1 0 0)
  STAGE_NAMES+=("$1")
  STAGE_RESULTS+=("$passed passed, $failed failed$([ "$skipped" -eq 0 ] || echo ", $skipped SKIPPED")")
  STAGE_SECONDS+=("$seconds")
  TOTAL_PASSED=$((TOTAL_PASSED + passed)) TOTAL_FAILED=$((TOTAL_FAILED + failed)) TOTAL_SKIPPED=$((TOTAL_SKIPPED + skipped))
  printf '== %s: %s in %s\n' "$1" "${STAGE_RESULTS[-1]}" "$(elapsed "$seconds")"
}

print_stages() {
  local index
  printf '\n%-12s %-10s %s\n' STAGE TIME RESULT
  for index in "${!STAGE_NAMES[@]}"; do
    printf '%-12s %-10s %s\n' "${STAGE_NAMES[index]}" "$(elapsed "${STAGE_SECONDS[index]}")" "${STAGE_RESULTS[index]}"
  done
  printf 'Whole run: %s\n' "$(elapsed "$1")"
  print_slowest 5
  [ -n "$WITH_LONG" ] || echo 'The long stories were left out; ./holdfast test --all runs them too.'
  if [ "$TOTAL_SKIPPED" -gt 0 ]; then
    # No test is skipped silently: a skipped one counts as failed.
    printf '%s tests were skipped; each counts as failed.\n' "$TOTAL_SKIPPED"
  fi
  printf '%s passed, %s failed\n' "$TOTAL_PASSED" "$((TOTAL_FAILED + TOTAL_SKIPPED))"
}

# How the first failures begin. This comes last, because a CI may keep only the end of the output.
print_failures() {
  find "$HOLDFAST_HOME"/*/target/surefire-reports -name '*.txt' -exec cat {} + 2>/dev/null |
    awk '/<<< (FAILURE|ERROR)!$/ { left = 9 } /^-----/ { left = 0 }
      !/^\tat (org|java)|^$/ && left-- > 0 && shown++ < 36 { print substr($0, 1, 400) }' || true
}

# print_slowest N: the test classes that took longest, from Surefire's reports. Whoever adds a test sees here what it costs.
print_slowest() {
  local report slowest
  slowest=$(for report in "$HOLDFAST_HOME"/*/target/surefire-reports/TEST-*.xml; do
    [ -f "$report" ] || continue
    grep -am1 '<testsuite ' "$report" | sed -n 's/.* name="\([^"]*\)".* time="\([0-9.]*\)".*/\2 \1/p'
  done | sort -rn | awk -v most="$1" 'NR <= most')
  [ -z "$slowest" ] || printf 'Slowest test classes:\n%s\n' "$(awk '{ printf "  %7.1f s  %s\n", $1, $2 }' <<<"$slowest")"
}

# one_check COMMAND...: passes as one test; on failure its output is shown.
one_check() {
  if "$@" >"$STAGE_LOG" 2>&1; then
    passed=1
  else
    failed=1
    grep -av '^\[INFO\]' "$STAGE_LOG" | tail -n 60
  fi
}

check_scripts() {
  local script scripts=()
  cd "$HOLDFAST_HOME" || return
  while IFS= read -r script; do
    if head -c 64 "$script" | grep -aq '^#!.*sh$\|^# shellcheck shell'; then scripts+=("$script"); fi
  done < <(find . \( -name target -o -name .tools -o -name .git -o -name node_modules -o -path ./console/dist \) -prune -o -type f \( -name '*.sh' -o -path ./holdfast -o -path ./.ci/run -o -path './*/src/main/dist/*' -o -path './packaging/debian/*' \) -print)
  for script in "${scripts[@]}"; do bash -n "$script" || return; done
  shellcheck -x -S warning "${scripts[@]}" || return
  (cd collection && flake8 . ../packaging/guest && mypy --cache-dir "$TOOLS/mypy" -p plugins) || return
  mypy --strict --cache-dir "$TOOLS/mypy" packaging/guest
}

# Debian has no OpenTofu. Without it only the tests that need it fail.
find_opentofu() {
  if command -v tofu >/dev/null || [ -x "${HOLDFAST_TOFU:-$TOOLS/opentofu/bin/tofu}" ]; then return 0; fi
  if command -v micromamba >/dev/null && watched "fetching OpenTofu" "$TOOLS/log/opentofu.log" last_line \
    micromamba create -y -r "$TOOLS/micromamba" -p "$TOOLS/opentofu" --override-channels -c conda-forge opentofu; then
    return 0
  fi
  say "OpenTofu is missing, so the provider's tests will fail. Put tofu on the PATH, or micromamba, which fetches it."
}

console_tests() {
  local counts
  if [ ! -x "$HOLDFAST_HOME/console/test.sh" ]; then
    echo "console/test.sh is missing"
    failed=1
    return
  fi
  { "$HOLDFAST_HOME/console/build.sh" && "$HOLDFAST_HOME/console/test.sh"; } 2>&1 | tee "$STAGE_LOG"
  local code=${PIPESTATUS[0]}
  counts=$(grep -aE '^[0-9]+ passed, [0-9]+ failed' "$STAGE_LOG" | tail -n 1)
  # shellcheck disable=SC2001 # a pattern with groups
  read -r passed failed < <(sed 's/\([0-9]*\) passed, \([0-9]*\) failed.*/\1 \2/' <<<"${counts:-0 passed, 0 failed}")
  if [ "$code" -ne 0 ] && [ "$failed" -eq 0 ]; then failed=1; fi
}

# when_idle FUNCTION ARGUMENT...: in a stage beside others, with only the processor time that they leave.
when_idle() {
  chrt --idle --pid 0 "$BASHPID"
  "$@"
}

train_programs() {
  aside training train agent
  train manager
  await_aside training
}

# with_caches FUNCTION ARGUMENT...: the agents and managers that tests start use their start-up caches, as installed ones do.
with_caches() {
  HOLDFAST_AGENT_LIB=$(class_path agent) HOLDFAST_AGENT_CACHE=$HOLDFAST_HOME/agent/target/holdfast-agent.aot \
    HOLDFAST_MANAGER_LIB=$(class_path manager) HOLDFAST_MANAGER_CACHE=$HOLDFAST_HOME/manager/target/holdfast-manager.aot "$@"
}

# module_tests "MODULE..." [AT_A_TIME]: two modules at a time by default, for many tests run real daemons and wait in real time.
module_tests() {
  run_surefire "$STAGE_LOG" "-T${2:-2}" surefire:test -pl "${1// /,}" || failed=$((failed + 1))
  count_reports "$1"
}

# What the tests of installed servers need. Made here, it takes processor time that would lie idle.
prepare_installation() {
  if [ -z "$WITH_LONG" ]; then
    "$HOLDFAST_HOME/packaging/distribution.sh" --no-archive "$HOLDFAST_HOME/target"
    return
  fi
  (run_java lab io.holdfast.lab.LabLauncher -- installation --prepare --release trixie) &&
    (run_java lab io.holdfast.lab.LabLauncher -- installation --prepare --release bookworm --packages "$HOLDFAST_HOME/target/packages")
}

# The lab's own tests, after all others, for they measure times on real virtual machines.
lab_tests() {
  local name
  # Some of these tests look at the console's pages.
  build_console
  train_programs
  # The tests themselves have no network.
  [ -z "$WITH_LONG" ] || sh "$HOLDFAST_HOME/lab/src/main/resources/io/holdfast/lab/guest/server-kernel.sh" "$TOOLS/lab/server-kernel"
  # The runs of Surefire in lab/pom.xml, one at a time: on two cores a second lab makes managers late.
  run_surefire "$TEST_LOGS/lab-hosts.log" -pl lab surefire:test@default-test || failed=$((failed + 1))
  for name in "${!ASIDE[@]}"; do wait "${ASIDE[$name]}" || true; done
  run_surefire "$TEST_LOGS/lab-management.log" -pl lab surefire:test@{buttons,installed,pair,installation} || failed=$((failed + 1))
  count_reports lab
}

# A repository of the modules as they are built, so that Maven can run tests of one without going through all.
link_modules() {
  local module name folder version
  version=$(product_version)
  for module in '' $ALL_MODULES; do
    name=holdfast${module:+-$module}
    folder=$TOOLS/modules/io/holdfast/$name/$version
    mkdir -p "$folder"
    ln -sf "$HOLDFAST_HOME/${module:+$module/}pom.xml" "$folder/$name-$version.pom"
    [ -z "$module" ] || ln -sf "$(module_jar "$module")" "$folder/$name-$version.jar"
  done
}

# run_surefire LOG ARGUMENT...: tests of what is built. Every test runs even when one fails (the reports are the judge);
# Surefire's lines are shown as they come.
run_surefire() {
  local log=$1 code
  shift
  maven -Dmaven.test.failure.ignore=true ${WITH_LONG:+-DexcludedGroups=} "-Dmaven.repo.local.tail=$TOOLS/modules" "$@" 2>&1 | tee "$log" |
    grep --line-buffered -aE '^\[(INFO|WARNING|ERROR)\] (Tests run:|Running |  [A-Z]|BUILD|Building holdfast)|^\[ERROR\]|<<< (FAILURE|ERROR)'
  code=${PIPESTATUS[0]}
  [ "$code" -eq 0 ] || echo "Maven ended with exit code $code; the whole log is $log"
  return "$code"
}

# Adds up the reports, and counts every test class without one as failed: none is left out silently.
count_reports() {
  local module report class name numbers
  for module in $1; do
    for report in "$HOLDFAST_HOME/$module"/target/surefire-reports/TEST-*.xml; do
      [ -f "$report" ] || continue
      numbers=$(grep -am1 '<testsuite ' "$report")
      local tests errors failures skips
      tests=$(attribute tests "$numbers") errors=$(attribute errors "$numbers")
      failures=$(attribute failures "$numbers") skips=$(attribute skipped "$numbers")
      passed=$((passed + tests - errors - failures - skips)) failed=$((failed + errors + failures)) skipped=$((skipped + skips))
    done
    while IFS= read -r class; do
      name=${class#"$HOLDFAST_HOME/$module/src/test/java/"}
      name=${name%.java}
      if [ -f "$HOLDFAST_HOME/$module/target/surefire-reports/TEST-${name//\//.}.xml" ]; then continue; fi
      if [ -z "$WITH_LONG" ] && only_long "$class"; then
        echo "$module: ${name//\//.} is left to --all"
      else
        echo "$module: ${name//\//.} was not run"
        failed=$((failed + 1))
      fi
    done < <(find "$HOLDFAST_HOME/$module/src/test/java" -name '*Test.java' 2>/dev/null)
  done
}

# only_long FILE: the class has the tag "long", or each of its tests has.
only_long() {
  local tags
  grep -q '^@Tag("long")' "$1" && return
  tags=$(grep -c '^ *@Tag("long")' "$1") || return
  [ "$tags" -ge "$(grep -cE '^ *@(Test|ParameterizedTest|RepeatedTest|TestFactory)\b' "$1")" ]
}

attribute() { sed -n "s/.*[^a-z]$1=\"\([0-9]*\)\".*/\1/p" <<<"$2"; }
