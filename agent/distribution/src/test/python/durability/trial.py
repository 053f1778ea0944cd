"""Runs one history in namespaces of its own, and reports the checker's verdict."""

import os
import shutil
import time
import traceback
from collections import defaultdict
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, nullcontext, suppress
from dataclasses import dataclass
from pathlib import Path

from support import MODULE, until

from . import history as steps
from .checker import Checker, Violation, check
from .client import Client
from .history import History, Step
from .observer import Observer, listed, survey
from .swarm import PATIENCE, Swarm

KEPT_LOGS = MODULE / "target/durability"
# How long reads, watches and health may lag once all agents list the same.
SETTLE_SECONDS = 45


@dataclass(frozen=True)
class Outcome:
    summary: str
    report: str  # empty if the history passed


class Trial:
    def __init__(self, history: History, launchers: Sequence[Path], cleanup: ExitStack) -> None:
        self.history = history
        self.swarm = Swarm(history, launchers, cleanup)
        self.client, self.observer = Client(self.swarm), Observer()

    def log(self, step: object) -> None:
        with open("steps.log", "a") as log:
            print(time.strftime("%H:%M:%S"), f"{self.swarm.now():5.1f}", step, file=log)

    def perform(self, step: Step) -> None:
        swarm, hosts = self.swarm, self.swarm.hosts
        self.log(step)
        match step:
            case steps.Start(agent):
                swarm.start([agent])
            case steps.Restart(agents):
                swarm.start(agents)
            case steps.Stop(agents):
                for name in agents:
                    swarm.stop(name)
            case steps.AwaitExits():
                swarm.await_exits()
            case steps.AwaitGroups(count):
                until(lambda: len({host.get("leader").get("group") for host in swarm.running()} - {None}) >= count)
            case steps.Kill(names):
                swarm.kill(names)
            case steps.FillDisks(names):
                swarm.fill_disks(names)
            case steps.Partition(side):
                swarm.partition(side)
            case steps.Throttle(name, kbits):
                hosts[name].limit(kbits)
            case steps.Pause(seconds):
                time.sleep(seconds)
            case steps.Put():
                self.client.put(step)
            case steps.Delete():
                self.client.delete(step)
            case steps.Merge(name, copies):
                self.client.merge(hosts[name], copies)
            case steps.Flood():
                self.client.flood(step)
            case steps.Count(name):
                self.client.count(hosts[name])
            case steps.Survey():
                survey(swarm)
            case steps.Watch(name):
                self.observer.watch(hosts[name])

    def run(self) -> list[Violation]:
        with self.client.writing() if self.history.steady else nullcontext():
            for step in self.history.steps:
                self.perform(step)
        self.log("the checks")
        first, *others = hosts = self.swarm.running()
        with suppress(AssertionError):  # the checker names the differences
            until(lambda: all(listed(first) == listed(other) for other in others), PATIENCE, 1)
        violations: list[Violation] = []

        def passes() -> bool:
            with ThreadPoolExecutor() as pool:
                violations[:] = check(self.swarm.journal, list(pool.map(self.observer.view, hosts)))
            return not violations

        try:
            until(passes, SETTLE_SECONDS, 3)
        except AssertionError:
            if not violations:
                raise
        return violations

    def summary(self, violations: list[Violation]) -> str:
        journal = self.swarm.journal
        acknowledged = sum(bool(write.promises) for write in journal.writes)
        writes = f"{acknowledged} acknowledged writes, {len(Checker(journal).durable)} must survive"
        verdict = ", ".join(sorted({violation.rule for violation in violations})) or "ok"
        return f"{self.history.name}: {verdict}; {self.swarm.now():.0f} s, {len(journal.processes)} starts, {writes}"

    def report(self, violations: list[Violation]) -> str:
        by_rule = defaultdict(list)
        for violation in violations:
            by_rule[violation.rule].append(f"  {violation.detail}")
        lines = [str(self.history)]
        for rule, details in by_rule.items():
            lines += [f"{rule}: {len(details)}", *details[:: 1 + len(details) // 8]]
        for each in self.swarm.journal.processes:
            times = f"started {each.started:.1f}, ready {each.ready:.1f}, SIGTERM {each.signalled:.1f}"
            lines.append(f"{each.agent.name}: {times}, ended {each.ended:.1f} with {each.code}")
        for log in sorted(Path().glob("*.log")):
            lines += [f"--- {log}", *log.read_text(errors="replace").splitlines()[-15:]]
        return "\n".join(lines)


def run(history: History, launchers: Sequence[Path], work: Path) -> Outcome:
    """Needs a process of its own, because it changes the working directory. Keeps the logs of a failure."""
    folder, kept = work / history.name, KEPT_LOGS / history.name
    folder.mkdir()
    os.chdir(folder)
    with ExitStack() as cleanup:
        trial = Trial(history, launchers, cleanup)
        try:
            violations = trial.run()
        except Exception:
            violations = [Violation("unfinished", traceback.format_exc(-4))]
        outcome = Outcome(trial.summary(violations), trial.report(violations) if violations else "")
    if violations:
        shutil.rmtree(kept, ignore_errors=True)
        kept.mkdir(parents=True)
        (kept / "report.txt").write_text(outcome.report)
        for file in *folder.glob("*.log"), *folder.glob("*.watch"):
            shutil.copy(file, kept)
    shutil.rmtree(folder)
    return outcome
