# shellcheck shell=bash disable=SC2154 # record.sh sets the variables
# For record.sh: the sites of sites.sh, up to the cut of their link. Tap.java copies what their managers and hosts tell each other inside TLS.

# The jar lies in the release's checkout, because each machine of the lab sees that.
build_tap() {
  local bin=${JAVA_HOME:+$JAVA_HOME/bin/}
  "${bin}javac" -d "$work/tap" "$here/Tap.java"
  echo 'Premain-Class: Tap' >"$work/manifest"
  "${bin}jar" --create --file "$release/target/tap.jar" --manifest "$work/manifest" -C "$work/tap" .
}

# Each question has a new nonce, so most messages repeat an earlier one. Of those that differ only in figures, the last stays.
distinct() { tac | awk -F '\t' '{ shape = $1 $3; gsub(/"[^"]*"|[0-9]+/, "", shape) } !seen[shape]++' | tac | gzip -9n; }

record_link() {
  local site replica streams
  build_tap
  JAVA_TOOL_OPTIONS="-javaagent:$release/target/tap.jar" start_lab bench sites --stay
  mkdir -p "$kept"/link/{east,west}
  equip_sites
  replicate
  cp -a "$folder/tap" "$work/heard"
  for site in east west; do
    keep_site $site link
    grep -v 'tls_key:' "$work/heard/$site.tsv" | distinct >"$kept/link/$site/heard.tsv.gz"
  done
  distinct <"$work/heard/hosts.tsv" >"$kept/link/hosts-heard.tsv.gz"
  # A sender names the replica in its offer.
  replica=$(get /vms/ledger | jq -r .id)
  mapfile -t streams < <(cd "$work/heard" && grep -laF "$replica" -- *.stream)
  pack link/streams "$work/heard" "${streams[@]}"
}
