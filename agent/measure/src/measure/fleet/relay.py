"""A relay that delays the datagrams between agents. Not every kernel has netem."""

import selectors
import socket
import threading
import time
from collections import deque
from collections.abc import Mapping

PORT = 6999
"""Each agent advertises this port of its own IP address."""


class Relay:
    def __init__(self, ports: Mapping[str, int], delay: float) -> None:
        """`ports` has the real port of the agent at each IP address."""
        self.ports, self.delay = ports, delay
        self.sockets = {address: socket.socket(type=socket.SOCK_DGRAM) for address in ports}
        self.selector = selectors.DefaultSelector()
        for address, outside in self.sockets.items():
            outside.bind((address, PORT))
            self.selector.register(outside, selectors.EVENT_READ, address)
        self.closed = threading.Event()
        self.thread = threading.Thread(target=self.forward, daemon=True)
        self.thread.start()

    def forward(self) -> None:
        delayed: deque[tuple[float, str, str, bytes]] = deque()
        while not self.closed.is_set():
            for key, _ in self.selector.select(delayed[0][0] - time.monotonic() if delayed else 0.1):
                datagram, (sender, _) = self.sockets[key.data].recvfrom(2048)
                delayed.append((time.monotonic() + self.delay, sender, key.data, datagram))
            while delayed and delayed[0][0] <= time.monotonic():
                _, sender, receiver, datagram = delayed.popleft()
                self.sockets[sender].sendto(datagram, (receiver, self.ports[receiver]))

    def close(self) -> None:
        self.closed.set()
        self.thread.join()
        self.selector.close()
        for outside in self.sockets.values():
            outside.close()
