"""What agents send each other: events, queries and questions."""

from dataclasses import dataclass, field
from typing import Self

from ._clock import now
from ._trace import Traced
from ._wire import Document, read_bytes
from .swarm import Coverage


@dataclass(frozen=True, slots=True)
class Event(Traced):
    """An event. `owner` is the id of the agent that sent it, and `version` is unique among that agent's events."""

    name: str
    payload: bytes
    owner: str
    version: str
    sent_millis: int

    @property
    def text(self) -> str:
        return self.payload.decode()

    @classmethod
    def _read(cls, d: Document) -> Self:
        return cls(d["name"], read_bytes(d, "payload"), d["owner"], d["version"], d["sentMillis"])


@dataclass(frozen=True, slots=True)
class Gap:
    """Events may have been missed, because the agent restarted or no longer retains them."""

    reason: str


@dataclass(frozen=True, slots=True)
class Query(Traced):
    """A query to respond to. `timeout` is the number of seconds that were left when the agent passed it on."""

    id: str
    name: str
    payload: bytes
    owner: str
    timeout: float
    _received: float = field(default_factory=now, repr=False, compare=False)

    @property
    def time_left(self) -> float:
        """The seconds until the asker stops waiting."""
        return max(0.0, self._received + self.timeout - now())

    @property
    def text(self) -> str:
        return self.payload.decode()

    @classmethod
    def _read(cls, d: Document) -> Self:
        return cls(d["id"], d["name"], read_bytes(d, "payload"), d["owner"], d["timeoutMillis"] / 1000)


@dataclass(frozen=True, slots=True)
class Reply:
    """One agent's response to a query, with that agent's id and name."""

    id: str
    name: str | None
    value: bytes

    @property
    def text(self) -> str:
        return self.value.decode()


@dataclass(frozen=True, slots=True)
class QueryResult:
    """The responses to a query. Of the `matching` agents, one in `one_in` was asked: `asked`, if that is known."""

    replies: tuple[Reply, ...]
    asked: int | None
    matching: int
    one_in: int
    coverage: Coverage

    @property
    def partial(self) -> bool:
        """Whether any matching agent may be missing from the replies."""
        return self.coverage.partial or len(self.replies) < self.matching

    @classmethod
    def _read(cls, d: Document) -> Self:
        replies = tuple(Reply(r["agentId"], r.get("agentName"), read_bytes(r, "answer")) for r in d["answers"])
        return cls(replies, d.get("asked"), d["matching"], d["oneIn"], Coverage._of(d))


@dataclass(frozen=True, slots=True)
class Question:
    """A question to the voters. Its status is `open`, `decided`, `no-quorum` or `cancelled`.

    `choices` maps each choice to the weight of its voters. `choice` is the winner, and `answer` your agent's vote.
    """

    id: str
    status: str
    text: str
    choices: dict[str, int]
    choice: str | None
    answer: str | None
    author: str | None
    end_millis: int | None

    @property
    def is_open(self) -> bool:
        return self.status == "open"

    @classmethod
    def _read(cls, d: Document) -> Self:
        return cls(
            d["id"],
            d["status"],
            d.get("text", ""),
            {choice["name"]: choice["weight"] for choice in d["choices"]},
            d.get("choice"),
            d.get("answer"),
            d.get("author"),
            d.get("endMillis"),
        )
