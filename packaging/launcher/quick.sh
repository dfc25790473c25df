# shellcheck shell=bash
# The quick run: every test that no story names, and the linters if they are asked for. It needs no root.

# Twice what the whole run may take on a slow machine.
QUICK_STAGE_LIMIT=1500
QUICK_CLASS_LIMIT=300
# Their tests mostly wait for processes, and hold no lease. So they can run beside those that compute.
COMMAND_MODULES='cli provider supervisor'

# build_stage MODULE...: the programs are built while Debian's packages are installed.
build_stage() {
  say "Building. From a fresh clone that takes a few minutes. Log: $TEST_LOGS/build.log"
  begin_row build stage build "$QUICK_STAGE_LIMIT" one_check build_with_tests "$@"
  require_packages manager console test
  if linting; then require_packages lint; fi
}

# quick_run MODULE...: "console" counts as one. Fails if nothing could run, because the build has failed.
quick_run() {
  local module computing=() commands=()
  for module in "$@"; do
    case " $COMMAND_MODULES " in
      *" $module "*) commands+=("$module") ;;
      *) [[ $module =~ ^(console|manager)$ ]] || computing+=("$module") ;;
    esac
  done
  begin_row beside beside_the_build "$@"
  end_row build
  stage_passed build || { printf '\nNothing else is run before it builds.\n' && return 1; }
  begin_row commands quick_stage commands -T1 "${commands[@]}"
  quick_stage core -T1 "${computing[@]}"
  for module in "${!ASIDE[@]}"; do end_row "$module"; done
  # Its managers have real threads and sockets, so they get the machine. They wait for a third of their time.
  [[ " $* " != *' manager '* ]] || quick_stage manager -DforkCount=3 manager
}

# quick_stage NAME MAVEN_OPTION MODULE...
quick_stage() {
  local name=$1 option=$2 module selectors=()
  shift 2
  for module in "$@"; do
    grep -qxF "$module/*" <<<"$(story_selectors)" || selectors+=("$module/*")
  done
  [ ${#selectors[@]} -eq 0 ] || CLASS_LIMIT=$QUICK_CLASS_LIMIT stage "$name" "$QUICK_STAGE_LIMIT" junit "$option" "${selectors[@]}"
}

# beside_the_build MODULE...: these need no build. The build's second half leaves a core to them.
beside_the_build() {
  [[ " $* " != *' console '* ]] || console_stages
  if linting; then linters; fi
}

linters() {
  stage formatting "$QUICK_STAGE_LIMIT" one_check maven spotless:check
  stage scripts "$QUICK_STAGE_LIMIT" one_check check_scripts
}

check_scripts() {
  local script scripts=()
  cd "$HOLDFAST_HOME" || return
  while IFS= read -r script; do
    if head -c 64 "$script" | grep -aq '^#!.*sh$\|^# shellcheck shell'; then scripts+=("$script"); fi
  done < <(find . \( -name target -o -name .tools -o -name .git -o -name node_modules -o -path ./console/dist \) -prune -o -type f \( -name '*.sh' -o -path ./holdfast -o -path ./.ci/run -o -path './*/src/main/dist/*' -o -path './packaging/debian/*' \) -print)
  for script in "${scripts[@]}"; do bash -n "$script" || return; done
  shellcheck -x -S warning "${scripts[@]}" || return
  (cd collection && flake8 . ../packaging/guest ../packaging/iso && mypy --cache-dir "$TOOLS/mypy" -p plugins) || return
  mypy --strict --cache-dir "$TOOLS/mypy" packaging/guest packaging/iso/installer
}

console_stages() {
  stage console "$QUICK_STAGE_LIMIT" console_tests unit
  if linting; then stage console-lint "$QUICK_STAGE_LIMIT" console_tests lint; fi
}

# console_tests PART
console_tests() {
  local counts
  if [ ! -x "$HOLDFAST_HOME/console/test.sh" ]; then
    echo "console/test.sh is missing"
    failed=1
    return
  fi
  "$HOLDFAST_HOME/console/test.sh" "$1" 2>&1 | tee "$STAGE_LOG"
  local code=${PIPESTATUS[0]}
  counts=$(grep -aE '^[0-9]+ passed, [0-9]+ failed' "$STAGE_LOG" | tail -n 1)
  # shellcheck disable=SC2001,SC2034 # a pattern with groups; the stage reads the counts
  read -r passed failed < <(sed 's/\([0-9]*\) passed, \([0-9]*\) failed.*/\1 \2/' <<<"${counts:-0 passed, 0 failed}")
  if [ "$code" -ne 0 ] && [ "$failed" -eq 0 ]; then failed=1; fi
}
