"""A history: a swarm, and the steps that happen to it."""

from dataclasses import dataclass
from typing import Literal

INLINE_MAX = 16 << 10  # limits.value
EAGER_MAX = 1 << 20  # gossip.contentMax
WATCHED = "watched/"

Via = Literal["put", "batch", "import"]


@dataclass(frozen=True)
class Agent:
    """Only an agent that is not `roomy` may lack the room for all live values. `None` keeps a setting's default."""

    name: str
    disk: bool
    contents_mib: int | None = None
    roomy: bool = True
    drain_seconds: int | None = None
    ephemeral: bool = False


@dataclass(frozen=True)
class Start:
    """Starts or restarts an agent, and waits until it is ready."""

    agent: Agent


@dataclass(frozen=True)
class Restart:
    """Starts agents together, because one that remembers others is not ready alone."""

    agents: tuple[Agent, ...]


@dataclass(frozen=True)
class Stop:
    """Sends SIGTERM, without waiting."""

    agents: tuple[str, ...]


@dataclass(frozen=True)
class AwaitExits:
    pass


@dataclass(frozen=True)
class AwaitGroups:
    count: int


@dataclass(frozen=True)
class Kill:
    agents: tuple[str, ...]


@dataclass(frozen=True)
class FillDisks:
    """Leaves no room on the disks of these agents, and makes room on all others."""

    agents: tuple[str, ...]


@dataclass(frozen=True)
class Partition:
    """Separates these agents from the others. Without agents, it ends the partition."""

    side: tuple[str, ...]


@dataclass(frozen=True)
class Throttle:
    agent: str
    kbits: int


@dataclass(frozen=True)
class Pause:
    """Lets a fault last. No step relies on what happens meanwhile."""

    seconds: float


@dataclass(frozen=True)
class Put:
    """Writes `count` keys: `key`, followed by a number."""

    agent: str
    key: str
    size: int
    count: int = 1
    copies: int = 1
    via: Via = "put"


@dataclass(frozen=True)
class Delete:
    agent: str
    key: str
    count: int = 1
    copies: int = 1
    via: Via = "put"


@dataclass(frozen=True)
class Merge:
    """Changes a counter, a set, a map, a maximum and a minimum."""

    agent: str
    copies: int


@dataclass(frozen=True)
class Flood:
    """Overwrites small keys from many connections. The agents in `kills` are killed amid the last writes."""

    agent: str
    writes: int
    copies: int = 1
    kills: tuple[str, ...] = ()


@dataclass(frozen=True)
class Count:
    """Waits until `count --key` finds the large values at all agents. Only a tree can count."""

    agent: str


@dataclass(frozen=True)
class Survey:
    """Lists the small values at each agent, which shows who has them. Reading large ones would fetch them."""


@dataclass(frozen=True)
class Watch:
    """Watches the keys below WATCHED with the Python client, until the history ends."""

    agent: str


SwarmStep = Start | Restart | Stop | AwaitExits | AwaitGroups | Kill | FillDisks | Partition | Throttle | Pause
ClientStep = Put | Delete | Merge | Flood | Count | Survey | Watch
Step = SwarmStep | ClientStep


@dataclass(frozen=True)
class History:
    """`tree` is a swarm from `init` and `join`. If `steady`, a client writes at all lasting agents all the time."""

    name: str
    tree: bool
    group_max: int | None
    kbits: int
    loss_permille: int
    steps: tuple[Step, ...]
    steady: bool = True

    def __str__(self) -> str:
        swarm = f"tree, groupMax {self.group_max or 'default'}" if self.tree else "flat"
        links = f"{self.kbits} kbit/s, {self.loss_permille / 10} % loss" + ("; steady writes" if self.steady else "")
        return "\n".join([f"{self.name}: {swarm}; {links}", *(f"  {step}" for step in self.steps)])
