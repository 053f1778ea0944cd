"""Draws a history from a seed, and builds the fixed ones.

A stopping agent can always reach a running one with enough room within the default api.drain, unless it restarts
or is a job.
"""

import itertools
import random
from collections.abc import Callable, Iterable
from dataclasses import replace

from .history import (
    EAGER_MAX,
    INLINE_MAX,
    WATCHED,
    Agent,
    AwaitExits,
    AwaitGroups,
    Count,
    Delete,
    FillDisks,
    Flood,
    History,
    Kill,
    Merge,
    Partition,
    Pause,
    Put,
    Restart,
    Start,
    Step,
    Stop,
    Survey,
    Throttle,
    Via,
    Watch,
)

# Every agent fetches every large value, so these bound a history's CPU time.
LIVE_BYTES_MAX = 4_500_000
TIGHT_MIB, TIGHT_LIVE_BYTES_MAX = 4, 2_200_000
SMALL_MIB = 2
SHORT_DRAIN_SECONDS = 2
# Long enough for a cut-off agent to declare its peers dead.
ISOLATION_SECONDS = 15


def names(agents: Iterable[Agent]) -> tuple[str, ...]:
    return tuple(agent.name for agent in agents)


class Author:
    """Appends steps, and tracks the agents and large values that they leave."""

    def __init__(self, seed: int, tree: bool, limits: str = "default", kills: bool = False) -> None:
        self.random = random.Random(seed)
        self.tree, self.limits, self.kills = tree, limits, kills
        self.disk_share = 1 if tree else self.random.choice([0, 0.5, 1])
        self.kbits = self.random.choice([10_000, 10_000, 20_000, 100_000])
        self.steps: list[Step] = []
        self.streams = False
        self.running: list[Agent] = []
        self.large: dict[str, Put] = {}
        self.live_bytes_max = TIGHT_LIVE_BYTES_MAX if limits == "tight" else LIVE_BYTES_MAX
        self.names = (f"agent{number}" for number in itertools.count(1))
        self.numbers = itertools.count(1)

    def chance(self, share: float) -> bool:
        return self.random.random() < share

    def any_agent(self) -> Agent:
        return self.random.choice(self.running)

    def copies(self, most: int) -> int:
        return self.random.choice([1, 1, min(2, most), min(3, most)])

    def new_key(self) -> str:
        return f"{self.random.choice([WATCHED, 'plain/', 'plain/'])}{next(self.numbers)}/"

    def add_agent(self) -> None:
        # The first agent's limits become the capacity of a swarm from `init`.
        small = self.limits == "unequal" and len(self.running) > 1 and all(each.roomy for each in self.running)
        contents = SMALL_MIB if small else TIGHT_MIB if self.limits == "tight" else None
        disk = self.chance(self.disk_share)
        # With a data directory, the exit code would not tell that the time was too short.
        drain = SHORT_DRAIN_SECONDS if self.kills and not disk and self.chance(0.3) else None
        self.running.append(Agent(next(self.names), disk, contents, not small, drain))
        self.steps.append(Start(self.running[-1]))

    def stop(self, *agents: Agent, meanwhile: tuple[Step, ...] = ()) -> None:
        self.steps += [Stop(names(agents)), *meanwhile, AwaitExits()]
        self.running = [agent for agent in self.running if agent not in agents]

    def kill(self, agent: Agent) -> None:
        self.steps.append(Kill((agent.name,)))
        self.running.remove(agent)

    def end(self, agent: Agent) -> None:
        if self.kills and self.chance(0.3):
            self.kill(agent)
        else:
            self.stop(agent)

    def put_large(self, put: Put) -> None:
        """First deletes older values, until this one fits."""
        self.large.pop(put.key, None)
        while sum(each.size * each.count for each in [put, *self.large.values()]) > self.live_bytes_max:
            old = self.large.pop(self.random.choice(list(self.large)))
            self.steps.append(Delete(put.agent, old.key, old.count, via=self.random.choice(["put", "batch"])))
        self.large[put.key] = put
        self.steps.append(put)

    def write(self, agent: Agent, reachable: int | None = None) -> None:
        if self.kills:
            self.steps.append(Survey())
        name, copies = agent.name, self.copies(reachable or len(self.running))
        kind = self.random.choice(["small", "many", "large", "large", "lazy", "overwrite", "delete", "merge"])
        earlier = [step for step in self.steps if isinstance(step, Put)]
        via: Via = self.random.choice(["put", "put", "batch", "import"])
        if kind == "many":
            size, count = self.random.randint(INLINE_MAX + 1, 22_000), self.random.randint(40, 70)
            self.put_large(Put(name, self.new_key(), size, count, copies, "import" if via == "import" else "put"))
        elif kind == "large":
            size = self.random.choice([INLINE_MAX + 1, 100_000, 400_000, EAGER_MAX])
            self.put_large(Put(name, self.new_key(), size, 2, copies, "import" if via == "import" else "put"))
        elif kind == "lazy":
            self.put_large(Put(name, self.new_key(), EAGER_MAX + self.random.choice([1, 200_000]), 1, copies))
        elif kind == "overwrite" and earlier:
            old = self.random.choice(earlier)
            self.put_large(Put(name, old.key, self.random.choice([10, 20_000]), min(old.count, 70), copies))
        elif kind == "delete" and earlier:
            self.steps.append(Delete(name, self.random.choice(earlier).key, 1, copies))
        elif kind == "merge":
            self.steps.append(Merge(name, copies))
        else:
            size, count = self.random.choice([(10, 120), (300, 60), (3000, 20), (INLINE_MAX, 5)])
            self.steps.append(Put(name, self.new_key(), size, count, copies, via))

    def replace(self, agent: Agent) -> None:
        self.add_agent()
        if self.chance(0.5):
            self.write(agent)
        self.end(agent)

    def replace_all(self) -> None:
        for agent in list(self.running):
            self.replace(agent)

    def replace_one(self) -> None:
        self.replace(self.any_agent())

    def stop_two(self) -> None:
        pair = self.random.sample(self.running, 2)
        self.add_agent()
        self.add_agent()
        for agent in pair:
            self.write(agent)
        self.stop(*pair)

    def restart(self) -> None:
        agent = self.any_agent()
        self.write(agent)
        self.end(agent)
        self.write(self.any_agent())
        self.steps.append(Start(agent))
        self.running.append(agent)

    def partition(self) -> None:
        agent, other = self.random.sample(self.running, 2)
        leaves = self.chance(0.4)
        if leaves:
            self.add_agent()
        self.steps.append(Partition((agent.name,)))
        self.write(agent, 1)
        self.write(other, len(self.running) - 1)
        seconds = self.random.choice([1, 3, 6])
        if leaves and seconds == 1:
            self.steps.append(Pause(ISOLATION_SECONDS))
        reunion = Pause(seconds), Partition(())
        if leaves:
            self.stop(agent, meanwhile=reunion)
        else:
            self.steps += reunion

    def flood(self) -> None:
        agent = self.any_agent()
        self.add_agent()
        self.steps.append(Flood(agent.name, self.random.choice([300, 800])))
        self.stop(agent)

    def overwrite_and_kill(self) -> None:
        """The overwritten values exceed a tight limit."""
        agent, key = self.random.choice([each for each in self.running if each.roomy]), self.new_key()
        for copies in [2] * (9 if self.limits == "tight" else 2) + [1]:
            self.put_large(Put(agent.name, key, 900_000, 1, copies))
        if self.tree:
            self.steps.append(Count(agent.name))
        self.kill(agent)
        self.add_agent()

    def kill_during_transfer(self) -> None:
        agent = self.any_agent()
        self.add_agent()
        self.steps.append(Throttle(agent.name, 1000))
        self.put_large(Put(agent.name, f"{WATCHED}{next(self.numbers)}/", 800_000))
        self.steps.append(Pause(1))
        self.kill(agent)

    def write_briefly(self, agent: Agent, copies: int = 1) -> None:
        """Sends few requests, because each may wait for a save that never comes."""
        size, count = self.random.choice([(7000, 64), (5000, 128), (300, 128)])
        self.steps.append(Put(agent.name, self.new_key(), size, count, copies, "batch"))
        self.steps.append(Put(agent.name, self.new_key(), self.random.choice([10, INLINE_MAX]), 8, copies))

    def interrupt(self, agents: list[Agent], kills: bool) -> None:
        """Ends agents at once, and restarts them on disks with room, and with their peers in reach."""
        self.steps += [Kill(names(agents))] if kills else [Stop(names(agents)), AwaitExits()]
        self.steps += [FillDisks(()), Partition(()), Restart(tuple(agents))]

    def kill_all(self) -> None:
        self.write(self.any_agent())
        flood = Flood(self.any_agent().name, 300, self.copies(len(self.running)), names(self.running))
        self.steps += [flood, Restart(tuple(self.running))]

    def fill_one_disk(self) -> None:
        """The list before the stop binds its exit code: 0 promises the writes that have failed too."""
        agent = Agent(next(self.names), True, TIGHT_MIB if self.limits == "tight" else None)
        self.steps += [Start(replace(agent, drain_seconds=SHORT_DRAIN_SECONDS)), FillDisks((agent.name,))]
        if self.chance(0.3):
            self.write(agent)
        else:
            self.steps.append(Partition((agent.name,)))
        self.write_briefly(agent)
        self.steps.append(Survey())
        self.interrupt([agent], kills=self.chance(0.3))
        self.running.append(agent)

    def fill_all_disks(self) -> None:
        self.steps.append(FillDisks(names(self.running)))
        self.write_briefly(self.any_agent(), self.copies(len(self.running)))
        job = self.start_job()
        self.write_briefly(job, self.copies(2))
        self.steps += [Stop((job.name,)), AwaitExits()]
        self.interrupt(self.running, kills=self.chance(0.5))

    def start_job(self) -> Agent:
        job = Agent(next(self.names), False, drain_seconds=SHORT_DRAIN_SECONDS, ephemeral=True)
        self.steps.append(Start(job))
        return job

    def cut_off_job(self) -> None:
        """A job receives a stream of writes, while its own wait behind a slow link."""
        self.streams = True
        job = self.start_job()
        self.steps += [Merge(job.name, 1), Throttle(job.name, 1000)]
        self.write_briefly(job)
        self.steps += [Pause(self.random.choice([0, 2])), Partition((job.name,))]
        self.steps += [Kill((job.name,))] if self.chance(0.3) else [Stop((job.name,)), AwaitExits()]
        self.steps.append(Partition(()))

    def episodes(self, seed: int) -> list[Callable[[], None]]:
        episodes = [self.replace_one, self.stop_two, self.restart, self.partition, self.flood]
        chosen = self.random.sample(episodes, 2)
        if self.kills:
            chosen[0] = self.random.choice([chosen[0], self.overwrite_and_kill, self.kill_during_transfer])
        if self.disk_share == 1:
            chosen[1] = [self.kill_all, self.fill_one_disk, self.fill_all_disks, self.cut_off_job][seed % 4]
        chosen.append(self.replace_all if self.chance(0.6) else self.random.choice(episodes))
        self.random.shuffle(chosen)
        return chosen

    def finish(self) -> tuple[Step, ...]:
        """The oldest remaining agent has been watched since its first start."""
        start = next(step for step in self.steps if isinstance(step, Start) and step.agent in self.running)
        self.steps.insert(self.steps.index(start) + 1, Watch(start.agent.name))
        return (*self.steps, Put(self.running[-1].name, WATCHED + "last", 10))


def drawn(seed: int) -> History:
    choices = random.Random(f"swarm {seed}")
    tree, limits = choices.random() < 0.5, choices.choice(["default", "default", "tight", "unequal"])
    groups = tree and choices.random() < 0.25
    author = Author(seed, tree, limits, kills=choices.random() < 0.5)
    for _ in range(5 if groups else 3):
        author.add_agent()
    if groups:
        author.steps.append(AwaitGroups(2))
    for episode in author.episodes(seed):
        author.write(author.any_agent())
        if tree and author.kills and author.chance(0.3):
            author.steps.append(Count(author.any_agent().name))
        episode()
    loss = choices.choice([0, 0, 2, 5, 10])
    # Steady writes give every stopping agent something new, which hides whether it hands over older writes.
    steady = choices.random() < 0.6 or author.streams
    return History(f"seed-{seed}", tree, 4 if groups else None, author.kbits, loss, author.finish(), steady)


def replaced_twice(tree: bool) -> History:
    """Each agent of a flat swarm, or of a tree of three groups, writes and is replaced. Then so is its successor."""
    author = Author(0, tree)
    author.disk_share = 1 if tree else 0
    for _ in range(9 if tree else 3):
        author.add_agent()
    if tree:
        author.steps.append(AwaitGroups(3))
    first = author.running[0].name
    author.steps += [Put(first, "prompt/", 20_000, 100, 3), Put(first, "lazy/", EAGER_MAX + 1), Merge(first, 1)]
    for number in range(2 * len(author.running)):
        old = author.running[0]
        author.add_agent()
        author.steps += [Merge(old.name, 1), Put(old.name, f"small/{number}/", 100, 20, via="batch")]
        author.steps.append(Put(old.name, f"{WATCHED}{number}/", 200_000 if tree else EAGER_MAX))
        author.stop(old)
    return History("tree" if tree else "flat", tree, 4 if tree else None, 10_000, 0, author.finish())
