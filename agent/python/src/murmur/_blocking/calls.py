# Generated from _async/calls.py by tools/generate.py. Do not edit.
"""Calls to the workers of other agents, and functions that serve them."""

import copy
import functools
import itertools
import os
from collections import deque
from collections.abc import Callable, Generator, Iterable, Mapping, Sequence
from typing import Literal, overload
from weakref import WeakValueDictionary

from .._channel import OpenCalls
from .._clock import Deadline, backoff
from .._frames import CALL, FAILURE, PART, PART_COST, STREAM, WINDOW, Frame
from .._serving import Function
from .._trace import call_texts
from .._wire import Value, Where, conditions, query, read_problem
from .._worker import Worker
from ..calls import BODY_BYTES_MAX, CallPart, CallResponse, to_body
from ..errors import CallTimeout, MurmurError, Unavailable
from .connection import Connection
from .discovery import _tag
from .line import Line
from .runtime import Flag, Future, Inbox, concurrently, sleep

# How long after the deadline the agent's own report of it may arrive.
_GRACE_SECONDS = 0.5
# How far a map runs ahead of its oldest call, in multiples of its concurrency.
_MAP_LEAD = 16
_SELECTION_BYTES_MAX = 1 << 15


class _Attempt:
    """A call on one channel."""

    def __init__(self, connection: Connection, id: int, deadline: Deadline) -> None:
        self._connection, self._id, self._deadline = connection, id, deadline
        self._inbox: Inbox[Frame | MurmurError] = Inbox()
        self._channel: OpenCalls | None = None
        self._uncredited = 0

    def send(self, kind: int, selection: bytes, context: list[bytes], body: bytes) -> None:
        while True:
            self._channel = channel = self._connection.calls()
            if not (channel.opened.is_set() or channel.opened.wait_for(self._left())):
                raise self._connection.endpoint.failure(TimeoutError("timed out"), sent=False)
            if channel.failure:
                raise copy.copy(channel.failure) from channel.failure.__cause__  # other calls raise it too
            timed = b"%s&timeout=%dms" % (selection, round(self._deadline.left(3600) * 1000) or 1)
            if channel.start(kind, self._id, [timed, *context], body, self._inbox.put):
                return

    def receive(self) -> Frame:
        """Returns the next part, or the response."""
        assert self._channel
        if (frame := self._inbox.take(self._left())) is None:
            self._channel.retire()  # its connection may be dead
            api = self._connection.endpoint.api
            raise CallTimeout(f"the agent at {api} did not respond in time; the call may have run", "timeout")
        if isinstance(frame, MurmurError):
            raise copy.copy(frame)
        if frame.kind == FAILURE:
            if (problem := read_problem(0, frame.body)).kind == "leaving":
                self._channel.retire()  # only a new connection reaches a job's next gateway
            raise problem
        if frame.kind == PART:
            self._uncredited += PART_COST + len(frame.body)
            if self._uncredited >= WINDOW // 2:
                self._channel.credit(self._id, self._uncredited)
                self._uncredited = 0
        return frame

    def cancel(self) -> None:
        if self._channel:
            self._channel.cancel(self._id)

    def _left(self) -> float:
        return self._deadline.left(3600) + _GRACE_SECONDS


class Calls:
    """Requests that go to one worker, and run at most once."""

    def __init__(self, connection: Connection) -> None:
        self._connection = connection
        self._workers: set[Worker] = set()
        self._lines = WeakValueDictionary[tuple[int, bytes], Line]()
        self._tickets = itertools.count(1)

    def call(
        self,
        service: str | None,
        request: Value = b"",
        *,
        agent: str | None = None,
        where: Where = None,
        timeout: float = 60,
        idempotent: bool = False,
        wait: bool = False,
    ) -> CallResponse:
        """Calls any worker of a service that meets `where`, or one at the `agent` with this name or id.

        `service` may be `None` if that agent serves only one. An `idempotent` call goes to another worker if its own
        is lost. Cancelling the task, or Ctrl-C, cancels the call. An error tells whether the call `may_have_run`.
        With `wait`, it waits for a free worker, within `timeout`.
        """
        selection = _selection(service, agent, tuple(conditions(where)) if where else (), idempotent, wait)
        _, response = self._start(CALL, selection, request, timeout, wait)
        return CallResponse(response.body, response.texts[0], response.texts[1])

    def stream(
        self,
        service: str | None,
        request: Value = b"",
        *,
        agent: str | None = None,
        where: Where = None,
        timeout: float = 60,
        idempotent: bool = False,
        wait: bool = False,
    ) -> Generator[CallPart, None]:
        """Makes a `call` when the iteration starts, and yields its parts. Closing the generator cancels the call."""
        selection = _selection(service, agent, tuple(conditions(where)), idempotent, wait)
        attempt, frame = self._start(STREAM, selection, request, timeout, wait)
        try:
            part = bytearray()
            while frame.kind == PART:
                part += frame.body
                if not frame.texts or len(part) >= BODY_BYTES_MAX:
                    yield CallPart(bytes(part))
                    part.clear()
                frame = attempt.receive()
        finally:
            attempt.cancel()

    @overload
    def map(
        self,
        service: str | None,
        requests: Iterable[Value],
        *,
        agent: str | None = None,
        where: Where = None,
        timeout: float = 3600,
        idempotent: bool = False,
        concurrency: int = 64,
        return_exceptions: Literal[False] = False,
    ) -> Generator[CallResponse, None]: ...

    @overload
    def map(
        self,
        service: str | None,
        requests: Iterable[Value],
        *,
        agent: str | None = None,
        where: Where = None,
        timeout: float = 3600,
        idempotent: bool = False,
        concurrency: int = 64,
        return_exceptions: bool,
    ) -> Generator[CallResponse | MurmurError, None]: ...

    def map(
        self,
        service: str | None,
        requests: Iterable[Value],
        *,
        agent: str | None = None,
        where: Where = None,
        timeout: float = 3600,
        idempotent: bool = False,
        concurrency: int = 64,
        return_exceptions: bool = False,
    ) -> Generator[CallResponse | MurmurError, None]:
        """Makes a waiting `call` for each request, `concurrency` at a time, and yields the responses in order.

        An error is raised in its place, or yielded with `return_exceptions`. Closing the generator cancels the rest.
        """
        if isinstance(requests, str | bytes):
            raise TypeError("requests must be an iterable of requests, not a single one")
        if concurrency < 1:
            raise ValueError(f"concurrency must be at least 1, not {concurrency}")
        results, running, changed = deque[Future[CallResponse]](), set[Future[CallResponse]](), Flag()
        source, more = iter(requests), True
        options = {"agent": agent, "where": where, "timeout": timeout, "idempotent": idempotent, "wait": True}

        def ended(call: Future[CallResponse]) -> None:
            nonlocal more
            if call.cancelled() or (call.exception() and not return_exceptions):
                more = False
            running.discard(call)
            changed.set()

        with concurrently(self) as start:
            try:
                while more or results:
                    changed.clear()
                    if room := len(running) < concurrency and len(results) < _MAP_LEAD * concurrency and more:
                        self._connection.check_open()
                        try:
                            results.append(call := start(service, next(source), **options))
                            running.add(call)
                            call.add_done_callback(ended)
                        except StopIteration:
                            more = False
                    if results and results[0].done():
                        error = (call := results.popleft()).exception()
                        yield error if return_exceptions and isinstance(error, MurmurError) else call.result()
                    elif not room:
                        changed.wait()
            finally:
                for call in reversed(results):  # or the waiting ones would take the places of the running ones
                    call.cancel()

    def _start(self, kind: int, selection: bytes, request: Value, timeout: float, wait: bool) -> tuple[_Attempt, Frame]:
        """Returns a call with its first frame. Repeats it only if it has certainly not started."""
        if not 0.001 <= timeout <= 3600:
            raise ValueError(f"timeout must be from 0.001 to 3600 seconds, not {timeout}")
        body, deadline, ticket = to_body(request, "request"), Deadline(timeout), next(self._tickets)
        connection, pauses, context = self._connection, backoff(), call_texts()
        line = self._line(selection) if wait else None
        connecting: Deadline | None = None
        patience = connection.timeout  # counts only pauses, because a waiting call can be refused at any time
        while True:
            if line:
                line.enter(ticket, deadline)
            attempt, refused, frame = _Attempt(connection, ticket, deadline), False, None
            try:
                attempt.send(kind, selection, context, body)
                return attempt, (frame := attempt.receive())
            except Unavailable as error:
                if refused := wait and error.kind in ("calls", "connections", "watchers"):
                    connecting = None
                    continue
                if error.kind in ("leaving", "team-limit", "connections", "watchers"):
                    pause = error.retry_after + next(pauses)
                    if pause >= deadline.left(patience):
                        raise
                    patience, connecting = patience - pause, None
                    sleep(pause)
                    continue
                if error.kind not in ("unreachable", "no-gateway"):
                    raise
                connecting = connecting or Deadline(deadline.left(connection.timeout))
                sleep(connecting.left(next(pauses)))  # nothing was sent
                if connecting.passed:
                    raise
            finally:
                if frame is None:
                    attempt.cancel()
                if line:
                    line.leave(refused)

    def _line(self, selection: bytes) -> Line:
        key = os.getpid(), selection
        return self._lines.get(key) or self._lines.setdefault(key, Line())

    def serve(
        self, service: str, *, tags: Mapping[str, str | Sequence[str]] | None = None, concurrency: int = 1
    ) -> Callable[[Function], Worker]:
        """Returns a decorator that turns a function into a worker, which you then `run` or use as a context manager.

        The function takes a `Call`, and returns or yields `str` or `bytes`. A plain one runs on a thread, and an
        asynchronous one as a task. The worker takes `concurrency` calls at once, and callers select it by its `tags`.
        """
        if not (isinstance(service, str) and service):
            raise ValueError('a worker needs the name of a service, as in @m.calls.serve("summarise")')
        pairs = [f"{name}={_tag(value)}" for name, value in (tags or {}).items()]
        for name, pair in zip(tags or (), pairs, strict=True):
            if "=" in name + pair.partition(",")[2]:
                raise ValueError(f"a tag cannot have '=' in its name or after a comma: {pair!r}")
        offer = query(serve=service, concurrency=concurrency, tag=pairs)
        endpoint, timeout = self._connection.endpoint, self._connection.timeout
        return lambda function: Worker(endpoint, timeout, service, offer, concurrency, function, self._workers)

    def _drain(self) -> None:
        workers = list(self._workers)
        for worker in workers:
            worker.stop()
        for worker in workers:
            worker.close()


@functools.lru_cache(256)
def _selection(service: str | None, agent: str | None, where: tuple[str, ...], idempotent: bool, wait: bool) -> bytes:
    if agent == "":
        raise ValueError("agent must not be empty")
    selection = query(service=service, agent=agent, where=list(where), idempotent=idempotent, wait=wait)[1:]
    if len(selection) > _SELECTION_BYTES_MAX:
        raise ValueError(f"a call's service, agent and conditions have at most {_SELECTION_BYTES_MAX} bytes")
    return selection.encode()
