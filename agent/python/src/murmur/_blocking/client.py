# Generated from _async/client.py by tools/generate.py. Do not edit.
"""The entry point of the client."""

import math
import os
from collections.abc import Callable
from typing import Self

from .._clock import Deadline, backoff
from .._endpoint import Endpoint
from .._wire import Where, conditions, query, read_document
from ..errors import OutcomeUnknown, Unavailable
from ..swarm import Access, Chosen, Health, Leader, Version
from .aggregates import Aggregates
from .application import Application
from .calls import Calls
from .connection import Connection
from .discovery import Members, Services, Tags
from .entries import Entries
from .events import Events, Queries
from .leader import LeaderWatch
from .ledger import Ledger
from .locks import Lock, Locks
from .merging import Counter, Extreme, Map, Set
from .runtime import finish, sleep
from .voting import Questions
from .watch import Watch


class Client:
    """A client of one agent, to be shared within a program. Closing it ends its workers, watches and locks.

    `api`, `token` and `ca` default to `MURMUR_API`, `MURMUR_TOKEN` and `MURMUR_CA`, as for the `murmur` command.
    `timeout` limits, in seconds, the wait for each response and the time spent on retries.
    """

    def __init__(
        self,
        api: str | None = None,
        *,
        token: str | None = None,
        ca: str | os.PathLike[str] | None = None,
        timeout: float = 10,
    ) -> None:
        if not 0 < timeout < math.inf:
            raise ValueError(f"timeout must be a positive number of seconds, not {timeout}")
        self._connection = connection = Connection(Endpoint(api, token, ca), timeout)
        self.api = connection.endpoint.api
        self.entries = Entries(connection)
        self.members = Members(connection)
        self.tags = Tags(connection)
        self.services = Services(connection)
        self.aggregates = Aggregates(connection)
        self.events = Events(connection)
        self.queries = Queries(connection)
        self.calls = Calls(connection)
        self.ledger = Ledger(connection)
        self.locks = Locks(connection)
        self.questions = Questions(connection)

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *exception: object) -> None:
        self.close()

    def close(self) -> None:
        try:
            self.calls._drain()  # first, because running calls may hold locks
        finally:
            finish(self._connection.close)

    def application(self) -> Application:
        """Returns a context manager for services, tags, reports and keys that end with it, or with the process."""
        return Application(self._connection)

    def counter(self, name: str) -> Counter:
        return Counter(self._connection, name)

    def set(self, name: str) -> Set:
        return Set(self._connection, name)

    def map(self, name: str) -> Map:
        return Map(self._connection, name)

    def maximum(self, name: str) -> Extreme:
        return Extreme(self._connection, "maxima", name)

    def minimum(self, name: str) -> Extreme:
        return Extreme(self._connection, "minima", name)

    def lock(
        self,
        name: str,
        *,
        ttl: float = 15,
        wait: float | None = None,
        permits: int = 1,
        value: str = "",
        on_lost: Callable[[], object] | None = None,
    ) -> Lock:
        """Returns a lock to acquire, usually as a context manager.

        It waits for `wait` seconds, or by default without limit. If the holder dies, it is free after `ttl` seconds.
        Several `permits` make it a semaphore, and others can read `value` while it is held. The background heartbeat
        calls `on_lost` if the lock is lost. On asyncio that may be a coroutine function.
        """
        return Lock(self._connection, name, ttl, wait, permits, value, on_lost)

    def leader(self, *, top: bool = False) -> Leader:
        """Returns the leader of the agent's group, or with `top` of the swarm. A flat swarm raises `NotFound`."""
        return Leader._read(self._connection.get("leader" + _level(top)))

    def watch_leader(self, *, top: bool = False) -> Watch[Leader]:
        """Delivers the current leader and each change. An outage or the end of the lease delivers an empty one."""
        return LeaderWatch(self._connection, _level(top))

    def choose(
        self,
        count: int = 1,
        *,
        by: str | None = None,
        task: str | None = None,
        where: Where = None,
        zone: str | None = None,
        spread: bool = False,
    ) -> Chosen:
        """Chooses the best agents for a task, by criteria such as `load:3,queue:low`, and can `spread` over zones."""
        selection = query(
            count=count, by=by, task=task, where=conditions(where), zone=zone, spread="zone" if spread else None
        )
        return Chosen._read(self._connection.get("choose" + selection))

    def version(self) -> Version:
        document = self._connection.get("version")
        return Version(document["release"], document["agentId"], document["agentName"], document["address"])

    def access(self) -> Access:
        document = self._connection.get("access")
        optional = {name: document.get(name) for name in ("team", "job", "ledger")}
        return Access(document["role"], document["tokens"], **optional)

    def health(self) -> Health:
        return Health._read(self._connection.get("health"))

    def wait_ready(self, timeout: float = 60) -> None:
        """Waits until the agent runs and has joined its swarm. Raises `Unavailable` after `timeout` seconds."""
        deadline, pauses = Deadline(timeout), backoff()
        while True:
            try:
                seconds = max(deadline.left(self._connection.timeout), 0.1)
                health = Health._read(read_document(self._connection.attempt("GET", "health", b"", (), seconds)))
                if health.ready:
                    return
                reason = "; ".join([f"it is {health.lifecycle}", *health.troubles.values()])
            except (Unavailable, OutcomeUnknown) as error:
                reason = str(error)
            if deadline.passed:
                raise Unavailable(f"the agent is not ready after {timeout:g} s: {reason}", "not-ready")
            sleep(deadline.left(next(pauses)))


def _level(top: bool) -> str:
    return "?level=top" if top else ""
