"""Dissemination, failure detection and idle cost, beside Serf. `scale` multiplies all durations and counts."""

import http.client
import time
from collections.abc import Callable, Sequence
from contextlib import ExitStack, closing
from functools import partial
from statistics import median
from urllib.parse import urlsplit

from measure.builds import Build, Unmeasured
from measure.serf import Serf, cluster
from measure.swarm import Agent, Process, swarm, wait_for
from measure.system import request
from measure.table import Sample

VALUE = "x" * 56


def beside_serf(build: Build, size: int, scale: float) -> Sample:
    with cluster(size) as peers, swarm(build, size) as agents, ExitStack() as connections:
        watches = [watch(agent, connections) for agent in agents]
        update, event = partial(write, agents, watches), partial(broadcast, peers)
        count = max(1, round(20 * scale))
        figures = {**spread("cold", range(count), update, event), **idle(agents, peers, 30 * scale)}
        for number in range(count, 26 * count):
            update(number)
        figures |= spread(f"after {25 * count} more", range(26 * count, 27 * count), update, event)
        crashes = [(*kill_leader(agents), kill_last(peers)) for _ in range(max(1, size // 2))]
        names = "all know the next leader, s", "all know of the crash, s", "the same in Serf, s"
        return figures | {name: median(times) for name, times in zip(names, zip(*crashes, strict=True), strict=True)}


def watch(agent: Agent, connections: ExitStack) -> http.client.HTTPResponse:
    connection = connections.enter_context(closing(http.client.HTTPConnection(urlsplit(agent.api).netloc, timeout=30)))
    connection.request("GET", "/v1/watch?prefix=update/")
    return connection.getresponse()


def write(agents: Sequence[Agent], watches: Sequence[http.client.HTTPResponse], number: int) -> None:
    """Returns once every agent's watch has delivered the write."""
    status, _ = request(f"{agents[number % len(agents)].api}/v1/entries/update/{number}", "PUT", VALUE)
    if status != 200 or not all(any(f'"update/{number}"'.encode() in line for line in each) for each in watches):
        raise Unmeasured(f"write {number} did not reach all agents")


def broadcast(peers: Sequence[Serf], number: int) -> None:
    peers[number % len(peers)].request("event", {"Name": f"update-{number}", "Payload": VALUE})
    for peer in peers:
        peer.await_line(f"user-event: update-{number}\n")


def spread(when: str, numbers: range, update: Callable[[int], None], event: Callable[[int], None]) -> Sample:
    ours, theirs = zip(*((millis(update, number), millis(event, number)) for number in numbers), strict=True)
    return {f"a write reaches all, {when}, ms": median(ours), f"Serf's event, {when}, ms": median(theirs)}


def millis(send: Callable[[int], None], number: int) -> float:
    time.sleep(0.33)  # each update is alone, at another point of the gossip interval
    started = time.perf_counter()
    send(number)
    return 1000 * (time.perf_counter() - started)


def idle(agents: Sequence[Process], peers: Sequence[Process], seconds: float) -> Sample:
    time.sleep(seconds)
    before = {each: each.cpu_seconds() for each in (*agents, *peers)}
    time.sleep(seconds)
    figures = {}
    for name, side in ("idle", agents), ("idle Serf", peers):
        figures[f"{name}: % of a core"] = median(100 * (each.cpu_seconds() - before[each]) / seconds for each in side)
        figures[f"{name}: RSS, MB"] = median(each.resident_mb() for each in side)
        figures[f"{name}: private, MB"] = median(each.private_mb() for each in side)
    return figures


def kill_leader(agents: list[Agent]) -> tuple[float, float]:
    """Returns the seconds until the others know a successor, and until they have declared the leader dead."""
    leader = wait_for("a leader", lambda: next((agent for agent in agents if agent.get("leader")["acts"]), None))
    term = leader.get("leader")["term"]
    agents.remove(leader)
    started = time.monotonic()
    leader.process.kill()

    def until(what: str, holds: Callable[[Agent], bool]) -> float:
        for agent in agents:
            wait_for(what, partial(holds, agent), pause=0.02)
        return time.monotonic() - started

    elected = until("an election", lambda agent: (now := agent.get("leader"))["term"] > term and "leader" in now)
    return elected, until("detecting a crash", lambda agent: agent.get("health")["members"] == len(agents))


def kill_last(peers: list[Serf]) -> float:
    victim, started = peers.pop(), time.monotonic()
    victim.process.kill()
    for peer in peers:
        peer.await_line(f"EventMemberFailed: {victim.name} ")
    return time.monotonic() - started
