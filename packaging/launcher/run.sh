# shellcheck shell=bash
# Starts the programs. Each ends in exec, so that signals (Ctrl-C) and the exit code are the program's own.

# class_path MODULE
class_path() { printf '%s:%s/%s/target/lib/*' "$(module_jar "$1")" "$HOLDFAST_HOME" "$1"; }

# run_java MODULE MAIN JVM_OPTION... -- ARGUMENT...
run_java() {
  local module=$1 main=$2 options=()
  shift 2
  while [ "$1" != -- ]; do
    options+=("$1")
    shift
  done
  shift
  options+=("-Dholdfast.home=$HOLDFAST_HOME" "-Dfile.encoding=UTF-8" --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow)
  if [ -t 1 ]; then
    options+=(-Dholdfast.terminal=true "-Dholdfast.columns=$(terminal_columns)")
  fi
  exec "$JAVA_HOME/bin/java" "${options[@]}" -cp "$(class_path "$module")" "$main" "$@"
}

terminal_columns() {
  local size
  size=$(stty size 2>/dev/null </dev/tty || true)
  size=${size##* }
  printf '%s' "${size:-100}"
}

# The client of the REST API: started often, so by its own start script with a start-up cache (JEP 483, 514).
command_client() {
  require_jdk
  build cli
  train cli
  lab_key
  HOLDFAST_CLI_LIB=$(class_path cli) HOLDFAST_CLI_CACHE=$HOLDFAST_HOME/cli/target/holdfast-cli.aot HOLDFAST_CLI_DOC=$HOLDFAST_HOME \
    exec sh "$HOLDFAST_HOME/cli/src/main/dist/holdfast" "$@"
}

# Root's key to the manager of the lab that this folder has started, if one runs.
lab_key() {
  local home
  [ -z "${HOLDFAST_ROOT_KEY:-}" ] || return 0
  for home in /var/tmp/holdfast-lab/*/home; do
    if [ -r "${home%home}root.key" ] && [ "$(cat "$home")" = "$HOLDFAST_HOME" ]; then
      export HOLDFAST_ROOT_KEY=${home%home}root.key
    fi
  done
}

# train MODULE: the start-up cache of agent, manager or command line, made once after each build: a lease keeper that died must be back before its watchdog
# runs out, a standby that has to lead must not first read its classes, and nobody likes to wait for a command.
train() {
  local module=$1 script=holdfast-$1 cache code=0
  [ "$module" != cli ] || script=holdfast
  cache=$HOLDFAST_HOME/$module/target/holdfast-$module.aot
  # Java takes the cache of a checkout that was copied, and then refuses the classes of a sealed package.
  if [ ! "$cache" -nt "$(module_jar "$module")" ] || [ ! "$cache" -nt "$JAVA_HOME/release" ] ||
    [ ! "$cache" -nt "$HOLDFAST_HOME/$module/src/main/dist/$script" ] ||
    [ "$(cat "$cache.made-in" 2>/dev/null)" != "$HOLDFAST_HOME" ]; then
    rm -f "$cache"
    echo "$HOLDFAST_HOME" >"$cache.made-in"
    env "HOLDFAST_${module^^}_LIB=$(class_path "$module")" timeout 120 \
      sh "$HOLDFAST_HOME/$module/src/main/dist/$script" --train "$cache" >"$TOOLS/log/train-$module.log" 2>&1 </dev/null || code=$?
    # A run that timeout has ended (124) leaves a cache of nearly nothing, which would pass for a whole one.
    if [ "$code" -eq 124 ]; then
      rm -f "$cache"
      say "The start-up cache of $script was not ready after 120 s, so it starts slowly this time. The next start makes it again."
    fi
  fi
}

# lab_packages ARGUMENT...: the groups of packages that this command of the lab needs. What speaks to a lab that runs needs none, and the real database is
# needed only where two management nodes are built. The word "management" alone says nothing: a network has that name, too.
lab_packages() {
  case ${1:-} in fault | status | down) return ;; esac
  printf 'agent\nmanager\nlab\n'
  case ${1:-} in installation | soak) echo "$1" ;; esac
  [ "${1:-}" != prepare ] || printf 'installation\nkvm\nstorage\nceph\n'
  [ "${1:-}" != walk ] || printf 'planes\nansible\n'
  case ${2:-} in cloud-image | real-guest) echo installation ;; esac
  case ${2:-} in peers | daily-tasks | shared-disks | encryption | arm64) echo "$2" ;; esac
  case ${2:-} in
    service) echo service ;;
    import) echo vsphere ;;
    data) printf 'storage\nceph\n' ;;
    guest-fence) echo peers ;;
    planes) echo planes ;;
    kvm | passthrough) echo kvm ;;
    sites) printf 'storage\nceph\nmanagement\n' ;;
    storage) printf 'storage\nceph\n' ;;
    pauses) printf 'pauses\nstorage\nceph\nmanagement\n' ;;
  esac
  case " $* " in " bench sites "*"--installed"*) echo installation ;; esac
  case " $* " in " bench setups "* | " run ceph-"* | " run offline "* | " run two-hosts "* | " run host-networks "* | " up "*"--setup"* | " installation "*"--walk"*) printf 'installation\nkvm\n' ;; esac
  case " $* " in " run iso "*) printf 'installation\nkvm\niso\n' ;; esac
  case " $* " in *[\ =]"outlets "*) echo outlets ;; esac
  case " $* " in *" --storage ceph "* | *" --storage=ceph "* | *" --pairs "* | " run remedies "*) echo ceph ;; esac
  case " $* " in *" --storage san "* | *" --storage=san "*) echo storage ;; esac
  case " $* " in " bench management "* | *" --management pair "* | *" --management=pair "*) echo management ;; esac
}

command_lab() {
  local argument packages
  require_jdk
  for argument in "$@"; do
    case $argument in --help | -h) build lab && run_java lab io.holdfast.lab.launcher.LabLauncher -- "$@" ;; esac
  done
  if [ "$(id -u)" -ne 0 ]; then
    fail "$EXIT_FAILED" "the lab needs root: it makes namespaces, switches and storage of its own (and touches nothing else)." \
      "Run: sudo $0 $*"
  fi
  mapfile -t packages < <(lab_packages "$@")
  if [ ${#packages[@]} -eq 0 ]; then
    build lab
    run_java lab io.holdfast.lab.launcher.LabLauncher -- "$@"
  fi
  require_packages "${packages[@]}"
  build_console
  build lab agent manager supervisor cli
  train agent
  train manager
  [ "${2:-}" != data ] || train cli
  run_java lab io.holdfast.lab.launcher.LabLauncher -- "$@"
}

command_manager() {
  local options=()
  require_jdk
  require_packages manager
  build_console
  build manager
  [[ " $* " = *" --console "* ]] || options+=(--console "$HOLDFAST_HOME/console/dist")
  HOLDFAST_MANAGER_LIB=$(class_path manager) exec sh "$HOLDFAST_HOME/manager/src/main/dist/holdfast-manager" "${options[@]}" "$@"
}

# Like the manager's: its own start script knows its JVM options, and packages will install the same script.
command_agent() {
  require_jdk
  require_packages agent
  build agent
  HOLDFAST_AGENT_LIB=$(class_path agent) exec sh "$HOLDFAST_HOME/agent/src/main/dist/holdfast-agent" "$@"
}

command_simulate() {
  require_jdk
  build simulator
  run_java simulator io.holdfast.simulator.Main -XX:+UseSerialGC -- "$@"
}

command_bench() {
  local options=()
  require_jdk
  build bench
  if [[ " $* " = *" live "* ]]; then
    # The manager starts as an installed one does.
    build manager
    train manager
    HOLDFAST_MANAGER_LIB=$(class_path manager)
    export HOLDFAST_MANAGER_LIB HOLDFAST_MANAGER_CACHE=$HOLDFAST_HOME/manager/target/holdfast-manager.aot
    # The played agents share its cores, so they spend little on collections, compilations and Netty's search for leaks.
    options=(-Xms1g -XX:+UseTransparentHugePages -XX:FreqInlineSize=50 -XX:MaxInlineLevel=5 -XX:InlineSmallCode=800
      -XX:Tier4InvocationThreshold=50000 -XX:Tier4MinInvocationThreshold=20000 -XX:Tier4CompileThreshold=100000
      -Xlog:disable -Dio.grpc.netty.shaded.io.netty.leakDetection.level=disabled)
  fi
  if [[ " $* " = *" --console "* ]]; then build_console; fi
  # No thread of its collector runs beside what is measured.
  run_java bench io.holdfast.bench.Main -XX:+UseSerialGC "${options[@]}" -- "$@"
}

# The distribution: what an upgrade of a pair takes; and the packages made of it.
command_package() {
  local out=$HOLDFAST_HOME/target argument
  for argument; do
    case $argument in --archive-only | --arm64 | --offline | --iso) ;; *) fail "$EXIT_USAGE" "package takes --offline, --iso, --arm64 and --archive-only, but not '$argument'." ;; esac
  done
  if [[ " $* " = *" --iso "* ]]; then
    [[ " $* " != *" --archive-only "* ]] || fail "$EXIT_USAGE" "the ISO needs the Debian packages." "Leave --archive-only out."
    [ "$(id -u)" = 0 ] || fail "$EXIT_USAGE" "only root can make the ISO, because it installs a system." "Type it as root."
    require_packages iso
    set -- "$@" --offline
  fi
  require_jdk
  require_packages package
  build_console
  build cli manager supervisor agent
  mkdir -p "$out"
  BUILD_VERSION=$("$HOLDFAST_HOME/packaging/version.sh")
  watched "archive" "$TOOLS/log/package.log" last_line "$HOLDFAST_HOME/packaging/distribution.sh" "$out" "$BUILD_VERSION" || exit "$EXIT_FAILED"
  say "$out/holdfast-$BUILD_VERSION.tar.gz"
  if [[ " $* " = *" --arm64 "* ]]; then
    watched "archive for arm64" "$TOOLS/log/package.log" last_line "$HOLDFAST_HOME/packaging/distribution.sh" --arm64 "$out" "$BUILD_VERSION" || exit "$EXIT_FAILED"
    say "$out/arm64/holdfast-$BUILD_VERSION.tar.gz"
  fi
  [[ " $* " != *" --archive-only "* ]] || return 0
  watched "Debian packages" "$TOOLS/log/package.log" last_line "$HOLDFAST_HOME/packaging/debian.sh" "$out" "$BUILD_VERSION" || exit "$EXIT_FAILED"
  if [[ " $* " = *" --offline "* ]]; then
    watched "Debian for a room without internet" "$TOOLS/log/package.log" last_line "$HOLDFAST_HOME/packaging/offline.sh" "$out/packages" ||
      exit "$EXIT_FAILED"
  fi
  if [[ " $* " = *" --iso "* ]]; then
    watched "installer ISO" "$TOOLS/log/package.log" last_line "$HOLDFAST_HOME/packaging/iso.sh" "$out/packages" "$out/holdfast.iso" ||
      exit "$EXIT_FAILED"
    say "$out/holdfast.iso: boot your servers from it (docs/guides/iso.md)"
  fi
  say "$out/packages: take this folder to your servers (docs/guides/installing.md)"
  package_automation
}

# For the machines of people who automate. The provider takes the Java runtime of the distribution that was just made.
package_automation() {
  local out=$HOLDFAST_HOME/target/automation
  build provider
  rm -rf "$out"
  watched "provider for OpenTofu" "$TOOLS/log/package.log" last_line "$HOLDFAST_HOME/packaging/provider.sh" \
    "$out/mirror" "$HOLDFAST_HOME/target/holdfast-$BUILD_VERSION/java" || exit "$EXIT_FAILED"
  tar -C "$out/mirror" --owner=0 --group=0 --sort=name -c holdfast.internal |
    gzip -1 >"$out/terraform-provider-holdfast-$(product_version).tar.gz"
  rm -r "$out/mirror"
  if [ "$(id -u)" -ne 0 ] && ! command -v ansible-galaxy >/dev/null; then
    say "$out: the provider. For the collection, install ansible-core and type this again."
    return
  fi
  require_packages ansible
  watched "collection for Ansible" "$TOOLS/log/package.log" last_line "$HOLDFAST_HOME/packaging/collection.sh" "$out" ||
    exit "$EXIT_FAILED"
  say "$out: the provider and the collection (docs/guides/opentofu.md, docs/guides/ansible.md)"
}

# This machine, as any other one would be installed from the distribution.
command_install() {
  require_jdk
  [ "$(id -u)" -eq 0 ] || fail "$EXIT_FAILED" "installing needs root." "Run: sudo $0 install"
  command_package --archive-only
  exec "$HOLDFAST_HOME/target/holdfast-$BUILD_VERSION/install.sh" "$@"
}

print_version() { printf 'holdfast %s\n' "$(product_version)"; }

print_help() {
  cat <<'HELP'
Holdfast: virtual machines that survive any single failure and never have two writers.

  ./holdfast demo              three hosts and six virtual machines on this machine (root); a storage pause, then
                               a power cut with its failover; --once ends after the summary
  ./holdfast test              the quick tests; --changed, NAME or --all also run those on real parts (root);
                               ./holdfast test --help
  ./holdfast lab …             the lab: faults, benchmarks; ./holdfast lab --help
  ./holdfast simulate …        seeded histories of faults against the decision core
  ./holdfast bench …           how fast the decision core is, each figure beside its target

  ./holdfast status            the cluster in a few lines          (over REST: --server URL, or HOLDFAST_SERVER)
  ./holdfast COMMAND …         each with --help; --json for programs:
      health       check, alarm, threshold, task, event, failover, performance, availability, forecast, what-if,
                   drill, balance, report
      services     service, verify
      machines     vm, template, folder, snapshot, volume, image, import, wave, rule, policy, search
      cluster      cluster, host, qualify, selftest, datastore, switch, port-group, host-network, device
      backups      repository, vm-backup, vm-backup-policy, site-backup
      second site  peer-site, replica, recovery-plan
      management   setup, join, upgrade, ha, arbiter, spare, backup, certificate, encryption, notify, support
      people       login, logout, account, token, approval, directory, openid, audit
      the manual   help TOPIC

  ./holdfast manager …         starts a manager                    ./holdfast agent …   starts a host's agent
  ./holdfast build [MODULE…]   builds what has changed             ./holdfast version
  ./holdfast package           makes target/packages, Debian packages for your servers (docs/guides/installing.md);
                               also the provider for OpenTofu and the collection for Ansible; --arm64 adds ARM64;
                               --offline adds all that the servers need from Debian
                               --iso also makes an installer for bare servers
  ./holdfast install           the programs on this machine: /opt/holdfast, systemd units; starts nothing (root)

A JDK 25 is looked for in JAVA_HOME, on the PATH and in /usr/lib/jvm. Missing Debian packages are named, then installed
(root). Nothing else is written outside this folder (but by install) than Maven's and npm's own caches, those packages,
and ~/.cache/holdfast, where tests keep what has passed of the release suite, and the packages of former releases.
Documentation: README.md, docs/guides/installing.md, docs/guides/daily-work.md
HELP
}
