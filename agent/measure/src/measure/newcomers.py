"""The figures of agents that join with an empty data directory. `scale` multiplies all counts."""

import json
import time
from collections.abc import Sequence
from functools import partial
from statistics import median
from typing import Any

from measure.agents import await_agreement
from measure.builds import Build, Skipped, Unmeasured
from measure.swarm import Agent, machine, wait_for
from measure.system import request, stop
from measure.table import Sample

PREFIX = "held/"
BATCH = 100
POLL_SECONDS = 0.05
CHART = {"MURMUR_JAVA_OPTS": "-Xmx64m"}
"""A quarter of the memory limit of the Helm chart."""


def catch_up(build: Build, seals: str, scale: float) -> Sample:
    """Times a new agent from when it listens until it has the root of the others, at two sizes of the state."""
    few, many = round(20_000 * scale), round(200_000 * scale)
    variables = {"MURMUR_SECURITY_SEALS": seals}
    figures = {}
    with machine(build) as host:
        holders = host.start_swarm([variables] * 2)
        for written, count in (0, few), (few, many):
            fill(holders, range(written, count))
            newcomer = host.start(holders, variables)
            started, cpu = time.monotonic(), [agent.cpu_seconds() for agent in (newcomer, *holders)]
            wait_for("catching up", partial(agree, newcomer, holders[0]), 600, POLL_SECONDS)
            figures[f"{count:,} entries, s"] = time.monotonic() - started
            figures[f"CPU of the new agent for {count:,}, s"] = newcomer.cpu_seconds() - cpu[0]
            figures[f"CPU of the others for {count:,}, s"] = sum(map(Agent.cpu_seconds, holders)) - sum(cpu[1:])
            stop(newcomer.process)
    ratio = figures[f"{many:,} entries, s"] / figures[f"{few:,} entries, s"]
    return {**figures, "time for ten times the entries, as a multiple": ratio}


def agree(one: Agent, other: Agent) -> bool:
    """An enrolment changes the root, so it cannot be read in advance."""
    return bool(one.get("health")["swarmRoot"] == other.get("health")["swarmRoot"])


def roll(build: Build, scale: float) -> Sample:
    """Replaces the oldest of three agents as soon as the newest is ready. Fails if a ready agent lacks an entry."""
    count, rolls = round(20_000 * scale), max(1, round(20 * scale))
    seconds, troubles = [], 0
    if build.is_secure:
        raise Skipped("would replace the only issuer")
    with machine(build) as host:
        agents = host.start_swarm([CHART] * 3)
        fill(agents, range(count))
        for _ in range(rolls * len(agents)):
            stop(agents.pop(0).process)
            agents.append(host.start(agents, CHART))
            started = time.monotonic()
            first = wait_for("becoming ready", partial(health_if_ready, agents[-1]), pause=POLL_SECONDS)
            seconds.append(time.monotonic() - started)
            healths = [first, *(agent.get("health") for agent in agents[:-1])]
            if (least := min(health["entries"] for health in healths if health["ready"])) < count:
                raise Unmeasured(f"after {len(seconds)} replacements, a ready agent has {least:,} of {count:,} entries")
            troubles += any(health["status"] == "degraded" for health in healths)
        for agent in agents:
            stored = agent.values(PREFIX)
            if lost := sum(stored.get(key(number)) != value(number) for number in range(count)):
                raise Unmeasured(f"{lost:,} acknowledged values are lost")
    return {
        f"replacements, with {count:,} entries": len(seconds),
        "until the median one is ready, s": median(seconds),
        "until the slowest one is ready, s": max(seconds),
        "replacements after which an agent is degraded": troubles,
    }


def health_if_ready(agent: Agent) -> dict[str, Any] | None:
    health: dict[str, Any] = agent.get("health")
    return health if health["ready"] else None


def fill(agents: Sequence[Agent], numbers: range) -> None:
    """Writes batches at the agents in turn, and waits until they agree."""
    for turn, first in enumerate(range(0, len(numbers), BATCH)):
        changes = [{"key": key(number), "value": value(number)} for number in numbers[first : first + BATCH]]
        wait_for("writing", partial(accepts, agents[turn % len(agents)], json.dumps({"changes": changes})))
    await_agreement(agents)


def accepts(agent: Agent, batch: str) -> bool:
    """Returns False if the agent is busy."""
    status, body = request(f"{agent.api}/v1/entries", "POST", batch, {"Content-Type": "application/json"})
    if status not in (200, 429, 503):
        raise Unmeasured(f"a write was refused: {body}")
    return status == 200


def key(number: int) -> str:
    return f"{PREFIX}{number}"


def value(number: int) -> str:
    return f"{number:0100}"
