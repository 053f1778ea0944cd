"""What the client reads about the swarm: members, leaders, services and aggregates."""

from dataclasses import dataclass, field
from typing import Self

from ._wire import Document


@dataclass(frozen=True, slots=True)
class Coverage:
    """The part of the swarm that an answer covers. If it is `partial`, `reason` explains why."""

    partial: bool = False
    reason: str | None = None
    agents: int = 0
    missing_groups: int = 0
    missing_agents: int = 0
    age_millis: int = 0

    @classmethod
    def _of(cls, answer: Document) -> Self:
        d = answer.get("coverage")
        if d is None:
            return cls()
        return cls(d["partial"], d.get("reason"), d["agents"], d["missingGroups"], d["missingAgents"], d["ageMillis"])


@dataclass(frozen=True, slots=True)
class Version:
    """The agent's release, id, name and gossip address."""

    version: str
    agent: str
    name: str
    address: str


@dataclass(frozen=True, slots=True)
class Access:
    """The caller's role: `read`, `write` or `admin`. `tokens` is false if the API trusts every caller.

    Only a caller in a team has `team`, `job` and `ledger`, which tells whether the ledger and locks can work for it.
    """

    role: str
    tokens: bool
    team: str | None = field(default=None, kw_only=True)
    job: str | None = field(default=None, kw_only=True)
    ledger: bool | None = field(default=None, kw_only=True)


@dataclass(frozen=True, slots=True)
class Health:
    """The agent's health. `troubles` maps each health problem to its explanation.

    `missing_values` counts the large values that the agent should store and lacks, including those that it is fetching.
    """

    ready: bool
    lifecycle: str
    members: int
    troubles: dict[str, str]
    missing_values: int = field(default=0, kw_only=True)

    @classmethod
    def _read(cls, d: Document) -> Self:
        troubles = {t["trouble"]: t["reason"] for t in d["troubles"]}
        return cls(d["ready"], d["lifecycle"], d["members"], troubles, missing_values=d["missingValues"])


@dataclass(frozen=True, slots=True)
class Member:
    """An agent. Its status is `alive`, `suspect`, `dead` or `left`. The changes of a watch have no tags."""

    id: str
    name: str
    zone: str
    address: str
    status: str
    is_self: bool
    tags: dict[str, str]
    group: str | None
    ephemeral: bool = False

    @classmethod
    def _read(cls, d: Document) -> Self:
        optional = d.get("tags", {}), d.get("group"), d.get("ephemeral", False)
        return cls(d["id"], d["name"], d["zone"], d["address"], d["status"], d["self"], *optional)


@dataclass(frozen=True, slots=True)
class Leader:
    """The leader of a group or of the swarm, if one is known.

    `acts` is true only if your agent leads and its lease is valid. `token` is the fencing token: the term in a group,
    and generation and term in one number for the swarm.
    """

    id: str | None = None
    name: str | None = None
    acts: bool = False
    token: int = 0
    group: str | None = None
    lost_groups: tuple[str, ...] = ()

    @classmethod
    def _read(cls, d: Document) -> Self:
        node = d.get("leader", {})
        lost = tuple(group["group"] for group in d.get("lostGroups", ()))
        return cls(node.get("id"), node.get("name"), d["acts"], d.get("token") or d["term"], d.get("group"), lost)


@dataclass(frozen=True, slots=True)
class Candidate:
    """An agent that was chosen for a task, with its score from 0 to 1."""

    id: str
    name: str
    zone: str
    address: str
    score: float


@dataclass(frozen=True, slots=True)
class Chosen:
    """The agents chosen for a task, best first."""

    agents: tuple[Candidate, ...]
    coverage: Coverage

    @classmethod
    def _read(cls, d: Document) -> Self:
        agents = tuple(Candidate(a["id"], a["name"], a["zone"], a["address"], a["score"]) for a in d["agents"])
        return cls(agents, Coverage._of(d))


@dataclass(frozen=True, slots=True)
class Service:
    """A service, with the numbers of its healthy instances and of all its instances."""

    name: str
    healthy: int
    instances: int


@dataclass(frozen=True, slots=True)
class Instance:
    """An instance of a service. If it is not healthy, `reason` explains why."""

    id: str
    address: str
    port: int
    healthy: bool
    reason: str | None
    agent: str
    agent_name: str
    zone: str
    tags: dict[str, str]

    @classmethod
    def _read(cls, d: Document) -> Self:
        place = d["id"], d["address"], d["port"]
        return cls(*place, d["healthy"], d.get("reason"), d["agentId"], d["agentName"], d["zone"], d.get("tags", {}))


@dataclass(frozen=True, slots=True)
class Nearest:
    """The nearest instances of a service. `total` counts all that match, if that is known."""

    instances: tuple[Instance, ...]
    total: int | None
    coverage: Coverage

    @classmethod
    def _read(cls, d: Document) -> Self:
        return cls(tuple(map(Instance._read, d["instances"])), d.get("total"), Coverage._of(d))


@dataclass(frozen=True, slots=True)
class Aggregate:
    """The figures of the values that live agents report. A figure is absent unless the shape computes it.

    `top` has pairs of an agent's id and its number. `error` bounds the quantiles or the distinct count, as a fraction.
    """

    name: str
    count: int
    sum: float | None
    mean: float | None
    min: float | None
    max: float | None
    quantiles: dict[float, float]
    top: tuple[tuple[str, float], ...]
    distinct: int | None
    error: float
    coverage: Coverage

    @classmethod
    def _read(cls, d: Document) -> Self:
        figures = d["figures"]
        return cls(
            d["definition"]["name"],
            figures["count"],
            figures.get("sum"),
            figures.get("mean"),
            figures.get("min"),
            figures.get("max"),
            {q["quantile"]: q["value"] for q in figures.get("quantiles", ())},
            tuple((top["id"], top["value"]) for top in figures.get("top", ())),
            figures.get("distinct"),
            figures["error"],
            Coverage._of(d),
        )
