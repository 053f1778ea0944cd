"""Concurrency on threads. `_async.runtime` has the same names on asyncio."""

import asyncio
import contextlib
import inspect
import queue
import threading
from collections.abc import Callable, Coroutine, Iterator
from concurrent.futures import Future
from threading import Semaphore
from time import sleep
from typing import Any, TypeVar

from .._async.calls import AsyncCalls
from .._async.connection import AsyncConnection
from .._trace import background

__all__ = ["Background", "Flag", "Future", "Inbox", "Loop", "Semaphore"]
__all__ += ["check_callback", "concurrently", "finish", "notify", "sleep", "spawn"]

T = TypeVar("T")


class Loop:
    def changed(self) -> bool:
        """Any thread can use a client's connections."""
        return False


class Flag(threading.Event):
    def wait_for(self, seconds: float) -> bool:
        return self.wait(seconds)


class Inbox(queue.SimpleQueue[T]):
    def take(self, seconds: float) -> T | None:
        try:
            return self.get(timeout=seconds)
        except queue.Empty:
            return None


class Background:
    def __init__(self, name: str, work: Callable[[], None]) -> None:
        def run() -> None:
            background.set(True)
            work()

        threading.Thread(target=run, name=name, daemon=True).start()

    def stop(self) -> None:
        """Does nothing, because a thread cannot be cancelled. It ends when it sees its owner's flag."""


def spawn(work: Callable[[], Coroutine[Any, Any, None]]) -> None:
    """Gives it an event loop of its own."""
    Background("murmur-calls", lambda: asyncio.run(work()))


def check_callback(callback: object) -> None:
    if inspect.iscoroutinefunction(callback):
        raise TypeError(f"the blocking client cannot await {callback!r}: pass a plain function, or use AsyncClient")


def notify(callback: Callable[[], object]) -> None:
    callback()


def finish(cleanup: Callable[[], None]) -> None:
    cleanup()


@contextlib.contextmanager
def concurrently(calls: Any) -> Iterator[Callable[..., Future[Any]]]:
    """Gives a function that starts `calls.call`. It uses an event loop, because a thread cannot be cancelled."""
    connection = AsyncConnection(calls._connection.endpoint, calls._connection.timeout)
    call, loop, left = AsyncCalls(connection).call, asyncio.new_event_loop(), asyncio.Event()

    def run() -> None:
        with asyncio.Runner(loop_factory=lambda: loop) as runner:
            runner.run(left.wait())
            runner.run(connection.close())

    Background("murmur-map", run)
    try:
        yield lambda *arguments, **options: asyncio.run_coroutine_threadsafe(call(*arguments, **options), loop)
    finally:
        loop.call_soon_threadsafe(left.set)
