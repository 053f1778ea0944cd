"""The figures of installed agents. `scale` multiplies all durations and counts."""

import time
from collections.abc import Callable, Iterator, Sequence
from contextlib import ExitStack, contextmanager
from statistics import median

from measure.builds import Build, Unmeasured
from measure.load import PREFIX, Writer, write_while
from measure.swarm import Agent, swarm, wait_for
from measure.table import Sample

CONNECTIONS = 8
"""To each agent that is written to."""


def idle(build: Build, size: int, scale: float) -> Sample:
    with swarm(build, size) as agents:
        time.sleep(60 * scale)
        resident = median(agent.resident_mb() for agent in agents)
        private = median(agent.private_mb() for agent in agents)
        before = [(agent, agent.cpu_seconds(), agent.wake_ups()) for agent in agents]
        seconds = 30 * scale
        time.sleep(seconds)
        return {
            f"RSS after {60 * scale:g} s, MB": resident,
            "of that private, MB": private,
            f"CPU in the next {seconds:g} s, % of a core": median(
                100 * (agent.cpu_seconds() - cpu) / seconds for agent, cpu, _ in before
            ),
            "wake-ups a second": median((agent.wake_ups() - count) / seconds for agent, _, count in before),
        }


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


def writes(build: Build, size: int, scale: float) -> Sample:
    with swarm(build, size) as agents, writing_to(agents, keys=1000) as writers:
        started = time.monotonic()
        first = write_while(writers, for_seconds(60 * scale))
        warm, own_cpu, cpu = time.monotonic(), time.process_time(), sum(agent.cpu_seconds() for agent in agents)
        count = write_while(writers, for_seconds(20 * scale))
        written, own_cpu = time.monotonic(), time.process_time() - own_cpu
        cpu = sum(agent.cpu_seconds() for agent in agents) - cpu
        await_agreement(agents)
        agreed = time.monotonic()
        verify(agents, writers)
        return {
            f"writes a second in the first {60 * scale:g} s": first / (warm - started),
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
def writing_to(agents: Sequence[Agent], keys: int) -> Iterator[list[Writer]]:
    with ExitStack() as connections:
        writers = []
        for number, agent in enumerate(list(agents) * CONNECTIONS):
            writers.append(Writer(agent.api, number, keys))
            connections.enter_context(writers[-1].socket)
        yield writers


def await_agreement(agents: Sequence[Agent]) -> None:
    wait_for("agreeing on one state", lambda: len({agent.get("health")["swarmRoot"] for agent in agents}) == 1)


def verify(agents: Sequence[Agent], writers: Sequence[Writer]) -> None:
    """Fails unless the agents, which agree, have every acknowledged value."""
    stored = agents[-1].values(PREFIX).items()
    if lost := sum(item not in stored for writer in writers for item in writer.values().items()):
        raise Unmeasured(f"{lost:,} acknowledged values are lost")
