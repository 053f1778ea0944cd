"""A fleet under test: its growth, and what every fault is judged by."""

import time
from collections.abc import Collection, Iterator
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass
from pathlib import Path

from measure.builds import Unmeasured
from measure.fleet.fleet import Fleet, Plan, results
from measure.fleet.monitor import Extremes, Monitor, Span
from measure.fleet.verdict import Verdict
from measure.fleet.writes import Writes

GROWTH_PATIENCE = 120
"""The least number of seconds to wait for the next admission, and for health after the last."""
TRAFFIC_FACTOR = 4
LEADERLESS_SECONDS = 5
LARGE = 300
"""A fleet with more agents has longer to recover, and no limit on its traffic."""


@dataclass(frozen=True)
class Pace:
    starts: float
    """Agents a second, while a fleet grows."""
    write_interval: float
    churn_seconds: float
    scale: float
    """Multiplies the long durations."""
    patience: float
    """How long to wait for a recovery. It exceeds the limits, so that a late recovery gets its figure."""
    plain_growth: float | None = None
    """The seconds in which a plain fleet formed in this run."""


class Trial:
    def __init__(self, plan: Plan, pace: Pace, logs: Path, resources: ExitStack) -> None:
        self.pace = pace
        self.fleet = Fleet(plan, logs, resources)
        self.monitor = Monitor(self.fleet, resources)
        self.writes = Writes(self.fleet)
        self.idle_datagrams: float | None = None
        self.growth_seconds: float | None = None

    def grow(self) -> float:
        """Starts all agents at a fixed rate, however the swarm fares. Returns the time until it is healthy."""
        fleet, began = self.fleet, time.monotonic()
        fleet.found()
        founded, starts = time.monotonic(), []
        for agent in range(1, fleet.plan.agents):
            sleep_until(founded + agent / self.pace.starts)
            starts.append(fleet.start(agent))
        results(starts)
        patience = max(self.pace.patience, GROWTH_PATIENCE)
        self.await_admissions(patience)
        admitted = time.monotonic() - began
        self.growth_seconds = admitted + self.await_health("the last admission", patience)
        return self.growth_seconds

    def await_admissions(self, patience: float) -> None:
        """Waits until every agent has had its leaders once, for as long as their number rises."""
        admitted = self.monitor.extremes.once_led
        while (count := len(admitted)) < self.fleet.plan.agents:
            if not self.fleet.wait_for(lambda: len(admitted) > count, patience):
                raise Unmeasured(f"no agent admitted for {patience:.0f} s: {self.monitor.faults(time.monotonic() - 2)}")

    def await_health(self, after: str, seconds: float | None = None) -> float:
        seconds = seconds or self.pace.patience
        took, fault = self.monitor.await_health(seconds)
        if took is None:
            raise Unmeasured(f"not healthy {seconds:.0f} s after {after}: {fault}")
        return took

    def idle_rate(self) -> float:
        """Returns the datagrams a second of an idle agent, which the stage `idle` may have measured."""
        if self.idle_datagrams is None:
            time.sleep(10 * self.pace.scale)  # gossip backs off
            span = Span(self.fleet)
            time.sleep(max(1, 5 * self.pace.scale))
            self.idle_datagrams = span.datagrams()
        return self.idle_datagrams

    @contextmanager
    def fault(self, verdict: Verdict, *, limits_traffic: bool = False, spared: Collection[int] = ()) -> Iterator[None]:
        """Writes during a fault, and then judges the recovery."""
        is_large = self.fleet.plan.agents > LARGE
        idle = self.idle_rate() if limits_traffic and verdict.is_timed else None
        span, extremes = Span(self.fleet), Extremes(self.fleet)
        self.monitor.extremes = extremes
        self.monitor.note("the fault begins")
        try:
            with self.writes.continually(self.pace.write_interval, spared):
                yield
            self.monitor.note("the fault has ended")
            with self.writes.continually(self.pace.write_interval):
                verdict.require_if_timed("healthy after, s", self.await_health("the fault"), 30 if is_large else 20)
        finally:
            datagrams = span.datagrams()
            verdict.show("datagrams a second of an agent", datagrams)
            if idle:
                verdict.require_if_timed(
                    "  times the idle rate", datagrams / idle, None if is_large else TRAFFIC_FACTOR
                )
            verdict.show("  in the busiest second", extremes.datagrams)
            verdict.show("cores in use", span.cores())
        self.check_writes(verdict)

    @contextmanager
    def sparing_the_running(self, verdict: Verdict) -> Iterator[None]:
        """Requires that only agents which have yet to start, or have stopped, are declared dead."""
        earlier = len(self.fleet.false_deaths)
        try:
            yield
        finally:
            verdict.require("running members declared dead", len(set(self.fleet.false_deaths[earlier:])), 0)

    @contextmanager
    def orderly_change(self, verdict: Verdict) -> Iterator[None]:
        """A fault in which agents only start and leave, so that none may count as dead."""
        try:
            with self.sparing_the_running(verdict), self.fault(verdict):
                yield
        finally:
            extremes = self.monitor.extremes
            verdict.require_if_timed("members seen dead", len(extremes.dead), 0)
            verdict.require_if_timed("log lines about deaths", extremes.deaths_logged(), 0)
            label = f"longest without a leader, s {extremes.outages.group}".rstrip()
            verdict.require_if_timed(label, extremes.outages.longest, LEADERLESS_SECONDS)

    def check_writes(self, verdict: Verdict) -> None:
        lost, incomplete = self.writes.await_spread(self.pace.patience)
        verdict.require(f"writes lost, of {len(self.writes.acknowledged):,} so far", lost, 0)
        if incomplete > lost:
            verdict.fail(f"{incomplete - lost:,} writes are not at all agents after {self.pace.patience:.0f} s")


def sleep_until(moment: float) -> None:
    time.sleep(max(0, moment - time.monotonic()))
