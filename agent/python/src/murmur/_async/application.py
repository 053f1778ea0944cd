"""Services, tags, reports and keys that end with the application."""

import json
import logging
from collections.abc import Sequence
from typing import Self

from .._clock import Deadline, backoff
from .._wire import ServerEvent, Value, extend
from ..errors import MurmurError, NotFound, OutcomeUnknown, Unavailable
from ..state import Entry
from .aggregates import AsyncAggregates
from .connection import AsyncConnection, Effect, Headers
from .discovery import AsyncServices, AsyncTags
from .entries import AsyncEntries
from .runtime import Semaphore, sleep
from .watch import AsyncFeed, AsyncWatch

_log = logging.getLogger("murmur")


class AsyncApplication:
    """Writes that last until this context manager exits or the process dies, and return after the agent restarts.

    `register`, `tag` and `report` take the arguments of `services.register`, `tags.set` and `aggregates.report`.
    """

    def __init__(self, connection: AsyncConnection) -> None:
        self._writer = writer = _AsyncWriter(connection)
        self._watch = AsyncWatch(connection, _AsyncApplicationFeed(writer))
        self.register = AsyncServices(writer).register
        self.tag = AsyncTags(writer).set
        self.report = AsyncAggregates(writer).report

    async def put(self, key: str, value: Value) -> Entry:
        """Writes an entry of scope `swarm`. It is deleted at the end, unless someone has overwritten it."""
        return await AsyncEntries(self._writer).put(key, value)

    async def __aenter__(self) -> Self:
        await self._watch.__aenter__()
        return self

    async def __aexit__(self, *exception: object) -> None:
        await self.close()

    async def close(self) -> None:
        self._writer.closed = True
        await self._watch.close()


class _AsyncWriter(AsyncConnection):
    """Adds the application's id to each write, and remembers the last one for each subject."""

    def __init__(self, connection: AsyncConnection) -> None:
        super().__init__(connection.endpoint, connection.timeout)
        self.id = ""
        self.closed = False
        self._agent = connection
        self._writes: dict[tuple[str, str], tuple[str, bytes]] = {}
        self._turn = Semaphore(1)  # so that a restored value never overtakes a newer one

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
        path = target.partition("?")[0]
        name = path.removeprefix("services/")
        subject = (path, "" if name == path else json.loads(body).get("id") or name)
        deadline, pauses = Deadline(self.timeout), backoff()
        while True:
            if self.closed or not self.id:
                raise RuntimeError("an application can write only inside its `with` block")
            try:
                async with self._turn:
                    response = await self._put(target, body)
                    self._writes[subject] = (target, body)
                    return response
            except Unavailable as error:
                if error.kind != "no-application" or deadline.passed:
                    raise
            await sleep(deadline.left(next(pauses)))

    async def restore(self, id: str) -> None:
        async with self._turn:
            self.id = id
            for target, body in self._writes.values():
                try:
                    await self._put(target, body)
                except (Unavailable, OutcomeUnknown):
                    raise  # the stream reconnects
                except MurmurError as error:
                    _log.error("could not restore /v1/%s: %s", target, error)

    async def _put(self, target: str, body: bytes) -> bytes:
        try:
            return await self._agent.send("PUT", extend(target, application=self.id), "idempotent", body)
        except NotFound as error:
            if error.kind != "no-application":
                raise
            raise Unavailable(str(error), error.kind, error.status) from None


class _AsyncApplicationFeed(AsyncFeed[None]):
    def __init__(self, writer: _AsyncWriter) -> None:
        super().__init__("application", "ready", lambda _: None, sends_ready=True)
        self._writer = writer

    async def handle(self, event: ServerEvent) -> Sequence[None]:
        if event.name == "ready":
            await self._writer.restore(event.data["id"])
        return ()

    def recover(self, error: MurmurError) -> bool:
        """Never gives up once it has started, because nobody reads this watch and would see the error."""
        if self._writer.id and not self._writer.closed:
            _log.warning("the application's writes are missing until it has reconnected: %s", error)
        return bool(self._writer.id) or super().recover(error)
