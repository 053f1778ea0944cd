"""Three agents with twice the small entries that they are sized for, and with all their large values. That is nearly
all that they accept from peers, and the worst case for a collector. `scale` multiplies the time under load."""

import json
import os
import re
import time
from collections.abc import Sequence
from functools import partial
from http.client import HTTPException

from measure.agents import CONNECTIONS, for_seconds, writing_to
from measure.builds import Build, Unmeasured
from measure.load import PREFIX, Writer, write_while
from measure.swarm import DEATH, ELECTION, Agent, machine, wait_for
from measure.system import request
from measure.table import Sample

SIZE = 3
WRITERS = SIZE * CONNECTIONS
BATCH = 100
FULL = 507
LARGE_BYTES = 100_000
EVENTS = {"elections": ELECTION, "expired leases": "its lease expired", "false deaths": DEATH}


class SmallWriter(Writer):
    value_bytes = 8
    retried = (*Writer.retried, FULL)

    def receive(self) -> int | None:
        status = super().receive()
        self.skipped += status == FULL  # this agent had no room for the key, and would refuse it for ever
        return status


def overwrites(build: Build, scale: float) -> Sample:
    """Reports what it has seen also if the load breaks off, since an exit is one of the results."""
    figures: dict[str, float] = {}
    with machine(build) as host:
        options = f"{os.environ.get('MURMUR_JAVA_OPTS', '')} -XX:+PrintGC".strip()
        agents = host.start_swarm([{"MURMUR_JAVA_OPTS": options, "MURMUR_API_ROLE": "admin"}] * SIZE)
        wait_for("a leader", lambda: all("leader" in agent.get("leader") for agent in agents))
        time.sleep(1)  # the log lags
        before, problem = events(agents), ""
        try:
            load(agents, 600 * scale, figures)
        except (Unmeasured, OSError, HTTPException) as failure:
            problem = f"the load broke off: {failure!r}"
            time.sleep(5)  # for an agent to exit, and for the others to notice
        counts = {name: count - before[name] for name, count in events(agents).items()}
        counts["exits"] = sum(agent.process.poll() is not None for agent in agents)
        counts["unready agents"] = 0 if problem else sum(not agent.get("health")["ready"] for agent in agents)
        counts["loads that broke off"] = bool(problem)
        if any(counts.values()):
            host.keep_logs(problem or "the swarm was disturbed")
        figures["peak RSS of the largest survivor, MB"] = max(agent.peak_resident_mb() for agent in agents)
        return figures | collections("".join(agent.log.read_text() for agent in agents)) | counts


def events(agents: Sequence[Agent]) -> dict[str, int]:
    return {name: sum(agent.logged(pattern) for agent in agents) for name, pattern in EVENTS.items()}


def load(agents: Sequence[Agent], seconds: float, figures: dict[str, float]) -> None:
    began = time.monotonic()
    double_capacity(agents[0])
    wait_for("the capacity", lambda: all("swarm" in agent.get("capacity") for agent in agents))
    figures["large values, MB"] = fill_large(agents[0]) * LARGE_BYTES / 2**20
    count = fill(agents[0], 0)
    wait_for("copying", partial(has_settled, agents))
    for agent in agents[1:]:
        fill(agent, count)
    figures["entries that fit, at the emptiest agent"] = min(entries(agents))
    figures["at the fullest"] = max(entries(agents))
    figures["time to fill, s"] = time.monotonic() - began
    with writing_to(agents, max(1, count // WRITERS), SmallWriter) as writers:
        began = time.monotonic()
        try:
            write_while(writers, for_seconds(seconds))
        finally:
            figures["time under overwrites, s"] = taken = time.monotonic() - began
            figures["overwrites a second"] = sum(writer.acknowledged for writer in writers) / taken
            figures["refusals"] = sum(writer.refused for writer in writers)


def double_capacity(agent: Agent) -> None:
    own = agent.get("capacity")["agent"]
    doubled = json.dumps(own | {"entryBytes": 2 * own["entryBytes"]})
    status, body = request(f"{agent.api}/v1/capacity", "PUT", doubled, {"Content-Type": "application/json"})
    if status != 200:
        raise Unmeasured(f"the capacity was refused: {body}")


def fill_large(agent: Agent) -> int:
    """Returns how many large values fit."""

    def put(number: int) -> int | None:
        status, _ = request(f"{agent.api}/v1/entries/large/{number}", "PUT", f"{number:0{LARGE_BYTES}d}")
        return None if status in Writer.retried else status

    count = 0
    while wait_for("writing", partial(put, count), 60, 0.05) == 200:
        count += 1
    return count


def entries(agents: Sequence[Agent]) -> list[int]:
    return [agent.get("health")["entries"] for agent in agents]


def has_settled(agents: Sequence[Agent]) -> bool:
    """Full agents need not agree: a peer may run out of room a little sooner."""
    before = entries(agents)
    time.sleep(3)
    return entries(agents) == before


def fill(agent: Agent, first: int) -> int:
    """Writes the writers' keys from this number on, and returns the number at which the agent is full."""
    value = "0" * SmallWriter.value_bytes
    while True:
        keys = (f"{PREFIX}{number % WRITERS}/{number // WRITERS}" for number in range(first, first + BATCH))
        batch = json.dumps({"changes": [{"key": key, "value": value} for key in keys]})
        if wait_for("writing", partial(outcome, agent, batch), 60, 0.05) == FULL:
            return first
        first += BATCH


def outcome(agent: Agent, batch: str) -> int | None:
    """Returns None if the agent is busy."""
    status, body = request(f"{agent.api}/v1/entries", "POST", batch, {"Content-Type": "application/json"})
    if status in Writer.retried:
        return None
    if status != 200 and "problem:full" not in body:
        raise Unmeasured(f"a write was refused: {body}")
    return status


def collections(log: str) -> dict[str, float]:
    """Reads what -XX:+PrintGC logs, in a JVM or in a native executable."""
    found = {
        "longest pause of the collector, ms": r"Pause .* ([\d.]+)ms",
        "largest heap after a full collection, MB": r"Pause Full .*->([\d.]+)M",
    }
    return {name: max(map(float, values)) for name, pattern in found.items() if (values := re.findall(pattern, log))}
