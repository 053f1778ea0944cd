"""One HTTP connection, by the standard library. `_async.transport` has the same names on aiohttp."""

import contextlib
import http.client
import socket
import time

from .. import _fork
from .._endpoint import KEEP_ALIVE_SECONDS, Endpoint, is_readable


class Transport:
    """It connects when it must, and uses no cookies, redirects or proxies."""

    errors = (OSError, http.client.HTTPException)

    def __init__(self, endpoint: Endpoint) -> None:
        self._endpoint = endpoint
        if endpoint.tls:
            self._http: http.client.HTTPConnection = http.client.HTTPSConnection(
                endpoint.host, endpoint.port, context=endpoint.tls
            )
        else:
            self._http = http.client.HTTPConnection(endpoint.host, endpoint.port)
        self._socket: socket.socket | None = None
        self._response: http.client.HTTPResponse | None = None
        self._used = 0.0
        self.sent = False
        """Whether the agent may have received the last request."""

    def request(self, method: str, path: str, body: bytes, headers: dict[str, str], timeout: float) -> int:
        """Returns the status. The path is not normalised, so the key ".." arrives as it is."""
        self.sent, http = False, self._http
        if not http.sock or time.monotonic() - self._used > KEEP_ALIVE_SECONDS or is_readable(http.sock):
            self._connect(timeout)
        self._limit(timeout)
        http.putrequest(method, path, skip_host=True, skip_accept_encoding=True)
        for name, value in headers.items():
            http.putheader(name, value)
        if method != "GET":
            http.putheader("Content-Length", len(body))
        self.sent = True
        with contextlib.suppress(BrokenPipeError, ConnectionResetError):  # the agent may have refused the body early
            http.endheaders(body or None)
        self._response = http.getresponse()
        self._used = time.monotonic()
        return self._response.status

    def _connect(self, timeout: float) -> None:
        self.close()
        forks, self._http.timeout = _fork.count, timeout
        if self._endpoint.file:
            self._http.sock = socket.socket(socket.AF_UNIX)
            self._http.sock.settimeout(timeout)
            self._http.sock.connect(self._endpoint.file)
        else:
            self._http.connect()
        self._socket = self._http.sock
        _fork.track(self, self._socket, forks)

    def _limit(self, timeout: float) -> None:
        if self._socket and self._socket.gettimeout() != timeout:
            self._socket.settimeout(timeout)

    def header(self, name: str) -> str:
        assert self._response
        return self._response.getheader(name, "")

    def read(self, timeout: float) -> bytes:
        """Returns what has arrived of the body, and nothing at its end."""
        assert self._response
        self._limit(timeout)
        return self._response.read1(1 << 16)

    def read_all(self, timeout: float) -> bytes:
        assert self._response
        self._limit(timeout)
        return self._response.read()

    def interrupt(self) -> None:
        """Ends another thread's read, which closing the socket would not do."""
        if self._socket:
            with contextlib.suppress(OSError):
                # SSLSocket.shutdown would take the TLS state away from the reader.
                socket.socket.shutdown(self._socket, socket.SHUT_RDWR)

    def close(self) -> None:
        if self._response:
            self._response.close()
        self._http.close()
