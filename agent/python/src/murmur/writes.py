"""Builders of atomic writes: a batch of entries, and a transaction of the ledger."""

from typing import Protocol, Self

from ._wire import Document, Value, duration, present, read_bytes, to_base64
from .errors import LockLost, MurmurError, TransactionRefused


class Fence(Protocol):
    """A lock's name with a fencing token. `Lock` and `AsyncLock` are fences."""

    @property
    def name(self) -> str: ...

    @property
    def token(self) -> int: ...


class Transaction:
    """Up to 128 steps for `ledger.commit`. Each sees the effects of the preceding ones, and all or none apply."""

    def __init__(self) -> None:
        self._steps: list[Document] = []

    def expect_lock(self, lock: Fence) -> Self:
        """Requires that the lock is still held with this token. The ledger checks that, so no pause can defeat it."""
        return self._step("expect", lock.name, token=lock.token)

    def expect_absent(self, key: str) -> Self:
        return self.expect_version(key, 0)

    def expect_version(self, key: str, version: int) -> Self:
        return self._step("expect", key, version=version)

    def expect_value(self, key: str, value: Value) -> Self:
        return self._step("expect", key, valueBase64=to_base64(value))

    def get(self, key: str) -> Self:
        return self._step("get", key)

    def put(self, key: str, value: Value) -> Self:
        return self._step("put", key, valueBase64=to_base64(value))

    def delete(self, key: str) -> Self:
        return self._step("delete", key)

    def add(self, key: str, amount: int) -> Self:
        """Adds to the key's decimal value. A missing key counts as 0."""
        return self._step("add", key, amount=amount)

    def call(self, machine: str, partition: str, command: Value) -> Self:
        """Passes a command to a state machine of the ledger."""
        return self._step("call", partition, machine=machine, valueBase64=to_base64(command))

    def _step(self, op: str, key: str, **fields: object) -> Self:
        self._steps.append({"op": op, "key": key, **fields})
        return self

    def _only_reads(self) -> bool:
        return all(step["op"] in ("get", "expect") for step in self._steps)

    def _refusal(self, result: Document) -> MurmurError:
        index, reason = result["refusedStep"], result["reason"]
        step = self._steps[index]
        if "token" in step:
            return LockLost(f"the transaction was refused: {reason}", "lock-lost")
        return TransactionRefused(f"step {index} of the transaction was refused: {reason}", index, step["key"])


class Batch:
    """Up to 128 changes for `entries.commit`. The options are those of `entries.put`."""

    def __init__(self) -> None:
        self._changes: list[Document] = []

    def put(
        self,
        key: str,
        value: Value,
        *,
        ttl: float | None = None,
        ephemeral: bool = False,
        if_version: str | None = None,
        if_absent: bool = False,
    ) -> Self:
        return self._change(
            key,
            valueBase64=to_base64(value),
            ttl=duration(ttl),
            lifetime="ephemeral" if ephemeral else None,
            ifMatch=if_version,
            ifAbsent=if_absent or None,
        )

    def delete(self, key: str, *, if_version: str | None = None) -> Self:
        return self._change(key, delete=True, ifMatch=if_version)

    def _change(self, key: str, **fields: object) -> Self:
        self._changes.append(present(keyBase64=to_base64(key.encode(errors="surrogateescape")), **fields))
        return self

    def _values(self) -> list[bytes]:
        return [read_bytes(change, "value") for change in self._changes]
