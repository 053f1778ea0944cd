"""A TCP relay between a client and a real agent, which fails on request."""

import contextlib
import json
import socket
import threading
from urllib.parse import urlsplit

from murmur._frames import FAILURE, encode

# What a frame counts as starting with, in place of a request's method.
CALL, STREAM = b"FRAME 1 ", b"FRAME 8 "
UPGRADE = b"POST /v1/call-channels"


class Relay:
    def __init__(self, api: str) -> None:
        agent = urlsplit(api)
        self._agent = (agent.hostname, agent.port or 80)
        self._listener = socket.create_server(("127.0.0.1", 0))
        self._lock = threading.Lock()
        self._sockets: list[socket.socket] = []
        self._doomed: bytes | None = None
        self._dropped: bytes | None = None
        self._refusal: tuple[bytes, bytes, bytes] | None = None
        self._state = "open"
        self.api = f"http://127.0.0.1:{self._listener.getsockname()[1]}"
        self.requests: list[bytes] = []
        threading.Thread(target=self._accept, daemon=True).start()

    def lose_response(self, request: bytes) -> None:
        """Lets the agent serve the next request that starts like this, but closes its connection unanswered."""
        self._doomed = request

    def lose_request(self, request: bytes) -> None:
        """Closes the connection of the next request that starts like this, which the agent never sees."""
        self._dropped = request

    def refuse(self, request: bytes, status: int, kind: str, retry_after: int = 0) -> None:
        """Responds with a problem to the next request that starts like this, which the agent never sees."""
        body = json.dumps({"type": f"urn:murmur:problem:{kind}", "status": status, "detail": "refused"}).encode()
        head = b"HTTP/1.1 %d Refused\r\nRetry-After: %d\r\nConnection: close\r\nContent-Length: %d\r\n\r\n"
        self._refusal = (request, head % (status, retry_after, len(body)), body)

    def cut(self) -> None:
        """Closes all connections, and each new one, until `mend`."""
        with self._lock:
            self._state = "cut"
            _shut(*self._sockets)

    def freeze(self) -> None:
        """Discards all bytes and keeps connections open, like an agent that hangs."""
        self._state = "frozen"

    def mend(self) -> None:
        self._state = "open"

    @property
    def connections(self) -> int:
        return len(self._sockets) // 2

    def count(self, request: bytes) -> int:
        return sum(sent.startswith(request) for sent in self.requests)

    def close(self) -> None:
        self.cut()
        _shut(self._listener)
        for each in (self._listener, *self._sockets):
            each.close()

    def _accept(self) -> None:
        with contextlib.suppress(OSError):
            while True:
                client, _ = self._listener.accept()
                with self._lock:
                    if self._state == "cut":
                        client.close()
                        continue
                    agent = socket.create_connection(self._agent)
                    self._sockets += [client, agent]
                doomed = threading.Event()
                for copy in (self._copy_requests, self._copy_responses):
                    threading.Thread(target=copy, args=(client, agent, doomed), daemon=True).start()

    def _copy_requests(self, client: socket.socket, agent: socket.socket, doomed: threading.Event) -> None:
        with contextlib.suppress(OSError):
            while data := client.recv(65536):
                is_frame = data[0] == 0 and len(data) > 4
                self.requests.append(request := b"FRAME %d " % data[4] + data if is_frame else data)
                if self._dropped and request.startswith(self._dropped):
                    self._dropped = None
                    break
                if self._refusal and request.startswith(self._refusal[0]):
                    (_, head, problem), self._refusal = self._refusal, None
                    if is_frame:
                        client.sendall(encode(FAILURE, int.from_bytes(data[5:13]), (), problem))
                        continue
                    client.sendall(head + problem)
                    while client.recv(65536):  # closing first could reset the connection before the response is read
                        pass
                    break
                if self._doomed and request.startswith(self._doomed):
                    self._doomed = None
                    doomed.set()
                if self._state != "frozen":
                    agent.sendall(data)
        _shut(client, agent)

    def _copy_responses(self, client: socket.socket, agent: socket.socket, doomed: threading.Event) -> None:
        with contextlib.suppress(OSError):
            while (data := agent.recv(65536)) and not doomed.is_set():
                if self._state != "frozen":
                    client.sendall(data)
        _shut(client, agent)


def _shut(*sockets: socket.socket) -> None:
    for each in sockets:
        with contextlib.suppress(OSError):
            each.shutdown(socket.SHUT_RDWR)
