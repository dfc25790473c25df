#!/bin/bash
# revoke.sh FOLDER ADDRESS PORT KEY: tells the server of key-server.sh that a key is compromised.
set -euo pipefail
cd "$1"
exec /usr/bin/python3 - "${@:2}" <<'X'
import sys
from kmip.core.enums import RevocationReasonCode
from kmip.pie.client import ProxyKmipClient

address, port, key = sys.argv[1:]
with ProxyKmipClient(address, int(port), "client.crt", "client.key", "ca.crt", "PROTOCOL_TLSv1_2") as client:
    client.revoke(RevocationReasonCode.KEY_COMPROMISE, key)
X
