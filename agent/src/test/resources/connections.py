"""Changes the flows of the bridge "tor" under open UDP connections, on a test host.

connections.py BEFORE AFTER CLIENT:SERVER:PORT...: prints for each connection which of its packets still pass.
BEFORE and AFTER are files with flows. CLIENT and SERVER are machines of switch.sh.
"""
import ctypes
import select
import socket
import subprocess
import sys

ADDRESSES = {"far": "10.98.0.2", "web": "10.98.0.3"}
CLONE_NEWNET = 0x40000000


def install(flows: str) -> None:
    subprocess.run(["ovs-ofctl", "--bundle", "replace-flows", "tor", flows], check=True)
    subprocess.run(["ovs-appctl", "revalidator/purge"], check=True)


def bound(machine: str, port: int) -> socket.socket:
    with open("/proc/self/ns/net", "rb") as own, open(f"/run/netns/{machine}", "rb") as other:
        ctypes.CDLL(None).setns(other.fileno(), CLONE_NEWNET)
        end = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
        ctypes.CDLL(None).setns(own.fileno(), CLONE_NEWNET)
    end.bind((ADDRESSES[machine], port))
    return end


def passes(sender: socket.socket, receiver: socket.socket, seconds: float) -> bool:
    sender.sendto(b"x", receiver.getsockname())
    return bool(select.select([receiver], [], [], seconds)[0] and receiver.recv(1))


def connect(name: str) -> tuple[socket.socket, socket.socket]:
    client, server, port = name.split(":")
    ends = bound(client, 0), bound(server, int(port))
    if not (passes(ends[0], ends[1], 30) and passes(ends[1], ends[0], 30)):
        sys.exit(f"{name} does not open")
    return ends


def main(before: str, after: str, *names: str) -> None:
    install(before)
    connections = {name: connect(name) for name in names}
    install(after)
    for client, server in connections.values():
        server.sendto(b"x", client.getsockname())
        client.sendto(b"x", server.getsockname())
    # The switch keeps the order of each cable. So all that passes has arrived when the first connection has answered.
    client, server = connections[names[0]]
    marker = bound(names[0].split(":")[0], 0)
    if not select.select([server], [], [], 30)[0] or not server.recv(1):
        sys.exit(f"{names[0]} must stay open")
    if not (passes(marker, server, 30) and passes(server, marker, 30)):
        sys.exit(f"{names[0]} takes no new connection")
    for name, (client, server) in connections.items():
        arrived = select.select([client, server], [], [], 0)[0]
        print(name, *["reply"] * (client in arrived), *["request"] * (server in arrived or name == names[0]))


main(*sys.argv[1:])
