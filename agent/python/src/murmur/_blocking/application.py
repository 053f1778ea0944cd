# Generated from _async/application.py by tools/generate.py. Do not edit.
"""Services, tags, reports and keys that end with the application."""

import json
import logging
from collections.abc import Sequence
from typing import Self

from .._clock import Deadline, backoff
from .._wire import ServerEvent, Value, extend
from ..errors import MurmurError, NotFound, OutcomeUnknown, Unavailable
from ..state import Entry
from .aggregates import Aggregates
from .connection import Connection, Effect, Headers
from .discovery import Services, Tags
from .entries import Entries
from .runtime import Semaphore, sleep
from .watch import Feed, Watch

_log = logging.getLogger("murmur")


class Application:
    """Writes that last until this context manager exits or the process dies, and return after the agent restarts.

    `register`, `tag` and `report` take the arguments of `services.register`, `tags.set` and `aggregates.report`.
    """

    def __init__(self, connection: Connection) -> None:
        self._writer = writer = _Writer(connection)
        self._watch = Watch(connection, _ApplicationFeed(writer))
        self.register = Services(writer).register
        self.tag = Tags(writer).set
        self.report = Aggregates(writer).report

    def put(self, key: str, value: Value) -> Entry:
        """Writes an entry of scope `swarm`. It is deleted at the end, unless someone has overwritten it."""
        return Entries(self._writer).put(key, value)

    def __enter__(self) -> Self:
        self._watch.__enter__()
        return self

    def __exit__(self, *exception: object) -> None:
        self.close()

    def close(self) -> None:
        self._writer.closed = True
        self._watch.close()


class _Writer(Connection):
    """Adds the application's id to each write, and remembers the last one for each subject."""

    def __init__(self, connection: Connection) -> None:
        super().__init__(connection.endpoint, connection.timeout)
        self.id = ""
        self.closed = False
        self._agent = connection
        self._writes: dict[tuple[str, str], tuple[str, bytes]] = {}
        self._turn = Semaphore(1)  # so that a restored value never overtakes a newer one

    def send(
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
                with self._turn:
                    response = self._put(target, body)
                    self._writes[subject] = (target, body)
                    return response
            except Unavailable as error:
                if error.kind != "no-application" or deadline.passed:
                    raise
            sleep(deadline.left(next(pauses)))

    def restore(self, id: str) -> None:
        with self._turn:
            self.id = id
            for target, body in self._writes.values():
                try:
                    self._put(target, body)
                except (Unavailable, OutcomeUnknown):
                    raise  # the stream reconnects
                except MurmurError as error:
                    _log.error("could not restore /v1/%s: %s", target, error)

    def _put(self, target: str, body: bytes) -> bytes:
        try:
            return self._agent.send("PUT", extend(target, application=self.id), "idempotent", body)
        except NotFound as error:
            if error.kind != "no-application":
                raise
            raise Unavailable(str(error), error.kind, error.status) from None


class _ApplicationFeed(Feed[None]):
    def __init__(self, writer: _Writer) -> None:
        super().__init__("application", "ready", lambda _: None, sends_ready=True)
        self._writer = writer

    def handle(self, event: ServerEvent) -> Sequence[None]:
        if event.name == "ready":
            self._writer.restore(event.data["id"])
        return ()

    def recover(self, error: MurmurError) -> bool:
        """Never gives up once it has started, because nobody reads this watch and would see the error."""
        if self._writer.id and not self._writer.closed:
            _log.warning("the application's writes are missing until it has reconnected: %s", error)
        return bool(self._writer.id) or super().recover(error)
