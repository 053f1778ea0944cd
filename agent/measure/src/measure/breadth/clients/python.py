# mypy: disable-error-code="import-not-found"
"""Murmur's Python clients."""

from collections.abc import AsyncIterator
from contextlib import AbstractAsyncContextManager, asynccontextmanager
from typing import Any

import murmur

from measure.breadth.clients import PARTS, WORKERS, Client, Subscription, entered, items, result

TIMEOUT_SECONDS = 60


class Blocking(Client):
    is_blocking = True

    def __init__(self, url: str) -> None:
        self.m = (murmur.Client if self.is_blocking else murmur.AsyncClient)(url, timeout=TIMEOUT_SECONDS)

    async def get(self, key: str) -> Any:
        entry = await result(self.m.entries.get(key))
        return entry and entry.value

    async def put(self, key: str, value: bytes) -> None:
        await result(self.m.entries.put(key, value))

    async def delete(self, key: str) -> None:
        await result(self.m.entries.delete(key))

    async def keys(self, prefix: str) -> list[str]:
        return [entry.key for entry in await items(self.m.entries.list(prefix))]

    @asynccontextmanager
    async def watch(self, prefix: str) -> Subscription:
        async def next_key() -> object:
            return (await result(watch.next())).item.key

        async with entered(self.m.entries.watch(prefix)) as watch:
            await result(watch.next())  # the snapshot
            yield next_key

    async def increment(self, name: str) -> Any:
        return await result(self.m.counter(name).add())

    async def set_contains(self, name: str, element: str) -> Any:
        return await result(self.m.set(name).contains(element))

    async def map_get(self, name: str, field: str) -> Any:
        return (await result(self.m.map(name).get(field))).value

    async def register(self, service: str, port: int) -> None:
        await result(self.m.services.register(service, port, id=f"at-{port}"))

    async def nearest(self, service: str) -> Any:
        return (await result(self.m.services.nearest(service, 1))).instances[0].port

    def echo(self, call: Any) -> Any:
        return call.value

    def repeat(self, call: Any) -> Any:
        yield from [call.value] * PARTS

    @asynccontextmanager
    async def serving(self, service: str) -> AsyncIterator[None]:
        echo = self.m.calls.serve(service, concurrency=WORKERS)(self.echo)
        async with entered(echo), entered(self.m.calls.serve(f"{service}-parts", concurrency=WORKERS)(self.repeat)):
            yield

    async def call(self, service: str, body: bytes) -> Any:
        return (await result(self.m.calls.call(service, body))).value

    async def stream(self, service: str, body: bytes) -> list[bytes]:
        return [part.value for part in await items(self.m.calls.stream(service, body))]

    async def publish(self, name: str, payload: bytes) -> None:
        await result(self.m.events.send(name, payload))

    @asynccontextmanager
    async def listen(self, name: str) -> Subscription:
        async def next_payload() -> object:
            return (await result(events.next())).payload

        async with entered(self.m.events.watch(name)) as events:
            yield next_payload

    async def ledger_get(self, key: str) -> Any:
        return (await result(self.m.ledger.get(key))).value

    async def ledger_put(self, key: str, value: bytes) -> None:
        await result(self.m.ledger.put(key, value))

    def lock(self, name: str) -> AbstractAsyncContextManager[object]:
        return entered(self.m.lock(name))

    async def signers(self, key: str, count: int) -> int:
        return len((await result(self.m.entries.proof(key, signers=count))).signers)

    async def ask(self, text: str) -> Any:
        return (await result(self.m.questions.ask(text))).id

    async def answer(self, question: str, choice: str) -> None:
        await result(self.m.questions.answer(question, choice))

    async def decision(self, question: str) -> Any:
        return (await result(self.m.questions.result(question))).choice


class Asyncio(Blocking):
    is_blocking = False

    async def echo(self, call: Any) -> Any:
        return call.value

    async def repeat(self, call: Any) -> AsyncIterator[bytes]:
        for _ in range(PARTS):
            yield call.value
