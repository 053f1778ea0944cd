"""The result of each row, and their table."""

from collections.abc import Iterable
from dataclasses import dataclass, field

from measure.breadth.rows import Figure, Row
from measure.breadth.turns import Cost
from measure.builds import Skipped, Unmeasured
from measure.table import number

TIMES: list[Figure] = ["clients", "servers", "wall"]
COLUMNS = "{:<32}{:>10}{:>10}{:>10}  {:<8}{:>7}  {}"
HEADING = COLUMNS.format("row", *TIMES, "compares", "ratio", "peers")


@dataclass
class Result:
    row: Row
    ours: Cost | None = None
    peers: dict[str, Cost] = field(default_factory=dict)
    problems: dict[str, Unmeasured] = field(default_factory=dict)

    @property
    def has_failed(self) -> bool:
        return any(not isinstance(problem, Skipped) for problem in self.problems.values())

    def ratios(self) -> dict[str, float]:
        """The best peer comes first."""
        figure, ours = self.row.figure, self.ours
        # A very short turn can end between two ticks of a JVM's CPU clock.
        best_first = sorted((cost[figure], peer) for peer, cost in self.peers.items() if cost[figure] > 0)
        return {peer: ours[figure] / theirs for theirs, peer in best_first} if ours else {}

    def line(self) -> str:
        figure, ratios = self.row.figure, self.ratios()
        times = [duration(self.ours[each]) if self.ours else "-" for each in TIMES]
        notes = [f"{peer} {amount(self.peers[peer], figure)} ({number(ratio)})" for peer, ratio in ratios.items()]
        if self.ours and figure == "core":
            notes.insert(0, f"murmur {amount(self.ours, figure)}")
        for system, problem in self.problems.items():
            notes.append(f"{system} {'skipped' if isinstance(problem, Skipped) else 'FAILED'}: {problem}")
        ratio = number(max(ratios.values())) if ratios else "-"
        return COLUMNS.format(self.row.name, *times, figure, ratio, ", ".join(notes)).rstrip()


def worst_first(results: Iterable[Result]) -> list[Result]:
    """Failures come first, and rows without a peer last."""
    return sorted(results, key=lambda result: (not result.has_failed, -max(result.ratios().values(), default=0)))


def amount(cost: Cost, figure: Figure) -> str:
    return f"{number(100 * cost[figure])} %" if figure == "core" else duration(cost[figure])


def duration(seconds: float) -> str:
    factor, unit = (1, "s") if seconds >= 1 else (1e3, "ms") if seconds >= 1e-3 else (1e6, "us")
    return f"{number(factor * seconds)} {unit}"
