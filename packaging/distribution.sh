#!/usr/bin/env bash
# distribution.sh [--no-archive] [--arm64] OUT [VERSION]: makes OUT/holdfast-VERSION.tar.gz of the modules that have been built, and OUT/holdfast-VERSION, what is in it:
#   VERSION, SCHEMA, SHA256SUMS (of every other file), install.sh, bin/ (start scripts), lib/MODULE/ (jars and start-up cache),
#   man/ and completion/ (manual pages, completion for bash),
#   java/ (the Java runtime of JAVA_HOME, as much of it as is needed), console/, systemd/ (units), monitoring/ (for Prometheus and Grafana), doc/, debian-packages.txt,
#   guest/ (programs for guests), components.cdx.json (the list of parts, as CycloneDX, with licences)
# The version is that of the build (version.sh) unless another one is given (tests of upgrades do).
# Runtime and caches are made once for each build, in target/distribution; a minute of a processor.
# With --arm64 both lie in OUT/arm64. That runtime does not run here, so install.sh makes the caches on each server.
set -euo pipefail
# These point the start scripts at another build. A cache that is trained with them fits no installation.
unset HOLDFAST_{AGENT,CLI,MANAGER,SUPERVISOR}_{LIB,CACHE}
home=$(dirname "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")")
archive=1
[ "$1" != --no-archive ] || { archive='' && shift; }
arm64=''
[ "$1" != --arm64 ] || { arm64=1 && shift; }
out=$(readlink -m "$1${arm64:+/arm64}")
built=$(sed -n '0,/<version>/s/.*<version>\(.*\)<\/version>.*/\1/p' "$home/pom.xml")
version=${2:-$("$home/packaging/version.sh")}
tree=$out/holdfast-$version
kept=$home/target/distribution
# What the programs' jars ask for, and what only shows when they run: TLS with elliptic curves, DNS, zip files.
modules=java.base,java.compiler,java.instrument,java.logging,java.management,java.naming,java.net.http,java.security.jgss,java.security.sasl,java.sql
modules+=,java.transaction.xa,java.xml,jdk.crypto.ec,jdk.httpserver,jdk.jfr,jdk.management,jdk.naming.dns,jdk.net,jdk.unsupported,jdk.zipfs

fail() {
  printf 'distribution: %s\n' "$1" >&2
  exit 1
}

runtime() {
  local made_of
  made_of="$modules archive $(sha256sum <"$JAVA_HOME/release")"
  if [ "$(cat "$kept/java.made-of" 2>/dev/null)" != "$made_of" ]; then
    rm -rf "$kept/java" "$kept/java.new" "$kept"/*.aot
    "$JAVA_HOME/bin/jlink" --add-modules "$modules" --strip-debug --no-header-files --no-man-pages --generate-cds-archive --output "$kept/java.new" ||
      fail "the Java runtime can't be made; $JAVA_HOME must be a whole JDK 25"
    # Programs without a cache of their own start from this class archive. Its variants are of no use here.
    rm -f "$kept/java.new"/lib/server/classes_*.jsa
    mv "$kept/java.new" "$kept/java"
    printf '%s' "$made_of" >"$kept/java.made-of"
  fi
  take_runtime "$kept/java"
}

# Nobody writes into it.
take_runtime() { cp -al "$1" "$tree/java" 2>/dev/null || { rm -rf "$tree/java" && cp -a "$1" "$tree/java"; }; }

# cache MODULE PROGRAM: its classes sorted beforehand. A cache is good for these very jars, their times included, and this very runtime.
cache() {
  local module=$1 program=$2 made_of
  made_of=$(cd "$tree/lib/$module" && stat -c '%n %s %Y' -- *.jar | cat - "$kept/java.made-of" "$tree/bin/$program" | sha256sum)
  if [ "$(cat "$kept/$module.made-of" 2>/dev/null)" != "$made_of" ] || [ ! -s "$kept/$module.aot" ]; then
    rm -f "$kept/$module.aot"
    # A run that fails leaves a cache of nearly nothing. Only the manager's may give up late, on a busy machine.
    "$tree/bin/$program" --train "$kept/$module.aot" >"$kept/$module.log" 2>&1 </dev/null || [ "$module" = manager ] ||
      { rm -f "$kept/$module.aot" && fail "the training run of $program has failed; see $kept/$module.log"; }
    [ -s "$kept/$module.aot" ] || fail "no start-up cache of $program came about; see $kept/$module.log"
    printf '%s' "$made_of" >"$kept/$module.made-of"
  fi
  cp -a "$kept/$module.aot" "$tree/lib/$module/holdfast-$module.aot"
}

[ -x "${JAVA_HOME:-}/bin/jlink" ] || fail "JAVA_HOME must name a JDK 25"
rm -rf "$tree" "$tree.tar.gz"
[[ $version != "$built"+* ]] || rm -rf "$out/holdfast-$built"+*
mkdir -p "$tree"/{bin,lib,systemd,doc} "$kept"
exec {lock}>"$kept/lock"
flock "$lock"
for module in cli manager supervisor agent; do
  jar=$home/$module/target/holdfast-$module-$built.jar
  [ -f "$jar" ] && [ -d "$home/$module/target/lib" ] || fail "the module $module is not built; run ./holdfast build"
  mkdir "$tree/lib/$module"
  cp -p "$jar" "$home/$module/target/lib"/*.jar "$tree/lib/$module/"
  install -m 755 "$home/$module/src/main/dist"/* "$tree/bin/"
done
# In the form that a start-up cache takes.
for jar in "$tree"/lib/cli/picocli-*.jar "$tree"/lib/manager/unboundid-ldapsdk-*.jar; do
  kept_jar=$kept/${jar##*/}
  [ "$kept_jar" -nt "$home/packaging/StackMaps.java" ] || { "$JAVA_HOME/bin/java" "$home/packaging/StackMaps.java" "$jar" "$kept_jar.new" && mv "$kept_jar.new" "$kept_jar"; }
  cp -p "$kept_jar" "$jar"
done
cp -r "$home"/README*.md "$home/CHANGELOG.md" "$home/CONTRIBUTING.md" "$home/docs" "$tree/doc/"
if [ -n "$arm64" ]; then
  # While the tree has no runtime, that of JAVA_HOME runs this.
  "$tree/bin/holdfast" --manual "$tree"
  "$home/packaging/arm64-java.sh" "$kept/java-arm64" || fail "Debian 13's Java runtime for arm64 can't be fetched"
  take_runtime "$kept/java-arm64"
else
  runtime
  cache manager holdfast-manager &
  cache cli holdfast
  "$tree/bin/holdfast" --manual "$tree"
  wait $!
  cache agent holdfast-agent
  # Tried from another folder, as on every server.
  mv "$tree" "$tree.moved"
  moved=$("$tree.moved/bin/holdfast-manager" version 2>&1 && "$tree.moved/bin/holdfast" --version 2>&1) || moved="fails: $moved"
  mv "$tree.moved" "$tree"
  case $moved in
    fails:*) fail "the programs do not start where they are installed; $moved" ;;
    *'[error]'*) fail "a start-up cache does not fit; delete $kept, and try again. $moved" ;;
  esac
fi
# The same library of two modules is one file.
declare -A seen
for jar in "$tree"/lib/*/*.jar; do
  name=${jar##*/}
  if [ -n "${seen[$name]:-}" ] && cmp -s "$jar" "${seen[$name]}" && [ "$(stat -c %Y "$jar")" = "$(stat -c %Y "${seen[$name]}")" ]; then
    ln -f "${seen[$name]}" "$jar"
  else
    seen[$name]=$jar
  fi
done
[ ! -d "$home/console/dist" ] || cp -r "$home/console/dist" "$tree/console"
install -m 755 "$home/packaging/templates/supervisor-alive" "$tree/bin/"
install -m 755 "$home/packaging/distribution/install.sh" "$tree/"
cp -r "$home/packaging/monitoring" "$tree/"
install -D -m 755 "$home/packaging/guest/fence_holdfast.py" "$tree/guest/fence_holdfast"
install -m 755 "$home/packaging/guest/promote-standby.sh" "$tree/guest/"
cp "$home/packaging/distribution"/*.{service,path,timer} "$home/packaging/templates/holdfast-supervisor.service" "$tree/systemd/"
cp "$home/cli/src/main/resources/io/holdfast/cli/ceph/ceph-host.sh" "$tree/systemd/"
cp "$home/packaging/debian-packages.txt" "$home/LICENSE" "$home/NOTICE" "$tree/"
printf '%s\n' "$version" >"$tree/VERSION"
"$JAVA_HOME/bin/java" -XX:TieredStopAtLevel=1 -cp "$tree/lib/cli/*" "$home/packaging/Components.java" "$tree" "$home" "$version"
# The newest schema of the database that it knows: an upgrade never goes to a version that knows less than the database has.
find "$home/manager/src/main/resources/io/holdfast/manager/migrations" -name 'V*__*.sql' -printf '%f\n' |
  sed 's/^V\([0-9]*\)__.*/\1/' | sort -n | tail -n 1 >"$tree/SCHEMA"
(cd "$tree" && find . -type f ! -name SHA256SUMS -print0 | sort -z | xargs -0 sha256sum >SHA256SUMS)
[ -z "$archive" ] || tar -C "$out" --owner=0 --group=0 --sort=name -c "holdfast-$version" | gzip -1 >"$tree.tar.gz"
