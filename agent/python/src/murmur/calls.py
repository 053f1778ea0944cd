"""What a worker receives, and what its caller gets back."""

import threading
from contextlib import AbstractContextManager
from dataclasses import dataclass, field
from typing import Self

from ._clock import AgentClock, now
from ._frames import Frame
from ._trace import Traced, continuing
from ._wire import Value, to_bytes
from .errors import MurmurError

BODY_BYTES_MAX = 1 << 20


@dataclass(frozen=True, slots=True)
class Call(Traced):
    """A call to respond to. `caller` is the calling agent's id, and `proven` tells whether a pair key proves it.

    `caller_name` is only that agent's own word. For a call from a team's job, both are `TEAM/JOB`.
    `team`, `job`, `tracestate` and `baggage` are `None` if the call has none.
    """

    value: bytes
    caller: str
    caller_name: str
    proven: bool
    _deadline: float = field(repr=False, compare=False)
    _cancelled: threading.Event = field(default_factory=threading.Event, repr=False, compare=False)
    team: str | None = field(default=None, kw_only=True)
    job: str | None = field(default=None, kw_only=True)
    tracestate: str | None = field(default=None, kw_only=True, compare=False, repr=False)
    baggage: str | None = field(default=None, kw_only=True, compare=False, repr=False)

    def trace(self) -> AbstractContextManager[None]:
        """Continues its trace and baggage, as a worker does for its function."""
        return continuing(self.traceparent, self.tracestate, self.baggage)

    @property
    def text(self) -> str:
        return self.value.decode()

    @property
    def time_left(self) -> float:
        """The seconds until the call is cancelled."""
        return max(0.0, self._deadline - now())

    @property
    def cancelled(self) -> bool:
        """Whether nobody waits for the response any more."""
        return self._cancelled.is_set()

    def wait_cancelled(self, timeout: float | None = None) -> bool:
        """Blocks the thread until the call is cancelled, or returns false after `timeout` seconds."""
        return self._cancelled.wait(timeout)

    @classmethod
    def _read(cls, frame: Frame, clock: AgentClock) -> Self:
        caller, name, proven, timeout, parent, sent, team, job, state, baggage = (frame.texts + [""] * 4)[:10]
        deadline = now() + int(timeout) / 1000 - clock.delay(int(sent))
        return cls(
            frame.body,
            caller,
            name,
            proven == "true",
            deadline,
            team=team or None,
            job=job or None,
            traceparent=parent or None,
            tracestate=state or None,
            baggage=baggage or None,
        )


@dataclass(frozen=True, slots=True)
class CallResponse:
    """The response to a call, with the id and name of the agent whose worker gave it."""

    value: bytes
    agent: str
    agent_name: str

    @property
    def text(self) -> str:
        return self.value.decode()


@dataclass(frozen=True, slots=True)
class CallPart:
    """A part of a streamed response."""

    value: bytes

    @property
    def text(self) -> str:
        return self.value.decode()


def to_body(value: Value, what: str) -> bytes:
    if not isinstance(value, (str, bytes)):
        raise TypeError(f"a {what} must be str or bytes, not {type(value).__name__}")
    if len(body := to_bytes(value)) > BODY_BYTES_MAX:
        raise MurmurError(f"a {what} has at most 1 MiB, not {len(body)} bytes", "body-size", 413)
    return body
