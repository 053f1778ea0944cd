"""Concurrency on asyncio. `_blocking.runtime` has the same names on threads."""

import asyncio
import contextlib
import inspect
from asyncio import Future, Semaphore, sleep
from collections import deque
from collections.abc import Awaitable, Callable
from typing import Any, Generic, TypeVar

from .._trace import background

__all__ = ["Background", "Flag", "Future", "Inbox", "Loop", "Semaphore"]
__all__ += ["check_callback", "concurrently", "finish", "notify", "sleep", "spawn"]

T = TypeVar("T")

_tasks: set[asyncio.Future[object]] = set()  # a loop keeps only weak references to its tasks


class Loop:
    """Remembers the event loop to which a client's connections belong."""

    _loop: asyncio.AbstractEventLoop | None = None

    def changed(self) -> bool:
        last, current = self._loop, asyncio.get_running_loop()
        if last and last is not current and last.is_running():
            raise RuntimeError("this client is in use by another event loop: give each loop its own")
        self._loop = current
        return last is not current


class Flag(asyncio.Event):
    async def wait_for(self, seconds: float) -> bool:
        try:
            async with asyncio.timeout(seconds):
                return await self.wait()
        except TimeoutError:
            return self.is_set()


class Inbox(Generic[T]):
    """A queue with one reader. It costs a third of `asyncio.Queue` under `asyncio.timeout`."""

    def __init__(self) -> None:
        self._items = deque[T]()
        self._waiter: Future[None] | None = None

    def put(self, item: T) -> None:
        self._items.append(item)
        self._wake()

    async def take(self, seconds: float) -> T | None:
        if not self._items:
            loop = asyncio.get_running_loop()
            self._waiter, timer = loop.create_future(), loop.call_later(seconds, self._wake)
            try:
                await self._waiter
            finally:
                timer.cancel()
        return self._items.popleft() if self._items else None

    def _wake(self) -> None:
        if self._waiter and not self._waiter.done():
            self._waiter.set_result(None)


class Background:
    def __init__(self, name: str, work: Callable[[], Awaitable[None]]) -> None:
        async def run() -> None:
            background.set(True)
            await work()

        self._task = asyncio.create_task(run(), name=name)

    async def stop(self) -> None:
        if self._task.cancel():
            await asyncio.wait([self._task])


def spawn(work: Callable[[], Awaitable[object]]) -> None:
    _tasks.add(task := asyncio.ensure_future(work()))
    task.add_done_callback(_tasks.discard)


def check_callback(callback: object) -> None:
    """Accepts functions and coroutine functions."""


def notify(callback: Callable[[], object]) -> None:
    """A coroutine gets a task of its own, so that it can stop the one that notifies it."""
    if inspect.isawaitable(result := callback()):
        spawn(lambda: result)


async def finish(cleanup: Callable[[], Awaitable[None]]) -> None:
    """Runs a cleanup to its end, and only then lets a cancellation through."""
    task = asyncio.ensure_future(cleanup())
    cancelled = None
    while not task.done():
        try:
            await asyncio.wait([task])
        except asyncio.CancelledError as error:
            cancelled = error
    if cancelled:
        raise cancelled
    task.result()


def concurrently(calls: Any) -> contextlib.AbstractContextManager[Callable[..., Future[Any]]]:
    """Gives a function that starts `calls.call`."""
    return contextlib.nullcontext(lambda *arguments, **options: asyncio.create_task(calls.call(*arguments, **options)))
