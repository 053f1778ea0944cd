"""Watches: streams of server-sent events that reconnect and resume."""

import logging
import os
from collections import deque
from collections.abc import Callable, Sequence
from dataclasses import replace
from typing import TYPE_CHECKING, Generic, Self, TypeVar

from .._clock import Deadline, backoff
from .._trace import Traced
from .._wire import Document, EventParser, ServerEvent, extend
from ..errors import MurmurError, OutcomeUnknown, Unavailable
from ..state import Change, Snapshot
from .connection import AsyncConnection
from .pages import AsyncPages
from .runtime import Background, Flag, finish

if TYPE_CHECKING:
    from .transport import AsyncTransport

T = TypeVar("T")

_log = logging.getLogger("murmur")
BUFFERED_ITEMS = 256


def with_context(item: T, event: ServerEvent) -> T:
    if isinstance(item, Traced) and (traceparent := event.data.get("traceparent")):
        return replace(item, traceparent=traceparent)
    return item


class AsyncFeed(Generic[T]):
    """Turns the events of a stream into items. This base has one item for each event with a given name."""

    stable_seconds = 5.0
    """After a stream that has lasted this long, the backoff starts anew."""

    def __init__(self, target: str, event: str, read: Callable[[Document], T], *, sends_ready: bool = False) -> None:
        self.target = target
        self.sends_ready = sends_ready
        self._event = event
        self._read = read

    async def prepare(self) -> Sequence[T]:
        """Runs before each connection."""
        return ()

    async def handle(self, event: ServerEvent) -> Sequence[T]:
        return [self._read(event.data)] if event.name == self._event else ()

    def recover(self, error: MurmurError) -> bool:
        """Returns whether to reconnect after the error."""
        return isinstance(error, Unavailable | OutcomeUnknown)

    def disconnected(self) -> Sequence[T]:
        return ()


class AsyncCollectionFeed(AsyncFeed[Change[T]]):
    """Lists a collection once its stream has started, and again whenever the stream cannot resume."""

    def __init__(self, target: str, pages: AsyncPages[T], read: Callable[[Document], Change[T]]) -> None:
        super().__init__(target, "change", read, sends_ready=True)
        self._start = target
        self._pages = pages

    async def handle(self, event: ServerEvent) -> Sequence[Change[T]]:
        # The `ready` of a resumed stream must not move the position: a `reset` may follow it, and get lost.
        if event.name == "ready" and self.target != self._start:
            return ()
        if event.name in ("ready", "reset"):
            self.target = self._start
            changes: Sequence[Change[T]] = [Snapshot(await self._pages.all())]
        else:
            changes = await super().handle(event)
        self.target = extend(self._start, since=event.id)
        return changes


class AsyncWatch(Generic[T]):
    """A stream of changes. Entering it as a context manager subscribes, so no later change is missed.

    It reconnects for as long as it is open, and raises only errors that a retry cannot fix. An iteration ends when the
    watch or its client is closed. There may be one reader at a time.
    """

    def __init__(self, connection: AsyncConnection, feed: AsyncFeed[T]) -> None:
        self._connection = connection
        self._feed = feed
        self._items: deque[T] = deque()
        self._failure: Exception | None = None
        self._response: AsyncTransport | None = None
        self._reader: Background | None = None
        self._process = 0
        self._started, self._closed, self._readable, self._writable = Flag(), Flag(), Flag(), Flag()

    @property
    def connected(self) -> bool:
        """Whether the stream is open. While it is not, the last item may be out of date."""
        return self._response is not None

    async def __aenter__(self) -> Self:
        if self._reader is not None:
            raise RuntimeError("a watch can be opened only once")
        self._connection.cleanups.add(self.close)
        self._process = os.getpid()
        self._reader = Background("murmur-watch", self._run)
        try:
            await self._started.wait()
            if self._failure and not self._closed.is_set():
                raise self._failure
        except BaseException:
            await self.close()
            raise
        return self

    async def __aexit__(self, *exception: object) -> None:
        await self.close()

    def __aiter__(self) -> Self:
        return self

    async def __anext__(self) -> T:
        if not await self._wait(None):
            raise StopAsyncIteration
        return self._take()

    async def next(self, timeout: float | None = None) -> T:
        """Returns the next item. After a `TimeoutError` the watch stays open, and has lost nothing."""
        if not await self._wait(timeout):
            raise MurmurError("the watch is closed", "watch-closed")
        return self._take()

    async def close(self) -> None:
        self._connection.cleanups.discard(self.close)
        for flag in (self._closed, self._started, self._readable, self._writable):
            flag.set()
        if not self._is_own():
            return  # the socket is the parent's
        if response := self._response:
            response.interrupt()
        if self._reader:
            await finish(self._reader.stop)

    def _is_own(self) -> bool:
        return self._process == os.getpid()

    async def _wait(self, timeout: float | None) -> bool:
        if self._reader is None:
            raise RuntimeError("enter the watch as a context manager before you read it")
        if not self._is_own():
            raise RuntimeError("the watch belongs to the parent process; open a new one after a fork")
        deadline = Deadline(timeout)
        while True:
            self._readable.clear()
            failure = self._failure
            if self._closed.is_set():
                return False
            if self._items:
                return True
            if failure:
                raise failure
            if deadline.passed:
                raise TimeoutError(f"the watch delivered nothing within {timeout} s")
            await self._readable.wait_for(deadline.left(3600))

    def _take(self) -> T:
        item = self._items.popleft()
        self._writable.set()
        return item

    async def _run(self) -> None:
        try:
            await self._reconnect()
        except Exception as error:
            self._failure = error
        finally:
            self._failure = self._failure or RuntimeError("the watch ended with its event loop; open a new one")
            self._started.set()
            self._readable.set()

    async def _reconnect(self) -> None:
        opening = Deadline(self._connection.timeout)
        pauses = backoff()
        while not self._closed.is_set():
            stable, asked = Deadline(self._feed.stable_seconds), 0.0
            try:
                await self._follow()
            except MurmurError as error:
                if not self._feed.recover(error) or (opening.passed and not self._started.is_set()):
                    if isinstance(error, OutcomeUnknown):
                        raise Unavailable(str(error), error.kind, error.status) from error.__cause__
                    raise
                _log.debug("reconnecting the watch of %s: %s", self._feed.target, error)
                asked = error.retry_after
            self._deliver(self._feed.disconnected())
            if stable.passed:
                pauses = backoff()
            await self._closed.wait_for(asked + next(pauses))

    async def _follow(self) -> None:
        self._deliver(await self._feed.prepare())
        async with self._connection.stream(self._feed.target) as response:
            self._response = response
            try:
                if not self._closed.is_set():
                    await self._read(response)
            finally:
                self._response = None
        raise Unavailable("the agent ended the watch", "disconnected")

    async def _read(self, response: "AsyncTransport") -> None:
        if not self._feed.sends_ready:
            self._started.set()
        parser = EventParser()
        while chunk := await response.read(self._connection.silence):
            for event in parser.feed(chunk):
                await self._receive(event, response)
                self._started.set()
                await self._wait_for_room()

    async def _receive(self, event: ServerEvent, response: "AsyncTransport") -> None:
        self._deliver([with_context(item, event) for item in await self._feed.handle(event)])

    def _deliver(self, items: Sequence[T]) -> None:
        self._items.extend(items)
        self._readable.set()

    async def _wait_for_room(self) -> None:
        """Stops reading while the buffer is full. The agent then holds changes back, or later sends `reset`."""
        while True:
            self._writable.clear()
            if len(self._items) < BUFFERED_ITEMS or self._closed.is_set():
                return
            await self._writable.wait()
