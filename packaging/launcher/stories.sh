# shellcheck shell=bash
# The stories: tests that need root, real parts or much time. .ci/stories.txt lists them, and says what its columns mean.

STORY_LIST=$HOLDFAST_HOME/.ci/stories.txt
# Its "java" starts the real one inside a lab's own namespaces.
LAB_JVM=$HOLDFAST_HOME/lab/src/test/lab-jvm/bin/java
# Its "java" starts the real one with the programs and libraries of Debian 13.
HOST_JVM=$HOLDFAST_HOME/agent/src/test/host-jvm/bin/java
# Each section's names, in the order of the list.
declare -A SECTION=()
declare -A STORY_SECONDS=() STORY_GUARDS=() STORY_COMMAND=()

read_stories() { parse_stories <"$STORY_LIST"; }

parse_stories() {
  local name seconds guards command section=''
  SECTION=([gate]='' [release]='') STORY_SECONDS=() STORY_GUARDS=() STORY_COMMAND=()
  # shellcheck disable=SC2162 # a backslash continues a line
  while read name seconds guards command; do
    case $name in
      '' | '#'*) continue ;;
      '[gate]' | '[release]') section=${name//[][]/} && continue ;;
    esac
    if [ -z "$section" ] || [[ ! $seconds =~ ^[1-9][0-9]*$ ]] || [ -z "$command" ] || [ -n "${STORY_COMMAND[$name]:-}" ]; then
      fail "$EXIT_FAILED" "$STORY_LIST: the line of '$name' is wrong." \
        "A story stands in a section, and has a name of its own, its seconds, what it guards, and a command."
    fi
    SECTION[$section]+="$name "
    # shellcheck disable=SC2034 # changed.sh reads the guards
    STORY_SECONDS[$name]=$seconds STORY_GUARDS[$name]=$guards STORY_COMMAND[$name]=$command
  done < <(tr -s ' ' | sed 's/^ //')
}

all_stories() { echo "${SECTION[gate]}${SECTION[release]}"; }

# print_stories NAMES
print_stories() {
  local name sum=0
  printf '%-22s %7s  %s\n' STORY SECONDS COMMAND
  for name in $1; do
    printf '%-22s %7s  %.90s\n' "$name" "${STORY_SECONDS[$name]}" "${STORY_COMMAND[$name]}"
    sum=$((sum + STORY_SECONDS[$name]))
  done
  printf '\nTogether: %s\n' "$(elapsed "$sum")"
}

# story_selectors [NAME]: the JUnit tests of this story, or of all, one selector a line.
story_selectors() {
  local name words
  for name in ${1:-$(all_stories)}; do
    read -ra words <<<"${STORY_COMMAND[$name]}"
    [[ ${words[0]} != junit* ]] || printf "${words[1]}/%s\n" "${words[@]:2}"
  done
}

# story_of SELECTOR: the story that runs this class or method. Nothing, if the quick run does.
story_of() {
  local name selector wanted
  for wanted in "$1" "${1%#*}" "${1%/*}/*"; do
    for name in $(all_stories); do
      while IFS= read -r selector; do
        # shellcheck disable=SC2053 # a method may end in *
        if [ "$selector" = "$wanted" ] || [[ $selector = *'#'* && $wanted = $selector ]]; then echo "$name" && return; fi
      done < <(story_selectors "$name")
    done
  done
}

# Stories draw their steps and the instants of their faults from it. The lab's class Seed does the same without this command.
choose_seed() {
  local hash
  hash=$(git -C "$HOLDFAST_HOME" rev-parse -q --verify HEAD 2>/dev/null) || hash=0
  export HOLDFAST_SEED=${HOLDFAST_SEED:-$((16#${hash:0:7}))}
  [[ $HOLDFAST_SEED =~ ^[0-9]{1,18}$ ]] || fail "$EXIT_USAGE" "HOLDFAST_SEED=$HOLDFAST_SEED: a seed is a number of up to 18 digits." \
    "Give the one that a run has printed, or unset it."
}

seed_note() { echo "To repeat a story with the seed of this run: HOLDFAST_SEED=$HOLDFAST_SEED ./holdfast test NAME"; }

# prepare_stories [COMMAND...]: what most stories need. It is done before the first of them, so that it counts against no
# story's time limit. COMMAND does more of that kind.
prepare_stories() {
  require_packages lab
  aside hosts make_host_system
  require_packages agent manager management installation console test stories ansible outlets service peers encryption
  build_console
  train agent
  train manager
  train cli
  "$@" || return
  await_aside hosts
}

make_host_system() { bash "$HOLDFAST_HOME/lab/src/main/resources/io/holdfast/lab/host/host-system.sh" "$TOOLS/lab/debian" >/dev/null; }

# Debian has no OpenTofu. Without it only the tests that need it fail.
find_opentofu() {
  if command -v tofu >/dev/null || [ -x "${HOLDFAST_TOFU:-$TOOLS/opentofu/bin/tofu}" ]; then return 0; fi
  if command -v micromamba >/dev/null && watched "fetching OpenTofu" "$TOOLS/log/opentofu.log" last_line \
    micromamba create -y -r "$TOOLS/micromamba" -p "$TOOLS/opentofu" --override-channels -c conda-forge opentofu; then
    return 0
  fi
  say "OpenTofu is missing, so the provider's tests will fail. Put tofu on the PATH, or micromamba, which fetches it."
}

# Debian has no PowerShell either.
find_powershell() {
  [ ! -x "$TOOLS/powershell/bin/pwsh" ] || return 0
  if command -v micromamba >/dev/null && watched "fetching PowerShell" "$TOOLS/log/powershell.log" last_line \
    micromamba create -y -r "$TOOLS/micromamba" -p "$TOOLS/powershell" --override-channels -c conda-forge powershell; then
    return 0
  fi
  say "PowerShell is missing, so the tests for Windows will fail. Put micromamba on the PATH, which fetches it."
}

# Debian 12 has it only in the package of Prometheus, which would start a server. So that is unpacked, not installed.
find_promtool() {
  [ -x "$TOOLS/prometheus/usr/bin/promtool" ] || watched "fetching promtool" "$TOOLS/log/promtool.log" last_line unpack_promtool
}

unpack_promtool() (
  mkdir -p "$TOOLS/prometheus" && cd "$TOOLS/prometheus" || exit
  apt_get update && { apt_get download promtool || apt_get download prometheus; } && dpkg-deb -x ./*.deb . && rm ./*.deb
)

# run_story NAME: machines differ twofold in speed, so only a story that takes far longer than its seconds hangs.
run_story() { stage "$1" "$(story_limit "$1")" play_story "$1"; }

story_limit() { echo $((STORY_SECONDS[$1] * 3 + 300)); }

# play_story NAME [SELECTOR...]: a stage's function. With selectors, only these of the story's tests.
play_story() {
  local name=$1 words selectors forks=1
  shift
  read -ra words <<<"${STORY_COMMAND[$name]}"
  if [ $# -gt 0 ]; then selectors=("$@"); else mapfile -t selectors < <(story_selectors "$name"); fi
  # Tests have no network.
  case ${selectors[*]} in *OpenTofu*) find_opentofu ;; *Promtool*) find_promtool ;; *WindowsRescue*) find_powershell ;; esac
  case ${selectors[*]} in *IntelWatchdog* | *IpmiDriver*)
    sh "$HOLDFAST_HOME/lab/src/main/resources/io/holdfast/lab/guest/server-kernel.sh" "$TOOLS/lab/server-kernel"
    ;;
  esac
  # The agent's small classes mostly wait, each in namespaces and folders of its own.
  [ "${selectors[*]}" != 'agent/*' ] || forks=2
  case ${words[0]} in
    junit) junit "-DforkCount=$forks" "${selectors[@]}" ;;
    junit-in-lab) junit "-Djvm=$LAB_JVM" "${selectors[@]}" ;;
    junit-on-host) HOLDFAST_TEST_JAVA_HOME=$JAVA_HOME junit "-DforkCount=$forks" "-Djvm=$HOST_JVM" "${selectors[@]}" ;;
    console) console_tests "${words[1]}" ;;
    *) cd "$HOLDFAST_HOME" && shown_check ./holdfast "${words[@]}" ;;
  esac
}
