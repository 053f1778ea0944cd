# mypy: disable-error-code="import-not-found"
"""Redis, through both clients of redis-py. A set stands for a service."""

from contextlib import asynccontextmanager
from typing import Any

import redis.asyncio

from measure.breadth.clients import Client, Subscription, Values, entered, result

KEYSPACE = "__keyspace@0__:"


class Blocking(Client):
    is_blocking = True

    def __init__(self, url: str) -> None:
        self.redis = (redis if self.is_blocking else redis.asyncio).from_url(url, max_connections=1000)

    async def get(self, key: str) -> Any:
        return await result(self.redis.get(key))

    async def put(self, key: str, value: bytes) -> None:
        await result(self.redis.set(key, value))

    async def put_all(self, values: Values) -> None:
        await result(self.redis.mset(values))

    async def delete(self, key: str) -> None:
        await result(self.redis.delete(key))

    @asynccontextmanager
    async def watch(self, prefix: str) -> Subscription:
        async def next_key() -> object:
            return (await result(messages.get_message(timeout=None)))["channel"].decode().removeprefix(KEYSPACE)

        await result(self.redis.config_set("notify-keyspace-events", "K$"))
        async with entered(self.redis.pubsub()) as messages:
            await result(messages.psubscribe(f"{KEYSPACE}{prefix}*"))
            await next_key()  # the confirmation
            try:
                yield next_key
            finally:
                await result(self.redis.config_set("notify-keyspace-events", ""))

    async def increment(self, name: str) -> Any:
        return await result(self.redis.incr(name))

    async def add_all(self, set_name: str, map_name: str, values: Values) -> None:
        await result(self.redis.sadd(set_name, *values))
        await result(self.redis.hset(map_name, mapping=values))

    async def set_add(self, name: str, element: str) -> None:
        await result(self.redis.sadd(name, element))

    async def set_remove(self, name: str, element: str) -> None:
        await result(self.redis.srem(name, element))

    async def set_contains(self, name: str, element: str) -> bool:
        return bool(await result(self.redis.sismember(name, element)))

    async def map_put(self, name: str, field: str, value: bytes) -> None:
        await result(self.redis.hset(name, field, value))

    async def map_get(self, name: str, field: str) -> Any:
        return await result(self.redis.hget(name, field))

    async def register(self, service: str, port: int) -> None:
        await result(self.redis.sadd(service, port))

    async def nearest(self, service: str) -> int:
        return int(await result(self.redis.srandmember(service)))


class Asyncio(Blocking):
    is_blocking = False
