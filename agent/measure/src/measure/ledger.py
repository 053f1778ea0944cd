"""One durable shard of three agents beside three members of etcd, on the same disk.

The same clients write 100 bytes to each leader. etcd takes its turns before the agents start and after they stop, so
that their compilers do not slow it down. `scale` multiplies all durations.
"""

import json
import shutil
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
from statistics import mean

from measure.builds import ROOT, Build, Skipped, output
from measure.peers import etcd, etcd_leader
from measure.swarm import Agent, free_addresses, machine, swarm, wait_for
from measure.system import request
from measure.table import Sample

CLIENTS = (1, 64)
TURN_SECONDS = 5
SIZE = 3


@dataclass(frozen=True)
class Turn:
    """The writes a second of one load, and what all three agents spent on each write."""

    rate: float
    cpu_ms: float
    wake_ups: float


@dataclass(frozen=True)
class Clients:
    program: Path
    seconds: float

    def rate(self, dialect: str, url: str, count: int) -> float:
        return float(json.loads(output(self.program, "load", dialect, url, str(count), str(self.seconds)))["perSecond"])

    def turn(self, agents: Sequence[Agent], count: int) -> Turn:
        def spent() -> tuple[float, int]:
            return sum(agent.cpu_seconds() for agent in agents), sum(agent.wake_ups() for agent in agents)

        url = wait_for("electing a leader", lambda: leading_agent(agents))
        cpu, wake_ups = spent()
        rate = self.rate("murmur", url, count)
        cpu_after, wake_ups_after = spent()
        writes = max(1, rate * self.seconds)
        return Turn(rate, 1000 * (cpu_after - cpu) / writes, (wake_ups_after - wake_ups) / writes)


@contextmanager
def clients_and_etcd(build: Build, scale: float) -> Iterator[tuple[Clients, Callable[[], str]]]:
    if not (shutil.which("etcd") and shutil.which("go")):
        raise Skipped("needs etcd and go")
    with machine(build) as host:
        members = etcd(host, SIZE).urls
        clients = Clients(host.work / "clients", TURN_SECONDS * scale)
        output("go", "-C", ROOT / "agent/sidecar/src/test/go", "build", "-buildvcs=false", "-o", clients.program)
        yield clients, lambda: etcd_leader(members)


def beside_etcd(build: Build, scale: float) -> Sample:
    with clients_and_etcd(build, scale) as (clients, leading_member):

        def etcd_turn() -> dict[int, float]:
            return {count: clients.rate("etcd-grpc", leading_member(), count) for count in CLIENTS}

        before = etcd_turn()
        with swarm(build, SIZE, founders()) as agents:
            turns = [{count: clients.turn(agents, count) for count in CLIENTS} for _ in range(8)]
            figures = {"RSS of the largest agent, MB": max(agent.resident_mb() for agent in agents)}
        after = etcd_turn()
    periods = {
        f"first {10 * scale:g} s": turns[:1],
        f"first {60 * scale:g} s": turns[:6],
        f"next {20 * scale:g} s": turns[6:],
    }
    for count in CLIENTS:
        who = f"{count} client{'s' * (count > 1)}"
        peer = mean([before[count], after[count]])
        figures[f"{who}, etcd: writes a second"] = peer
        for period, taken in periods.items():
            rate = mean(turn[count].rate for turn in taken)
            figures[f"{who}, {period}: writes a second"] = rate
            figures[f"{who}, {period}: times etcd"] = rate / peer
        figures[f"{who}, first turn: CPU for each write, ms"] = turns[0][count].cpu_ms
        figures[f"{who}, last turn: CPU for each write, ms"] = turns[-1][count].cpu_ms
        figures[f"{who}, last turn: wake-ups for each write"] = turns[-1][count].wake_ups
    return figures


def founders() -> list[dict[str, str]]:
    names = ",".join(f"agent-{number}" for number in range(SIZE))
    return [{"MURMUR_LEDGER_BIND": bind, "MURMUR_LEDGER_FOUNDERS": names} for bind in free_addresses(SIZE)]


def leading_agent(agents: Sequence[Agent]) -> str | None:
    """Returns the API of the leader, once that accepts a write."""
    if request(f"{agents[0].api}/v1/ledger/first", "PUT", "1")[0] != 200:
        return None
    leader = agents[0].get("ledger-status")["shards"][0]["leader"]
    return agents[int(leader.removeprefix("agent-"))].api if leader else None
