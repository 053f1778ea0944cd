# Generated from _async/ledger.py by tools/generate.py. Do not edit.
"""The ledger: strongly consistent keys and transactions."""

from collections.abc import Sequence

from .._wire import Document, ServerEvent, Value, escape, extend, query, to_bytes, to_json
from ..errors import MurmurError
from ..state import Change, Delete, LedgerKey, Put, Snapshot
from ..writes import Transaction
from .connection import Connection, Effect
from .pages import PAGE_SIZE, Pages
from .watch import Feed, Watch


class Ledger:
    """Linearizable keys: a read at any agent reflects every write that was acknowledged earlier."""

    def __init__(self, connection: Connection) -> None:
        self._connection = connection

    def get(self, key: str) -> LedgerKey | None:
        document = self._connection.find(f"ledger/{escape(key)}")
        return None if document is None else LedgerKey._read(document)

    def put(self, key: str, value: Value, *, if_version: int | None = None) -> LedgerKey:
        """Writes a key. Raises `Conflict` unless it has the version `if_version`, where 0 stands for a missing key."""
        written = (self.commit(_expecting(key, if_version).put(key, value)))[-1]
        return LedgerKey(key, to_bytes(value), written.version)

    def delete(self, key: str, *, if_version: int | None = None) -> bool:
        """Returns whether the key existed."""
        return (self.commit(_expecting(key, if_version).get(key).delete(key)))[-2].version != 0

    def add(self, key: str, amount: int = 1) -> int:
        """Adds to the key's decimal value, and returns the sum."""
        return int((self.commit(Transaction().add(key, amount)))[0].value)

    def commit(self, transaction: Transaction) -> Sequence[LedgerKey]:
        """Returns a result for each step. A failed step raises `TransactionRefused`, or `LockLost` for a lock."""
        effect: Effect = "none" if transaction._only_reads() else "once"
        result = self._connection.call("POST", "ledger", effect, to_json(steps=transaction._steps))
        if not result["committed"]:
            raise transaction._refusal(result)
        return [LedgerKey._read(key) for key in result["results"]]

    def list(
        self, prefix: str = "", *, snapshot: bool = False, after: str | None = None, page_size: int = PAGE_SIZE
    ) -> Pages[LedgerKey]:
        """Lists keys in order. With `snapshot`, all are read at one instant; request each page within a minute."""
        target = "ledger" + query(prefix=prefix or None)
        return Pages(self._connection, target, "keys", LedgerKey._read, after, page_size, snapshot=snapshot)

    def watch(self, prefix: str = "") -> Watch[Change[LedgerKey]]:
        target = "ledger-watch" + query(prefix=prefix or None)
        return Watch(self._connection, _LedgerFeed(target, self.list(prefix)))


class _LedgerFeed(Feed[Change[LedgerKey]]):
    """Lists the keys, and then follows the changes from the cursor of the list's first page."""

    def __init__(self, target: str, pages: Pages[LedgerKey]) -> None:
        super().__init__(target, "change", _change, sends_ready=True)
        self._start = target
        self._pages = pages
        self._resumes = False

    def prepare(self) -> Sequence[Change[LedgerKey]]:
        self._resumes = self.target != self._start
        if self._resumes:
            return ()
        keys = self._pages.all()
        self.target = extend(self._start, since=self._pages._cursor)
        return [Snapshot(keys)]

    def handle(self, event: ServerEvent) -> Sequence[Change[LedgerKey]]:
        self.target = self._start if event.name == "reset" else extend(self._start, since=event.id)
        return super().handle(event)

    def recover(self, error: MurmurError) -> bool:
        # A new or restored ledger refuses the cursor.
        if error.kind == "compacted" or (error.kind == "bad-request" and self._resumes):
            self.target = self._start
            return True
        return super().recover(error)


def _expecting(key: str, version: int | None) -> Transaction:
    return Transaction() if version is None else Transaction().expect_version(key, version)


def _change(document: Document) -> Change[LedgerKey]:
    return Put(LedgerKey._read(document)) if document["version"] else Delete(document["key"])
