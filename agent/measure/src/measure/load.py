"""A load generator. It shares the cores with the agents, so it uses raw sockets and parses little."""

import selectors
import socket
import time
from collections.abc import Callable, Sequence
from urllib.parse import urlsplit

from measure.builds import Unmeasured

PREFIX = "load/"
REQUEST = b"PUT /v1/entries/%s%d/%d HTTP/1.1\r\nHost: %s\r\nContent-Length: %d\r\n\r\n%0*d"
RETRY_SECONDS = 0.05
TIMEOUT_SECONDS = 60


class Writer:
    """One connection, which overwrites its own keys in turn with the number of the write."""

    value_bytes = 40
    retried: tuple[int, ...] = (429, 503)

    def __init__(self, api: str, number: int, keys: int) -> None:
        url = urlsplit(api)
        self.socket = socket.create_connection((url.hostname, url.port), TIMEOUT_SECONDS)
        self.socket.settimeout(None)  # a timeout would add a system call to each operation
        self.host, self.number, self.keys = url.netloc.encode(), number, keys
        self.acknowledged = self.refused = self.skipped = 0
        self.response = b""

    def send(self) -> None:
        write, size = self.acknowledged + self.skipped, self.value_bytes
        self.socket.sendall(REQUEST % (PREFIX.encode(), self.number, write % self.keys, self.host, size, size, write))

    def receive(self) -> int | None:
        """Returns the status once the response is complete: its body is one JSON object without nested ones."""
        data = self.socket.recv(4096)
        if not data:
            raise Unmeasured("an agent closed a connection")
        response = self.response + data
        if not response.endswith((b"}", b"}\n")):
            self.response = response
            return None
        self.response = b""
        status = int(response[9:12])
        if status == 200:
            self.acknowledged += 1
        elif status in self.retried:
            self.refused += 1
        else:
            raise Unmeasured(f"a write failed: {response.decode(errors='replace').splitlines()[-1]}")
        return status

    def values(self) -> dict[str, str]:
        """Returns the last acknowledged value of each key."""
        writes = range(max(0, self.acknowledged - self.keys), self.acknowledged)
        return {f"{PREFIX}{self.number}/{write % self.keys}": f"{write:0{self.value_bytes}d}" for write in writes}


def write_while(writers: Sequence[Writer], goes_on: Callable[[int], bool]) -> int:
    """Keeps one request open on each connection while `goes_on(writes)`, and returns the acknowledged writes."""
    writes, open_requests = 0, 0
    paused, resume_at, answered_at = list(writers), 0.0, time.monotonic()
    with selectors.DefaultSelector() as selector:
        for writer in writers:
            selector.register(writer.socket, selectors.EVENT_READ, writer)
        while (is_writing := goes_on(writes)) or open_requests:
            now = time.monotonic()
            if now > answered_at + TIMEOUT_SECONDS:
                raise Unmeasured(f"no write was acknowledged for {TIMEOUT_SECONDS} s")
            if is_writing and now >= resume_at:
                for writer in paused:
                    writer.send()
                open_requests += len(paused)
                paused, resume_at = [], now + RETRY_SECONDS
            for ready, _ in selector.select(RETRY_SECONDS):
                status = ready.data.receive()
                if status == 200:
                    writes, answered_at = writes + 1, now
                if status == 200 and is_writing:
                    ready.data.send()
                elif status is not None:
                    open_requests -= 1
                    paused.append(ready.data)
    return writes
