"""Deadlines and backoff."""

import math
import random
import sys
import time
from collections.abc import Iterator


def now() -> float:
    """Returns monotonic seconds. On Linux they include a suspend, during which a session expires all the same."""
    if sys.platform == "linux":
        return time.clock_gettime(time.CLOCK_BOOTTIME)
    return time.monotonic()


class Deadline:
    def __init__(self, seconds: float | None) -> None:
        self._end = None if seconds is None else now() + seconds

    def left(self, at_most: float) -> float:
        return at_most if self._end is None else max(0.0, min(at_most, self._end - now()))

    @property
    def passed(self) -> bool:
        return self._end is not None and now() >= self._end


class AgentClock:
    """Tells how late an event is read, by comparing it with the fastest one so far."""

    _RATE_MIN = 0.999  # NTP slews each clock by up to 0.05 %

    def __init__(self) -> None:
        self._offset = math.inf

    def delay(self, millis: int) -> float:
        # Unlike `now`, the agent's clock stops during a suspend.
        offset = time.monotonic() * self._RATE_MIN - millis / 1000
        self._offset = min(self._offset, offset)
        return offset - self._offset


def backoff() -> Iterator[float]:
    """Yields pauses that double up to a second, with jitter so that clients do not retry in lockstep."""
    pause = 0.05
    while True:
        yield pause * random.uniform(0.5, 1)
        pause = min(2 * pause, 1)
