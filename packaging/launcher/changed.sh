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
  local name file
  for name in $(all_stories); do
    if [ "${STORY_GUARDS[$name]}" != - ] && grep -qFf <(tr , '\n' <<<"${STORY_GUARDS[$name]}") <<<"$1"; then echo "$name"; fi
  done
  sed -nE 's|^([a-z]+)/src/test/java/.*/(\w+Test)\.java$|\1/\2|p' <<<"$1" | while IFS= read -r file; do
    story_of "$file"
    for name in $(all_stories); do
      if grep -qF "$file#" <<<"$(story_selectors "$name")"; then echo "$name"; fi
    done
  done
}
