"""What it costs to save a write, with default settings. `scale` multiplies all durations and counts."""

import time
from statistics import median

from measure.builds import Build, Unmeasured
from measure.ledger import SIZE, clients_and_etcd
from measure.swarm import Agent, swarm
from measure.system import request
from measure.table import Sample

WARM_UP_TURNS = 12
TURNS = 5
LARGE_VALUES = 14
PAUSE_SECONDS = 0.25
"""Longer than `store.interval`, so that no two writes share a save."""


def beside_etcd(build: Build, scale: float) -> Sample:
    """One client writes 100 bytes to one of three agents, and in turns to the leader of three members of etcd."""
    with clients_and_etcd(build, scale) as (clients, leading_member), swarm(build, SIZE) as agents:
        rates = [clients.rate("murmur-entry", agents[0].api, 1) for _ in range(WARM_UP_TURNS)]
        turns = [
            (clients.rate("murmur-entry", agents[0].api, 1), clients.rate("etcd-grpc", leading_member(), 1))
            for _ in range(TURNS)
        ]
    return {
        "a write in the first turn, ms": 1000 / rates[0],
        f"a write after {WARM_UP_TURNS * clients.seconds:g} s, ms": median(1000 / ours for ours, _ in turns),
        "etcd's put, ms": median(1000 / theirs for _, theirs in turns),
        "times etcd's": median(theirs / ours for ours, theirs in turns),
    }


def beside_values(build: Build, scale: float) -> Sample:
    """Two lone agents, of which one has the large values, take the same small writes."""
    with swarm(build, 1) as (without,), swarm(build, 1) as (beside,):
        for number in range(LARGE_VALUES):
            put(beside, f"large/{number}", f"{number:01000000}")
        turns = [cpu_ms([without, beside], max(1, round(20 * scale))) for _ in range(3 * TURNS)][TURNS:]
    return {
        "CPU of a small write, ms": median(turn[0] for turn in turns),
        f"the same beside {LARGE_VALUES} MB, ms": median(turn[1] for turn in turns),
        "times the CPU without them": median(turn[1] / turn[0] for turn in turns),
    }


def cpu_ms(agents: list[Agent], writes: int) -> list[float]:
    """Returns what each agent spends on one write."""
    before = [agent.cpu_seconds() for agent in agents]
    for number in range(writes):
        for agent in agents:
            put(agent, "small", str(number))
        time.sleep(PAUSE_SECONDS)
    return [1000 * (agent.cpu_seconds() - earlier) / writes for agent, earlier in zip(agents, before, strict=True)]


def put(agent: Agent, key: str, value: str) -> None:
    status, body = request(f"{agent.api}/v1/entries/{key}", "PUT", value)
    if status != 200:
        raise Unmeasured(f"a write failed: {body}")
