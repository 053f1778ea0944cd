"""Machines and routers as network namespaces, with Linux's own NAT and firewalls."""

import ctypes
import fcntl
import http.client
import itertools
import json
import os
import random
import select
import struct
import subprocess
import threading
import time
from collections import deque
from collections.abc import Mapping
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, closing
from pathlib import Path
from typing import Any

from measure.system import Word
from support import BARE, run

CLONE_NEWNET = 0x40000000
TUNSETIFF = 0x400454CA
TUN_WITHOUT_HEADER = 0x1001
LINKS = itertools.count()


def connect(timeout: float | None = 90) -> closing[http.client.HTTPConnection]:
    return closing(http.client.HTTPConnection("127.0.0.1", 7947, timeout=timeout))


class Machine:
    """Has its own network, host name and home directory, and forwards packets."""

    def __init__(self, name: str, launcher: Path, cleanup: ExitStack) -> None:
        self.name, self.launcher, self.cleanup = name, launcher, cleanup
        self.home = Path(f"{name}-{next(LINKS)}").absolute()
        self.home.mkdir()
        self.log = self.home.with_suffix(".log")
        holder = subprocess.Popen(["unshare", "-nu", "sh", "-c", "echo; exec sleep 1d"], stdout=subprocess.PIPE)
        self.own(holder)
        assert holder.stdout and holder.stdout.readline(), "no namespace"
        self.pid = holder.pid
        self.enter = ["nsenter", "--target", str(self.pid), "--net", "--uts"]
        self.sh(f"echo {name} >/proc/sys/kernel/hostname; ip link set lo up")
        self.sh("cd /proc/sys/net; echo 1 >ipv4/ip_forward; echo 1 >ipv6/conf/all/forwarding")
        self.sh("echo 0 >/proc/sys/net/ipv6/conf/default/accept_dad")
        self.inside = cleanup.enter_context(ThreadPoolExecutor(4, initializer=self.enter_network))

    def own(self, process: subprocess.Popen[bytes]) -> subprocess.Popen[bytes]:
        self.cleanup.enter_context(process)
        self.cleanup.callback(process.kill)
        return process

    def enter_network(self) -> None:
        with open(f"/proc/{self.pid}/ns/net") as namespace:
            assert ctypes.CDLL(None).setns(namespace.fileno(), CLONE_NEWNET) == 0

    def sh(self, script: str) -> str:
        return run(*self.enter, "sh", "-ec", script)

    def plug(self, router: "Machine", *prefixes: str, device: str = "eth0") -> "Machine":
        """With the prefix "10.1.0." the router is 10.1.0.1, and this machine 10.1.0.2. Links have IPv6's least MTU."""
        port = f"port{next(LINKS)}"
        self.sh(f"ip link add {device} mtu 1280 up type veth peer name {port} mtu 1280 netns {router.pid}")
        for prefix in prefixes:
            bits = 64 if ":" in prefix else 24
            router.sh(f"ip link set {port} up; ip address add {prefix}1/{bits} dev {port}")
            self.sh(f"ip address add {prefix}2/{bits} dev {device}")
            if device == "eth0":
                self.sh(f"ip route add default via {prefix}1")
        return self

    def rule(self, hook: str, rule: str, kind: str = "filter") -> None:
        chain = f"inet test {kind}_{hook}"
        table = f"add table inet test; add chain {chain} {{ type {kind} hook {hook} priority 0; }}"
        self.sh(f"nft '{table}; add rule {chain} {rule}'")

    def translate(self, flags: str = "") -> "Machine":
        """Makes this machine a home router, whose mappings expire after 30 s."""
        self.rule("postrouting", f"oifname eth0 masquerade {flags}", "nat")
        self.rule("input", "iifname eth0 meta l4proto udp drop")
        self.sh("cd /proc/sys/net/netfilter; echo 30 | tee nf_conntrack_udp_timeout nf_conntrack_udp_timeout_stream")
        return self

    def degrade(self, seconds: float, loss: float) -> None:
        """Delays and drops the IPv4 packets that this router forwards, and drops fragments. It needs no netem."""
        tun = self.inside.submit(os.open, "/dev/net/tun", os.O_RDWR).result()
        self.cleanup.callback(os.close, tun)
        fcntl.ioctl(tun, TUNSETIFF, struct.pack("16sH22x", b"wire", TUN_WITHOUT_HEADER))
        self.sh("ip link set wire up; ip route add default dev wire table 9; ip rule add not iif wire table 9")
        self.sh("echo 0 | tee /proc/sys/net/ipv4/conf/*/rp_filter")
        closed = threading.Event()

        def forward() -> None:
            delayed: deque[tuple[float, bytes]] = deque()
            while not closed.is_set():
                if select.select([tun], [], [], max(0, delayed[0][0] - time.monotonic()) if delayed else 0.1)[0]:
                    packet = os.read(tun, 2048)
                    if random.random() >= loss and not int.from_bytes(packet[6:8]) & 0x3FFF:
                        delayed.append((time.monotonic() + seconds, packet))
                while delayed and delayed[0][0] <= time.monotonic():
                    os.write(tun, delayed.popleft()[1])

        self.cleanup.callback(self.inside.submit(forward).result)
        self.cleanup.callback(closed.set)

    def start(self, *words: Word, env: Mapping[str, str] | None = None) -> None:
        command = [*self.enter, str(self.launcher), *map(str, words)]
        env = {**BARE, "HOME": str(self.home), **(env or {})}
        with open(self.log, "ab") as log:
            self.agent = self.own(subprocess.Popen(command, env=env, stdin=subprocess.DEVNULL, stdout=log, stderr=log))

    def murmur(self, *words: str, code: int = 0) -> str:
        return run(*self.enter, self.launcher, *words, env={"HOME": str(self.home)}, code=code)

    def traced(self, *words: str) -> str:
        """Runs a command with --trace, whatever its exit code, and returns its standard error."""
        command = [*self.enter, str(self.launcher), *words, "--trace"]
        return subprocess.run(command, env={**BARE, "HOME": str(self.home)}, capture_output=True, text=True).stderr

    def http(self, method: str, path: str, body: bytes | None = None) -> tuple[int, bytes]:
        def send() -> tuple[int, bytes]:
            with connect() as connection:
                connection.request(method, "/v1/" + path, body)
                response = connection.getresponse()
                return response.status, response.read()

        return self.inside.submit(send).result()

    def get(self, path: str) -> Any:
        status, body = self.http("GET", path)
        assert status == 200, f"{self.name}: {path}: {body.decode()}"
        return json.loads(body)
