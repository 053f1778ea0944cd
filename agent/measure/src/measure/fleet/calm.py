"""The stages without a fault: a write, and rest."""

import random
import time
from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path
from statistics import mean, median

from measure.builds import Unmeasured
from measure.fleet import network
from measure.fleet.fleet import Fleet, ip_address, results
from measure.fleet.jvm import Jvm, seconds_of
from measure.fleet.monitor import Span
from measure.fleet.trial import Trial
from measure.fleet.verdict import Verdict
from measure.swarm import total
from measure.table import Sample

FOLLOWER_DATAGRAMS = "datagrams a second of a follower"
FOLLOWER_DATAGRAMS_MAX = 5
CPU = "CPU of an agent, % of a core"


def write(trial: Trial, verdict: Verdict) -> None:
    span, times = Span(trial.fleet), []
    for _ in range(5):
        times.append(1000 * spread(trial))
        time.sleep(1)
    verdict.show("the first write is at all agents after, ms", times[0])
    verdict.show("  the median of 5", median(times))
    verdict.require_if_timed("  the slowest", max(times), 1000)
    verdict.show("datagrams a second of an agent", span.datagrams())
    trial.await_health("the writes")


def spread(trial: Trial) -> float:
    fleet = trial.fleet
    key, response = trial.writes.put(random.choice(sorted(fleet.members)), "timed")
    ((accepted, began),) = results([response])
    if accepted != "true":
        raise Unmeasured("a healthy agent refused a write")
    arrivals = fleet.arrivals[key]
    if not fleet.wait_for(lambda: len(arrivals) >= len(fleet.members), trial.pace.patience):
        raise Unmeasured(f"a write is at {len(arrivals)} agents after {trial.pace.patience:.0f} s")
    return max(arrivals.values()) - seconds_of(began)


def idle(trial: Trial, verdict: Verdict) -> None:
    for label, value in idle_figures(trial, settling=10).items():
        verdict.require_if_timed(label, value, FOLLOWER_DATAGRAMS_MAX if label == FOLLOWER_DATAGRAMS else None)


def idle_figures(trial: Trial, settling: float) -> Sample:
    fleet, agents = trial.fleet, len(trial.fleet.members)
    time.sleep(settling * trial.pace.scale)
    before = usage(fleet.jvms)
    with network.counting_senders() as sent:
        span = Span(fleet)
        time.sleep(20 * trial.pace.scale)
    seconds, trial.idle_datagrams = span.seconds(), span.datagrams()
    after = usage(fleet.jvms)
    if fault := trial.monitor.faults(time.monotonic() - 2):
        raise Unmeasured(f"the idle fleet is not healthy: {fault}")
    agent_seconds = agents * (after.at - before.at)
    cpu, compilers = after.cpu - before.cpu, after.compilers - before.compilers
    return {
        FOLLOWER_DATAGRAMS: mean(sent.get(ip_address(agent), 0) for agent in followers(fleet)) / seconds,
        "  of an agent, including the leaders": trial.idle_datagrams,
        CPU: 100 * cpu / agent_seconds,
        "  without the JIT compilers": 100 * (cpu - compilers) / agent_seconds,
        "wake-ups a second of an agent": (after.wake_ups - before.wake_ups) / agent_seconds,
        "threads for each agent": after.threads / agents,
    }


def followers(fleet: Fleet) -> Iterator[int]:
    return (agent for agent in fleet.members if not fleet.states[agent].leads)


@dataclass
class Usage:
    """What the JVMs have used, without the threads that observe the agents."""

    at: float
    cpu: float
    compilers: float = 0
    wake_ups: int = 0
    threads: int = 0


def usage(jvms: Sequence[Jvm]) -> Usage:
    used = Usage(time.monotonic(), sum(jvm.cpu_seconds() for jvm in jvms))
    for thread in (thread for jvm in jvms for thread in Path(f"/proc/{jvm.process.pid}/task").iterdir()):
        with suppress(FileNotFoundError, ProcessLookupError):  # the thread has just ended
            name, cpu = (thread / "comm").read_text(), int((thread / "schedstat").read_text().split()[0]) / 1e9
            if name.startswith("fleet-sampler"):
                used.cpu -= cpu
            elif not name.startswith("fleet-"):
                used.compilers += cpu if "CompilerThre" in name else 0
                used.wake_ups += total("voluntary_ctxt_switches", thread / "status")
                used.threads += 1
    return used
