"""A tree of many agents, each in a process of its own. `scale` multiplies the time at rest."""

import time
from collections.abc import Sequence
from dataclasses import replace
from functools import partial
from statistics import median

from measure.builds import Build, Unmeasured
from measure.fleet.health import wrong_answer
from measure.swarm import Agent, cpu_seconds, free_addresses, machine, wait_for
from measure.system import request
from measure.table import Sample

STARTS_A_SECOND = 10
PATIENCE_SECONDS = 180


def crowd(build: Build, size: int, scale: float) -> Sample:
    with machine(replace(build, is_secure=True)) as host:
        agents = host.start_swarm([{}])
        began, joining = time.monotonic(), []
        for number, address in enumerate(free_addresses(size - 1), 1):
            time.sleep(max(0, began + number / STARTS_A_SECOND - time.monotonic()))
            words = ["join", f"--dir={host.work}/agent-{number}", f"--bind={address}"]
            joining.append(host.spawn_agent(f"agent-{number}", words, {"MURMUR_JOIN_TOKEN": host.token}))
        agents += [Agent(each.process, each.log) for each in joining]
        figures = {"until all listen, s": time.monotonic() - began}
        await_health(agents)
        figures["until they are one healthy tree, s"] = time.monotonic() - began
        figures["CPU of all until then, s"] = cpu_seconds(agents)
        figures["a write is at all, asked in turn, s"] = spread(agents)
        before, seconds = [agent.cpu_seconds() for agent in agents], 30 * scale
        time.sleep(seconds)
        spent = [agent.cpu_seconds() - cpu for agent, cpu in zip(agents, before, strict=True)]
        found, accusers = fault(agents), sum(agent.deaths_logged() > 0 for agent in agents)
        if found or accusers:
            host.keep_logs(found or "a live member was declared dead")
        return figures | {
            f"median CPU in the next {seconds:g} s, % of a core": 100 * median(spent) / seconds,
            "CPU of all, % of a core": 100 * sum(spent) / seconds,
            "private memory of the median agent, MB": median(agent.private_mb() for agent in agents),
            "private memory of the largest, MB": max(agent.private_mb() for agent in agents),
            "memory of all (PSS), MB": sum(agent.proportional_mb() for agent in agents),
            "groups": agents[0].get("count?partial=true")["groups"],
            "still healthy (1) or not (0)": int(not found),
            "agents that declared a live member dead": accusers,
        }


def await_health(agents: Sequence[Agent]) -> None:
    deadline = time.monotonic() + PATIENCE_SECONDS
    while found := fault(agents):
        if time.monotonic() > deadline:
            raise Unmeasured(f"not healthy after {PATIENCE_SECONDS} s: {found}")
        time.sleep(1)  # each question is load on the tree


def fault(agents: Sequence[Agent]) -> str:
    """Returns the first thing that keeps the agents from being one tree with leaders and no trouble."""
    for agent in reversed(agents):
        health = agent.get("health")
        if not health["ready"] or health["troubles"]:
            return f"{agent.log.stem} is {health['lifecycle']}, with the troubles {health['troubles']}"
        if "leader" not in agent.get("leader"):
            return f"{agent.log.stem} has no leader"
    for agent in agents[0], agents[-1]:
        members, count = agent.get("members?status=live&limit=1"), agent.get("count?partial=true")
        if "coverage" not in members or "partial" not in count:
            return f"{agent.log.stem} cannot count the swarm"
        if wrong := wrong_answer(len(agents), members, count):
            return wrong
    return ""


def spread(agents: Sequence[Agent]) -> float:
    def succeeds(agent: Agent, method: str, body: str | None = None) -> bool:
        return request(f"{agent.api}/v1/entries/greeting", method, body)[0] == 200

    wait_for("writing", partial(succeeds, agents[-1], "PUT", "hello"), 30)
    began = time.monotonic()
    for agent in agents:
        wait_for("spreading a write", partial(succeeds, agent, "GET"), 30, 0.02)
    return time.monotonic() - began
