"""The figures of installed agents. `scale` multiplies all durations and counts."""

import shutil
import time
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import ExitStack, contextmanager
from statistics import median

from measure.builds import Build, Unmeasured
from measure.load import PREFIX, Writer, write_while
from measure.serf import cluster
from measure.swarm import Agent, Process, cpu_seconds, swarm, wait_for
from measure.table import Sample

CONNECTIONS = 8
"""To each agent that is written to."""
FIRST_WRITES = 10_000
"""Not scaled, because the cost of a cold agent depends on it."""
SMALL = {"MURMUR_TREE_GROUP_MAX": "4", "MURMUR_TREE_GROUP_MIN": "2"}


def idle(build: Build, size: int, scale: float) -> Sample:
    """Runs as many agents of Serf at the same time, if it is installed."""
    with ExitStack() as running:
        peers = running.enter_context(cluster(size)) if shutil.which("serf") else []
        agents = running.enter_context(swarm(build, size))
        time.sleep(60 * scale)
        resident = median(agent.resident_mb() for agent in agents)
        private = median(agent.private_mb() for agent in agents)
        before = {each: (each.cpu_seconds(), each.wake_ups()) for each in (*agents, *peers)}
        seconds = 30 * scale
        time.sleep(seconds)

        def percent(side: Sequence[Process]) -> float:
            return median(100 * (each.cpu_seconds() - before[each][0]) / seconds for each in side)

        ours = percent(agents)
        figures = {
            f"RSS after {60 * scale:g} s, MB": resident,
            "of that private, MB": private,
            f"CPU in the next {seconds:g} s, % of a core": ours,
            "wake-ups a second": median((agent.wake_ups() - before[agent][1]) / seconds for agent in agents),
        }
        if peers:
            figures["Serf: private memory, MB"] = median(peer.private_mb() for peer in peers)
            figures["Serf: CPU, % of a core"] = theirs = percent(peers)
            figures["CPU, times Serf's"] = ours / theirs
        return figures


def overwrites(build: Build, size: int, scale: float) -> Sample:
    """Overwrites 1,000 keys at the first agent."""
    count = round(60_000 * scale)
    with swarm(build, size) as agents:
        with writing_to(agents[:1], keys=1000 // CONNECTIONS) as writers:
            write_while(writers, lambda writes: writes < count)
        loaded = agents[0].resident_mb()
        time.sleep(120 * scale)
        figures = {
            f"RSS of the writer after {count:,}, MB": loaded,
            f"{120 * scale:g} s later, MB": agents[0].resident_mb(),
            "RSS of the median agent then, MB": median(agent.resident_mb() for agent in agents),
        }
        await_agreement(agents)
        verify(agents, writers)
        return figures


def writes(build: Build, size: int, scale: float, own: Mapping[str, str] | None = None) -> Sample:
    with swarm(build, size, [own or {}] * size) as agents, writing_to(agents, keys=1000) as writers:
        started, in_first_period, cold_cpu = time.monotonic(), for_seconds(60 * scale), cpu_seconds(agents)
        cold = write_while(writers, lambda writes: writes < FIRST_WRITES)
        await_agreement(agents)
        cold_cpu = cpu_seconds(agents) - cold_cpu
        first = cold + write_while(writers, in_first_period)
        first_seconds = time.monotonic() - started
        await_agreement(agents)
        warm, own_cpu, cpu = time.monotonic(), time.process_time(), cpu_seconds(agents)
        count = write_while(writers, for_seconds(20 * scale))
        written, own_cpu = time.monotonic(), time.process_time() - own_cpu
        await_agreement(agents)
        agreed, cpu = time.monotonic(), cpu_seconds(agents) - cpu
        verify(agents, writers)
        return {
            f"CPU of all for each of the first {FIRST_WRITES:,}, ms": 1000 * cold_cpu / cold,
            f"writes a second in the first {60 * scale:g} s": first / first_seconds,
            f"writes a second in the next {20 * scale:g} s": count / (written - warm),
            "CPU of all agents for each of those, ms": 1000 * cpu / max(1, count),
            "CPU of the load generator, % of a core": 100 * own_cpu / (written - warm),
            "from the last write until all agree, s": agreed - written,
            "writes a second, from the first until all agree": (first + count) / (agreed - started),
            "agents that declared a live member dead": sum(agent.deaths_logged() > 0 for agent in agents),
        }


def for_seconds(seconds: float) -> Callable[[int], bool]:
    end = time.monotonic() + seconds
    return lambda _: time.monotonic() < end


@contextmanager
def writing_to(agents: Sequence[Agent], keys: int, kind: type[Writer] = Writer) -> Iterator[list[Writer]]:
    with ExitStack() as connections:
        writers = []
        for number, agent in enumerate(list(agents) * CONNECTIONS):
            writers.append(kind(agent.api, number, keys))
            connections.enter_context(writers[-1].socket)
        yield writers


def await_agreement(agents: Sequence[Agent]) -> None:
    wait_for("agreeing on one state", lambda: len({agent.get("health")["swarmRoot"] for agent in agents}) == 1)


def verify(agents: Sequence[Agent], writers: Sequence[Writer]) -> None:
    """Fails unless the agents, which agree, have every acknowledged value."""
    stored = agents[-1].values(PREFIX).items()
    if lost := sum(item not in stored for writer in writers for item in writer.values().items()):
        raise Unmeasured(f"{lost:,} acknowledged values are lost")
