"""Concurrency on asyncio. `_blocking.runtime` has the same names on threads."""

import asyncio
import contextlib
import inspect
import socket
from asyncio import Future, Semaphore, sleep
from collections.abc import Awaitable, Callable
from typing import Any

import httpx

from .._trace import background

__all__ = ["Background", "Flag", "Future", "Loop", "Semaphore"]
__all__ += ["check_callback", "concurrently", "finish", "interrupt", "notify", "sleep"]

_notifying: set[asyncio.Future[object]] = set()  # a loop keeps only weak references to its tasks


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


class Background:
    def __init__(self, name: str, work: Callable[[], Awaitable[None]]) -> None:
        async def run() -> None:
            background.set(True)
            await work()

        self._task = asyncio.create_task(run(), name=name)

    async def stop(self) -> None:
        if self._task.cancel():
            await asyncio.wait([self._task])


def check_callback(callback: object) -> None:
    """Accepts functions and coroutine functions."""


def notify(callback: Callable[[], object]) -> None:
    """A coroutine gets a task of its own, so that it can stop the one that notifies it."""
    if inspect.isawaitable(result := callback()):
        _notifying.add(task := asyncio.ensure_future(result))
        task.add_done_callback(_notifying.discard)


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
    """Ends another task's read of the response. It copies the socket, because uvloop's own has no `shutdown`."""
    own = response.extensions["network_stream"].get_extra_info("socket")
    with contextlib.suppress(OSError), socket.fromfd(own.fileno(), own.family, own.type) as copy:
        copy.shutdown(socket.SHUT_RDWR)


def concurrently(calls: Any) -> contextlib.AbstractContextManager[Callable[..., Future[Any]]]:
    """Gives a function that starts `calls.call`."""
    return contextlib.nullcontext(lambda *arguments, **options: asyncio.create_task(calls.call(*arguments, **options)))
