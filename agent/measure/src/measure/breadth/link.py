"""A link that delays and loses IP packets, so that TCP meets the same path as UDP. Not every kernel has netem.

Servers listen at the near address. The link returns each packet for the far address with its two addresses swapped,
which keeps its checksums valid, so every server seems to be at the far end.
"""

import fcntl
import os
import select
import struct
import threading
import time
from collections import deque
from collections.abc import Iterator
from contextlib import contextmanager
from random import Random

from measure.builds import output
from measure.peers import Network

NETWORK = Network("192.0.2.1", "192.0.2.2")
DELAY_SECONDS = 0.02
"""In each direction."""
TUNSETIFF, IFF_TUN, IFF_NO_PI = 0x400454CA, 0x1, 0x1000


@contextmanager
def link(loss: float, seed: int) -> Iterator[Network]:
    """Needs a network namespace of its own."""
    closed, random = threading.Event(), Random(seed)

    def forward() -> None:
        delayed: deque[tuple[float, bytes]] = deque()
        while not closed.is_set():
            if select.select([device], [], [], max(0, delayed[0][0] - time.monotonic()) if delayed else 0.1)[0]:
                packet = device.read(2048)
                if packet[0] >> 4 == 4 and random.random() >= loss:
                    swapped = packet[:12] + packet[16:20] + packet[12:16] + packet[20:]
                    delayed.append((time.monotonic() + DELAY_SECONDS, swapped))
            while delayed and delayed[0][0] <= time.monotonic():
                device.write(delayed.popleft()[1])

    with open("/dev/net/tun", "r+b", buffering=0) as device:
        fcntl.ioctl(device, TUNSETIFF, struct.pack("16sH22x", b"slow", IFF_TUN | IFF_NO_PI))
        path = {"PATH": f"{os.environ['PATH']}:/usr/sbin:/sbin"}
        output("ip", "address", "add", NETWORK.near, "peer", NETWORK.far, "dev", "slow", env=path)
        output("ip", "link", "set", "slow", "up", "txqueuelen", "10000", env=path)
        thread = threading.Thread(target=forward)
        thread.start()
        try:
            yield NETWORK
        finally:
            closed.set()
            thread.join()
