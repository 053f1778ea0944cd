# Generated from _async/large.py by tools/generate.py. Do not edit.
"""Lists and watches that include large values. Each needs a read of its own, which may be slow or fail."""

import heapq
import itertools
import logging
import threading
from collections.abc import Callable
from dataclasses import dataclass, replace
from functools import partial
from typing import TYPE_CHECKING, TypeAlias

from .._clock import Deadline, backoff, now
from .._wire import ServerEvent
from ..errors import MurmurError, OutcomeUnknown, Unavailable
from ..state import Change, Delete, Entry, Put, Snapshot
from .connection import Connection
from .runtime import Background, Flag, finish, sleep
from .watch import BUFFERED_ITEMS, Feed, Watch, with_context

if TYPE_CHECKING:
    from .transport import Transport

Read: TypeAlias = Callable[[str], Entry | None]
"""Reads a key, and makes one attempt to read its large value."""

_log = logging.getLogger("murmur")
_READS_MAX = 8
_RETRIES_MAX = 4  # leaves room for the reads of new changes
_IN_ORDER_SECONDS = 1.0
_PAUSE_SECONDS_MAX = 15.0
_TICK_SECONDS = 0.1


def _warn(entry: Entry, reason: object) -> None:
    _log.warning("the entry %r has no content, because its large value is unavailable: %s", entry.key, reason)


class ListedValues:
    """Adds their large values to the entries of a list. Once it has given up on a value, it retries no other."""

    def __init__(self, read: Read, timeout: float) -> None:
        self._read = read
        self._timeout = timeout
        self._patient = True

    def complete(self, entry: Entry) -> Entry | None:
        retries: Deadline | None = None
        pauses = backoff()
        while entry.content is None:
            try:
                return self._read(entry.key)
            except (Unavailable, OutcomeUnknown) as error:
                retries = retries or Deadline(self._timeout)
                if error.kind == "elsewhere" and (retries.passed or not self._patient):
                    self._patient = False
                    _warn(entry, error)
                    break
                if retries.passed:
                    raise Unavailable(str(error), error.kind, error.status) from error.__cause__
            sleep(retries.left(next(pauses)))
        return entry


@dataclass(slots=True, eq=False)
class _Wanted:
    """A change whose value has yet to be read."""

    change: Put[Entry]
    since: float
    failure: MurmurError | None = None
    delivered: bool = False  # without its content
    successor: Put[Entry] | None = None  # waits for the first read, or a busy key might never be delivered


class LargeWatch(Watch[Change[Entry]]):
    """Reads large values beside the stream, so that other keys need not wait for one.

    An entry whose value does not come within the client's timeout is delivered without it, and again once it has come.
    """

    def __init__(self, connection: Connection, feed: Feed[Change[Entry]], read: Read) -> None:
        super().__init__(connection, feed)
        self._read_entry = read
        # Orders the deliveries of the stream and of the reads. It is never held while waiting.
        self._lock = threading.Lock()
        self._wanted: dict[str, _Wanted] = {}
        self._queue: list[tuple[float, int, _Wanted]] = []  # by when each is due; first reads lead, the newest first
        self._numbers = itertools.count()
        self._reads: dict[_Wanted, Background] = {}
        self._snapshot: dict[str, Entry] | None = None  # while it waits for its values
        self._overtaking = Deadline(0)
        self._scheduler: Background | None = None
        self._queued, self._arrived = Flag(), Flag()

    def close(self) -> None:
        super().close()
        self._queued.set()
        self._arrived.set()
        if self._is_own():
            finish(self._stop_reads)

    def _stop_reads(self) -> None:
        if self._scheduler:
            self._scheduler.stop()
        for read in list(self._reads.values()):
            read.stop()

    def _receive(self, event: ServerEvent, response: "Transport") -> None:
        self._scheduler = self._scheduler or Background("murmur-values", self._schedule)
        for change in self._feed.handle(event):
            if isinstance(change, Snapshot):
                self._receive_snapshot(change.items)
            else:
                self._receive_change(with_context(change, event))

    def _receive_snapshot(self, entries: list[Entry]) -> None:
        with self._lock:
            self._snapshot = snapshot = {entry.key: entry for entry in entries}
            self._wanted.clear()
            for entry in entries:
                if entry.content is None:
                    self._want(Put(entry))
        self._wait_for_values(lambda: not self._wanted, self._connection.timeout)
        with self._lock:
            self._snapshot = None
            if not self._closed.is_set():
                for wanted in self._wanted.values():
                    wanted.delivered = True
                    _warn(wanted.change.item, wanted.failure or "it is still being read")
                self._deliver([Snapshot(list(snapshot.values()))])

    def _receive_change(self, change: Put[Entry] | Delete) -> None:
        key = change.key if isinstance(change, Delete) else change.item.key
        with self._lock:
            if isinstance(change, Delete) or change.item.content is not None:
                self._wanted.pop(key, None)
                self._deliver([change])
                return
            self._want(change)
        # Changes keep their order while reads are quick. A run of slow ones delays the stream only once.
        if self._overtaking.passed:
            self._wait_for_values(lambda: key not in self._wanted, _IN_ORDER_SECONDS)
            if key in self._wanted:
                self._overtaking = Deadline(10 * _IN_ORDER_SECONDS)

    def _wait_for_values(self, done: Callable[[], bool], seconds: float) -> None:
        """Also ends when no value has arrived for `seconds`."""
        while True:
            self._arrived.clear()
            if done() or self._closed.is_set() or not self._arrived.wait_for(seconds):
                return

    def _want(self, change: Put[Entry]) -> None:
        earlier = self._wanted.get(change.item.key)
        if earlier and earlier in self._reads and not earlier.failure:
            earlier.successor = change
            return
        since = earlier.since if earlier and not earlier.delivered else now()
        self._wanted[change.item.key] = wanted = _Wanted(change, since)
        number = next(self._numbers)
        heapq.heappush(self._queue, (-number, number, wanted))
        self._queued.set()

    def _is_current(self, wanted: _Wanted) -> bool:
        return self._wanted.get(wanted.change.item.key) is wanted

    def _schedule(self) -> None:
        while True:
            self._queued.clear()
            if self._closed.is_set() or self._failure:
                return
            with self._lock:
                self._start_reads()
                self._deliver_overdue()
            self._queued.wait_for(_TICK_SECONDS if self._wanted else 3600)

    def _start_reads(self) -> None:
        while self._queue and (self._snapshot is not None or len(self._items) < BUFFERED_ITEMS):
            due, _, wanted = self._queue[0]
            if self._is_current(wanted):
                if due > now() or len(self._reads) >= (_RETRIES_MAX if wanted.failure else _READS_MAX):
                    return
                self._reads[wanted] = Background("murmur-value", partial(self._read_value, wanted))
            heapq.heappop(self._queue)

    def _deliver_overdue(self) -> None:
        if self._snapshot is None:
            overdue = now() - self._connection.timeout
            for wanted in self._wanted.values():
                if wanted.failure and not wanted.delivered and wanted.since <= overdue:
                    wanted.delivered = True
                    _warn(wanted.change.item, wanted.failure)
                    self._deliver([wanted.change])

    def _read_value(self, wanted: _Wanted) -> None:
        try:
            entry = self._read_entry(wanted.change.item.key)
            with self._lock:
                if self._is_current(wanted):
                    self._complete(wanted, entry)
        except MurmurError as error:
            wanted.failure = error
            pause = min(_TICK_SECONDS + (now() - wanted.since) / 4, _PAUSE_SECONDS_MAX)
            with self._lock:
                heapq.heappush(self._queue, (now() + pause, next(self._numbers), wanted))
                if wanted.successor and self._is_current(wanted):
                    self._deliver_overdue()
                    self._want(wanted.successor)
        finally:
            with self._lock:
                del self._reads[wanted]
            self._queued.set()

    def _complete(self, wanted: _Wanted, entry: Entry | None) -> None:
        """Without an entry the key has been deleted, which the stream will report."""
        key = wanted.change.item.key
        if self._snapshot is None:
            self._deliver([replace(wanted.change, item=entry)] if entry else [])
        elif entry:
            self._snapshot[key] = entry
        else:
            del self._snapshot[key]
        del self._wanted[key]
        if wanted.successor:
            self._want(wanted.successor)
        self._arrived.set()
