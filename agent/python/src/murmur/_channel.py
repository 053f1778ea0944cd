"""Connections that carry many calls as frames. Both clients run them on an event loop, which shares system calls."""

import asyncio
import contextlib
import http.client
import io
import threading
import time
from collections import deque
from collections.abc import Callable, Sequence
from typing import Any, TypeAlias

from . import _fork
from ._endpoint import Endpoint, abort, is_readable
from ._frames import CANCEL, CREDIT, PART, Frame, FrameParser, encode
from ._wire import read_problem
from .errors import MurmurError, OutcomeUnknown, Unavailable

Receiver: TypeAlias = Callable[[Frame | MurmurError], None]

_READ_BYTES = 1 << 18
_IDLE_SECONDS = 5


class Channel:
    """Any thread may send on it, and close it."""

    def __init__(self, endpoint: Endpoint, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        self._endpoint, self._reader, self._writer = endpoint, reader, writer
        self._loop, self._thread = asyncio.get_running_loop(), threading.get_ident()
        self._unsent, self._flushing = deque[bytes](), False
        self.socket = writer.get_extra_info("socket")
        self.heard = time.monotonic()

    @classmethod
    async def open(cls, endpoint: Endpoint, query: str, timeout: float) -> "Channel":
        """Connects and upgrades. No frame has been sent if it fails."""
        forks = _fork.count
        try:
            with contextlib.ExitStack() as undo:
                async with asyncio.timeout(timeout):
                    if endpoint.file:
                        reader, writer = await asyncio.open_unix_connection(endpoint.file)
                    else:
                        reader, writer = await asyncio.open_connection(endpoint.host, endpoint.port, ssl=endpoint.tls)
                    undo.callback(writer.transport.abort)
                    _fork.track(writer, writer.get_extra_info("socket"), forks)
                    await _upgrade(endpoint, query, reader, writer)
                undo.pop_all()
        except OutcomeUnknown as error:
            raise Unavailable(str(error), error.kind, error.status) from None
        except (OSError, EOFError, ValueError, asyncio.LimitOverrunError, http.client.HTTPException) as error:
            raise endpoint.failure(error, sent=False) from error
        return cls(endpoint, reader, writer)

    async def read(self, receive: Callable[[Frame], None]) -> MurmurError:
        """Passes on each frame until the connection ends, and returns why it has."""
        parser = FrameParser()
        try:
            while chunk := await self._reader.read(_READ_BYTES):
                self.heard = time.monotonic()
                for frame in parser.feed(chunk):
                    receive(frame)
            raise EOFError("it was closed")
        except (OSError, EOFError) as error:
            return self._endpoint.failure(error, sent=True)
        finally:
            abort(self._writer.transport)

    def send(self, kind: int, id: int, texts: Sequence[bytes] = (), body: bytes = b"") -> None:
        self._unsent.append(encode(kind, id, texts, body))
        if not self._flushing:
            self._soon(self._flush)

    def close(self) -> None:
        self._soon(self._writer.transport.abort)

    def end(self) -> None:
        """Closes it after the frames that have been sent."""
        self._soon(self._writer.close)

    def _soon(self, callback: Callable[[], None]) -> None:
        try:
            if threading.get_ident() == self._thread:
                self._loop.call_soon(callback)
                self._flushing = True  # not on another thread, where Ctrl-C could leave it set
            else:
                self._loop.call_soon_threadsafe(callback)
        except RuntimeError:
            pass  # the loop has ended, and the connection with it

    def _flush(self) -> None:
        self._flushing = False
        frames = [self._unsent.popleft() for _ in range(len(self._unsent))]
        if frames and not self._writer.is_closing():
            self._writer.write(b"".join(frames))


async def _upgrade(endpoint: Endpoint, query: str, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
    """HTTP libraries give up a connection only to WebSockets."""
    headers = endpoint.headers | {"Connection": "upgrade", "Upgrade": "murmur-calls/1", "Content-Length": "0"}
    lines = [f"POST {endpoint.prefix}call-channels{query} HTTP/1.1", *map(": ".join, headers.items()), "", ""]
    writer.write("\r\n".join(lines).encode())
    head = io.BytesIO(await reader.readuntil(b"\r\n\r\n"))
    if (status := int(head.readline()[9:12])) != 101:
        fields = http.client.parse_headers(head)
        body = await reader.readexactly(int(fields.get("Content-Length", 0)))
        raise read_problem(status, body, fields.get("Retry-After", ""))


class OpenCalls:
    """A caller's channel, and the calls that await their responses on it. Thread-safe.

    It closes once it is unused, because it counts against the agent's streams, and a client need not be closed.
    """

    def __init__(self, endpoint: Endpoint, timeout: float, opened: Any) -> None:
        """`opened` is a flag of the client's runtime, and is also set if opening fails."""
        self.opened = opened
        self.failure: MurmurError | None = None
        self._endpoint, self._timeout = endpoint, timeout
        self._lock = threading.RLock()  # the garbage collector may close a stream at any point
        self._receivers: dict[int, Receiver] = {}
        self._channel: Channel | None = None
        self._used, self.retired = 0.0, False

    async def run(self) -> None:
        failure: MurmurError = Unavailable("the client's event loop has ended", "unreachable")
        try:
            self._channel = await Channel.open(self._endpoint, "", self._timeout)
            failure = OutcomeUnknown(str(failure), "disconnected")
            self.opened.set()
            self._close_if_drained()
            self._expire_later()
            failure = await self._channel.read(self._receive)
        except MurmurError as error:
            self.failure = error
        finally:
            with self._lock:
                self.retired = True
                while self._receivers:
                    self._receivers.popitem()[1](failure)
            self.opened.set()

    def start(self, kind: int, id: int, texts: Sequence[bytes], body: bytes, receiver: Receiver) -> bool:
        """Sends a call, or returns false if it needs another channel."""
        with self._lock:
            if self.retired or not (channel := self._channel):
                return False
            # An event loop that was blocked has not yet read whether the agent has closed the connection.
            if not self._receivers and self._used and is_readable(channel.socket):
                self.retire()
                return False
            self._receivers[id], self._used = receiver, time.monotonic()
            channel.send(kind, id, texts, body)
            return True

    def credit(self, id: int, cost: int) -> None:
        if self._channel:
            self._channel.send(CREDIT, id, [b"%d" % cost])

    def cancel(self, id: int) -> None:
        """Does nothing if the call has ended."""
        with self._lock:
            if self._channel and self._receivers.pop(id, None):
                self._channel.send(CANCEL, id)
                self._close_if_drained()

    def retire(self) -> None:
        """Takes no more calls, and closes after the open ones."""
        with self._lock:
            self.retired = True
            self._close_if_drained()

    def _receive(self, frame: Frame) -> None:
        if receiver := self._receivers.get(frame.id) if frame.kind == PART else self._receivers.pop(frame.id, None):
            receiver(frame)
            self._close_if_drained()

    def _close_if_drained(self) -> None:
        if self.retired and not self._receivers and self._channel:
            self._channel.close()

    def _expire_later(self) -> None:
        if not self.retired:
            asyncio.get_running_loop().call_later(_IDLE_SECONDS, self._expire)

    def _expire(self) -> None:
        if not self._receivers and time.monotonic() - self._used >= _IDLE_SECONDS:
            self.retire()
        self._expire_later()
