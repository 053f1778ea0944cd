"""Watches a fleet: writes its timeline, keeps the worst values of a stage, and waits for its health."""

import json
import re
import threading
import time
from contextlib import ExitStack
from http.client import HTTPException
from typing import Any

from measure.fleet import health, network
from measure.fleet.fleet import API_PORT, SEEDS, Fleet, clock
from measure.swarm import DEATH, ELECTION
from measure.system import request

SAMPLE_SECONDS = 0.25
STEADY_SECONDS = 3
"""Health counts only if it lasts this long, because the effects of a fault can be late."""


def ask(seed: int, path: str) -> Any:
    status, body = request(f"http://127.0.0.1:{API_PORT + seed}/v1/{path}", headers={"Cache-Control": "no-cache"})
    if status != 200:
        raise HTTPException(f"{path} gives {status}")
    return json.loads(body)


class Span:
    """What has happened since a moment."""

    def __init__(self, fleet: Fleet) -> None:
        self.fleet = fleet
        self.began = time.monotonic()
        self.sent = network.udp("OutDatagrams")
        self.dropped = network.udp("RcvbufErrors")
        self.cpu = {jvm: jvm.cpu_seconds() for jvm in fleet.jvms}

    def seconds(self) -> float:
        return time.monotonic() - self.began

    def datagrams(self) -> float:
        """Returns the rate for each agent. The relay sends each datagram a second time."""
        sent = (network.udp("OutDatagrams") - self.sent) / (2 if self.fleet.plan.round_trip else 1)
        return sent / self.seconds() / max(1, len(self.fleet.members))

    def drops(self) -> int:
        return network.udp("RcvbufErrors") - self.dropped

    def cores(self) -> float:
        return sum(max(0, jvm.cpu_seconds() - self.cpu.get(jvm, 0)) for jvm in self.fleet.jvms) / self.seconds()


class Extremes:
    """The worst that was seen since a moment."""

    def __init__(self, fleet: Fleet) -> None:
        self.outages = health.Outages()
        self.once_led: set[int] = set()
        self.member_outages = health.Outages()
        self.datagrams = 0.0
        self.dead: set[str] = set()
        self.dead_before = {name for state in fleet.snapshot()[0] for name in state.dead}
        self.log_sizes = {jvm.log: jvm.log.stat().st_size for jvm in fleet.jvms}

    def follow_members(self, states: dict[int, health.AgentState]) -> None:
        led = {agent for agent, state in states.items() if state.led}
        self.once_led |= led
        self.member_outages.update(time.monotonic(), {f"a{agent}" for agent in self.once_led & states.keys() - led})

    def deaths_logged(self) -> int:
        """Counts lines. They also show a death that is refuted between two samples. A refused report is none."""
        return self.logged(DEATH)

    def elections_logged(self) -> int:
        return self.logged(ELECTION)

    def logged(self, pattern: str) -> int:
        return sum(len(re.findall(pattern.encode(), log.read_bytes()[size:])) for log, size in self.log_sizes.items())


class Monitor:
    def __init__(self, fleet: Fleet, resources: ExitStack) -> None:
        self.fleet = fleet
        self.extremes = Extremes(fleet)
        self.gathers = 0
        self.timeline = resources.enter_context((fleet.logs / "timeline.log").open("w", buffering=1))
        self.closed = threading.Event()
        thread = threading.Thread(target=self.watch, daemon=True)
        thread.start()
        resources.callback(thread.join)
        resources.callback(self.closed.set)

    def note(self, text: str) -> None:
        self.timeline.write(f"{clock()} {text}\n")

    def watch(self) -> None:
        second = Span(self.fleet)
        while not self.closed.wait(SAMPLE_SECONDS):
            staying, leaving = self.fleet.snapshot()
            extremes, dead = self.extremes, {name for state in staying + leaving for name in state.dead}
            extremes.outages.update(time.monotonic(), health.leaderless_groups(staying, leaving))
            extremes.follow_members(self.fleet.states.copy())
            extremes.dead |= dead - extremes.dead_before
            if second.seconds() >= 1:
                extremes.datagrams = max(extremes.datagrams, second.datagrams())
                groups = len({state.groups[0] for state in staying if state.groups})
                self.note(
                    f"agents={len(staying)} groups={groups} datagrams={second.datagrams():.1f} drops={second.drops()} "
                    f"cores={second.cores():.2f} dead={len(dead)} {self.faults(time.monotonic() - 1)}".rstrip()
                )
                second = Span(self.fleet)

    def faults(self, sampled_after: float) -> str:
        silent = sum(jvm.sampled < sampled_after for jvm in self.fleet.jvms)
        return health.describe(({"silent-jvms": silent} if silent else {}) | health.faults(self.fleet.snapshot()[0]))

    def wrong_answer(self) -> str:
        """Asks the next seed about the whole swarm."""
        self.gathers += 1
        seed = SEEDS[self.gathers % len(SEEDS)]
        try:
            members, count = ask(seed, "members?status=live&limit=1"), ask(seed, "count?partial=true")
            wrong = health.wrong_answer(len(self.fleet.members), members, count)
        except (OSError, HTTPException) as failure:
            wrong = f"no answer: {failure}"
        self.note(wrong or "the answers are whole and exact")
        return wrong

    def await_health(self, seconds: float) -> tuple[float | None, str]:
        """Returns the time until the fleet became healthy and stayed so, or else None and the last fault."""
        began = asked = time.monotonic()
        healthy: float | None = None
        fault = ""

        def is_decided() -> bool:
            nonlocal asked, healthy, fault
            if found := self.faults(max(began, time.monotonic() - 2)):
                healthy, fault = None, found
            elif time.monotonic() >= asked:
                wrong = self.wrong_answer()
                asked = time.monotonic() + 1  # each gather is load on the fleet
                healthy, fault = (None, wrong) if wrong else (healthy or time.monotonic(), "")
            now = time.monotonic()
            return now - healthy >= STEADY_SECONDS if healthy else now - began > seconds

        self.fleet.wait_for(is_decided, float("inf"), SAMPLE_SECONDS)
        return (healthy - began, "") if healthy else (None, fault)
