"""Compares what the agents show with what they promised.

The API does not name the holders of a write. A loss is therefore excused if, and only if, some choice of holders that
fits all responses and exit codes has lost it. A kill destroys what an agent has in memory, but not what it has saved.
A job is no holder.
"""

from collections import defaultdict
from collections.abc import Iterator
from dataclasses import dataclass

from .history import EAGER_MAX, INLINE_MAX, WATCHED
from .journal import Journal, Process, Promise, Reading, View, Write

# Versions have milliseconds, so writes at different agents are ordered only if they are this far apart.
ORDER_SECONDS = 0.02
DRAIN_SECONDS, EXIT_SECONDS = 60, 15


@dataclass(frozen=True)
class Violation:
    rule: str
    detail: str


def precedes(first: Write, second: Write) -> bool:
    """A request without a response may take effect until its agent exits."""
    end = first.end if first.promises else first.process.ended
    return end + (0 if first.process is second.process else ORDER_SECONDS) < second.start


def has_failed(process: Process) -> bool:
    return process.killed or bool(process.code)


def is_saved_by(writer: Process, promise: Promise) -> bool:
    """The manual lets a peer's disk stand in for one that fails or takes a second."""
    return promise.saved and promise.end < writer.filled and promise.end - promise.start <= 1


def is_eager(size: int) -> bool:
    return size <= EAGER_MAX


def agree(first: Reading | None, second: Reading | None) -> bool:
    """A value may have been unavailable at the time of either reading."""
    if first is None or second is None:
        return first is second
    return first.version == second.version and (first.value == second.value or None in (first.value, second.value))


class Checker:
    def __init__(self, journal: Journal) -> None:
        lasting = [process for process in journal.processes if not process.agent.ephemeral]
        self.processes = sorted(lasting, key=lambda process: process.started)
        self.writes: dict[str, list[Write]] = defaultdict(list)
        for write in journal.writes:
            self.writes[write.key].append(write)
        self.loses_saved = {process for process in journal.processes if self.may_lose_saved_copies(process)}
        self.unsafe = self.loses_saved | {process for process in journal.processes if has_failed(process)}
        self.durable = {write for write in journal.writes if self.must_survive(write)}

    def during(self, start: float, end: float) -> set[Process]:
        return {process for process in self.processes if process.runs_during(start, end)}

    def heirs(self, process: Process) -> set[Process]:
        """An exit with 0 promises that the data directory's next run, or else some peer, has the agent's copies."""
        heirs = {process.successor} if process.successor else set()
        if process.code == 0 and (not heirs or process.is_full):
            heirs |= self.during(process.signalled, process.ended)
        return heirs

    def may_lose_saved_copies(self, process: Process) -> bool:
        reached, pending = {process}, [process]
        while pending:
            heirs = self.heirs(pending.pop()) - reached
            reached |= heirs
            pending += heirs
        return any(has_failed(each) and not each.successor for each in reached)

    def holders(self, write: Write, promise: Promise) -> set[Process]:
        """If all agents had a write, so has a newcomer that became ready among them."""
        holders = self.during(promise.start, promise.end)
        for newcomer in self.processes:
            peers = self.during(newcomer.started, newcomer.ready) - {newcomer}
            fetches = write.size <= INLINE_MAX or (is_eager(write.size) and newcomer.agent.roomy)
            if fetches and peers <= holders and any(peer.ended > newcomer.ready for peer in peers):
                holders.add(newcomer)
        return holders

    def must_survive(self, write: Write) -> bool:
        writer = write.process
        if write.promises and writer not in self.unsafe:
            return True
        for promise in write.promises:
            if is_saved_by(writer, promise) and writer not in self.loses_saved:
                return True
            candidates = self.during(promise.start, promise.end)
            if promise.copies > len(candidates & (self.loses_saved if promise.saved else self.unsafe)):
                return True
            if promise.copies >= len(candidates) and self.holders(write, promise) - self.unsafe:
                return True
        return False

    def is_allowed(self, key: str, reading: Reading | None) -> bool:
        writes = self.writes.get(key, [])
        durable = [write for write in writes if write in self.durable]
        latest = [write for write in writes if not any(precedes(write, later) for later in durable)]
        if reading is None:
            return not durable or any(write.value is None for write in latest)
        latest = [write for write in latest if write.version in (None, reading.version)]
        if reading.value is not None:
            return any(write.value == reading.value for write in latest)
        lost = [write for write in latest if write not in self.durable and write.process in self.unsafe]
        return any(write.size == reading.size > INLINE_MAX for write in lost)

    def describe(self, key: str) -> str:
        if not self.writes.get(key):
            return "never written"
        write = self.writes[key][-1]
        what = "a deletion" if write.value is None else f"{write.size} bytes"
        copies = [promise.copies for promise in write.promises]
        return f"last write: {what} at {write.process.agent.name} after {write.start:.1f} s, copies {copies}"

    def check_data(self, view: View, views: list[View]) -> Iterator[Violation]:
        for key in sorted(self.writes.keys() | view.readings.keys()):
            reading = view.readings.get(key)
            others = [other.readings.get(key) for other in views]
            if reading and reading.value is None and any(each and each.value for each in others):
                rule = "unreadable"  # although a peer has it
            elif not self.is_allowed(key, reading):
                rule = "wrong" if reading and reading.value else "lost"
            elif not agree(reading, others[0]):
                rule = "diverged"
            else:
                continue
            yield Violation(rule, f"{key} at {view.process.agent.name}: {reading or 'absent'}; {self.describe(key)}")


def check_exits(processes: list[Process]) -> Iterator[Violation]:
    for process in processes:
        agent, seconds = process.agent, process.ended - process.signalled
        if process.code is None or process.killed:
            continue
        if seconds < 0:
            yield Violation("exit", f"{agent.name} exited by itself with {process.code}")
        elif seconds > (agent.drain_seconds or DRAIN_SECONDS) + EXIT_SECONDS:
            yield Violation("exit", f"{agent.name} took {seconds:.0f} s to stop")
        elif process.code and not (process.code == 1 and (agent.drain_seconds or process.is_full)):
            # Otherwise an agent that always exits with 1 would excuse every loss.
            yield Violation("exit", f"{agent.name} exited with {process.code} after {seconds:.0f} s")


def check_watch(view: View) -> Iterator[Violation]:
    if view.watched is None:
        return
    listed = {key: reading for key, reading in view.readings.items() if key.startswith(WATCHED)}
    for key in sorted(listed.keys() | view.watched.keys()):
        read, watched = listed.get(key), view.watched.get(key)
        if not agree(read, watched):
            yield Violation("watch", f"{key} at {view.process.agent.name}: watched {watched}, listed {read}")


def check_doctor(view: View, is_wrong: bool) -> Iterator[Violation]:
    """An excused loss must be reported too, if the agent should have fetched that value."""
    name = view.process.agent.name
    lacks = any(reading.value is None and is_eager(reading.size) for reading in view.readings.values())
    if (is_wrong or lacks) and view.doctor_code == 0:
        yield Violation("doctor", f"doctor finds no problem at {name}")
    if "values" in view.troubles and view.process.agent.roomy and not lacks:
        yield Violation("doctor", f"{name} reports missing values, but can read all that it must fetch")


def check(journal: Journal, views: list[View]) -> list[Violation]:
    checker = Checker(journal)
    violations = list(check_exits(journal.processes))
    if not views or not any(write.promises for write in journal.writes):
        violations.append(Violation("empty", "no write was acknowledged, or no agent is left"))
    for view in views:
        found = [*checker.check_data(view, views), *check_watch(view)]
        violations += [*found, *check_doctor(view, bool(found))]
    return violations
