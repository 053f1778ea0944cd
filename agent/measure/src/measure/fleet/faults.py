"""The stages in which the machine, the network or the load is at fault."""

import os
import random
import subprocess
import sys
import time
from collections.abc import Sequence
from contextlib import ExitStack

from measure.builds import Unmeasured
from measure.fleet import network
from measure.fleet.fleet import Fleet, results
from measure.fleet.jvm import Jvm
from measure.fleet.trial import LEADERLESS_SECONDS, Trial, sleep_until
from measure.fleet.verdict import Verdict

BUSY_PROCESSES = 4
"""For each core. The scheduler prefers threads that have slept, so a single one would hardly delay the agents."""

SAVE_SECONDS = 3
"""By default an agent acknowledges a write before it saves it. This is ample time to do so."""

VALUES_SECONDS = 300


def suspend(jvms: Sequence[Jvm], seconds: float) -> None:
    for jvm in jvms:
        jvm.pause()
    time.sleep(seconds)
    for jvm in jvms:
        jvm.resume()


def pause(trial: Trial, verdict: Verdict, seconds: float) -> None:
    with trial.fault(verdict, limits_traffic=True):
        suspend(trial.fleet.jvms[::2], seconds)


def throttle(trial: Trial, verdict: Verdict) -> None:
    with trial.fault(verdict, limits_traffic=True):
        began = time.monotonic()
        for second in range(max(1, round(60 * trial.pace.scale))):
            sleep_until(began + second + 0.7)
            suspend(trial.fleet.jvms, 0.3)


def busy(trial: Trial, verdict: Verdict) -> None:
    seconds = 60 * trial.pace.scale
    spin = f"import time\nend = time.monotonic() + {seconds}\nwhile time.monotonic() < end: pass"
    with trial.fault(verdict, limits_traffic=True), ExitStack() as running:
        for _ in range(BUSY_PROCESSES * len(os.sched_getaffinity(0))):
            running.callback(running.enter_context(subprocess.Popen([sys.executable, "-c", spin])).kill)
        time.sleep(seconds)


def partition(trial: Trial, verdict: Verdict) -> None:
    fleet = trial.fleet
    with trial.fault(verdict), network.partition(map(fleet.port, range(0, fleet.plan.jvms, 2))):
        time.sleep(30 * trial.pace.scale)


def crash(trial: Trial, verdict: Verdict) -> None:
    fleet = trial.fleet
    third = random.sample(sorted(fleet.members), len(fleet.members) // 3)
    with trial.fault(verdict, spared=third):
        results(map(fleet.crash, third))
        time.sleep(15 * trial.pace.scale)
        results(map(fleet.start, third))


def power_cut(trial: Trial, verdict: Verdict) -> None:
    fleet = trial.fleet
    agents = random.sample(sorted(fleet.members), len(fleet.members))
    results([trial.writes.put(agents[0])[1]])
    time.sleep(SAVE_SECONDS)
    fleet.cut_power()
    with trial.sparing_the_running(verdict), trial.fault(verdict):
        began = time.monotonic()
        results(map(fleet.start, agents))
        verdict.show("all agents have started after, s", time.monotonic() - began)


def values(trial: Trial, verdict: Verdict) -> None:
    """The fault lasts while the values spread."""
    fleet, count = trial.fleet, max(1, round(2000 * trial.pace.scale))
    writers = random.sample(sorted(fleet.members), min(4, len(fleet.members)))
    sizes = [random.randint(1024, 16 * 1024) for _ in range(count)]

    def write_more() -> bool:
        """Writes until an agent pushes back."""
        while sizes:
            batch = [(agent, sizes.pop()) for agent in writers[: len(sizes)]]
            responses = results(trial.writes.put(agent, size=size)[1] for agent, size in batch)
            if refused := [size for (_, size), done in zip(batch, responses, strict=True) if done[0] != "true"]:
                sizes.extend(refused)
                return False
        return True

    with trial.fault(verdict):
        began = time.monotonic()
        if not fleet.wait_for(write_more, VALUES_SECONDS):
            raise Unmeasured(f"{len(sizes):,} values are still refused after {VALUES_SECONDS} s")
        verdict.show(f"{count:,} values are accepted after, s", time.monotonic() - began)
        if any(trial.writes.await_spread(VALUES_SECONDS)):
            raise Unmeasured(f"the values are not at all agents {VALUES_SECONDS} s later")
        verdict.show("  at all agents after, s", time.monotonic() - began)


def failover(trial: Trial, verdict: Verdict) -> None:
    fleet = trial.fleet
    for how, stop in ("leaves", fleet.leave), ("crashes", fleet.crash):
        results([trial.writes.put(random.choice(sorted(fleet.members)))[1]])
        trial.writes.await_spread(trial.pace.patience)
        leader = leader_of(fleet)
        if leader is None:
            raise Unmeasured("the swarm has lost its leader without a fault")
        began, stopped = time.monotonic(), stop(leader)
        if not fleet.wait_for(lambda: leader_of(fleet) is not None, trial.pace.patience):
            raise Unmeasured(f"no leader {trial.pace.patience:.0f} s after the last one {how}")
        verdict.require_if_timed(f"a new leader when one {how}, s", time.monotonic() - began, LEADERLESS_SECONDS)
        results([stopped])
        results([fleet.start(leader)])
        verdict.show("  healthy after its restart, s", trial.await_health("the former leader's restart"))
    trial.check_writes(verdict)


def leader_of(fleet: Fleet) -> int | None:
    """Returns the member that acts as the leader of the swarm."""
    states = fleet.states.copy().items()
    return next((agent for agent, state in states if agent in fleet.members and state.top in state.leads), None)
