#!/bin/bash
# key-server.sh FOLDER ADDRESS PORT: runs PyKMIP's server, which forks twice. Its keys stay in FOLDER for the next start.
# A client takes ca.crt, client.crt and client.key from there.
set -euo pipefail
mkdir -p "$1/policies"
cd "$1"
certify() {
  openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -noenc -subj "/CN=$1" -keyout "$1.key" -out "$1.crt" "${@:2}"
}
if [ ! -e client.crt ]; then
  signed=(-CA ca.crt -CAkey ca.key -addext basicConstraints=CA:FALSE)
  certify ca
  certify server "${signed[@]}" -addext extendedKeyUsage=serverAuth -addext "subjectAltName=IP:$2"
  certify client "${signed[@]}" -addext extendedKeyUsage=clientAuth
fi
cat >server.conf <<X
[server]
hostname=$2
port=$3
certificate_path=$PWD/server.crt
key_path=$PWD/server.key
ca_path=$PWD/ca.crt
auth_suite=TLS1.2
policy_path=$PWD/policies
database_path=$PWD/keys.db
X
exec pykmip-server -f server.conf -l "$PWD/server.log"
