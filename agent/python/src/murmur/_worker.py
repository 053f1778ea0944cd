"""Workers. Both kinds serve on an event loop, so that both can run threads and coroutines."""

import asyncio
import contextlib
import contextvars
import inspect
import logging
import os
import signal
import threading
from collections.abc import AsyncGenerator, AsyncIterator, Awaitable, Callable, Generator, Iterator, Sequence
from concurrent.futures import Future
from typing import Any, Literal, Self, TypeAlias

from ._async.connection import AsyncConnection
from ._async.runtime import finish
from ._async.watch import AsyncFeed, AsyncWatch
from ._clock import AgentClock, Deadline
from ._endpoint import Endpoint
from ._parts import PartChannel, PartSender
from ._trace import background
from ._wire import ServerEvent, Value, query
from .calls import Call, to_body
from .errors import CallFailed, DeclineCall, MurmurError, OutcomeUnknown, Unavailable

Function: TypeAlias = Callable[[Call], Value | Awaitable[Value] | Iterator[Value] | AsyncIterator[Value]]
_Response: TypeAlias = tuple[bytes, Literal["ok", "failed", "declined"]]

_log = logging.getLogger("murmur")
_MESSAGE_CHARS_MAX = 1000
_inside: contextvars.ContextVar[object] = contextvars.ContextVar("murmur_worker", default=None)
_running: dict["_Worker", bool] = {}  # and whether on the main thread
_replaced: dict[signal.Signals, Any] = {}
_signalled: list[Deadline] = []


class _Run:
    """Runs the function for one call, and sends the parts that it yields."""

    def __init__(self, channel: Callable[[], PartChannel], function: Function, id: str, call: Call) -> None:
        self._channel, self._function, self._id, self._call = channel, function, id, call
        self._loop = asyncio.get_running_loop()
        self.parts: PartSender | None = None

    async def response(self) -> bytes:
        try:
            return await self._produce()
        finally:
            if self.parts:
                await self.parts.close()

    async def _produce(self) -> bytes:
        on_loop = inspect.iscoroutinefunction(self._function) or inspect.isasyncgenfunction(self._function)
        result = self._start() if on_loop else await _thread(self._start)
        if not isinstance(result, AsyncIterator):
            return to_body(await result if inspect.isawaitable(result) else result, "response")
        async with contextlib.aclosing(result) if isinstance(result, AsyncGenerator) else contextlib.nullcontext():
            async for part in result:
                await self._send(part)
        return b""

    def _start(self) -> Any:
        """A generator stays on one thread, because it may have thread-local state."""
        if self._call.cancelled or not self._call.time_left:
            raise DeclineCall("the call expired before it could start")
        if not isinstance(result := self._function(self._call), Iterator):
            return result
        with contextlib.closing(result) if isinstance(result, Generator) else contextlib.nullcontext():
            for part in result:
                asyncio.run_coroutine_threadsafe(self._send(part), self._loop).result()
        return b""

    async def _send(self, part: Value) -> None:
        self.parts = self.parts or PartSender(self._channel(), int(self._id, 16), self._call)
        await self.parts.send(to_body(part, "part"))


class _Serving(AsyncFeed[None]):
    """Runs the calls that a worker's stream delivers."""

    stable_seconds = 0.25  # calls fail while a worker is away

    def __init__(self, connection: AsyncConnection, target: str, concurrency: int, function: Function) -> None:
        super().__init__(target, "", lambda _: None, sends_ready=True)
        self.stopping = asyncio.Event()
        self._connection = connection
        self._function = function
        self._id: str | None = None
        self._clock = AgentClock()
        self._parts: PartChannel | None = None
        # A function can outlast the stream that delivered its call, and the agent then no longer counts it.
        self._places = asyncio.Semaphore(max(concurrency, 1))
        self._calls: dict[str, tuple[Call, asyncio.Task[_Response]]] = {}
        # The calls that finish at a gateway that the worker's job has left, and the channel that leads there.
        self._moved: dict[str, PartChannel] = {}
        self._responding: set[asyncio.Task[None]] = set()
        self._watch = AsyncWatch(connection, self)

    async def run(self, on_started: Callable[[], object]) -> None:
        background.set(True)
        try:
            await self._follow(on_started)
            await asyncio.gather(*self._responding)
        finally:
            for channel in self._moved.values():
                channel.task.cancel()

    async def _follow(self, on_started: Callable[[], object]) -> None:
        drain = None
        try:
            async with self._watch:
                on_started()
                drain = asyncio.create_task(self._drain())
                async for _ in self._watch:
                    pass
        except MurmurError as error:
            if not drain:
                raise
            if not self.stopping.is_set():
                _log.error("the worker of /v1/%s has stopped: %s", self.target, error)
                raise
        finally:
            self.disconnected()
            if drain:
                drain.cancel()

    def _part_channel(self) -> PartChannel:
        if not self._parts or self._parts.failure:
            self._parts = PartChannel(self._connection)
        return self._parts

    async def _drain(self) -> None:
        """The agent ends the stream when every call has its response."""
        await self.stopping.wait()
        if self._id:
            try:
                await self._connection.send("DELETE", f"workers/{self._id}", "idempotent")
                return
            except MurmurError as error:
                _log.warning("could not drain the worker of /v1/%s: %s", self.target, error)
            while self._responding:
                await asyncio.wait(self._responding)
        await self._watch.close()

    async def handle(self, event: ServerEvent) -> Sequence[None]:
        if event.name == "ready":
            self._id, self._clock = event.data["id"], AgentClock()
            self._clock.delay(event.data.get("clockMillis"))
        elif event.name == "call":
            id, call = event.data["id"], Call._read(event.data, self._clock.delay(event.data.get("clockMillis")))
            self._calls[id] = call, (work := asyncio.create_task(self._work(id, call)))
            self._keep(asyncio.create_task(self._respond(id, work)))
        elif event.name == "cancel":
            self._cancel(event.data["id"])
        elif event.name == "move":
            self._move(int(event.data["id"], 16))
        return ()

    def _keep(self, task: asyncio.Task[None]) -> None:
        self._responding.add(task)
        task.add_done_callback(self._responding.discard)

    def _cancel(self, id: str) -> None:
        if id in self._calls:
            _cancel(*self._calls[id])

    def _move(self, worker: int) -> None:
        """Finishes the running calls on a channel, so that the stream can reconnect to the job's next gateway."""
        channel, self._parts = self._part_channel(), None
        ids = self._calls.keys() - self._moved.keys()
        self._moved |= dict.fromkeys(ids, channel)
        channel.take_over(worker, lambda id: self._cancel(f"{id:016x}"))

        def end(_: object) -> None:
            for id in ids:
                self._abandon(id)
                del self._moved[id]

        channel.task.add_done_callback(end)
        self._keep(channel.task)

    def _abandon(self, id: str) -> None:
        self._cancel(id)
        self._calls.pop(id, None)

    def recover(self, error: MurmurError) -> bool:
        again = not self.stopping.is_set() and super().recover(error)
        if again and self._id:
            _log.warning("the worker of /v1/%s takes no calls until it has reconnected: %s", self.target, error)
        return again

    def disconnected(self) -> Sequence[None]:
        """The agent has ended the calls of a lost stream."""
        self._id = None
        for id in self._calls.keys() - self._moved.keys():
            self._abandon(id)
        if self._parts:  # the next stream may lead to another agent
            self._parts.task.cancel()
            self._parts = None
        return ()

    async def _work(self, id: str, call: Call) -> _Response:
        background.set(False)
        run = _Run(lambda: self._moved.get(id) or self._part_channel(), self._function, id, call)
        try:
            async with self._places:
                with call.trace():
                    return await run.response(), "ok"
        except DeclineCall as error:
            return _failure(str(error))[0], "failed" if run.parts else "declined"
        except CallFailed as error:
            return _failure(str(error))
        except (Exception, SystemExit) as error:
            _log.warning("a call of /v1/%s failed", self.target, exc_info=True)
            return _failure(_describe(error))

    async def _respond(self, id: str, work: asyncio.Task[_Response]) -> None:
        """Only a response frees the call's place at the agent, so it is repeated for as long as the stream lasts."""
        await asyncio.wait([work])
        body, outcome = _failure("the worker cancelled it") if work.cancelled() or work.exception() else work.result()
        while id in self._calls and id not in self._moved:
            failed = outcome != "ok"
            flags = query(failed=outcome == "failed", declined=outcome == "declined")
            try:
                await self._connection.send("POST", f"call-responses/{id}" + flags, "idempotent", body)
                break
            except (Unavailable, OutcomeUnknown) as error:
                _log.warning("repeating the response to a call: %s", error)
                await asyncio.sleep(1)
            except MurmurError as error:
                if error.kind == "call-ended":
                    break
                _log.error("the agent refused the response to a call: %s", error)
                if failed and not body:
                    break
                body, outcome = _failure("" if failed else f"the worker's agent refused the response: {error}")
        if channel := self._moved.get(id):  # also after a request, which may have reached the next gateway
            channel.respond(int(id, 16), body, outcome)
        self._calls.pop(id, None)


def _cancel(call: Call, work: asyncio.Task[Any]) -> None:
    if not call.cancelled:  # a second cancellation would interrupt the function's cleanup
        call._cancelled.set()
        work.cancel()


def _describe(error: BaseException) -> str:
    if isinstance(error, BaseExceptionGroup):
        return "; ".join(map(_describe, error.exceptions))
    return f"{type(error).__name__}: {error}"


def _failure(message: str) -> _Response:
    return message[:_MESSAGE_CHARS_MAX].encode(errors="replace"), "failed"


async def _thread(function: Callable[[], object]) -> Any:
    """Unlike `asyncio.to_thread`, it has no pool to queue in, and a cancellation waits for the function's end."""
    loop, done, outcome = asyncio.get_running_loop(), asyncio.Event(), Future[Any]()

    def run() -> None:
        try:
            outcome.set_result(function())
        except BaseException as error:
            outcome.set_exception(error)
        with contextlib.suppress(RuntimeError):  # the loop has ended
            loop.call_soon_threadsafe(done.set)

    async def wait() -> None:
        await done.wait()

    threading.Thread(target=contextvars.copy_context().run, args=(run,), name="murmur-call", daemon=True).start()
    await finish(wait)
    return outcome.result()


@contextlib.contextmanager
def _stopped_by_signals(worker: "_Worker") -> Iterator[None]:
    """The first signal stops all workers that are in `run`. A later one has its usual effect."""
    main, process = threading.current_thread() is threading.main_thread(), os.getpid()

    def restore() -> None:
        _signalled.clear()
        while _replaced:
            signal.signal(*_replaced.popitem())

    def stop(number: int, _: object) -> None:
        # systemd signals every process, so a wrapper such as `murmur join` repeats its SIGTERM.
        repeats = bool(_signalled) and number == signal.SIGTERM and not _signalled[0].passed
        if os.getpid() != process or (_signalled and not repeats):  # a forked child has no workers
            restore()
            signal.raise_signal(number)
            return
        _signalled.append(Deadline(1))
        for each in list(_running):
            each.stop()

    _running[worker] = main
    if main and not _replaced:
        _replaced.update({s: signal.signal(s, stop) or signal.SIG_DFL for s in (signal.SIGINT, signal.SIGTERM)})
    try:
        yield
    finally:
        _running.pop(worker, None)
        if main and not any(list(_running.values())):
            restore()


class _Worker:
    def __init__(
        self, endpoint: Endpoint, timeout: float, target: str, concurrency: int, function: Function, started: set[Any]
    ) -> None:
        self.function = function
        # With connections of its own, its responses never queue behind the requests of its function.
        self._connection = AsyncConnection(endpoint, timeout)
        self._serving = _Serving(self._connection, target, concurrency, function)
        self._started = started
        self._loop: asyncio.AbstractEventLoop | None = None
        self._process = 0
        self._stopped = False

    def stop(self) -> None:
        """Stops taking calls, and does not wait for the running ones. Any thread may call it."""
        self._stopped = True
        if self._loop and self._process == os.getpid():
            with contextlib.suppress(RuntimeError):  # the loop has ended
                self._loop.call_soon_threadsafe(self._serving.stopping.set)

    def _start(self) -> None:
        if self._process:
            raise RuntimeError("a worker can be started only once")
        self._process = os.getpid()
        self._started.add(self)

    def _can_wait(self) -> bool:
        """Its own function would wait for itself, and a forked child for its parent's thread."""
        return self._process == os.getpid() and _inside.get() is not self

    async def _serve(self, on_started: Callable[[], object]) -> None:
        _inside.set(self)
        self._loop = asyncio.get_running_loop()
        if self._stopped:
            self.stop()
        try:
            await self._serving.run(on_started)
        finally:
            self._started.discard(self)
            await self._connection.close()


class AsyncWorker(_Worker):
    """Serves calls while it runs or is entered, and returns by itself after its agent has restarted."""

    async def __aenter__(self) -> Self:
        self._start()
        started = asyncio.get_running_loop().create_future()
        # An empty context keeps the calls out of the trace of whoever starts the worker.
        self._task = asyncio.create_task(self._serve(lambda: started.set_result(None)), context=contextvars.Context())
        try:
            await asyncio.wait([started, self._task], return_when=asyncio.FIRST_COMPLETED)
        except asyncio.CancelledError:
            self._task.cancel()
            raise
        if not started.done():
            self._task.result()
        return self

    async def __aexit__(self, *exception: object) -> None:
        await self.close()

    async def run(self) -> None:
        """Serves until it is closed or cancelled, or until SIGTERM or Ctrl-C, and then finishes the running calls."""
        with _stopped_by_signals(self):
            async with self:
                await asyncio.wait([self._task])
                self._task.result()

    async def close(self) -> None:
        """Stops taking calls, and waits for the running ones. Cancelling this abandons them."""
        self.stop()
        if self._can_wait() and not self._task.done():
            with contextlib.suppress(MurmurError):
                await self._task


class Worker(_Worker):
    """Serves calls while it runs or is entered, and returns by itself after its agent has restarted."""

    def __enter__(self) -> Self:
        self._start()
        started = threading.Event()
        self._ended = ended = Future[None]()

        def run() -> None:
            try:
                ended.set_result(asyncio.run(self._serve(started.set)))
            except BaseException as error:
                ended.set_exception(error)
            started.set()

        threading.Thread(target=contextvars.Context().run, args=(run,), name="murmur-worker", daemon=True).start()
        try:
            started.wait()
        except BaseException:
            self.stop()
            raise
        if ended.done():
            ended.result()
        return self

    def __exit__(self, *exception: object) -> None:
        self.close()

    def run(self) -> None:
        """Serves until it is closed, or until SIGTERM or Ctrl-C, and then finishes the running calls."""
        with _stopped_by_signals(self):
            self.__enter__()
            self._wait()
        self._ended.result()

    def close(self) -> None:
        """Stops taking calls, and waits for the running ones. Ctrl-C abandons them."""
        self.stop()
        if self._can_wait():
            self._wait()

    def _wait(self) -> None:
        try:
            self._ended.exception()
        finally:
            self.stop()
            self._started.discard(self)  # closing the client must not wait again
