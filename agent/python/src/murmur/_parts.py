"""Sends a worker's parts as frames on one connection. A request for each would take most of the worker's CPU.

The connection also finishes the calls of a worker whose job moves, because requests then reach the next gateway.
"""

import asyncio
import contextlib
import contextvars
import struct
from collections.abc import Callable
from typing import Any

from ._async.connection import AsyncConnection
from .calls import Call
from .errors import CallFailed

_HEAD = struct.Struct(">IBQB")
_CANCEL, _RESPONSE, _FAILURE, _PART, _CREDIT, _SYNC, _MOVE = 2, 3, 4, 6, 7, 9, 10
_WINDOW, _PART_COST, _FRAGMENT = 16_384, 64, 8_192


class PartChannel:
    """A lost connection fails its streams, because it is unknown which of their parts arrived."""

    def __init__(self, connection: AsyncConnection) -> None:
        self.senders: dict[int, PartSender] = {}
        self.failure = ""
        self._on_cancel: Callable[[int], object] = lambda _: None
        self._frames = asyncio.Queue[bytes]()
        self.task = asyncio.create_task(self._run(connection), context=contextvars.Context())

    def send(self, kind: int, id: int, body: bytes = b"", text: bytes = b"") -> None:
        body = len(text).to_bytes(2) + text + body if text else body
        self._frames.put_nowait(_HEAD.pack(_HEAD.size - 4 + len(body), kind, id, bool(text)) + body)

    def take_over(self, worker: int, on_cancel: Callable[[int], object]) -> None:
        """Continues a worker's calls. The agent ends the worker's stream now, and this channel after the calls."""
        self._on_cancel = on_cancel
        self.send(_MOVE, worker)

    def respond(self, id: int, body: bytes, outcome: str) -> None:
        self.send(_RESPONSE if outcome == "ok" else _FAILURE, id, body, b"declined" if outcome == "declined" else b"")

    async def _run(self, connection: AsyncConnection) -> None:
        try:
            upgrade = connection.stream("call-channels", "POST", upgrade=b"murmur-calls/1")
            async with upgrade as response, asyncio.TaskGroup() as tasks:
                for direction in self._write, self._read:
                    tasks.create_task(direction(response.extensions["network_stream"]))
        except* Exception as errors:
            self.failure = f"the worker cannot send parts: {str(errors.exceptions[0]) or 'its connection was lost'}"
        finally:
            self.failure = self.failure or "the worker has lost its agent"

    async def _write(self, socket: Any) -> None:
        while True:
            first = await self._frames.get()
            await socket.write(first + b"".join(self._frames.get_nowait() for _ in range(self._frames.qsize())))

    async def _read(self, socket: Any) -> None:
        data = b""
        while more := await socket.read(4096):
            data += more
            while len(data) >= (end := 4 + int.from_bytes(data[:4])):
                (_, kind, id, _), text, data = _HEAD.unpack_from(data), data[_HEAD.size + 2 : end], data[end:]
                if kind in (_CREDIT, _SYNC) and (sender := self.senders.get(id)):
                    sender.receive(kind, text)
                elif kind == _CANCEL:
                    self._on_cancel(id)
        raise ConnectionError


class PartSender:
    """The parts of one call."""

    def __init__(self, channel: PartChannel, id: int, call: Call) -> None:
        self._channel, self._id, self._call = channel, id, call
        self._unsent, self._synced, self._changed = 0, False, asyncio.Event()
        channel.senders[id] = self

    async def send(self, part: bytes) -> None:
        for at in range(0, len(part) or 1, _FRAGMENT):
            await self._send_fragment(part[at : at + _FRAGMENT], at + _FRAGMENT < len(part))

    async def _send_fragment(self, body: bytes, continues: bool) -> None:
        self._check()
        self._channel.send(_PART, self._id, body, b"continues" if continues else b"")
        self._unsent += _PART_COST + len(body)
        await asyncio.sleep(0)  # lets it go out, even if the generator never awaits
        while self._unsent >= _WINDOW:
            await self._wait()

    async def close(self) -> None:
        """Waits until the agent has all parts, so that the response cannot overtake them."""
        try:
            self._channel.send(_SYNC, self._id)
            while not self._synced:
                await self._wait()
        finally:
            del self._channel.senders[self._id]

    def receive(self, kind: int, text: bytes) -> None:
        self._synced |= kind == _SYNC
        self._unsent -= int(text or 0)
        self._changed.set()

    def _check(self) -> None:
        if self._call.cancelled or self._channel.failure:
            raise CallFailed(self._channel.failure or "the call was cancelled")

    async def _wait(self) -> None:
        self._check()
        self._changed.clear()
        with contextlib.suppress(TimeoutError):
            async with asyncio.timeout(0.2):  # a cancellation does not interrupt a thread's generator
                await self._changed.wait()
