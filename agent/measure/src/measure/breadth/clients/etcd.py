# mypy: disable-error-code="import-not-found"
"""etcd, through aetcd. Its keys stand for both entries and the ledger."""

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from typing import Any
from urllib.parse import urlsplit

import aetcd
from aetcd.rpc.kv_pb2 import KeyValue

from measure.breadth.clients import Client, Subscription, Values


class Etcd(Client):
    async def connect(self) -> None:
        address = urlsplit(self.url)
        self.etcd = aetcd.Client(address.hostname, address.port, options={"grpc.max_receive_message_length": -1})
        await self.etcd.connect()

    async def get(self, key: str) -> Any:
        found = await self.etcd.get(key.encode())
        return found and found.value

    async def put(self, key: str, value: bytes) -> None:
        await self.etcd.put(key.encode(), value)

    async def put_all(self, values: Values) -> None:
        await self.etcd.transaction([], [self.etcd.transactions.put(k.encode(), v) for k, v in values.items()], [])

    async def delete(self, key: str) -> None:
        await self.etcd.delete(key.encode())

    async def delete_all(self, prefix: str) -> Any:
        return (await self.etcd.delete_prefix(prefix.encode())).deleted

    async def keys(self, prefix: str) -> list[str]:
        return [found.key.decode() for found in await self.etcd.get_prefix(prefix.encode())]

    ledger_get, ledger_put, ledger_keys, ledger_commit = get, put, keys, put_all

    @asynccontextmanager
    async def watch(self, prefix: str) -> Subscription:
        async def next_key() -> object:
            return (await anext(events)).kv.key.decode()

        events = aiter(await self.etcd.watch_prefix(prefix.encode()))
        yield next_key

    @asynccontextmanager
    async def lock(self, name: str) -> AsyncIterator[None]:
        """Uses etcd's own lock service, since aetcd's lock wakes all waiters. The lease is not renewed."""
        lease = await self.etcd.lease(600)
        # aetcd lacks LockRequest, whose two fields have the numbers and types of these.
        request = KeyValue(key=name.encode(), create_revision=lease.id)
        await self.etcd.channel.unary_unary("/v3lockpb.Lock/Lock")(request.SerializeToString())
        yield
        await lease.revoke()
