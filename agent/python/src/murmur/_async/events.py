"""Events and queries."""

import logging
from collections.abc import Awaitable, Callable, Sequence

from .._clock import now
from .._wire import ServerEvent, Value, Where, conditions, duration, escape, extend, query, read_document, to_bytes
from ..errors import MurmurError
from ..messages import Event, Gap, Query, QueryResult
from .connection import AsyncConnection
from .runtime import check_callback
from .watch import AsyncFeed, AsyncWatch

_log = logging.getLogger("murmur")


class AsyncEvents:
    """Broadcasts of up to 512 bytes to the agents that are running."""

    def __init__(self, connection: AsyncConnection) -> None:
        self._connection = connection

    async def send(self, name: str, payload: Value = b"", *, where: Where = None, zone: str | None = None) -> Event:
        target = f"events/{escape(name)}" + query(where=conditions(where), zone=zone)
        return Event._read(await self._connection.call("POST", target, "once", to_bytes(payload)))

    def watch(self, name: str | None = None) -> AsyncWatch[Event | Gap]:
        return AsyncWatch(self._connection, _AsyncEventFeed("events" + query(name=name)))


class _AsyncEventFeed(AsyncFeed[Event | Gap]):
    def __init__(self, target: str) -> None:
        super().__init__(target, "event", Event._read, sends_ready=True)
        self._start = target

    async def handle(self, event: ServerEvent) -> Sequence[Event | Gap]:
        # The `ready` of a resumed stream must not move the position: a `reset` may follow it, and get lost.
        if event.name != "ready" or self.target == self._start:
            self.target = extend(self._start, since=event.id)
        return [Gap(event.data["reason"])] if event.name == "reset" else await super().handle(event)


class AsyncQueries:
    """Broadcasts that collect a response from each agent."""

    def __init__(self, connection: AsyncConnection) -> None:
        self._connection = connection

    async def ask(
        self, name: str, payload: Value = b"", *, within: float = 2, where: Where = None, zone: str | None = None
    ) -> QueryResult:
        """Returns once all agents have responded, or after `within` seconds."""
        target = f"queries/{escape(name)}" + query(within=duration(within), where=conditions(where), zone=zone)
        timeout = self._connection.timeout + within
        response = await self._connection.send("POST", target, "once", to_bytes(payload), timeout=timeout)
        return QueryResult._read(read_document(response))

    def listen(self, name: str) -> AsyncWatch[Query]:
        """Receives the queries with this name. Several programs at one agent take turns."""
        feed = AsyncFeed(f"queries/{escape(name)}", "query", Query._read, sends_ready=True)
        return AsyncWatch(self._connection, feed)

    async def respond(self, query: Query, value: Value) -> bool:
        """Responds with up to 899 bytes, in the query's trace. Returns false if the query has expired."""
        try:
            with query.trace():
                target = f"query-responses/{escape(query.id)}"
                await self._connection.send("POST", target, "idempotent", to_bytes(value))
        except MurmurError as error:
            if error.kind not in ("answered", "query-expired"):
                raise
            return error.kind == "answered"
        return True

    async def serve(self, name: str, handler: Callable[[Query], Awaitable[Value | None]]) -> None:
        """Responds to one query at a time, until the client is closed.

        A query gets no response if the handler returns `None` or fails. Failures are logged. A query that had to
        wait is skipped if it has less time left than the last one took: under overload, all responses would be late.
        """
        check_callback(handler)
        started = finished = now()
        async with self.listen(name) as queries:
            async for received in queries:
                if received._received < finished and received.time_left <= finished - started:
                    continue
                started = now()
                try:
                    with received.trace():
                        if (value := await handler(received)) is not None:
                            await self.respond(received, value)
                except Exception:
                    _log.exception("could not respond to the query %r", name)
                finished = now()
