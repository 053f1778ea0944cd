# Generated from _async/merging.py by tools/generate.py. Do not edit.
"""Values that merge: any agent may change them, also during a partition, and all agents converge."""

import secrets
from operator import itemgetter

from .._wire import Document, Value, duration, escape, extend, to_bytes, to_json
from ..state import Change, Delete, Field, Put
from .connection import Connection
from .pages import PAGE_SIZE, Pages
from .watch import CollectionFeed, Feed, Watch


class Counter:
    """The sum of all agents' additions."""

    def __init__(self, connection: Connection, name: str) -> None:
        self._connection = connection
        self._target = f"counters/{escape(name)}"

    def add(self, amount: int = 1, *, id: str | None = None, ttl: float | None = None) -> int:
        """Returns the new value at this agent, which counts additions with the same `id` once.

        The counter expires after `ttl` seconds, unless an addition gives it a later deadline.
        """
        body = to_json(amount=amount, id=secrets.token_urlsafe(12) if id is None else id)
        return _number(self._connection.call("POST", extend(self._target, ttl=duration(ttl)), "counted", body))

    def get(self) -> int:
        return _number(self._connection.get(self._target))

    def delete(self) -> int:
        """Returns the last value at this agent."""
        return _number(self._connection.call("DELETE", self._target, "once"))

    def watch(self) -> Watch[int]:
        return Watch(self._connection, Feed(self._target + "/watch", "value", _number))


class Extreme:
    """A maximum or a minimum: the highest or lowest number that any agent has offered."""

    def __init__(self, connection: Connection, kind: str, name: str) -> None:
        self._connection = connection
        self._target = f"{kind}/{escape(name)}"

    def offer(self, value: int) -> int:
        """Returns the extreme at this agent, including the offer."""
        return _number(self._connection.call("POST", self._target, "idempotent", to_json(value=value)))

    def get(self) -> int | None:
        document = self._connection.find(self._target)
        return None if document is None else _number(document)

    def watch(self) -> Watch[int]:
        return Watch(self._connection, Feed(self._target + "/watch", "value", _number))


class Set:
    """A set of strings. An addition survives a concurrent removal."""

    def __init__(self, connection: Connection, name: str) -> None:
        self._connection = connection
        self._target = f"sets/{escape(name)}"

    def add(self, element: str) -> None:
        self._connection.send("PUT", self._element(element), "once")

    def remove(self, element: str) -> None:
        self._connection.find(self._element(element), "DELETE")

    def contains(self, element: str) -> bool:
        return self._connection.find(self._element(element)) is not None

    def list(self, *, after: str | None = None, page_size: int = PAGE_SIZE) -> Pages[str]:
        return Pages(self._connection, self._target, "elements", itemgetter("element"), after, page_size)

    def watch(self) -> Watch[Change[str]]:
        return Watch(self._connection, CollectionFeed(self._target + "/watch", self.list(), _element_change))

    def _element(self, element: str) -> str:
        return f"{self._target}/elements/{escape(element)}"


class Map:
    """A map from strings to values. A write survives a concurrent removal."""

    def __init__(self, connection: Connection, name: str) -> None:
        self._connection = connection
        self._target = f"maps/{escape(name)}"

    def put(self, key: str, value: Value) -> None:
        self._connection.send("PUT", self._field(key), "once", to_bytes(value))

    def remove(self, key: str) -> None:
        self._connection.find(self._field(key), "DELETE")

    def get(self, key: str) -> Field | None:
        document = self._connection.find(self._field(key))
        return None if document is None else Field._read(document)

    def list(self, *, after: str | None = None, page_size: int = PAGE_SIZE) -> Pages[Field]:
        return Pages(self._connection, self._target, "fields", Field._read, after, page_size)

    def watch(self) -> Watch[Change[Field]]:
        return Watch(self._connection, CollectionFeed(self._target + "/watch", self.list(), _field_change))

    def _field(self, key: str) -> str:
        return f"{self._target}/fields/{escape(key)}"


def _number(document: Document) -> int:
    return int(document["value"])


def _element_change(document: Document) -> Change[str]:
    return Put(document["element"]) if document["change"] == "add" else Delete(document["element"])


def _field_change(document: Document) -> Change[Field]:
    return Put(Field._read(document["current"])) if document["change"] == "put" else Delete(document["field"])
