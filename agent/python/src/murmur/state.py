"""What the client reads from shared state: entries, values that merge, ledger keys, locks and their changes."""

from dataclasses import dataclass
from typing import Generic, Self, TypeAlias, TypeVar

from ._trace import Traced
from ._wire import Document, read_bytes, read_name
from .errors import MurmurError

T = TypeVar("T")


@dataclass(frozen=True, slots=True)
class Snapshot(Generic[T]):
    """All watched items, which replace what you know. It comes first, and again whenever changes were missed."""

    items: list[T]


@dataclass(frozen=True, slots=True)
class Put(Traced, Generic[T]):
    """An item was added or changed."""

    item: T


@dataclass(frozen=True, slots=True)
class Delete(Traced):
    """An item was deleted, or has expired."""

    key: str


Change: TypeAlias = Snapshot[T] | Put[T] | Delete


@dataclass(frozen=True, slots=True)
class Entry:
    """A gossiped entry. In a list or a watch, a large value has no `content` without `large`, or if unavailable."""

    key: str
    content: bytes | None
    version: str
    owner: str
    written_millis: int
    ends_millis: int | None
    writers: tuple[str, ...]

    @property
    def value(self) -> bytes:
        if self.content is None:
            reason = "which is unavailable, or was listed without large=True: read it with get"
            raise MurmurError(f"{self.key!r} has a large value, {reason}", "large")
        return self.content

    @property
    def text(self) -> str:
        return self.value.decode()

    @classmethod
    def _read(cls, d: Document, key_field: str, content: bytes | None = None) -> Self:
        if content is None and d["kind"] == "inline":
            content = read_bytes(d, "value")
        return cls(
            read_name(d, key_field),
            content,
            d["version"],
            d["owner"],
            d["writtenMillis"],
            d.get("endsMillis"),
            tuple(d.get("writers", ())),
        )


@dataclass(frozen=True, slots=True)
class Field:
    """A field of a map. `concurrent` has the older values that no later write has seen, newest first."""

    key: str
    value: bytes
    owner: str
    written_millis: int
    concurrent: tuple[bytes, ...]

    @property
    def text(self) -> str:
        return self.value.decode()

    @classmethod
    def _read(cls, d: Document) -> Self:
        concurrent = tuple(read_bytes(other, "value") for other in d.get("concurrent", ()))
        return cls(d["field"], read_bytes(d, "value"), d["owner"], d["writtenMillis"], concurrent)


@dataclass(frozen=True, slots=True)
class LedgerKey:
    """A ledger key. In the results of a transaction, a missing key has version 0."""

    key: str
    value: bytes
    version: int

    @property
    def text(self) -> str:
        return self.value.decode()

    @classmethod
    def _read(cls, d: Document) -> Self:
        return cls(d["key"], read_bytes(d, "value"), d["version"])


@dataclass(frozen=True, slots=True)
class Holder:
    """A session that holds a lock. `owner` is the name of its agent, and `token` its fencing token."""

    session: str
    owner: str
    token: int
    value: str


@dataclass(frozen=True, slots=True)
class LockState:
    """A lock or semaphore. It is free if it has no holders."""

    name: str
    holders: tuple[Holder, ...] = ()
    permits: int = 0
    waiting: int = 0

    @classmethod
    def _read(cls, d: Document) -> Self:
        holders = tuple(Holder(h["session"], h["owner"], h["token"], h["value"]) for h in d["holders"])
        return cls(d["lock"], holders, d["permits"], d["waiting"])
