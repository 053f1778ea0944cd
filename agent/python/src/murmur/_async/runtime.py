"""Concurrency on asyncio. `_blocking.runtime` has the same names on threads."""

import asyncio
from asyncio import Semaphore, sleep
from collections.abc import Awaitable, Callable

import httpx

from .._trace import background

__all__ = ["Background", "Flag", "Semaphore", "finish", "interrupt", "sleep"]


class Flag(asyncio.Event):
    async def wait_for(self, seconds: float) -> bool:
        try:
            async with asyncio.timeout(seconds):
                return await self.wait()
        except TimeoutError:
            return self.is_set()


class Background:
    def __init__(self, name: str, work: Callable[[], Awaitable[None]]) -> None:
        async def run() -> None:
            background.set(True)
            await work()

        self._task = asyncio.create_task(run(), name=name)

    async def stop(self) -> None:
        self._task.cancel()
        await asyncio.wait([self._task])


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


def interrupt(response: httpx.Response) -> None:
    """Does nothing, because stopping a task already ends its read."""
