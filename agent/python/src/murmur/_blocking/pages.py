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

PAGE_SIZE = 1000
_ASK_AGAIN = [("Cache-Control", "no-cache")]


class Pages(Generic[T]):
    """A list that requests each page when the iteration reaches it. Every iteration starts anew.

    The methods that return one take the `page_size`, and most take the key, name or id `after` which it starts.

    `partial` is true once a page has lacked a part of the swarm. Unless that was allowed, such a page is retried
    until the timeout, and then raises `PartialAnswer`.
    """

    def __init__(
        self,
        connection: Connection,
        target: str,
        field: str,
        read: Callable[[Document], T],
        after: str | None = None,
        page_size: int = PAGE_SIZE,
        *,
        allow_partial: bool = False,
        snapshot: bool = False,
        complete: Callable[[T], T | None] | None = None,
    ) -> None:
        self._connection = connection
        self._target = target
        self._field = field
        self._read = read
        self._after = after
        self._page_size = page_size
        self._complete = complete  # fetches what a page omits of an item, or finds that it is gone
        self._allow_partial = allow_partial
        self._snapshot = "new" if snapshot else None
        self._cursor: str | None = None
        self.partial = False

    def __iter__(self) -> Iterator[T]:
        self.partial = False
        page = self._first_page()
        self._cursor = page.get("cursor")
        while True:
            for item in page[self._field]:
                if self._complete is None:
                    yield self._read(item)
                elif whole := self._complete(self._read(item)):
                    yield whole
            if (after := page.get("next")) is None:
                return
            page = self._page(after, self._page_size, page.get("snapshot"))

    def all(self) -> list[T]:
        return [item for item in self]

    def _first_page(self) -> Document:
        return self._page(self._after, self._page_size, self._snapshot)

    def _page(self, after: str | None, size: int, snapshot: str | None = None) -> Document:
        target = extend(self._target, limit=size, after=after, snapshot=snapshot)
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
