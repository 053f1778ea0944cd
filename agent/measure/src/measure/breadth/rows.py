"""The table of what is measured. A row is an operation, through an interface, at a site."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from fnmatch import filter as matching
from typing import Literal

Figure = Literal["clients", "servers", "wall", "core"]


@dataclass(frozen=True)
class Site:
    """Three servers of each system, their state and the link between them."""

    is_large: bool = False
    loss: float | None = None
    """Of the delayed link. None means loopback."""
    has_voters: bool = False


SITES = {
    "small": Site(),
    "large": Site(is_large=True),
    "distant": Site(loss=0),
    "lossy": Site(loss=0.02),
    "voters": Site(has_voters=True),
}


@dataclass(frozen=True)
class Side:
    """A client of one system."""

    system: str
    client: str
    """A class in `clients`, or `java`."""
    worker: str = ""
    """The client of its workers, unless that is the same."""


ETCD, NATS, REDIS = Side("etcd", "etcd:Etcd"), Side("nats", "nats:Nats"), Side("redis", "redis:Blocking")


FILLERS = {"murmur": "api:Http", "team": "api:Http", **{peer.system: peer.client for peer in (ETCD, NATS, REDIS)}}
"""The client that writes the state of each system."""


@dataclass(frozen=True)
class Interface:
    side: Side
    figure: Figure
    peers: Sequence[Side]
    warm_up_seconds: float = 0.5


INTERFACES = {
    "http": Interface(Side("murmur", "api:Http", "python:Asyncio"), "servers", [ETCD, NATS, REDIS]),
    "blocking": Interface(Side("murmur", "python:Blocking"), "clients", [ETCD, NATS, REDIS]),
    "asyncio": Interface(Side("murmur", "python:Asyncio"), "clients", [ETCD, NATS, Side("redis", "redis:Asyncio")]),
    "java": Interface(Side("murmur", "java"), "clients", [Side("nats", "java")], warm_up_seconds=20),
    "command": Interface(
        Side("murmur", "programs:Command", "python:Asyncio"), "clients", [Side("redis", "programs:RedisCli")]
    ),
    "mcp": Interface(Side("murmur", "programs:Mcp", "python:Asyncio"), "clients", []),
    "team": Interface(Side("team", "api:Http", "python:Asyncio"), "servers", [ETCD, NATS, REDIS]),
}


@dataclass(frozen=True)
class Operation:
    name: str
    peers: str
    rows: Mapping[str, str]
    """The interfaces at each site."""
    workload: str = ""
    """Unless it has the operation's name."""
    figure: Figure | None = None
    """Unless it is the interface's. Over a delayed link, it is always the wall time."""
    callers: int = 1
    has_worker: bool = False
    listers: int = 0
    """These, like a worker, run in a second process."""
    needs: str = ""
    """The workload that writes its state."""
    turn_seconds: float = 1


ALL = " ".join(INTERFACES)
PYTHON = "blocking asyncio"
LIBRARIES = f"http {PYTHON} java team"
KEYS, ELEMENTS = "fill_keys", "fill_elements"


def at(small: str = "", **others: str) -> dict[str, str]:
    return {"small": small, **others}


OPERATIONS = [
    Operation("get", "etcd nats redis", at(ALL), needs=KEYS),
    Operation("get", "etcd redis", at(large="http"), needs=KEYS),
    Operation("put", "etcd nats redis", at(ALL, distant="http"), needs=KEYS),
    Operation("put", "etcd redis", at(large="http"), needs=KEYS),
    Operation("put-100", "etcd redis", at("http")),
    Operation("list-10", "etcd", at(ALL, large="http mcp"), needs=KEYS),
    Operation("list-all", "etcd", at(f"http {PYTHON} java", large="http"), needs=KEYS),
    Operation("list-last", "", at("mcp", large="mcp"), needs=KEYS),
    Operation("get-beside-lists", "etcd", at(large="http"), "get", "wall", listers=4, needs=KEYS),
    Operation("delete-10", "etcd", at("http", large="http"), needs=KEYS),
    Operation("watch", "etcd redis", at(f"http {PYTHON} team", large="http"), needs=KEYS),
    Operation("watch-100", "etcd redis", at("http")),
    Operation("watch-beside-200", "etcd redis", at("http")),
    Operation("spread", "redis", at("http", distant="http", lossy="http"), figure="wall"),
    Operation("spread-1mb", "redis", at(f"http {PYTHON}", distant="http", lossy="http"), turn_seconds=3),
    Operation("get-1mb", "redis", at(f"http {PYTHON} team")),
    Operation("counter", "redis", at(f"{LIBRARIES} command")),
    Operation("set-contains", "redis", at(f"http {PYTHON} team", large="http"), needs=ELEMENTS),
    Operation("set-change", "redis", at("http", large="http"), needs=ELEMENTS),
    Operation("map-get", "redis", at(f"http {PYTHON} team", large="http"), needs=ELEMENTS),
    Operation("map-put", "redis", at("http", large="http"), needs=ELEMENTS),
    Operation("service", "redis", at(f"http {PYTHON}", large="http")),
    Operation("call", "nats", at(ALL, distant="asyncio", lossy="asyncio"), has_worker=True),
    Operation("call-64", "nats", at(f"http {PYTHON}"), "call", callers=64, has_worker=True),
    Operation("call-64", "nats", at("java"), "call", "wall", callers=64, has_worker=True, turn_seconds=2),
    Operation("call-1mb", "nats", at(f"http {PYTHON}", distant="asyncio", lossy="asyncio"), has_worker=True),
    Operation("stream", "nats", at(PYTHON, distant="asyncio"), has_worker=True),
    Operation("event", "nats", at(PYTHON, distant="asyncio"), figure="wall"),
    Operation("ledger-get", "etcd", at(f"{LIBRARIES} command", distant="http")),
    Operation("ledger-get-32", "etcd", at("http"), "ledger_get", callers=32),
    Operation("ledger-put", "etcd", at(f"{LIBRARIES} command", distant="http")),
    Operation("ledger-list", "etcd", at("http")),
    Operation("ledger-commit", "etcd", at("http")),
    Operation("lock", "etcd", at(LIBRARIES, distant="http")),
    Operation("lock-64", "etcd", at("asyncio"), "lock", "servers", callers=64, turn_seconds=3),
    Operation("lock-idle-64", "etcd", at("asyncio"), figure="core", turn_seconds=5),
    Operation("task", "", at("mcp")),
    Operation("proof", "", at(f"http {PYTHON}", distant="http"), needs=KEYS),
    Operation("vote", "", at(voters="asyncio"), figure="wall"),
]

HEADLINE = """
    call/asyncio/small call-64/asyncio get/blocking get/asyncio
    list-10/http/large list-all/large get-beside-lists spread-1mb/http
    ledger-get/http/small lock-64 lock-idle-64 call-64/java
""".split()  # noqa: SIM905


@dataclass(frozen=True)
class Row:
    operation: Operation
    interface: str
    site: str

    @property
    def name(self) -> str:
        return f"{self.operation.name}/{self.interface}/{self.site}"

    @property
    def workload(self) -> str:
        return self.operation.workload or self.operation.name.replace("-", "_")

    @property
    def figure(self) -> Figure:
        if SITES[self.site].loss is not None:
            return "wall"
        return self.operation.figure or INTERFACES[self.interface].figure

    @property
    def sides(self) -> list[Side]:
        """Murmur's comes first."""
        interface = INTERFACES[self.interface]
        return [interface.side, *(peer for peer in interface.peers if peer.system in self.operation.peers.split())]

    def matches(self, pattern: str) -> bool:
        if pattern == "headline":
            return any(map(self.matches, HEADLINE))
        return all(matching(self.name.split("/"), part) for part in pattern.split("/"))


ROWS = [
    Row(operation, interface, site)
    for operation in OPERATIONS
    for site, interfaces in operation.rows.items()
    for interface in interfaces.split()
]
