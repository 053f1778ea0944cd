# Generated from _async/calls.py by tools/generate.py. Do not edit.
"""Calls to the workers of other agents, and functions that serve them."""

import itertools
import os
from collections import deque
from collections.abc import Callable, Generator, Iterable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from typing import Literal, overload
from urllib.parse import unquote
from weakref import WeakValueDictionary

import httpx

from .._clock import Deadline, backoff
from .._endpoint import CALLS_MAX
from .._trace import baggage_headers
from .._wire import (
    EventParser,
    Value,
    Where,
    conditions,
    duration,
    escape,
    extend,
    query,
    read_bytes,
    read_problem,
    to_json,
)
from .._worker import Function, Worker
from ..calls import BODY_BYTES_MAX, CallPart, CallResponse, to_body
from ..errors import CallTimeout, MurmurError, OutcomeUnknown, Unavailable
from .connection import Connection
from .discovery import _tag
from .line import Line
from .runtime import Flag, Future, concurrently, sleep

# How long after the deadline the agent's own report of it may arrive.
_GRACE_SECONDS = 0.5
# How far a map runs ahead of its oldest call, in multiples of its concurrency.
_MAP_LEAD = 16


class Calls:
    """Requests that go to one worker, and run at most once."""

    def __init__(self, connection: Connection) -> None:
        self._connection = connection
        self._workers: set[Worker] = set()
        self._lines = WeakValueDictionary[tuple[int, str], Line]()
        self._tickets = itertools.count()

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
        with self._open("calls" + _selection(service, agent, where, idempotent), request, timeout, wait) as got:
            id, name = (got.headers.get(f"Murmur-Agent-{each}", "") for each in ("Id", "Name"))
            return CallResponse(got.content, id, unquote(name))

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
        target, deadline = "call-streams" + _selection(service, agent, where, idempotent), Deadline(timeout)
        while True:
            part, parser, refused = bytearray(), EventParser(), False
            with self._open(target, request, timeout, wait, streams=True) as response:
                for chunk in response.iter_raw():
                    for event in parser.feed(chunk):
                        if event.name == "part":
                            part += read_bytes(event.data, "body")
                            if not event.data.get("continues") or len(part) >= BODY_BYTES_MAX:
                                yield CallPart(bytes(part))
                                part.clear()
                        elif event.name == "error":
                            error = read_problem(event.data["status"], to_json(**event.data))
                            # A call that has waited for long already has its status when the agent leaves.
                            if not (refused := error.kind == "leaving" and not deadline.passed):
                                raise error
                        elif event.name == "end":
                            return
            if not refused:
                raise OutcomeUnknown("the stream ended before its response was complete", "disconnected")
            timeout = max(deadline.left(timeout), 0.001)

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

    @contextmanager
    def _open(
        self, target: str, request: Value, timeout: float, wait: bool, streams: bool = False
    ) -> Iterator[httpx.Response]:
        if not 0.001 <= timeout <= 3600:
            raise ValueError(f"timeout must be from 0.001 to 3600 seconds, not {timeout}")
        body, deadline, ticket = to_body(request, "request"), Deadline(timeout), next(self._tickets)
        connection, pauses, headers = self._connection, backoff(), baggage_headers()
        places = connection.endpoint.call_places[os.getpid()]
        line = self._lines.setdefault((os.getpid(), target), Line()) if wait else None
        connecting: Deadline | None = None
        patience = connection.timeout  # counts only pauses, because a waiting call can be refused at any time
        while True:
            if line:
                line.enter(ticket, deadline)
            placed, refused, response = places.acquire(blocking=False), False, None
            connecting = connecting or Deadline(deadline.left(connection.timeout))
            try:
                if not placed:
                    raise Unavailable(
                        f"{CALLS_MAX} requests are waiting for their calls; use map or wait", "calls", 429
                    )
                seconds = max(deadline.left(3600), 0.001)
                timed, limit = extend(target, timeout=duration(seconds), wait=wait), seconds + _GRACE_SECONDS
                if streams:
                    with connection.stream(timed, "POST", body, limit, headers=headers) as response:
                        yield response
                else:
                    yield (response := connection.exchange("POST", timed, body, headers, limit))
                return
            except OutcomeUnknown as error:
                if error.kind != "timeout":
                    raise
                raise CallTimeout(f"{error}; the call may have run", error.kind) from error.__cause__
            except Unavailable as error:
                if refused := wait and not response and error.kind in ("calls", "bodies", "connections"):
                    connecting = None
                    continue
                if not response and error.kind in ("leaving", "team-limit", "connections", "bodies"):
                    pause = error.retry_after + next(pauses)
                    if pause >= deadline.left(patience):
                        raise
                    patience, connecting = patience - pause, None
                    sleep(pause)
                    continue
                if error.kind not in ("unreachable", "no-gateway"):
                    raise
                sleep(connecting.left(next(pauses)))  # nothing was sent
                if connecting.passed:
                    raise
            finally:
                if placed:
                    places.release()
                if line:
                    line.leave(refused)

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
        target = f"calls/{escape(service)}" + query(concurrency=concurrency, tag=pairs)
        endpoint, timeout = self._connection.endpoint, self._connection.timeout
        return lambda function: Worker(endpoint, timeout, target, concurrency, function, self._workers)

    def _drain(self) -> None:
        workers = list(self._workers)
        for worker in workers:
            worker.stop()
        for worker in workers:
            worker.close()


def _selection(service: str | None, agent: str | None, where: Where, idempotent: bool) -> str:
    if agent == "":
        raise ValueError("agent must not be empty")
    return query(service=service, agent=agent, where=conditions(where), idempotent=idempotent)
