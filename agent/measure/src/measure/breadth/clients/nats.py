# mypy: disable-error-code="import-not-found"
"""NATS, through nats-py. Its keys are in a bucket of JetStream, with three replicas."""

import asyncio
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from typing import Any

import nats

from measure.breadth.clients import PARTS, Client, Subscription, Values

TIMEOUT_SECONDS = 60


class Nats(Client):
    async def connect(self) -> None:
        self.nats = await nats.connect(self.url)
        self.bucket = await self.nats.jetstream().create_key_value(bucket="keys", replicas=3)

    async def get(self, key: str) -> Any:
        return (await self.bucket.get(key)).value

    async def put(self, key: str, value: bytes) -> None:
        await self.bucket.put(key, value)

    async def put_all(self, values: Values) -> None:
        await asyncio.gather(*map(self.put, values, values.values()))

    @asynccontextmanager
    async def serving(self, service: str) -> AsyncIterator[None]:
        async def echo(request: Any) -> None:
            await request.respond(request.data)

        async def repeat(request: Any) -> None:
            for _ in range(PARTS):
                await request.respond(request.data)

        await self.nats.subscribe(service, "workers", echo)
        await self.nats.subscribe(f"{service}-parts", "workers", repeat)
        yield

    async def call(self, service: str, body: bytes) -> Any:
        return (await self.nats.request(service, body, TIMEOUT_SECONDS)).data

    async def stream(self, service: str, body: bytes) -> list[bytes]:
        inbox = await self.nats.subscribe(self.nats.new_inbox(), max_msgs=PARTS)
        await self.nats.publish(service, body, inbox.subject)
        return [(await inbox.next_msg(5)).data for _ in range(PARTS)]

    async def publish(self, name: str, payload: bytes) -> None:
        await self.nats.publish(name, payload)

    @asynccontextmanager
    async def listen(self, name: str) -> Subscription:
        async def next_payload() -> object:
            return (await events.next_msg(TIMEOUT_SECONDS)).data

        events = await self.nats.subscribe(name)
        await self.nats.flush()
        yield next_payload
