"""Workers. Both kinds serve on an event loop, so that both can run threads and coroutines."""

import asyncio
import contextlib
import contextvars
import os
import signal
import threading
from collections.abc import Callable, Iterator
from concurrent.futures import Future
from typing import Any, Self

from ._async.connection import AsyncConnection
from ._clock import Deadline
from ._endpoint import Endpoint
from ._serving import Function, Serving
from .errors import MurmurError

_inside: contextvars.ContextVar[object] = contextvars.ContextVar("murmur_worker", default=None)
_running: dict["_Worker", bool] = {}  # and whether on the main thread
_replaced: dict[signal.Signals, Any] = {}
_signalled: list[Deadline] = []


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
        self,
        endpoint: Endpoint,
        timeout: float,
        service: str,
        offer: str,
        concurrency: int,
        function: Function,
        started: set[Any],
    ) -> None:
        self.function = function
        # With connections of its own, its responses never queue behind the requests of its function.
        self._connection = AsyncConnection(endpoint, timeout)
        self._serving = Serving(self._connection, service, offer, concurrency, function)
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
