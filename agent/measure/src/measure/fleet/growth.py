"""The stage in which a fleet forms."""

from measure.fleet.fleet import results
from measure.fleet.monitor import Span
from measure.fleet.trial import LEADERLESS_SECONDS, Trial
from measure.fleet.verdict import Verdict

UNTIMED_LEADERLESS_SECONDS = 30
SECURE_TIME_RATIO = 2
AGREEMENTS_MAX = 60
AGREEMENTS_AGENTS = 140
"""A larger fleet takes longer to form, and its agents greet one more peer each second."""


def growth(trial: Trial, verdict: Verdict) -> None:
    span = Span(trial.fleet)
    try:
        seconds = trial.grow()
        verdict.show("healthy after the first start, s", seconds)
        if plain := trial.pace.plain_growth:
            verdict.require_if_timed("  times that of the plain fleet", seconds / plain, SECURE_TIME_RATIO)
    finally:
        verdict.show("CPU of an agent, ms", 1000 * span.cores() * span.seconds() / trial.fleet.plan.agents)
        judge_members(trial, verdict)
        judge_work(trial, verdict)


def judge_members(trial: Trial, verdict: Verdict) -> None:
    extremes = trial.monitor.extremes
    verdict.show("agents admitted", len(extremes.once_led))
    verdict.show("groups", len({state.groups[0] for state in trial.fleet.snapshot()[0] if state.groups}))
    verdict.require("members seen dead", len(extremes.dead), 0)
    verdict.require("log lines about deaths", extremes.deaths_logged(), 0)
    outages, limit = extremes.member_outages, LEADERLESS_SECONDS if verdict.is_timed else UNTIMED_LEADERLESS_SECONDS
    verdict.require(f"longest that a member lost its leaders, s {outages.group}".rstrip(), outages.longest, limit)
    verdict.show("datagrams of an agent in the busiest second", extremes.datagrams)


def judge_work(trial: Trial, verdict: Verdict) -> None:
    fleet = trial.fleet
    responses = results(jvm.request("counters") for jvm in fleet.jvms)
    agreements, splits, failed_probes = (sum(map(int, column)) for column in zip(*responses, strict=True))
    limit = AGREEMENTS_MAX if fleet.plan.agents <= AGREEMENTS_AGENTS else None
    verdict.require_if_timed("key agreements of an agent", agreements / fleet.plan.agents, limit)
    levels = {group.partition(":")[0] for state in fleet.snapshot()[0] for group in state.groups}
    founded = len(levels) + 2 * splits
    verdict.show("groups founded: one a level, two a split", founded)
    verdict.require_if_timed("elections won", trial.monitor.extremes.elections_logged(), founded)
    verdict.show("failed probes", failed_probes)
