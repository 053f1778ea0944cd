"""The stage in which a fleet returns from a power cut in two halves."""

import random
import threading
import time
from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from dataclasses import replace
from http.client import HTTPException

from measure.builds import Unmeasured
from measure.fleet import health, network
from measure.fleet.faults import SAVE_SECONDS
from measure.fleet.fleet import Plan, results
from measure.fleet.jvm import Response
from measure.fleet.monitor import ask
from measure.fleet.trial import Trial, sleep_until
from measure.fleet.verdict import Verdict

RETENTION_SECONDS = 31
"""About the shortest that the default settings allow."""

APART_SECONDS = 4 * RETENTION_SECONDS
ROUNDS = 20
"""In each, both halves write a key and delete one, so that both always have a tombstone to collect."""

MISLEADING_SECONDS = 5
REUNION_SECONDS = 30
HALVES = range(2)
"""The even and the odd agents. A half's number is also that of a seed in it."""


def short_retention(plan: Plan) -> Plan:
    return replace(plan, settings={**plan.settings, "gossip.tombstone": f"{RETENTION_SECONDS}s"})


def power_cut(trial: Trial, verdict: Verdict) -> None:
    fleet, writes = trial.fleet, trial.writes
    network.nft("list tables")  # skips the stage while the fleet is intact
    agents = random.sample(sorted(fleet.members), len(fleet.members))
    keys = write_everywhere(trial, agents)
    fleet.cut_power()
    with network.partition(map(fleet.port, range(0, fleet.plan.jvms, 2))):
        trial.monitor.note("the halves start")
        starts = {agent: fleet.start(agent) for agent in agents}
        with judging_answers(trial, verdict, starts):
            results(starts.values())
            write_apart(trial, verdict, keys)
    trial.monitor.note("the halves are reunited")
    with writes.continually(trial.pace.write_interval):
        try:
            verdict.require_if_timed("healthy after the reunion, s", trial.await_health("the reunion"), REUNION_SECONDS)
        except Unmeasured as problem:
            verdict.fail(str(problem))  # the data is still worth a check
        time.sleep(2 * RETENTION_SECONDS)
    trial.check_writes(verdict)
    verdict.require(f"deleted keys revived, of {len(writes.deleted):,}", writes.revived(), 0)


def write_everywhere(trial: Trial, agents: Sequence[int]) -> list[str]:
    """Returns keys that are on every agent's disk, twice as many as will be deleted."""
    puts = dict(trial.writes.put(random.choice(agents)) for _ in range(2 * len(HALVES) * ROUNDS))
    if any(done[0] != "true" for done in results(puts.values())) or any(trial.writes.await_spread(trial.pace.patience)):
        raise Unmeasured("the first writes are not at all agents")
    time.sleep(SAVE_SECONDS)
    return list(puts)


def write_apart(trial: Trial, verdict: Verdict, keys: list[str]) -> None:
    began, accepted = time.monotonic(), Counter[tuple[int, str]]()
    for turn in range(1, ROUNDS + 1):
        for half in HALVES:
            writer, deleter = random.sample([agent for agent in trial.fleet.members if agent % 2 == half], 2)
            accepted[half, "write"] += results([trial.writes.put(writer)[1]])[0][0] == "true"
            accepted[half, "deletion"] += trial.writes.delete(deleter, keys.pop())
        sleep_until(began + turn * APART_SECONDS / ROUNDS)
    for (half, kind), count in accepted.items():
        if not count:
            verdict.fail(f"the half of a{half} accepted no {kind}")


@contextmanager
def judging_answers(trial: Trial, verdict: Verdict, starts: Mapping[int, Response]) -> Iterator[None]:
    ended = threading.Event()
    with ThreadPoolExecutor(len(HALVES)) as threads:
        samplers = [threads.submit(sample, trial, half, starts, ended) for half in HALVES]
        try:
            yield
        finally:
            ended.set()
    for half, sampler in zip(HALVES, samplers, strict=True):
        kinds, longest = sampler.result()
        verdict.show(f"answers of a{half} while apart", kinds.total())
        verdict.show("  flagged partial", kinds["partial"])
        verdict.show("  whole, but omitting agents", kinds["misleading"])
        verdict.require_if_timed("  the longest such stretch, s", longest, MISLEADING_SECONDS)
        if not kinds:
            verdict.fail(f"a{half} never answered")


def sample(
    trial: Trial, half: int, starts: Mapping[int, Response], ended: threading.Event
) -> tuple[Counter[str], float]:
    """Returns how many answers of each kind a half's seed gave, and for how long at most they were misleading."""
    kinds, stretches = Counter[str](), health.Outages()
    while not ended.wait(1):
        asked = time.monotonic()
        running = {agent for agent, start in starts.items() if start.done()}
        try:
            count, pages = ask(half, "count?partial=true"), [ask(half, "members?limit=1000")]
            while after := pages[-1].get("next"):
                pages.append(ask(half, f"members?after={after}"))
        except (OSError, HTTPException) as failure:
            trial.monitor.note(f"a{half}: no answer: {failure}")
            continue
        beyond = {f"a{agent}" for agent in running if agent % 2 != half}
        answers = health.judge_apart(len(running), beyond, pages, count)
        trial.monitor.note(f"a{half}: members is {answers['members']}, count is {answers['count']}")
        kinds.update(answers.values())
        stretches.update(asked, [route for route, kind in answers.items() if kind == "misleading"])
    stretches.update(time.monotonic(), ())
    return kinds, stretches.longest
