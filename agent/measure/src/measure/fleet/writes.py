"""Writes to a fleet, and the check that none of the acknowledged ones is lost."""

import itertools
import random
import threading
from collections.abc import Collection, Iterator, Sequence
from contextlib import contextmanager

from measure.fleet.fleet import Fleet, results
from measure.fleet.jvm import Response

SMALL_BYTES = 56


class Writes:
    def __init__(self, fleet: Fleet) -> None:
        self.fleet = fleet
        self.numbers = itertools.count()
        self.acknowledged: list[str] = []
        """Each is KEY=BYTES."""
        self.deleted: list[str] = []

    def put(self, agent: int, prefix: str = "kept", size: int = SMALL_BYTES) -> tuple[str, Response]:
        """Writes a new key. The response has whether the agent accepted it, and when the write began."""
        key = f"{prefix}/{next(self.numbers)}"
        response = self.fleet.jvm(agent).request("put", f"a{agent}", key, str(size))

        def record(done: Response) -> None:
            if not done.exception() and done.result()[0] == "true":
                self.acknowledged.append(f"{key}={size}")

        response.add_done_callback(record)
        return key, response

    def delete(self, agent: int, key: str) -> bool:
        """Deletes the key of an acknowledged write. Returns whether the agent accepted that."""
        if results([self.fleet.jvm(agent).request("delete", f"a{agent}", key)]) != [["true"]]:
            return False
        entry = next(entry for entry in self.acknowledged if entry.startswith(f"{key}="))
        self.acknowledged.remove(entry)
        self.deleted.append(entry)
        return True

    def revived(self) -> int:
        """Returns how many deleted keys have their value at some agent."""
        return len(self.deleted) - self.missing(self.deleted)[0]

    @contextmanager
    def continually(self, interval: float, spared: Collection[int] = ()) -> Iterator[None]:
        """Writes at random agents, except the spared ones: a crash may take a write that has not spread yet."""
        ended = threading.Event()

        def write() -> None:
            delay = min(1, interval)
            while not ended.wait(delay):
                delay = interval
                ready = [agent for agent in self.fleet.ready() if agent not in spared]
                if running := [agent for agent in ready if not self.fleet.jvm(agent).is_paused]:
                    self.put(random.choice(running))

        thread = threading.Thread(target=write, daemon=True)
        thread.start()
        try:
            yield
        finally:
            ended.set()
            thread.join()

    def missing(self, entries: Sequence[str]) -> tuple[int, int]:
        """Returns how many of these writes no agent has, and how many at least one lacks."""
        responses = results(jvm.request("holders", *entries) for jvm in self.fleet.jvms)
        agents, *holders = (sum(map(int, column)) for column in zip(*responses, strict=True))
        return holders.count(0), sum(count < agents for count in holders)

    def await_spread(self, seconds: float) -> tuple[int, int]:
        """Waits until all agents have the writes that are acknowledged by now. Returns what is `missing` in the end."""
        entries = list(self.acknowledged)
        has_spread = self.fleet.wait_for(lambda: self.missing(entries) == (0, 0), seconds, interval=1)
        return (0, 0) if has_spread else self.missing(entries)
