# Generated from _async/pages.py by tools/generate.py. Do not edit.
"""Lists that are fetched a page at a time."""

from collections.abc import Callable, Iterator
from typing import Generic, TypeVar

from .._wire import Document, extend
from ..errors import PartialAnswer
from ..swarm import Coverage
from .connection import Connection

T = TypeVar("T")

_PAGE_SIZE = 1000


class Pages(Generic[T]):
    """A list that requests each page when the iteration reaches it. Every iteration starts from the first page.

    `partial` is true once a page has lacked a part of the swarm. Unless that was allowed, it raises `PartialAnswer`.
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
    ) -> None:
        self._connection = connection
        self._target = target
        self._field = field
        self._read = read
        self._allow_partial = allow_partial
        self._snapshot = "new" if snapshot else None
        self._cursor: str | None = None
        self.partial = False

    def __iter__(self) -> Iterator[T]:
        self.partial = False
        after, snapshot = None, self._snapshot
        while True:
            page = self._connection.get(extend(self._target, limit=_PAGE_SIZE, after=after, snapshot=snapshot))
            self._check(Coverage._of(page))
            if after is None:
                self._cursor = page.get("cursor")
            for item in page[self._field]:
                yield self._read(item)
            after, snapshot = page.get("next"), page.get("snapshot")
            if after is None:
                return

    def all(self) -> list[T]:
        return [item for item in self]

    def _check(self, coverage: Coverage) -> None:
        self.partial |= coverage.partial
        if coverage.partial and not self._allow_partial:
            raise PartialAnswer(
                f"the list of {self._field} covers only {coverage.agents} agents ({coverage.reason}); "
                "pass partial=True to accept that",
                "partial",
            )
