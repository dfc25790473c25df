"""Plays a guest's frames and its physical switch, on a test host.

frames.py probe TAP MAC: prints the kinds of frames that pass between the guest and a new port of its bridge.
frames.py replug PORT MAC: pulls and returns that cable, and prints whether the guest is announced on it.
"""
import ctypes
import fcntl
import os
import select
import socket
import struct
import subprocess
import sys
import time

EVERYBODY = b"\xff" * 6
EXPERIMENTAL = b"\x88\xb5"
ETH_P_ALL = 3
PIDFD_GETFD = 438
TUNGETVNETHDRSZ = 0x800454D7


def run(line: str) -> str:
    return subprocess.run(line, shell=True, check=True, capture_output=True, text=True).stdout


def listen(device: str) -> socket.socket:
    end = socket.socket(socket.AF_PACKET, socket.SOCK_RAW, socket.htons(ETH_P_ALL))
    end.bind((device, 0))
    return end


def heard(end: socket.socket, seconds: float) -> list[bytes]:
    frames = []
    while select.select([end], [], [], seconds)[0]:
        frames.append(end.recv(2000))
    return frames


def descriptor_of_qemu(tap: str) -> int:
    _, _, pid, _, number = run(f"grep -lsx 'iff:.{tap}' /proc/[0-9]*/fdinfo/* | head -n 1").strip().split("/")
    return int(ctypes.CDLL(None).syscall(PIDFD_GETFD, os.pidfd_open(int(pid)), int(number), 0))


def probe(tap: str, own: bytes) -> None:
    foreign, unknown, switch = b"\x02\0\0\0\0\x01", b"\x02\0\0\0\0\x02", b"\x02\0\0\0\0\x03"
    sent = {
        "own-sent": EVERYBODY + own,
        "foreign-sent": EVERYBODY + foreign,
        "tagged-sent": EVERYBODY + own + b"\x81\x00\x00\x14",
        "hidden-sent": EVERYBODY + own + b"\x81\x00\x00\x00\x81\x00\x00\x14",
        "service-sent": EVERYBODY + own + b"\x88\xa8\x00\x14",
        "bpdu-sent": b"\x01\x80\xc2\0\0\0" + own,
        "link-local-sent": b"\x01\x80\xc2\0\0\x0e" + unknown,
    }
    received = {
        "untagged-received": EVERYBODY + switch,
        "priority-received": EVERYBODY + switch + b"\x81\x00\xa0\x00",
        "vlan-received": EVERYBODY + switch + b"\x81\x00\x00\x14",
        "service-received": EVERYBODY + switch + b"\x88\xa8\x00\x14",
    }
    guest = descriptor_of_qemu(tap)
    header = bytes(struct.unpack("i", fcntl.ioctl(guest, TUNGETVNETHDRSZ, bytes(4)))[0])
    run("ip link add probe master vmbr0 up type veth peer name probe-end; ip link set probe-end up")
    run("ip link set vmbr0 type bridge fdb_flush; until grep -q 3 /sys/class/net/probe/brport/state; do sleep .1; done")
    try:
        wire, inside = listen("probe-end"), listen(tap)
        for name, start in sent.items():
            os.write(guest, header + start + EXPERIMENTAL + f"<{name}>".encode().ljust(60))
        for name, start in received.items():
            wire.send(start + EXPERIMENTAL + f"<{name}>".encode().ljust(60))
        outside, arrived = b"".join(heard(wire, 0.3)), b"".join(heard(inside, 0.1))
        passed = [name for name in sent if f"<{name}>".encode() in outside]
        passed += [name for name in received if f"<{name}>".encode() in arrived]
        print(*passed, *["link-local-learned"] * (unknown.hex(":") in run("bridge fdb show br vmbr0")))
    finally:
        run("ip link delete probe")


def replug(port: str, own: bytes) -> None:
    wire = listen(f"{port}-end")
    run(f"ip link set {port} down; ip link set {port} up")
    limit = time.monotonic() + 30
    while time.monotonic() < limit:
        if any(frame[6:14] == own + b"\x80\x35" for frame in heard(wire, 0.1)):
            print("announced")
            return


{"probe": probe, "replug": replug}[sys.argv[1]](sys.argv[2], bytes.fromhex(sys.argv[3].replace(":", "")))
