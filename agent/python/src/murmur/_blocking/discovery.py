# Generated from _async/discovery.py by tools/generate.py. Do not edit.
"""Members, their tags, and their services."""

from collections.abc import Iterable, Mapping, Sequence
from typing import Literal

from .._wire import Document, Where, conditions, duration, escape, extend, present, query, to_json
from ..state import Change, Put
from ..swarm import Instance, Member, Nearest, Service
from .connection import Connection
from .pages import PAGE_SIZE, Pages
from .watch import CollectionFeed, Feed, Watch


class Members:
    """The agents of the swarm."""

    def __init__(self, connection: Connection) -> None:
        self._connection = connection

    def list(
        self,
        *,
        where: Where = None,
        status: Literal["any", "live", "dead"] = "any",
        name: str | None = None,
        group: bool = False,
        partial: bool = False,
        after: str | None = None,
        page_size: int = PAGE_SIZE,
    ) -> Pages[Member]:
        """Lists members. In a tree each page asks every group, unless `group` selects only the agent's own."""
        target = "members" + query(where=conditions(where), status=status, name=name, group=group)
        return Pages(self._connection, target, "members", Member._read, after, page_size, allow_partial=partial)

    def watch(self) -> Watch[Change[Member]]:
        """Watches the agent's group. A member that dies or leaves is a `Put` with that status."""
        feed = CollectionFeed("watch?of=members", self.list(group=True), _member_change)
        return Watch(self._connection, feed)


class Tags:
    """The tags of this agent. Changes last until it restarts."""

    def __init__(self, connection: Connection) -> None:
        self._connection = connection

    def get(self) -> dict[str, str]:
        return dict((self._connection.get("tags"))["tags"])

    def set(self, name: str, value: str | Sequence[str]) -> None:
        """Sets a text or a list. Responses show a list as comma-separated text."""
        self._connection.send("PUT", f"tags/{escape(name)}", "idempotent", _tag(value).encode())

    def remove(self, name: str) -> None:
        self._connection.find(f"tags/{escape(name)}", "DELETE")


class Services:
    """Service discovery. `id` distinguishes several instances of a service at one agent."""

    def __init__(self, connection: Connection) -> None:
        self._connection = connection

    def register(
        self,
        name: str,
        port: int,
        *,
        id: str | None = None,
        address: str | None = None,
        tags: Mapping[str, str | Sequence[str]] | None = None,
        ttl: float | None = None,
        http: str | None = None,
        tcp: str | None = None,
        every: float | None = None,
    ) -> Instance:
        """Registers or replaces an instance, with at most one health check.

        It is healthy for `ttl` seconds after each `heartbeat`, or while the URL `http` or the address `tcp` responds.
        """
        check = present(ttl=duration(ttl), http=http, tcp=tcp, every=duration(every))
        body = to_json(port=port, id=id, address=address, tags=dict(tags or {}), check=check or None)
        return Instance._read(self._connection.call("PUT", f"services/{escape(name)}", "idempotent", body))

    def heartbeat(self, name: str, *, id: str | None = None) -> None:
        self._connection.send("POST", f"services/{escape(name)}/beat" + query(id=id), "idempotent")

    def deregister(self, name: str, *, id: str | None = None) -> None:
        self._connection.find(f"services/{escape(name)}" + query(id=id), "DELETE")

    def list(self, *, partial: bool = False, after: str | None = None, page_size: int = PAGE_SIZE) -> Pages[Service]:
        return Pages(self._connection, "services", "services", _service, after, page_size, allow_partial=partial)

    def instances(
        self, name: str, *, where: Where = None, healthy: bool = True, partial: bool = False, page_size: int = PAGE_SIZE
    ) -> Pages[Instance]:
        """Lists all instances; with `healthy=False` also those that fail their check."""
        target = f"services/{escape(name)}" + _selection(where, healthy, None)
        return Pages(self._connection, target, "instances", Instance._read, None, page_size, allow_partial=partial)

    def nearest(
        self, name: str, most: int = 100, *, where: Where = None, healthy: bool = True, shuffle: bool = False
    ) -> Nearest:
        """With `shuffle`, equally near instances come in random order, which spreads the load."""
        target = f"services/{escape(name)}" + _selection(where, healthy, most)
        return Nearest._read(self._connection.get(extend(target, order="shuffled" if shuffle else None)))

    def find(self, where: Where, *, partial: bool = False) -> dict[str, Nearest]:
        """Returns the healthy instances that meet `where`, by service. It makes one lookup for each service."""
        found = {each.name: self.nearest(each.name, where=where) for each in self.list(partial=partial)}
        return {name: nearest for name, nearest in found.items() if nearest.instances}

    def watch(self, name: str, most: int = 100, *, where: Where = None, healthy: bool = True) -> Watch[Nearest]:
        target = f"services/{escape(name)}/watch" + _selection(where, healthy, most)
        return Watch(self._connection, Feed(target, "service", Nearest._read))


def _tag(value: str | Sequence[str]) -> str:
    if isinstance(value, str):
        return value
    if not isinstance(value, Iterable) or not all(isinstance(item, str) for item in value):
        raise TypeError(f"a tag's value must be a str or a list of str, not {value!r}")
    if any("," in item for item in value):
        raise ValueError(f"an item of a list cannot contain a comma: {value!r}")
    return ",".join(value)


def _selection(where: Where, healthy: bool, most: int | None) -> str:
    return query(where=conditions(where), health="good" if healthy else "any", most=most)


def _service(document: Document) -> Service:
    return Service(document["name"], document["healthy"], document["instances"])


def _member_change(document: Document) -> Change[Member]:
    return Put(Member._read(document["member"]))
