"""What a user saw during a history: responses, exit codes and their times. The checker reads nothing else."""

import hashlib
from dataclasses import dataclass, field
from math import inf

from .history import Agent


@dataclass(eq=False)
class Process:
    """One run of an agent. `successor` is the next run on the same data directory.

    `filled` is when its disk first became full, and `is_full` whether it is now, or was at the exit.
    """

    agent: Agent
    started: float
    ready: float = inf
    signalled: float = inf
    ended: float = inf
    code: int | None = None
    killed: bool = False
    filled: float = inf
    is_full: bool = False
    successor: "Process | None" = None

    def runs_during(self, start: float, end: float) -> bool:
        return self.started <= end and start <= self.ended


@dataclass(frozen=True)
class Promise:
    """So many agents had a write at some time in this interval. If `saved`, those with a disk had it there."""

    copies: int
    start: float
    end: float
    saved: bool = False


@dataclass(eq=False)
class Write:
    """A request that was not refused. One without promises has an unknown outcome. A deletion has no value.

    An addition to a counter, an element of a set and a field of a map each count as a key.
    """

    key: str
    value: str | None
    size: int
    process: Process
    start: float
    end: float
    promises: list[Promise] = field(default_factory=list)
    version: str | None = None


@dataclass(frozen=True)
class Reading:
    """A listed key. It has no value if its read failed."""

    value: str | None
    version: str | None = None
    size: int = 0
    error: str = ""


@dataclass
class View:
    """What one agent shows after the history. `watched` is what its watch ended with, unless that reported an error."""

    process: Process
    readings: dict[str, Reading]
    doctor_code: int = 0
    troubles: list[str] = field(default_factory=list)
    watched: dict[str, Reading] | None = None


@dataclass
class Journal:
    processes: list[Process] = field(default_factory=list)
    writes: list[Write] = field(default_factory=list)


def digest(value: bytes) -> str:
    return hashlib.sha256(value).hexdigest()[:16]
