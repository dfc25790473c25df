# shellcheck shell=bash
# What a change touches: modules, the console, and stories.

# change_base [COMMIT]: what the work tree is compared with. By default that is the upstream branch. Without one it is the
# last commit, or the one before it when nothing is changed.
change_base() {
  local git=(git -C "$HOLDFAST_HOME")
  if [ -n "${1:-}" ]; then
    "${git[@]}" rev-parse -q --verify --end-of-options "$1^{commit}" ||
      fail "$EXIT_USAGE" "--changed $1: this checkout has no such commit." "Name a commit or a branch, such as main or HEAD~3."
  elif ! "${git[@]}" rev-parse -q --verify HEAD >/dev/null 2>&1; then
    fail "$EXIT_USAGE" "--changed needs a checkout of git." "Type ./holdfast test, or name what to run."
  elif "${git[@]}" merge-base HEAD '@{upstream}' 2>/dev/null; then
    return
  elif [ -n "$("${git[@]}" status --porcelain)" ]; then
    echo HEAD
  else
    echo HEAD~1
  fi
}

# changed_files BASE
changed_files() {
  git -C "$HOLDFAST_HOME" -c core.quotePath=false diff --name-only --no-renames "$1"
  git -C "$HOLDFAST_HOME" -c core.quotePath=false ls-files --others --exclude-standard
}

# touched_modules FILES: those whose quick tests a change of these files can break, and "console".
touched_modules() {
  local module dependency
  for module in $ALL_MODULES; do
    for dependency in $(module_dependencies "$module"); do
      if grep -qE "^($module/|pom\.xml|\.mvn/|$dependency/(src/main/|pom\.xml))" <<<"$1" ||
        { [ "$dependency" = api ] && grep -qxF "$API_DOCUMENT" <<<"$1"; }; then
        echo "$module"
        break
      fi
    done
  done
  # The command line's tests hold the rules of the whole repository, and the lab's hold the list of stories.
  echo cli
  ! grep -qE '^(\.ci|packaging/launcher)/' <<<"$1" || echo lab
  ! grep -qE '^(docs/reference|compatibility|packaging/monitoring)/' <<<"$1" || echo manager
  ! grep -qE "^(console/|$API_DOCUMENT)" <<<"$1" || echo console
}

# touched_stories FILES: those that guard one of these files, or whose own test is among them.
touched_stories() {
  local name
  for name in $(all_stories); do echo "$name ${STORY_GUARDS[$name]} ${STORY_COMMAND[$name]}"; done | awk '
    NR == FNR {
      names[++stories] = $1
      if ($2 != "-") for (i = split($2, parts, ","); i > 0; i--) guards[parts[i]] = guards[parts[i]] " " $1
      if ($3 ~ /^junit/) for (i = 5; i <= NF; i++) {
        if (!sub(/#.*/, "", $i)) whole[$4 "/" $i]
        tests[$4 "/" $i] = tests[$4 "/" $i] " " $1
      }
      next
    }
    { for (guard in guards) if (index($0, guard)) hit = hit guards[guard] }
    /^[a-z]+\/src\/test\/java\/.*Test\.java$/ {
      i = split($0, parts, "[/.]")
      class = parts[1] "/" parts[i - 1]
      hit = hit tests[class] (class in whole ? "" : tests[parts[1] "/*"])
    }
    END { for (i = 1; i <= stories; i++) if (index(hit " ", " " names[i] " ")) print names[i] }' - <(echo "$1")
}
