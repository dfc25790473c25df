# shellcheck shell=bash
# ./holdfast test: chooses what to run, and closes with "N passed, N failed". docs/development/testing.md describes it.

# shellcheck source=packaging/launcher/stages.sh
. "$LAUNCHER/stages.sh"
# shellcheck source=packaging/launcher/junit.sh
. "$LAUNCHER/junit.sh"
# shellcheck source=packaging/launcher/quick.sh
. "$LAUNCHER/quick.sh"
# shellcheck source=packaging/launcher/stories.sh
. "$LAUNCHER/stories.sh"
# shellcheck source=packaging/launcher/gate.sh
. "$LAUNCHER/gate.sh"
# shellcheck source=packaging/launcher/release.sh
. "$LAUNCHER/release.sh"
# shellcheck source=packaging/launcher/changed.sh
. "$LAUNCHER/changed.sh"

test_usage() {
  cat <<'HELP'
./holdfast test                     the quick run: core, manager with played hosts, command line, console, seeds
./holdfast test NAME...             a story, a module, a class, or Class#method; MODULE/Class where two have one name
./holdfast test --changed [COMMIT]  the modules and stories that your change touches
./holdfast test --all               the release suite: the quick run and every story; takes hours, and goes on where it was stopped
./holdfast test --plan              shows what CI will run; with other options, what they would run
./holdfast test --ci                goes on after the quick run as CI does, with the stories of the gate
  --lint          adds linters and type checks, as --changed, --all and HOLDFAST_LINT=1 do
  --only MODULE   this module's tests and those of the modules it needs; "console" for the web console
  --fast          leaves out the stories that need a lab
Stories need root; .ci/stories.txt lists them. The quick run needs root only to install missing packages.
The last line is "N passed, N failed". Exit code 0 only when all passed and none was skipped. Logs: .tools/log/test/
HELP
}

command_test() {
  local size=quick only='' fast='' plan='' base='' names=()
  # What is chosen: the quick tests of modules, single classes, and stories.
  local modules='' classes='' stories=''
  while [ $# -gt 0 ]; do
    case $1 in
      --only)
        only=${2:-}
        [ $# -ge 2 ] && shift
        is_module "$only" || fail "$EXIT_USAGE" "there is no module '${only}' to test." "Modules: $ALL_MODULES console"
        ;;
      --all | --ci) choose_size "${1#--}" ;;
      --changed)
        choose_size changed
        [ $# -lt 2 ] || [[ $2 = -* ]] || { base=$2 && shift; }
        ;;
      --lint) HOLDFAST_LINT=1 ;;
      --plan) plan=1 ;;
      --fast) fast=1 ;;
      --help | -h) test_usage && return 0 ;;
      -* | '') fail "$EXIT_USAGE" "'$1' is not an option of ./holdfast test." "See ./holdfast test --help" ;;
      *) choose_size names && names+=("$1") ;;
    esac
    shift
  done
  [ -z "$only" ] || [[ $size =~ ^(quick|all)$ ]] ||
    fail "$EXIT_USAGE" "--only goes with --all or alone." "To run one module, type: ./holdfast test $only"
  # shellcheck disable=SC2034 # junit.sh reads it
  case $size in all | changed) HOLDFAST_LINT=1 ;; esac
  read_stories
  choose_seed
  case $size in
    quick | all) choose_modules ;;
    changed) choose_changed ;;
    names) for base in "${names[@]}"; do choose_name "$base"; done ;;
  esac
  modules=$(in_order "$ALL_MODULES console" "$modules") stories=$(in_order "$(all_stories)" "$stories")
  [ -z "$fast" ] || stories=$(without_labs "$stories")
  if [ "$size" = all ]; then
    open_suite
    stories=$(not_passed "$stories")
    [ -n "$(not_passed "$QUICK_RUN")" ] || modules=''
  fi
  if [ "$size" = all ] && [ -z "$modules$stories" ]; then
    suite_note
  elif [ -z "$plan" ]; then
    run_tests
  elif [ "$size" = ci ] || [ "$size$only$fast" = quick ]; then
    print_gate
  else
    printf 'Quick tests of: %s\nClasses: %s\nStories: %s\n' "${modules:--}" "${classes:--}" "${stories:--}"
    [ "$size" != all ] || suite_note
  fi
}

choose_size() {
  [ "$size" = quick ] || [ "$size" = "$1" ] ||
    fail "$EXIT_USAGE" "--all, --ci, --changed and names do not go together." "Give one of them. See ./holdfast test --help"
  size=$1
}

is_module() { [[ " $ALL_MODULES console " = *" ${1:-?} "* ]]; }

# in_order ALL CHOSEN: the chosen words, once each.
in_order() {
  local word found=() chosen=" ${2//$'\n'/ } "
  for word in $1; do [[ $chosen != *" $word "* ]] || found+=("$word"); done
  echo "${found[*]}"
}

without_labs() {
  local name
  for name in $1; do [[ ${STORY_COMMAND[$name]} =~ ^(junit-in-lab|junit\ lab|lab|demo)\  ]] || echo "$name"; done | xargs
}

choose_modules() {
  local among=${SECTION[gate]}
  [ "$size" = quick ] || among=$(all_stories)
  case $only in
    '') modules="$ALL_MODULES console" ;;
    console | lab) modules=$only ;;
    *) modules=$(module_dependencies "$only" | xargs) ;;
  esac
  if [ -n "$only" ]; then stories=$(stories_of_modules "$modules" "$among"); elif [ "$size" = all ]; then stories=$among; fi
}

# stories_of_modules MODULES STORIES
stories_of_modules() {
  local name kind module
  for name in $2; do
    read -r kind module _ <<<"${STORY_COMMAND[$name]}"
    case $kind in junit*) ;; console) module=console ;; *) module=lab ;; esac
    [[ " $1 " != *" $module "* ]] || echo "$name"
  done
}

choose_changed() {
  local files
  base=$(change_base "$base")
  files=$(changed_files "$base")
  [ -n "$files" ] || fail "$EXIT_USAGE" "nothing has changed since $base." "Name an earlier commit: ./holdfast test --changed COMMIT"
  modules=$(touched_modules "$files") stories=$(touched_stories "$files")
}

# A story goes before a module of the same name.
choose_name() {
  local module class=${1%%#*} found
  if [[ " $(all_stories)" = *" $1 "* ]]; then
    stories+=" $1"
  elif is_module "$1"; then
    modules+=" $1"
  else
    found=$(for module in $ALL_MODULES; do module_classes "$module"; done |
      awk -F/ -v class="$class" -v method="${1#"$class"}" '$0 == class || $2 == class { print $0 method }' | uniq)
    [ -n "$found" ] || fail "$EXIT_USAGE" "there is no story, module or test class '$1'." \
      "Stories: $(all_stories)" "Modules: $ALL_MODULES console"
    classes+="${classes:+ }${found//$'\n'/ }"
  fi
}

run_tests() {
  local class name began real=$stories note=()
  exec </dev/null
  for class in $classes; do real+=$(story_of "$class"); done
  if [ "$(id -u)" -ne 0 ] && { [ -n "$real" ] || [ "$size" = ci ]; }; then
    fail "$EXIT_FAILED" "stories need root: they run real libvirt, storage and networks in namespaces of their own." \
      "Run this command again with sudo. Plain ./holdfast test needs no root."
  fi
  refuse_installed_modules
  require_jdk
  require_maven
  if [ "$size" = ci ]; then
    run_gate
    print_summary "$(seed_note)"
    return
  fi
  begin_run
  # A CI that is stopped from outside prints no summary.
  # shellcheck disable=SC2034 # stages.sh reads it
  [ -z "${CI:-}" ] || [ "$size" != quick ] || LAST_SECOND=$CI_LAST_SECOND
  # shellcheck disable=SC2046,SC2086 # one word per module is meant
  if [ -n "$real" ]; then build_stage $ALL_MODULES; else build_stage testkit ${modules/console/} $(cut -d/ -f1 <<<"${classes// /$'\n'}"); fi
  # shellcheck disable=SC2086
  if quick_run $modules; then
    if [ -z "$only" ] && [ -n "$modules" ] && all_stages_passed; then note_passed "$QUICK_RUN" "$(run_seconds)"; fi
    [ -z "$real" ] || prepare_stories
    for class in $classes; do run_class "$class"; done
    for name in $stories; do
      began=$SECONDS
      run_story "$name"
      if stage_passed "$name"; then note_passed "$name" $((SECONDS - began)); fi
    done
  fi
  [ "$size$only" != quick ] || note=('Tests on real parts were not run. ./holdfast test --plan shows those of CI.')
  linting || note+=('Linters and type checks were not run. --lint adds them.')
  [ -z "$real" ] || note+=("$(seed_note)")
  [ "$size" != all ] || note+=("$(suite_note)")
  print_summary "${note[@]}"
}

# run_class SELECTOR: whole, in the way of its story.
run_class() {
  local story name=${1/\//.} WHOLE_CLASSES=1
  story=$(story_of "$1")
  if [ -n "$story" ]; then
    stage "${name//[#*]/.}" "$(story_limit "$story")" play_story "$story" "$1"
  else
    stage "${name//[#*]/.}" "$QUICK_STAGE_LIMIT" junit "$1"
  fi
}
