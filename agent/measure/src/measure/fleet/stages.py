"""The list of stages, and the fleet that each needs."""

from collections.abc import Callable
from dataclasses import dataclass, replace
from functools import partial

from measure.fleet import calm, changes, faults, growth, halves
from measure.fleet.fleet import SEEDS, Plan
from measure.fleet.trial import Trial
from measure.fleet.verdict import Verdict


@dataclass(frozen=True)
class Stage:
    title: str
    run: Callable[[Trial, Verdict], None]
    plan: Callable[[Plan], Plan] = lambda plan: plan


def halved(plan: Plan) -> Plan:
    return replace(plan, agents=max(len(SEEDS), plan.agents // 2))


def distant(plan: Plan, round_trip: float) -> Plan:
    return replace(plan, agents=min(20, plan.agents), round_trip=round_trip)


STAGES = {
    "growth": Stage("agents start in cold JVMs", growth.growth),
    "write": Stage("small writes", calm.write),
    "idle": Stage("nothing happens", calm.idle),
    "pause-3": Stage("half are paused for 3 s", partial(faults.pause, seconds=3)),
    "pause-20": Stage("half are paused for 20 s", partial(faults.pause, seconds=20)),
    "throttle": Stage("all are paused for 300 ms of each second", faults.throttle),
    "busy": Stage("other work takes all cores", faults.busy),
    "partition": Stage("the halves are cut off from each other", faults.partition),
    "crash": Stage("a third crash and restart", faults.crash),
    "power-cut": Stage("all JVMs are killed, and all agents restart at once", faults.power_cut),
    "power-cut-halves": Stage("all are killed, and return in two halves", halves.power_cut, halves.short_retention),
    "rolling-restart": Stage("all restart in batches", changes.rolling_restart),
    "churn": Stage("0.5 % are replaced each second", changes.churn),
    "scale-in": Stage("14 of 15 leave at once", changes.scale_in),
    "values": Stage("a burst of values of 1 to 16 KiB", faults.values, halved),
    "rtt-80": Stage("the leader stops, at a round trip of 80 ms", faults.failover, partial(distant, round_trip=0.08)),
    "rtt-300": Stage("the leader stops, at a round trip of 300 ms", faults.failover, partial(distant, round_trip=0.3)),
}
