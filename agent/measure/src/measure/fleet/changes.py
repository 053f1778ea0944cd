"""The stages in which agents start and leave in order."""

import itertools
import random
import time
from collections.abc import Collection

from measure.builds import Unmeasured
from measure.fleet.fleet import SEEDS, results
from measure.fleet.trial import Trial, sleep_until
from measure.fleet.verdict import Verdict

BATCHES = 60
CHURN_SHARE = 0.005


def rolling_restart(trial: Trial, verdict: Verdict) -> None:
    """Restarts the oldest agents first, and each batch when the last one is ready."""
    fleet, agents = trial.fleet, sorted(trial.fleet.members)
    size = -(-len(agents) // BATCHES)
    with trial.orderly_change(verdict):
        for first in range(0, len(agents), size):
            batch = agents[first : first + size]
            results(map(fleet.leave, batch))
            results(map(fleet.start, batch))
            await_ready(trial, batch)


def await_ready(trial: Trial, agents: Collection[int]) -> None:
    def unready() -> list[str]:
        return [f"a{agent}" for agent in agents if not trial.fleet.states[agent].ready]

    if not trial.fleet.wait_for(lambda: not unready(), trial.pace.patience):
        raise Unmeasured(f"not ready {trial.pace.patience:.0f} s after their restart: {', '.join(unready())}")


def churn(trial: Trial, verdict: Verdict) -> None:
    """Replaces agents by new ones, with another identity and address."""
    fleet, rate = trial.fleet, CHURN_SHARE * len(trial.fleet.members)
    count = max(1, round(rate * trial.pace.churn_seconds * trial.pace.scale))
    numbers, responses = itertools.count(max(fleet.members) + 1), []
    with trial.orderly_change(verdict):
        began = time.monotonic()
        for step in range(count):
            sleep_until(began + step / rate)
            ready = [agent for agent in fleet.ready() if agent not in SEEDS]
            if not ready:
                raise Unmeasured("no agent is ready")
            leaver = random.choice(ready)
            newcomer = next(number for number in numbers if fleet.jvm(number) is fleet.jvm(leaver))
            responses += [fleet.leave(leaver), fleet.start(newcomer)]
        results(responses)
        verdict.show("agents replaced", count)


def scale_in(trial: Trial, verdict: Verdict) -> None:
    fleet = trial.fleet
    staying = max(len(SEEDS), len(fleet.members) // 15)
    leavers = random.sample(sorted(fleet.members - set(SEEDS)), len(fleet.members) - staying)
    with trial.orderly_change(verdict):
        results(trial.writes.put(agent)[1] for agent in leavers[:1])
        began = time.monotonic()
        results(map(fleet.leave, leavers))
        verdict.show(f"{len(leavers):,} agents have left after, s", time.monotonic() - began)
