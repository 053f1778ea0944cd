"""The fleet's network namespace: its creation, its counters and its packet filter."""

import ctypes
import fcntl
import os
import re
import shutil
import socket
import struct
import sys
from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from pathlib import Path

from measure.builds import Skipped, output

CLONE_NEWUSER, CLONE_NEWNET = 0x10000000, 0x40000000
SIOCSIFFLAGS, IFF_UP = 0x8914, 1


def isolate() -> None:
    """Moves this process, which must have one thread, into a network namespace that has only loopback."""
    if sys.platform != "linux":
        raise Skipped("needs Linux")
    libc = ctypes.CDLL(None, use_errno=True)
    user, group = os.geteuid(), os.getegid()
    try:
        if libc.unshare(CLONE_NEWNET) != 0:
            if libc.unshare(CLONE_NEWUSER | CLONE_NEWNET) != 0:
                raise OSError(ctypes.get_errno(), os.strerror(ctypes.get_errno()))
            for file, text in ("setgroups", "deny"), ("uid_map", f"0 {user} 1"), ("gid_map", f"0 {group} 1"):
                Path("/proc/self", file).write_text(text)
        with socket.socket(type=socket.SOCK_DGRAM) as control:
            fcntl.ioctl(control, SIOCSIFFLAGS, struct.pack("16sH22x", b"lo", IFF_UP))
    except OSError as refusal:
        raise Skipped(f"needs a network namespace, and so root or user namespaces: {refusal}") from None


def udp(counter: str) -> int:
    """Returns a counter of the whole namespace, such as OutDatagrams."""
    names, values = (line.split() for line in Path("/proc/net/snmp").read_text().splitlines() if line[:4] == "Udp:")
    return int(values[names.index(counter)])


def nft(command: str) -> str:
    program = shutil.which("nft") or shutil.which("nft", path="/usr/sbin:/sbin")
    if program is None:
        raise Skipped("needs nft, of the package nftables")
    return output(program, command)


@contextmanager
def filtering(*rules: str) -> Iterator[None]:
    chain = "add chain ip fleet input { type filter hook input priority 0; }"
    nft("; ".join(["add table ip fleet", chain, *rules]))
    try:
        yield
    finally:
        nft("delete table ip fleet")


@contextmanager
def partition(ports: Iterable[int]) -> Iterator[None]:
    """Drops the datagrams between these ports and all others."""
    side = f"{{ {', '.join(map(str, ports))} }}"
    rule = "add rule ip fleet input udp sport {} udp dport {} drop"
    with filtering(rule.format(side, f"!= {side}"), rule.format(f"!= {side}", side)):
        yield


@contextmanager
def counting_senders() -> Iterator[dict[str, int]]:
    """Yields a dictionary that, at the end, has the number of datagrams from each IP address."""
    sent: dict[str, int] = {}
    senders = "add set ip fleet senders { type ipv4_addr; flags dynamic; size 65535; }"
    with filtering(senders, "add rule ip fleet input meta l4proto udp add @senders { ip saddr counter }"):
        yield sent
        listed = re.findall(r"([\d.]+) counter packets (\d+)", nft("list set ip fleet senders"))
        sent.update((address, int(count)) for address, count in listed)
