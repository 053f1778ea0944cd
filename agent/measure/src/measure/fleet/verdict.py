"""The figures of a stage, and whether they are within their limits."""

from dataclasses import dataclass, field

from measure.table import number, row


@dataclass
class Verdict:
    is_timed: bool
    """If false, the limits that depend on the machine's speed do not apply."""
    lines: list[str] = field(default_factory=list)
    has_failed: bool = False

    def show(self, label: str, value: float) -> None:
        self.lines.append(row(f"  {label}", [number(value)], ""))

    def require(self, label: str, value: float, limit: float) -> None:
        self.has_failed |= value > limit
        bound = f"{'ABOVE' if value > limit else 'at most'} {number(limit)}"
        self.lines.append(row(f"  {label}", [number(value)], bound))

    def require_if_timed(self, label: str, value: float, limit: float | None) -> None:
        if self.is_timed and limit is not None:
            self.require(label, value, limit)
        else:
            self.show(label, value)

    def fail(self, reason: str) -> None:
        self.has_failed = True
        self.lines.append(f"  {reason}".replace("\n", "\n    "))
