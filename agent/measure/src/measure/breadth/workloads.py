"""What is timed. Each workload is written once for all clients, and checks its results.

A workload yields after each operation. The first is not timed, so it includes the preparations. To leave something
else out of the wall time, it yields the seconds that count.
"""

import asyncio
import time
from collections.abc import AsyncGenerator, Awaitable, Callable, Iterator
from contextlib import AsyncExitStack, suppress
from dataclasses import dataclass
from functools import partial
from itertools import count
from random import Random
from typing import TypeVar

from measure.breadth.clients import PARTS, Busy, Client
from measure.breadth.job import Data

T = TypeVar("T")
Steps = AsyncGenerator[float | None, None]
PATIENCE_SECONDS = 60
SET, MAP, SERVICE = "visited", "summaries", "web"
HELD: set[str] = set()
"""The locks that callers in this process hold."""


@dataclass(frozen=True)
class Caller:
    clients: list[Client]
    """One for each server."""
    name: str
    data: Data
    random: Random

    @property
    def here(self) -> Client:
        return self.clients[0]

    @property
    def there(self) -> Client:
        return self.clients[1]

    def stored_keys(self, among: int = 0) -> Iterator[str]:
        while True:
            yield self.data.key(self.random.randrange(among or self.data.keys))

    def own_values(self, size: int) -> dict[str, bytes]:
        keys = (f"{self.name}/{number:08}" for number in range(size))
        return {key: self.data.value(key) for key in keys}

    def changes(self) -> Iterator[tuple[str, bytes, bool]]:
        """Yields new values for 100 keys, and whether to read one back. Reading all would double the cost."""
        for number in count():
            yield f"{self.name}/{number % 100}", self.data.value(str(number)), number % 100 == 0


def expect(actual: T, expected: T) -> None:
    if actual != expected:
        raise AssertionError(f"expected {expected!r:.80}, but got {actual!r:.80}")


async def eventually(attempt: Callable[[], Awaitable[T]]) -> T:
    """Repeats a preparation while the servers are not ready for it."""
    deadline = time.monotonic() + PATIENCE_SECONDS
    while True:
        try:
            return await attempt()
        except Exception:
            if time.monotonic() > deadline:
                raise
            await asyncio.sleep(0.1)


async def fill_keys(c: Caller) -> Steps:
    for start in range(0, c.data.keys, 100):
        keys = map(c.data.key, range(start, start + 100))
        await eventually(partial(c.here.put_all, {key: c.data.value(key) for key in keys}))
    yield None


async def fill_elements(c: Caller) -> Steps:
    for start in range(0, c.data.elements, 100):
        values = {key: c.data.value(key) for key in map(c.data.key, range(start, start + 100))}
        await eventually(partial(c.here.add_all, SET, MAP, values))
    yield None


async def get(c: Caller) -> Steps:
    for key in c.stored_keys():
        expect(await c.here.get(key), c.data.value(key))
        yield None


async def put(c: Caller) -> Steps:
    for key, value, is_checked in c.changes():
        await c.here.put(key, value)
        if is_checked:
            expect(await c.here.get(key), value)
        yield None


async def put_100(c: Caller) -> Steps:
    keys = c.own_values(100)
    for _, value, _ in c.changes():
        await c.here.put_all(dict.fromkeys(keys, value))
        expect(await c.here.get(max(keys)), value)
        yield None


async def list_10(c: Caller) -> Steps:
    for key in c.stored_keys():
        expect(await c.here.keys(key[:-1]), [f"{key[:-1]}{digit}" for digit in range(10)])
        yield None


async def list_all(c: Caller) -> Steps:
    keys = list(map(c.data.key, range(c.data.keys)))
    while True:
        expect(await c.here.keys(f"{c.data.prefix}/"), keys)
        yield None


async def list_last(c: Caller) -> Steps:
    before, *last = map(c.data.key, range(c.data.keys - 11, c.data.keys))
    while True:
        expect(await c.here.keys_after(f"{c.data.prefix}/", before), last)
        yield None


async def delete_10(c: Caller) -> Steps:
    """Includes writing them."""
    while True:
        await c.here.put_all(c.own_values(10))
        expect(await c.here.delete_all(f"{c.name}/"), 10)
        yield None


async def watch(c: Caller, watchers: int = 1, others: int = 0) -> Steps:
    """A write, until all its watchers have it. The others watch keys that do not change."""
    async with AsyncExitStack() as watching:
        prefixes = [f"{c.name}/"] * watchers + [f"{c.name}-{number}/" for number in range(others)]
        watches = [await watching.enter_async_context(c.here.watch(prefix)) for prefix in prefixes]
        for key, value, _ in c.changes():
            await c.here.put(key, value)
            expect([await next_key() for next_key in watches[:watchers]], [key] * watchers)
            yield None


watch_100 = partial(watch, watchers=100)
watch_beside_200 = partial(watch, others=200)


async def get_1mb(c: Caller) -> Steps:
    value = c.random.randbytes(c.data.large_bytes)
    await c.here.put(c.name, value)
    try:
        while True:
            expect(await c.here.get(c.name), value)
            yield None
    finally:
        await c.here.delete(c.name)


async def spread(c: Caller, is_large: bool = False) -> Steps:
    """A write, until it is read at another server. The CPU time includes polling, and deleting an older value."""
    keys: list[str] = []
    try:
        for number in count():
            value = c.random.randbytes(c.data.large_bytes if is_large else c.data.value_bytes)
            keys.append(f"{c.name}/{number}")
            started = time.monotonic()
            await c.here.put(keys[-1], value)
            expect(await arrival(c.there, keys[-1]), value)
            seconds = time.monotonic() - started
            if len(keys) > 2:  # the third server has had time to fetch it
                await c.here.delete(keys.pop(0))
            yield seconds
    finally:
        for key in keys:
            await c.here.delete(key)


spread_1mb = partial(spread, is_large=True)


async def arrival(client: Client, key: str) -> object:
    deadline = time.monotonic() + PATIENCE_SECONDS
    while time.monotonic() < deadline:
        with suppress(Busy):
            if (value := await client.get(key)) is not None:
                return value
        await asyncio.sleep(0.003)
    return None


async def counter(c: Caller) -> Steps:
    for total in count(1):
        expect(await c.here.increment(c.name), total)
        yield None


async def set_contains(c: Caller) -> Steps:
    for element in c.stored_keys(c.data.elements):
        expect(await c.here.set_contains(SET, element), True)
        yield None


async def set_change(c: Caller) -> Steps:
    """Adds an element, and removes it."""
    for element, _, is_checked in c.changes():
        for change, is_there in (c.here.set_add, True), (c.here.set_remove, False):
            await change(SET, element)
            if is_checked:
                expect(await c.here.set_contains(SET, element), is_there)
        yield None


async def map_get(c: Caller) -> Steps:
    for field in c.stored_keys(c.data.elements):
        expect(await c.here.map_get(MAP, field), c.data.value(field))
        yield None


async def map_put(c: Caller) -> Steps:
    for field, value, is_checked in c.changes():
        await c.here.map_put(MAP, field, value)
        if is_checked:
            expect(await c.here.map_get(MAP, field), value)
        yield None


async def service(c: Caller) -> Steps:
    """Finds the nearest instance, among one for each 100 keys. An agent takes at most 64."""
    ports = range(1, 1 + min(c.data.keys // 100, 64))
    for port in ports:
        await eventually(partial(c.here.register, SERVICE, port))
    while True:
        expect(await c.here.nearest(SERVICE) in ports, True)
        yield None


async def serve(c: Caller) -> Steps:
    async with c.there.serving(c.name):
        while True:
            await asyncio.sleep(0.05)
            yield None


async def call(c: Caller, is_large: bool = False) -> Steps:
    body = c.random.randbytes((c.data.large_bytes if is_large else c.data.call_bytes) // 2).hex().encode()
    await eventually(partial(c.here.call, c.name, b"first"))
    while True:
        expect(await c.here.call(c.name, body), body)
        yield None


call_1mb = partial(call, is_large=True)


async def stream(c: Caller) -> Steps:
    await eventually(partial(c.here.stream, f"{c.name}-parts", b"first"))
    for _, part, _ in c.changes():
        expect(await c.here.stream(f"{c.name}-parts", part), [part] * PARTS)
        yield None


async def event(c: Caller) -> Steps:
    async with c.there.listen(c.name) as next_payload:
        for _, payload, _ in c.changes():
            await asyncio.sleep(0.15)  # an agent sends at most 8 events a second
            started = time.monotonic()
            await c.here.publish(c.name, payload)
            expect(await next_payload(), payload)
            yield time.monotonic() - started


async def ledger_get(c: Caller) -> Steps:
    value = c.data.value(c.name)
    await c.here.ledger_put(c.name, value)
    while True:
        expect(await c.here.ledger_get(c.name), value)
        yield None


async def ledger_put(c: Caller) -> Steps:
    for key, value, is_checked in c.changes():
        await c.here.ledger_put(key, value)
        if is_checked:
            expect(await c.here.ledger_get(key), value)
        yield None


async def ledger_list(c: Caller) -> Steps:
    values = c.own_values(10)
    await c.here.ledger_commit(values)
    while True:
        expect(await c.here.ledger_keys(f"{c.name}/"), list(values))
        yield None


async def ledger_commit(c: Caller) -> Steps:
    for key, value, is_checked in c.changes():
        await c.here.ledger_commit({key: value, c.name: value})
        if is_checked:
            expect(await c.here.ledger_get(key), value)
        yield None


async def lock(c: Caller) -> Steps:
    while True:
        async with c.here.lock(c.name):
            expect(c.name in HELD, False)
            HELD.add(c.name)
            await asyncio.sleep(0)
            HELD.remove(c.name)
        yield None


async def lock_idle_64(c: Caller) -> Steps:
    """A second in which 64 wait for a lock."""

    async def wait() -> None:
        async with c.here.lock(c.name):
            pass

    async with asyncio.TaskGroup() as group, c.here.lock(c.name):
        waiters = [group.create_task(wait()) for _ in range(64)]
        await asyncio.sleep(2)
        try:
            while True:
                await asyncio.sleep(1)
                expect(sum(waiter.done() for waiter in waiters), 0)
                yield None
        except GeneratorExit:
            for waiter in waiters:
                waiter.cancel()


async def task(c: Caller) -> Steps:
    """Adds a task, claims it and finishes it."""
    for number in count():
        expect(await c.here.do_task(f"{c.name}-{number}"), "done")
        yield None


async def proof(c: Caller) -> Steps:
    for key in c.stored_keys():
        await asyncio.sleep(0.01)  # an agent signs at most 100 proofs a second
        started = time.monotonic()
        expect(await c.here.signers(key, 3), 3)
        yield time.monotonic() - started


async def vote(c: Caller) -> Steps:
    """A question, the answers of all voters, and the result."""
    for number in count():
        question = await c.here.ask(f"{c.name} {number}")
        await asyncio.gather(*(voter.answer(question, "accept") for voter in c.clients))
        expect(await c.here.decision(question), "accept")
        yield None
