"""Measurements in turns, and the table of their medians and ratios."""

import math
from collections.abc import Callable, Mapping, Sequence
from http.client import HTTPException
from json import JSONDecodeError
from statistics import median
from subprocess import TimeoutExpired
from typing import Generic, Protocol, TypeVar

from measure.builds import Skipped, Unmeasured

Sample = Mapping[str, float]


class Named(Protocol):
    @property
    def name(self) -> str: ...


Build = TypeVar("Build", bound=Named)


class Comparison(Generic[Build]):
    """The samples of one measurement for each build. A build that fails is left out of the later turns."""

    def __init__(self, builds: Sequence[Build]) -> None:
        self.builds = builds
        self.samples: list[list[Sample]] = [[] for _ in builds]
        self.problems: dict[int, Unmeasured] = {}

    def run(self, measure: Callable[[Build], Sample], turns: int) -> None:
        order = list(enumerate(self.builds))
        for _ in range(turns):
            for index, build in order:
                try:
                    if index not in self.problems:
                        self.samples[index].append(measure(build))
                except Unmeasured as problem:
                    self.problems[index] = problem
                except (OSError, HTTPException, TimeoutExpired, JSONDecodeError, KeyError) as failure:
                    # An agent has crashed, hangs, or responds with an error.
                    self.problems[index] = Unmeasured(repr(failure))
            order.reverse()  # so that a machine that speeds up or slows down favours neither

    def has_failed(self) -> bool:
        return any(not isinstance(problem, Skipped) for problem in self.problems.values())

    def lines(self) -> list[str]:
        labels = dict.fromkeys(label for samples in self.samples for sample in samples for label in sample)
        lines = []
        for label in labels:
            columns = [[sample[label] for sample in samples if label in sample] for samples in self.samples]
            medians = [number(median(values)) if values else "-" for values in columns]
            lines.append(row(f"  {label}", medians, ratio(*columns) if len(columns) == 2 else ""))
        for index, problem in sorted(self.problems.items()):
            outcome = "skipped" if isinstance(problem, Skipped) else "FAILED"
            lines.append(f"  {self.builds[index].name}: {outcome}: {problem}".replace("\n", "\n    "))
        return lines


def ratio(ours: Sequence[float], theirs: Sequence[float]) -> str:
    """Returns the median of the ratios within each turn, and their range."""
    ratios = [our / their for our, their in zip(ours, theirs, strict=False) if their > 0]
    if len(ratios) < 2:
        return f"{ratios[0]:.2f}" if ratios else ""
    return f"{median(ratios):.2f} ({min(ratios):.2f} to {max(ratios):.2f})"


def number(value: float) -> str:
    """Returns at least three significant digits, without an exponent."""
    decimals = 0 if value == int(value) else max(0, 2 - math.floor(math.log10(abs(value))))
    return f"{value:,.{decimals}f}"


def row(label: str, values: Sequence[str], last: str) -> str:
    return f"{label:<52}{''.join(f' {value[-14:]:>14}' for value in values)}   {last}".rstrip()
