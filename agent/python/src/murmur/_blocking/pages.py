# Generated from _async/pages.py by tools/generate.py. Do not edit.
"""Lists that are fetched a page at a time."""

from collections.abc import Callable, Iterator
from typing import Generic, TypeVar

from .._clock import Deadline, backoff
from .._wire import Document, extend, read_document
from ..errors import PartialAnswer
from ..swarm import Coverage
from .connection import Connection
from .runtime import sleep

T = TypeVar("T")

_PAGE_SIZE = 1000
_ASK_AGAIN = [(b"Cache-Control", b"no-cache")]


class Pages(Generic[T]):
    """A list that requests each page when the iteration reaches it. Every iteration starts from the first page.

    `partial` is true once a page has lacked a part of the swarm. Unless that was allowed, such a page is retried
    until the timeout, and then raises `PartialAnswer`.
    """

    def __init__(
        self,
        connection: Connection,
        target: str,
        field: str,
        read: Callable[[Document], T],
        *,
        allow_partial: bool = False,
        snapshot: bool = False,
        complete: Callable[[T], T | None] | None = None,
    ) -> None:
        self._connection = connection
        self._target = target
        self._field = field
        self._read = read
        self._complete = complete  # fetches what a page omits of an item, or finds that it is gone
        self._allow_partial = allow_partial
        self._snapshot = "new" if snapshot else None
        self._cursor: str | None = None
        self.partial = False

    def __iter__(self) -> Iterator[T]:
        self.partial = False
        after, snapshot = None, self._snapshot
        while True:
            page = self._page(extend(self._target, limit=_PAGE_SIZE, after=after, snapshot=snapshot))
            if after is None:
                self._cursor = page.get("cursor")
            for item in page[self._field]:
                if self._complete is None:
                    yield self._read(item)
                elif whole := self._complete(self._read(item)):
                    yield whole
            after, snapshot = page.get("next"), page.get("snapshot")
            if after is None:
                return

    def all(self) -> list[T]:
        return [item for item in self]

    def _page(self, target: str) -> Document:
        page = self._connection.get(target)
        retries, pauses = Deadline(self._connection.timeout), backoff()
        while (coverage := Coverage._of(page)).partial and not self._allow_partial:
            if retries.passed or coverage.reason == "too_large":
                raise PartialAnswer(
                    f"the list of {self._field} covers only {coverage.agents} agents ({coverage.reason}); "
                    "pass partial=True to accept that",
                    "partial",
                )
            # Each attempt asks every group, so it waits longer than other retries.
            sleep(retries.left(0.5 + next(pauses)))
            page = read_document(self._connection.send("GET", target, "none", headers=_ASK_AGAIN))
        self.partial |= coverage.partial
        return page
