"""Runs stages one after another, on one fleet for as long as it passes and fits."""

import itertools
import time
from contextlib import ExitStack
from dataclasses import dataclass
from pathlib import Path
from statistics import median

from measure.builds import Skipped, Unmeasured
from measure.fleet import calm
from measure.fleet.fleet import Plan
from measure.fleet.stages import STAGES
from measure.fleet.trial import Pace, Trial
from measure.fleet.verdict import Verdict
from measure.table import Comparison, Sample, row


@dataclass(frozen=True)
class Baseline:
    """A fleet with which the stage `idle` is compared."""

    name: str
    plan: Plan
    cpu_ratio_max: float = 1
    settling: float = 30


class Run:
    def __init__(self, plan: Plan, pace: Pace, logs: Path, is_timed: bool) -> None:
        self.plan, self.pace, self.logs, self.is_timed = plan, pace, logs, is_timed
        self.resources = ExitStack()
        self.trial: Trial | None = None
        self.folders = (logs / f"fleet-{number}" for number in itertools.count(1))
        self.folder = logs
        self.growth_seconds: float | None = None
        """That of the last fleet that was closed, if it became healthy."""

    def close(self) -> None:
        if self.trial:
            self.growth_seconds = self.trial.growth_seconds
        self.trial = None
        self.resources.close()

    def new_trial(self, plan: Plan) -> Trial:
        self.close()
        self.folder = next(folder for folder in self.folders if not folder.exists())
        self.folder.mkdir(parents=True)
        self.trial = Trial(plan, self.pace, self.folder, self.resources)
        return self.trial

    def grown_trial(self, plan: Plan) -> Trial:
        if self.trial and self.trial.fleet.plan == plan and len(self.trial.fleet.members) == plan.agents:
            return self.trial
        trial = self.new_trial(plan)
        trial.grow()
        return trial

    def stage(self, name: str, against: Baseline | None = None, turns: int = 1) -> str:
        """Runs a stage and prints its figures. Returns passed, skipped or FAILED."""
        stage, verdict, began = STAGES[name], Verdict(self.is_timed), time.monotonic()
        plan, outcome = stage.plan(self.plan), "passed"
        print(f"{name}: {plan.agents:,} {'secure ' if plan.is_secure else ''}agents; {stage.title}", flush=True)
        try:
            if name == "idle" and against:
                self.compare_idle(against, turns, verdict)
            else:
                trial = self.new_trial(plan) if name == "growth" else self.grown_trial(plan)
                trial.monitor.note(f"== {name}")
                stage.run(trial, verdict)
        except Skipped as reason:
            verdict.lines, outcome = [f"  {reason}"], "skipped"
        except Unmeasured as problem:
            verdict.fail(str(problem))
        summary = f"  {outcome}, in {time.monotonic() - began:.0f} s"
        if verdict.has_failed:
            outcome, summary = "FAILED", f"  FAILED; the timeline and the logs are in {self.folder}"
            self.close()
        print(*verdict.lines, summary, sep="\n", flush=True)
        return outcome

    def compare_idle(self, against: Baseline, turns: int, verdict: Verdict) -> None:
        def measure(fleet: Baseline) -> Sample:
            trial = self.new_trial(fleet.plan)
            trial.grow()
            return calm.idle_figures(trial, against.settling)

        name = self.plan.host.name if self.plan.is_secure == against.plan.is_secure else "secure"
        comparison = Comparison([Baseline(name, self.plan), against])
        comparison.run(measure, turns)
        self.folder = self.logs
        verdict.lines += [row("", [name, against.name], "ratio"), *comparison.lines()]
        if comparison.problems:
            if comparison.has_failed():
                raise Unmeasured("the fleets could not be compared")
            raise next(iter(comparison.problems.values()))
        ours, theirs = comparison.samples
        datagrams = median(sample[calm.FOLLOWER_DATAGRAMS] for sample in ours)
        verdict.require_if_timed(calm.FOLLOWER_DATAGRAMS, datagrams, calm.FOLLOWER_DATAGRAMS_MAX)
        ratios = [our[calm.CPU] / their[calm.CPU] for our, their in zip(ours, theirs, strict=True)]
        verdict.require_if_timed("the ratio of CPU", median(ratios), against.cpu_ratio_max)
