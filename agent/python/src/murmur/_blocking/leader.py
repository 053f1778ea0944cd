# Generated from _async/leader.py by tools/generate.py. Do not edit.
"""A watch of the leader, whose right to act ends with the lease."""

import contextlib
from collections.abc import Sequence
from typing import TYPE_CHECKING

from .._clock import now
from .._wire import Document, ServerEvent, read_document
from ..errors import MurmurError
from ..swarm import Leader
from .connection import Connection
from .runtime import Background, Flag
from .watch import Feed, Watch

if TYPE_CHECKING:
    from .transport import Transport


class LeaderWatch(Watch[Leader]):
    """The stream is silent both while a lease is renewed and while the agent hangs, so a guard asks for renewals."""

    def __init__(self, connection: Connection, level: str) -> None:
        super().__init__(connection, _LeaderFeed("leader/watch" + level))
        self._target = "leader" + level
        self._guard: tuple[Flag, Background] | None = None

    def _read(self, response: "Transport") -> None:
        try:
            super()._read(response)
        finally:
            self._stop_guard()

    def _receive(self, event: ServerEvent, response: "Transport") -> None:
        super()._receive(event, response)
        self._stop_guard()
        if event.data.get("acts"):
            stopped, end = Flag(), now() + _lease_left(event.data)
            self._guard = stopped, Background("murmur-lease", lambda: self._keep(end, stopped, response))

    def _stop_guard(self) -> None:
        if guard := self._guard:
            self._guard = None
            guard[0].set()
            guard[1].stop()

    def _keep(self, end: float, stopped: Flag, response: "Transport") -> None:
        """Breaks the stream at the lease's end. A renewal counts from when it was asked for."""
        while (sent := now()) < end:
            with contextlib.suppress(MurmurError):
                leader = read_document(self._connection.attempt("GET", self._target, b"", (), end - sent))
                end = sent + _lease_left(leader) if leader["acts"] else end
            if stopped.wait_for(max(0.005, (end - now()) / 3)):
                return
        response.interrupt()


class _LeaderFeed(Feed[Leader]):
    """Withdraws the right to act when the stream breaks, because the lease may end unnoticed."""

    def __init__(self, target: str) -> None:
        super().__init__(target, "leader", Leader._read, sends_ready=True)
        self._known = False

    def handle(self, event: ServerEvent) -> Sequence[Leader]:
        self._known = True
        return super().handle(event)

    def disconnected(self) -> Sequence[Leader]:
        known, self._known = self._known, False
        return [Leader()] if known else ()


def _lease_left(leader: Document) -> float:
    return float(leader["leaseLeftMillis"]) / 1000
