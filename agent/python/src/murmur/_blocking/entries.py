# Generated from _async/entries.py by tools/generate.py. Do not edit.
"""Entries, replicated by gossip."""

from collections.abc import Sequence
from typing import Literal

from .._wire import Document, Value, duration, escape, extend, present, query, read_document, to_bytes, to_json
from ..errors import Conflict, MurmurError, NotFound, Unavailable
from ..proofs import SignedProof
from ..state import Change, Delete, Entry, Put
from ..writes import Batch
from .connection import Connection, Headers
from .large import LargeWatch, ListedValues
from .pages import PAGE_SIZE, Pages
from .watch import CollectionFeed, Watch

_FETCH_SECONDS = 5  # how long an agent waits for the next part of a large value


class Entries:
    """Keys that every agent can read and write locally. The last writer wins, and conditions hold only at one agent."""

    def __init__(self, connection: Connection, scope: str | None = None, writers: str | None = None) -> None:
        self._connection = connection
        self._space = present(scope=scope, writers=writers)
        self._query = query(scope=scope, writers=writers)
        self._key_field = "name" if writers else "key"

    def scoped(
        self, scope: Literal["swarm", "group", "agent"] = "swarm", *, writers: str | Sequence[str] = ()
    ) -> "Entries":
        """Returns the entries of another scope, or those that only `writers` may write: names, ids or `self`."""
        names = writers if isinstance(writers, str) else ",".join(writers)
        return Entries(self._connection, scope, names or None)

    def get(self, key: str) -> Entry | None:
        return self._get(key, retry=True)

    def _get(self, key: str, *, retry: bool = False) -> Entry | None:
        connection, target = self._connection, self._target(key)
        while document := connection.find(target):
            if document["kind"] == "inline":
                return self._read(document)
            try:
                headers = [("Accept", "application/octet-stream"), *_condition(document["version"])]
                if retry:
                    return self._read(document, connection.send("GET", target, "none", headers=headers))
                timeout = connection.timeout + _FETCH_SECONDS
                return self._read(document, connection.attempt("GET", target, b"", headers, timeout))
            except (Conflict, NotFound):
                continue  # the large value was replaced between the two requests
            except MurmurError as error:
                if error.kind != "timeout":
                    raise
                message = f"the large value of {key!r} did not arrive in time; the agent may still be fetching it"
                raise Unavailable(message, error.kind) from error.__cause__
        return None

    def put(
        self,
        key: str,
        value: Value,
        *,
        ttl: float | None = None,
        ephemeral: bool = False,
        if_version: str | None = None,
        if_absent: bool = False,
        copies: int | None = None,
    ) -> Entry:
        """Writes an entry, which expires after `ttl` seconds or, if `ephemeral`, when the agent dies or leaves.

        It returns once `copies` agents have the entry. A condition that does not hold raises `Conflict`.
        """
        content = to_bytes(value)
        lifetime = "ephemeral" if ephemeral else None
        target = extend(self._target(key), ttl=duration(ttl), lifetime=lifetime, copies=copies)
        headers = _condition(if_version, if_absent)
        body = self._connection.send("PUT", target, "once", content, headers=headers)
        return self._read(read_document(body), content)

    def delete(self, key: str, *, if_version: str | None = None, copies: int | None = None) -> bool:
        """Returns whether the entry existed."""
        target = extend(self._target(key), copies=copies)
        return self._connection.find(target, "DELETE", _condition(if_version)) is not None

    def delete_all(self, prefix: str) -> int:
        """Returns the number of entries that it deleted."""
        target = extend("entries" + self._query, prefix=prefix)
        deleted, more = 0, True
        while more:
            document = self._connection.call("DELETE", target, "once")
            deleted, more = deleted + document["deleted"], document["more"]
        return deleted

    def commit(self, batch: Batch) -> Sequence[Entry]:
        """Applies all changes or none, and returns an entry for each. That of a deletion is empty."""
        body = to_json(changes=[change | self._space for change in batch._changes])
        written = self._connection.call("POST", "entries", "once", body)
        return [self._read(entry, value) for entry, value in zip(written["entries"], batch._values(), strict=True)]

    def proof(
        self, key: str, *, signers: int | None = None, signed_by: str | Sequence[str] = (), within: float = 5
    ) -> SignedProof:
        """Has `signers` agents sign what they hold under a key: by default all names or ids in `signed_by`, or one.

        If too few agree `within` that many seconds, it raises `Unavailable` with the kind `signers`.
        """
        if self._space.get("scope", "swarm") != "swarm":
            raise ValueError("only keys of scope swarm have signed proofs")
        names = signed_by if isinstance(signed_by, str) else ",".join(signed_by)
        writers = self._space.get("writers")
        options = query(signers=signers, signer=names or None, within=duration(within), writers=writers)
        target, timeout = f"signed-proofs/{escape(key)}{options}", self._connection.timeout + within
        return SignedProof._read(read_document(self._connection.send("GET", target, "none", timeout=timeout)))

    def list(
        self, prefix: str = "", *, large: bool = False, after: str | None = None, page_size: int = PAGE_SIZE
    ) -> Pages[Entry]:
        """Lists entries in order. Large values are omitted, unless `large` allows a further read for each.

        An entry whose large value is unavailable has no `content`, and a warning is logged.
        """
        target = extend("entries" + self._query, prefix=prefix or None)
        complete = ListedValues(self._get, self._connection.timeout).complete if large else None
        return _EntryPages(self._connection, target, "entries", self._read, after, page_size, complete=complete)

    def watch(self, prefix: str = "", *, large: bool = False) -> Watch[Change[Entry]]:
        """With `large`, an entry with a large value is read when it arrives, and may by then be a later version.

        Changes of other keys overtake a slow read. If the value is unavailable, the entry comes without `content`, and
        again when the value is available.
        """
        target = extend("watch" + self._query, prefix=prefix or None)
        feed = CollectionFeed(target, self.list(prefix), self._change)
        return LargeWatch(self._connection, feed, self._get) if large else Watch(self._connection, feed)

    def _target(self, key: str) -> str:
        return f"entries/{escape(key)}{self._query}"

    def _read(self, document: Document, content: bytes | None = None) -> Entry:
        return Entry._read(document, self._key_field, content)

    def _change(self, document: Document) -> Change[Entry]:
        entry = self._read(document["entry"])
        return Delete(entry.key) if document["change"] == "delete" else Put(entry)


class _EntryPages(Pages[Entry]):
    def _first_page(self) -> Document:
        """A cursor is the stored key in hexadecimal. The first one shows the prefix of a team or of writers."""
        if not self._after:
            return self._page(None, self._page_size)
        page = self._page(None, 1)
        if not page["entries"] or (first := _hex(self._read(page["entries"][0]).key)) > _hex(self._after):
            return page
        if page.get("next") is None:
            return {"entries": []}
        return self._page(page["next"].removesuffix(first) + _hex(self._after), self._page_size)


def _hex(key: str) -> str:
    return key.encode(errors="surrogateescape").hex()


def _condition(version: str | None, absent: bool = False) -> Headers:
    headers = [] if version is None else [("If-Match", f'"{version}"')]
    return [*headers, ("If-None-Match", "*")] if absent else headers
