# Generated from _async/line.py by tools/generate.py. Do not edit.
"""Calls that wait in the client, because the agent has limited room for waiting calls."""

import threading
from bisect import insort

from .._clock import Deadline
from ..errors import Unavailable
from .runtime import Flag

# A quarter of what a team may have open, which leaves room for other services, and for the calls that these calls make.
_SENT_MAX = 256
_PROBE_SECONDS = 0.1


class Line:
    """Admits the lowest ticket first. A refusal narrows it to what the agent took, and it then widens slowly."""

    def __init__(self) -> None:
        self._lock = threading.RLock()  # the garbage collector may close a stream at any point
        self._waiting: list[tuple[int, Flag]] = []
        self._sent, self._width = 0, _SENT_MAX
        self._probe = Deadline(0)

    def enter(self, ticket: int, deadline: Deadline) -> None:
        with self._lock:
            if not self._waiting and self._sent < self._width:
                self._sent += 1
                return
            insort(self._waiting, entry := (ticket, woken := Flag()))
        try:
            while not deadline.passed:
                with self._lock:
                    woken.clear()
                    if (first := self._waiting[0] is entry) and self._probe.passed:
                        self._resize(self._width + 1)
                    if first and self._sent < self._width:
                        self._sent += 1
                        return
                woken.wait_for(deadline.left(_PROBE_SECONDS if first else 3600))
            raise Unavailable("the call did not start: too many others were open until its deadline", "calls")
        finally:
            with self._lock:
                self._waiting.remove(entry)
                self._wake()

    def leave(self, refused: bool) -> None:
        with self._lock:
            self._sent -= 1
            if refused:
                self._resize(self._sent)
            self._wake()

    def _resize(self, width: int) -> None:
        self._width, self._probe = min(width, _SENT_MAX), Deadline(_PROBE_SECONDS)

    def _wake(self) -> None:
        if self._waiting:
            self._waiting[0][1].set()
