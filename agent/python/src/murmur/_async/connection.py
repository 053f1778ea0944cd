"""Requests to one agent, and their retries."""

import os
import threading
from collections.abc import AsyncIterator, Awaitable, Callable, Sequence
from contextlib import asynccontextmanager, suppress
from typing import TYPE_CHECKING, Literal, TypeAlias

from .. import _trace
from .._channel import OpenCalls
from .._clock import Deadline, backoff, now
from .._endpoint import Endpoint
from .._wire import Document, duration, extend, read_document, read_problem
from ..errors import MurmurError, NotFound, OutcomeUnknown, Unavailable
from .runtime import Flag, Loop, Semaphore, sleep, spawn

if TYPE_CHECKING:
    from .transport import AsyncTransport

Effect: TypeAlias = Literal["none", "idempotent", "counted", "once"]
"""What a request changes, and so whether it may be repeated after a lost response.

`none` also covers changes that expire unused, such as a session. A plain write is `once`: repeating it could undo
what another client wrote in between. A `counted` one has an id, and counts once if each retry states its age.
"""

Headers: TypeAlias = Sequence[tuple[str, str]]

_CONCURRENT_REQUESTS = 32
_NOT_RETRIED = (
    *("timeout", "refused", "internal", "not-saved", "signers"),
    *("calls", "callee-busy", "no-instance", "callee-unreachable", "call-timeout"),
)
# A waiter for a lock loses its place in the queue when its poll ends.
_POLL_SECONDS = 600
# An idle watch has a heartbeat at least every 30 s, unless `api.heartbeat` is raised.
_WATCH_IDLE_SECONDS = 45.0


class AsyncConnection:
    """Keeps a stack of idle transports, which costs the same at any size."""

    def __init__(self, endpoint: Endpoint, timeout: float) -> None:
        self.endpoint = endpoint
        self.timeout = timeout
        self.silence = max(timeout, _WATCH_IDLE_SECONDS)
        self._closed = False
        self._reset()

    def _reset(self) -> None:
        self._process = os.getpid()
        self._cleanups: set[Callable[[], Awaitable[None]]] = set()
        self._loop = Loop()
        self._forget_sockets()

    def _forget_sockets(self) -> None:
        # Sessions keep their own, so that a burst of calls cannot make a renewal wait for a new connection.
        self._idle: dict[bool, list[AsyncTransport]] = {False: [], True: []}
        self._slots = Semaphore(_CONCURRENT_REQUESTS)
        self._calls: OpenCalls | None = None
        self._opening = threading.RLock()

    def _check_process(self) -> None:
        """A forked child must neither read its parent's sockets nor release its locks. Sockets end with their loop."""
        if self._process != os.getpid():
            self._reset()
        if self._loop.changed():
            self._forget_sockets()

    @property
    def cleanups(self) -> set[Callable[[], Awaitable[None]]]:
        """What closing the client must close first."""
        self._check_process()
        return self._cleanups

    def calls(self) -> OpenCalls:
        """Returns the channel for a new call, which may still be opening."""
        self._check_process()
        self.check_open()
        with self._opening:
            if not self._calls or self._calls.retired:
                calls = OpenCalls(self.endpoint, self.timeout, Flag())
                spawn(calls.run)
                self._calls = calls
            return self._calls

    async def get(self, target: str) -> Document:
        return read_document(await self.send("GET", target, "none"))

    async def find(self, target: str, method: str = "GET", headers: Headers = ()) -> Document | None:
        """Reads or deletes something, and returns `None` if it does not exist."""
        try:
            effect: Effect = "none" if method == "GET" else "once"
            return read_document(await self.send(method, target, effect, headers=headers))
        except NotFound as error:
            if error.kind != "not-found":
                raise
            return None

    async def call(self, method: str, target: str, effect: Effect, body: bytes = b"") -> Document:
        return read_document(await self.send(method, target, effect, body))

    async def send(
        self,
        method: str,
        target: str,
        effect: Effect,
        body: bytes = b"",
        *,
        headers: Headers = (),
        timeout: float | None = None,
        wait: Deadline | None = None,
    ) -> bytes:
        """Returns the response's body. Retries what is safe, until `timeout` after the first failure.

        A request with its own `timeout`, or that the agent holds until `wait`, takes no slot: a heartbeat must not
        queue behind other requests, nor they behind a long poll.
        """
        self._check_process()
        limit = self.timeout if timeout is None else timeout
        retries: Deadline | None = None
        pauses = backoff()
        maybe_applied = False
        first = now()
        while True:
            started = now()
            try:
                if wait is not None:
                    seconds = wait.left(_POLL_SECONDS)
                    poll = extend(target, wait=duration(seconds))
                    return await self.attempt(method, poll, body, headers, limit + seconds)
                if timeout is not None:
                    return await self.attempt(method, target, body, headers, limit)
                async with self._slots:
                    if maybe_applied and effect == "counted":
                        return await self._recount(method, extend(target, age=duration(now() - first)), body, limit)
                    return await self.attempt(method, target, body, headers, limit)
            except (Unavailable, OutcomeUnknown) as error:
                maybe_applied |= isinstance(error, OutcomeUnknown) and effect != "none"
                # A long poll that lasted for a while has met a new outage.
                if retries is None or (wait and not wait.passed and now() - started > limit):
                    retries = Deadline(limit)
                # An agent that cannot tell whether an addition has counted never will.
                final = error.kind in _NOT_RETRIED or (effect, error.kind) == ("counted", "outcome-unknown")
                if retries.passed or final or (maybe_applied and effect == "once"):
                    if maybe_applied:
                        message = f"{method} /v1/{target} may have been applied: {error}"
                        raise OutcomeUnknown(message, error.kind, error.status) from error.__cause__
                    raise Unavailable(str(error), error.kind, error.status) from error.__cause__
                pause = error.retry_after + next(pauses)
            await sleep(retries.left(pause))

    async def _recount(self, method: str, target: str, body: bytes, timeout: float) -> bytes:
        """A refusal says nothing about the first attempt."""
        try:
            return await self.attempt(method, target, body, (), timeout)
        except (Unavailable, OutcomeUnknown):
            raise
        except MurmurError as error:
            raise OutcomeUnknown(f"its retry was refused: {error}", "refused", error.status) from error

    async def attempt(self, method: str, target: str, body: bytes, headers: Headers, timeout: float) -> bytes:
        """Sends a request once."""
        self._check_process()
        self.check_open()
        idle = self._idle[target.startswith("sessions")]
        try:
            transport = idle.pop()
        except IndexError:
            transport = self._new_transport()
        reusable = False
        try:
            status = await self._request(transport, method, target, body, headers, timeout)
            retry_after = transport.header("Retry-After") if status == 429 else ""
            content = await transport.read_all(timeout)
            reusable = not self._closed and len(idle) < 2 * _CONCURRENT_REQUESTS
        except transport.errors as error:
            raise self.endpoint.failure(error, sent=transport.sent) from error
        finally:
            if reusable:
                idle.append(transport)
            else:
                await transport.close()
        # An agent that is not ready still describes its health.
        if status < 300 or (status == 503 and target == "health"):
            return content
        raise await self._problem(status, retry_after, content)

    @asynccontextmanager
    async def stream(self, target: str) -> AsyncIterator["AsyncTransport"]:
        """Opens a stream of server-sent events, on a connection of its own."""
        self.check_open()
        transport = self._new_transport()
        try:
            if (status := await self._request(transport, "GET", target, b"", (), self.timeout)) != 200:
                raise await self._problem(
                    status, transport.header("Retry-After"), await transport.read_all(self.timeout)
                )
            yield transport
        except transport.errors as error:
            raise self.endpoint.failure(error, sent=transport.sent) from error
        finally:
            await transport.close()

    def _new_transport(self) -> "AsyncTransport":
        from .transport import AsyncTransport  # late, so that a blocking program does not spend 0.2 s on aiohttp

        return AsyncTransport(self.endpoint)

    async def _request(
        self, transport: "AsyncTransport", method: str, target: str, body: bytes, headers: Headers, timeout: float
    ) -> int:
        for name, value in headers:
            if not (value.isascii() and value.isprintable()):
                raise MurmurError(f"the request is not valid HTTP: {name} is {value!r}", "bad-request")
        all_headers = {**self.endpoint.headers, **_trace.headers(), **dict(headers)}
        return await transport.request(method, self.endpoint.prefix + target, body, all_headers, timeout)

    async def _problem(self, status: int, retry_after: str, body: bytes) -> MurmurError:
        problem = read_problem(status, body, retry_after)
        if problem.kind == "leaving":  # only a new connection reaches a job's next gateway
            await self._close_idle()
        return problem

    async def close(self) -> None:
        for cleanup in list(self.cleanups):
            await cleanup()
        self._closed = True
        await self._close_idle()

    async def _close_idle(self) -> None:
        self._check_process()
        if self._calls:
            self._calls.retire()
        for idle in self._idle.values():
            with suppress(IndexError):  # another thread may take the last one
                while True:
                    await idle.pop().close()

    def check_open(self) -> None:
        if self._closed:
            raise MurmurError("the client is closed", "client-closed")
