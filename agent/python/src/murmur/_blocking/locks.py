# Generated from _async/locks.py by tools/generate.py. Do not edit.
"""Locks and semaphores of the ledger."""

from collections.abc import Callable, Sequence
from typing import Self

from .._clock import Deadline
from .._wire import ServerEvent, escape, query, read_document
from ..errors import LockHeld, LockLost, Unavailable
from ..state import LockState
from .connection import Connection
from .pages import PAGE_SIZE, Pages
from .runtime import check_callback, finish, sleep
from .session import Session
from .watch import Feed, Watch


class Lock:
    """A lock with a session of its own. It is not reentrant, and serves one holder at a time.

    As a context manager it raises `LockLost` at the end of a block during which it was lost.
    """

    def __init__(
        self,
        connection: Connection,
        name: str,
        ttl: float,
        wait: float | None,
        permits: int,
        value: str,
        on_lost: Callable[[], object] | None,
    ) -> None:
        check_callback(on_lost)
        self.name = name
        self._connection = connection
        self._ttl = ttl
        self._wait = wait
        self._permits = permits
        self._value = value
        self._on_lost = on_lost
        self._session: Session | None = None
        self._token: int | None = None
        self._in_use = False

    @property
    def token(self) -> int:
        """The fencing token, which is higher than that of every earlier holder."""
        if self._token is None:
            raise RuntimeError(f"the lock {self.name!r} has not been acquired")
        return self._token

    @property
    def lost(self) -> bool:
        """Whether the session was revoked, or could not be renewed in time. A lost lock stays lost."""
        return self._token is not None and self._session is not None and self._session.loss is not None

    def check(self) -> None:
        """Raises `LockLost` unless the lock is held. It sends no request."""
        if self._session and self.lost:
            raise LockLost(f"the lock {self.name!r} is lost: {self._session.loss}", "lock-lost")
        if self._token is None or not self._in_use:
            raise LockLost(f"the lock {self.name!r} is not held", "lock-lost")

    def wait_lost(self, timeout: float | None = None) -> bool:
        """Waits until the lock is lost or released, or the timeout passes. Returns `lost`."""
        deadline = Deadline(timeout)
        while self._session and not (self.lost or self._session.ended.is_set() or deadline.passed):
            self._session.ended.wait_for(deadline.left(3600))
        return self.lost

    def acquire(self) -> Self:
        """Waits for the lock. Raises `LockHeld` if others hold it until the wait ends."""
        if self._in_use:
            raise RuntimeError(f"this object already holds or awaits the lock {self.name!r}")
        self._in_use, self._session, self._token = True, None, None
        self._connection.cleanups.add(self.release)
        try:
            self._acquire(Deadline(self._wait))
        except BaseException:
            self.release()
            raise
        return self

    def release(self) -> None:
        """Releases the lock if it is held, even while the caller is being cancelled."""
        self._connection.cleanups.discard(self.release)
        in_use, self._in_use = self._in_use, False
        if in_use and self._session:
            finish(self._session.close)

    def __enter__(self) -> Self:
        return self.acquire()

    def __exit__(self, error_type: type[BaseException] | None, *details: object) -> None:
        self.release()
        if error_type is None and self.lost:
            self.check()

    def _acquire(self, wait: Deadline) -> None:
        while True:
            try:
                if self._try_session(wait):
                    return
                failure = Unavailable(f"the session ended before it acquired the lock {self.name!r}", "no-session")
            except Unavailable as error:
                if self._session is None:
                    raise  # the agent has never responded, so its address may be wrong
                failure = error
            if wait.passed or not self._in_use:
                raise failure
            sleep(wait.left(0.2))

    def _try_session(self, wait: Deadline) -> bool:
        """A waiter has done no work under its session, so it can start again with another."""
        session = self._session = Session.open(self._connection, self._ttl)
        try:
            token = self._queue(session, wait)
        except Unavailable:
            session.close()
            raise
        session.on_lost = self._on_lost
        if token is not None and self._in_use and not session.loss:
            self._token = token
            return True
        session.on_lost = None
        session.close()
        return False

    def _queue(self, session: Session, wait: Deadline) -> int | None:
        target = f"locks/{escape(self.name)}" + query(session=session.id, permits=self._permits)
        while not session.ended.is_set():
            try:
                permit = self._connection.send("PUT", target, "none", self._value.encode(), wait=wait)
                return int(read_document(permit)["token"])
            except LockHeld:
                if wait.passed:
                    raise
            except LockLost:
                break
        return None


class Locks:
    """The holders of locks."""

    def __init__(self, connection: Connection) -> None:
        self._connection = connection

    def get(self, name: str) -> LockState:
        return LockState._read(self._connection.get(f"locks/{escape(name)}"))

    def list(self, prefix: str = "", *, after: str | None = None, page_size: int = PAGE_SIZE) -> Pages[LockState]:
        """Lists the locks that are held."""
        target = "locks" + query(prefix=prefix or None)
        return Pages(self._connection, target, "locks", LockState._read, after, page_size)

    def watch(self, name: str | None = None, *, prefix: str | None = None) -> Watch[LockState]:
        """Delivers the current holders, and then a lock's state when they change. A short hold may be skipped."""
        return Watch(self._connection, _LockFeed("locks-watch" + query(lock=name, prefix=prefix or None)))


class _LockFeed(Feed[LockState]):
    """A new stream names only held locks, so this reports those that were released while it was disconnected."""

    def __init__(self, target: str) -> None:
        super().__init__(target, "lock", LockState._read, sends_ready=True)
        self._held: set[str] = set()
        self._unconfirmed: set[str] = set()

    def prepare(self) -> Sequence[LockState]:
        self._unconfirmed = set(self._held)
        return ()

    def handle(self, event: ServerEvent) -> Sequence[LockState]:
        states = super().handle(event)
        if event.name == "ready":
            states = [LockState(name) for name in sorted(self._unconfirmed)]
        for state in states:
            self._unconfirmed.discard(state.name)
            (self._held.add if state.holders else self._held.discard)(state.name)
        return states
