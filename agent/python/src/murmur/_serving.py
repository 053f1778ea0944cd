"""Receives a worker's calls, runs its function, and responds."""

import asyncio
import contextlib
import contextvars
import inspect
import logging
import queue
import threading
import time
from collections.abc import AsyncGenerator, AsyncIterator, Awaitable, Callable, Generator, Iterator
from concurrent.futures import Future
from typing import Any, TypeAlias

from ._async.connection import AsyncConnection
from ._async.runtime import Flag
from ._channel import Channel
from ._clock import AgentClock, Deadline, backoff
from ._frames import CALL, CANCEL, CREDIT, FAILURE, MOVE, PART, PART_COST, READY, RESPONSE, WINDOW, Frame
from ._trace import background
from ._wire import Value
from .calls import Call, to_body
from .errors import CallFailed, DeclineCall, MurmurError, OutcomeUnknown, Unavailable

Function: TypeAlias = Callable[[Call], Value | Awaitable[Value] | Iterator[Value] | AsyncIterator[Value]]

_log = logging.getLogger("murmur")
_MESSAGE_CHARS_MAX = 1000
_FRAGMENT_BYTES = 8_192  # a stalled stream holds whole fragments in the agents' memory
_LONG_BYTES = 16_384
_STABLE_SECONDS = 0.25  # calls fail while a worker is away, so the backoff soon starts anew


class _Threads:
    """Unlike an executor, it makes no function wait for a thread, and an abandoned one does not delay the exit."""

    def __init__(self) -> None:
        self._jobs = queue.SimpleQueue[Callable[[], None] | None]()
        self._idle = 0

    async def run(self, function: Callable[[], object]) -> Future[Any]:
        loop, context, ended, outcome = asyncio.get_running_loop(), contextvars.copy_context(), Flag(), Future[Any]()

        def job() -> None:
            try:
                outcome.set_result(context.run(function))
            except BaseException as error:
                outcome.set_exception(error)
            with contextlib.suppress(RuntimeError):  # the loop has ended
                loop.call_soon_threadsafe(ended.set)

        if self._idle:
            self._idle -= 1
        else:
            threading.Thread(target=self._work, name="murmur-call", daemon=True).start()
        self._jobs.put(job)
        await ended.wait()
        self._idle += 1
        return outcome

    def close(self) -> None:
        self._jobs.put(None)

    def _work(self) -> None:
        while job := self._jobs.get():
            job()
            del job  # an idle thread keeps no body
        self.close()  # for the next thread


class _Run:
    """Runs the function for one call, and sends the parts that it yields."""

    def __init__(self, channel: Channel, function: Function, id: int, call: Call) -> None:
        self._channel, self._function, self.id, self.call = channel, function, id, call
        self.task: asyncio.Task[None]
        self.interruptible = False  # a task that is cancelled before it starts would not respond
        self.streams = False
        self._uncredited = 0
        self._credited: asyncio.Event | None = None

    async def response(self, threads: _Threads | None) -> bytes:
        self._loop = asyncio.get_running_loop()
        result = await self._start_on_thread(threads) if threads else self._start()
        if not isinstance(result, AsyncIterator):
            return to_body(await result if inspect.isawaitable(result) else result, "response")
        async with contextlib.aclosing(result) if isinstance(result, AsyncGenerator) else contextlib.nullcontext():
            async for part in result:
                await self._send(part)
        return b""

    async def _start_on_thread(self, threads: _Threads) -> Any:
        self.interruptible = False  # the function keeps its place until it ends
        outcome = await threads.run(self._start)
        self.interruptible = True
        if self.call.cancelled:
            raise asyncio.CancelledError
        return outcome.result()

    def _start(self) -> Any:
        """A generator stays on one thread, because it may have thread-local state."""
        if self.call.cancelled or not self.call.time_left:
            raise DeclineCall("the call expired before it could start")
        if not isinstance(result := self._function(self.call), Iterator):
            return result
        with contextlib.closing(result) if isinstance(result, Generator) else contextlib.nullcontext():
            for part in result:
                asyncio.run_coroutine_threadsafe(self._send(part), self._loop).result()
        return b""

    async def _send(self, part: Value) -> None:
        body, self.streams = to_body(part, "part"), True
        for at in range(0, len(body) or 1, _FRAGMENT_BYTES):
            if self.call.cancelled:  # a cancellation does not interrupt a thread's generator
                raise CallFailed("the call was cancelled")
            fragment = body[at : at + _FRAGMENT_BYTES]
            self._channel.send(PART, self.id, [b"continues"] if at + len(fragment) < len(body) else (), fragment)
            self._uncredited += PART_COST + len(fragment)
            await asyncio.sleep(0)  # lets it go out, even if the generator never awaits
            while self._uncredited >= WINDOW and not self.call.cancelled:
                self._credited = asyncio.Event()
                await self._credited.wait()

    def credit(self, cost: int) -> None:
        self._uncredited -= cost
        if self._credited:
            self._credited.set()

    def cancel(self) -> None:
        if not self.call.cancelled:  # a second cancellation would interrupt the function's cleanup
            self.call._cancelled.set()
            self.credit(0)
            if self.interruptible:
                self.task.cancel()


class _Attachment:
    """Runs the calls that one channel delivers. The agent ends it when the worker has drained."""

    def __init__(self, serving: "Serving", channel: Channel) -> None:
        self._serving, self._channel = serving, channel
        self._clock = AgentClock()
        self._runs: dict[int, _Run] = {}
        self._id, self._ready = 0, asyncio.Event()
        self.left = asyncio.get_running_loop().create_future()
        """Done when it gets no more calls: with the error of its connection, or with none if its job moves."""

    async def run(self) -> None:
        guards = asyncio.create_task(self._drain()), asyncio.create_task(self._close_if_silent())
        try:
            self._leave(await self._channel.read(self._receive))
        except Exception as error:
            self._leave(MurmurError(f"the frames are not from a Murmur agent: {error!r}", "bad-response"))
        finally:
            for guard in guards:
                guard.cancel()
            for run in self._runs.values():  # the agent has ended them
                run.cancel()
        await self._finish_calls()

    def _leave(self, error: MurmurError | None) -> None:
        if not self.left.done():
            self.left.set_result(error)

    def _receive(self, frame: Frame) -> None:
        if frame.kind == CALL:
            run = _Run(self._channel, self._serving.function, frame.id, Call._read(frame, self._clock))
            self._runs[frame.id] = run
            run.task = asyncio.create_task(self._work(run))
        elif frame.kind == READY:
            self._id = frame.id
            self._clock.delay(int(frame.texts[0]))
            self._ready.set()
            self._serving.started()
        elif frame.kind == MOVE:
            self._leave(None)
        elif frame.kind == CANCEL and frame.id in self._runs:
            self._runs[frame.id].cancel()
        elif frame.kind == CREDIT and frame.id in self._runs:
            self._runs[frame.id].credit(int(frame.texts[0]))

    async def _work(self, run: _Run) -> None:
        """Always responds, because only that frees the call's place at the agent."""
        serving, call = self._serving, run.call
        kind, texts, body, posted = FAILURE, [], b"the worker cancelled it", False
        try:
            if not call.cancelled:
                run.interruptible = True
                async with serving.places:
                    with call.trace() if call.traceparent or call.baggage else contextlib.nullcontext():
                        response = await run.response(serving.threads)
                posted = len(response) >= _LONG_BYTES and not self.left.done() and await self._post(run.id, response)
                kind, body = RESPONSE, response
        except DeclineCall as error:
            texts, body = [] if run.streams else [b"declined"], _message(str(error))
        except CallFailed as error:
            body = _message(str(error))
        except (Exception, SystemExit) as error:
            _log.warning("a call of the service %s failed", serving.service, exc_info=True)
            body = _message(_describe(error))
        finally:
            if not posted:
                self._channel.send(kind, run.id, texts, body)
            del self._runs[run.id]

    async def _post(self, id: int, response: bytes) -> bool:
        """A request waits until the agent has memory for a long response, whereas a frame would be dropped."""
        background.set(True)
        with contextlib.suppress(MurmurError):
            await self._serving.connection.send("POST", f"call-responses/{id:016x}", "once", response)
            return True
        return False

    async def _drain(self) -> None:
        background.set(True)
        await self._serving.stopping.wait()
        await self._ready.wait()
        if self.left.done():
            return  # the gateway that it has left drains it
        try:
            await self._serving.connection.send("DELETE", f"workers/{self._id:016x}", "idempotent")
        except MurmurError as error:
            _log.warning("could not drain the worker of the service %s: %s", self._serving.service, error)
            await self._finish_calls()
            self._channel.end()

    async def _finish_calls(self) -> None:
        while self._runs:
            await asyncio.wait([run.task for run in self._runs.values()])

    async def _close_if_silent(self) -> None:
        while (left := self._channel.heard + self._serving.connection.silence - time.monotonic()) > 0:
            await asyncio.sleep(left)
        self._channel.close()


class Serving:
    """Keeps a worker attached to its agent."""

    def __init__(self, connection: AsyncConnection, service: str, offer: str, places: int, function: Function) -> None:
        self.connection, self.service, self._offer, self.function = connection, service, offer, function
        on_loop = inspect.iscoroutinefunction(function) or inspect.isasyncgenfunction(function)
        self.threads = None if on_loop else _Threads()
        # A function can outlast the channel that delivered its call, and the agent then no longer counts it.
        self.places = asyncio.Semaphore(max(places, 1))
        self.stopping = Flag()
        self._on_started: Callable[[], object] | None = None
        self._attachments: set[asyncio.Task[None]] = set()

    async def run(self, on_started: Callable[[], object]) -> None:
        self._on_started = on_started
        try:
            await self._reconnect()
            await asyncio.gather(*self._attachments)
        finally:
            for task in self._attachments:
                task.cancel()
            if self.threads:
                self.threads.close()

    def started(self) -> None:
        if on_started := self._on_started:
            self._on_started = None
            on_started()

    async def _reconnect(self) -> None:
        opening, pauses = Deadline(self.connection.timeout), backoff()
        while True:
            stable, attached = Deadline(_STABLE_SECONDS), False
            try:
                left, attached = await self._attach(), True
                error = await left
            except MurmurError as refusal:
                error = refusal
            if self.stopping.is_set() and not self._on_started:
                return
            if not error:
                continue
            passes = isinstance(error, Unavailable | OutcomeUnknown)
            if self._on_started and (not passes or opening.passed or self.stopping.is_set()):
                raise Unavailable(str(error), error.kind, error.status) if passes else error
            if not passes:
                _log.error("the worker of the service %s has stopped: %s", self.service, error)
                raise error
            if attached:
                _log.warning("the worker of the service %s takes no calls until it reconnects: %s", self.service, error)
            pauses = backoff() if stable.passed else pauses
            if await self.stopping.wait_for(error.retry_after + next(pauses)) and not self._on_started:
                return

    async def _attach(self) -> Awaitable[MurmurError | None]:
        channel = await Channel.open(self.connection.endpoint, self._offer, self.connection.timeout)
        attachment = _Attachment(self, channel)
        self._attachments.add(task := asyncio.create_task(attachment.run()))
        task.add_done_callback(self._attachments.discard)
        return attachment.left


def _describe(error: BaseException) -> str:
    if isinstance(error, BaseExceptionGroup):
        return "; ".join(map(_describe, error.exceptions))
    return f"{type(error).__name__}: {error}"


def _message(text: str) -> bytes:
    return text[:_MESSAGE_CHARS_MAX].encode(errors="replace")
