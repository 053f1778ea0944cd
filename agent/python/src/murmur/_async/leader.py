"""A watch of the leader, whose right to act ends with the lease."""

import contextlib
from collections.abc import Sequence
from typing import TYPE_CHECKING

from .._clock import now
from .._wire import Document, ServerEvent, read_document
from ..errors import MurmurError
from ..swarm import Leader
from .connection import AsyncConnection
from .runtime import Background, Flag
from .watch import AsyncFeed, AsyncWatch

if TYPE_CHECKING:
    from .transport import AsyncTransport


class AsyncLeaderWatch(AsyncWatch[Leader]):
    """The stream is silent both while a lease is renewed and while the agent hangs, so a guard asks for renewals."""

    def __init__(self, connection: AsyncConnection, level: str) -> None:
        super().__init__(connection, _AsyncLeaderFeed("leader/watch" + level))
        self._target = "leader" + level
        self._guard: tuple[Flag, Background] | None = None

    async def _read(self, response: "AsyncTransport") -> None:
        try:
            await super()._read(response)
        finally:
            await self._stop_guard()

    async def _receive(self, event: ServerEvent, response: "AsyncTransport") -> None:
        await super()._receive(event, response)
        await self._stop_guard()
        if event.data.get("acts"):
            stopped, end = Flag(), now() + _lease_left(event.data)
            self._guard = stopped, Background("murmur-lease", lambda: self._keep(end, stopped, response))

    async def _stop_guard(self) -> None:
        if guard := self._guard:
            self._guard = None
            guard[0].set()
            await guard[1].stop()

    async def _keep(self, end: float, stopped: Flag, response: "AsyncTransport") -> None:
        """Breaks the stream at the lease's end. A renewal counts from when it was asked for."""
        while (sent := now()) < end:
            with contextlib.suppress(MurmurError):
                leader = read_document(await self._connection.attempt("GET", self._target, b"", (), end - sent))
                end = sent + _lease_left(leader) if leader["acts"] else end
            if await stopped.wait_for(max(0.005, (end - now()) / 3)):
                return
        response.interrupt()


class _AsyncLeaderFeed(AsyncFeed[Leader]):
    """Withdraws the right to act when the stream breaks, because the lease may end unnoticed."""

    def __init__(self, target: str) -> None:
        super().__init__(target, "leader", Leader._read, sends_ready=True)
        self._known = False

    async def handle(self, event: ServerEvent) -> Sequence[Leader]:
        self._known = True
        return await super().handle(event)

    def disconnected(self) -> Sequence[Leader]:
        known, self._known = self._known, False
        return [Leader()] if known else ()


def _lease_left(leader: Document) -> float:
    return float(leader["leaseLeftMillis"]) / 1000
