"""Locks and semaphores of the ledger."""

from collections.abc import Callable, Sequence
from typing import Self

from .._clock import Deadline
from .._wire import ServerEvent, escape, query, read_document
from ..errors import LockHeld, LockLost, Unavailable
from ..state import LockState
from .connection import AsyncConnection
from .pages import PAGE_SIZE, AsyncPages
from .runtime import check_callback, finish, sleep
from .session import AsyncSession
from .watch import AsyncFeed, AsyncWatch


class AsyncLock:
    """A lock with a session of its own. It is not reentrant, and serves one holder at a time.

    As a context manager it raises `LockLost` at the end of a block during which it was lost.
    """

    def __init__(
        self,
        connection: AsyncConnection,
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
        self._session: AsyncSession | None = None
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

    async def wait_lost(self, timeout: float | None = None) -> bool:
        """Waits until the lock is lost or released, or the timeout passes. Returns `lost`."""
        deadline = Deadline(timeout)
        while self._session and not (self.lost or self._session.ended.is_set() or deadline.passed):
            await self._session.ended.wait_for(deadline.left(3600))
        return self.lost

    async def acquire(self) -> Self:
        """Waits for the lock. Raises `LockHeld` if others hold it until the wait ends."""
        if self._in_use:
            raise RuntimeError(f"this object already holds or awaits the lock {self.name!r}")
        self._in_use, self._session, self._token = True, None, None
        self._connection.cleanups.add(self.release)
        try:
            await self._acquire(Deadline(self._wait))
        except BaseException:
            await self.release()
            raise
        return self

    async def release(self) -> None:
        """Releases the lock if it is held, even while the caller is being cancelled."""
        self._connection.cleanups.discard(self.release)
        in_use, self._in_use = self._in_use, False
        if in_use and self._session:
            await finish(self._session.close)

    async def __aenter__(self) -> Self:
        return await self.acquire()

    async def __aexit__(self, error_type: type[BaseException] | None, *details: object) -> None:
        await self.release()
        if error_type is None and self.lost:
            self.check()

    async def _acquire(self, wait: Deadline) -> None:
        while True:
            try:
                if await self._try_session(wait):
                    return
                failure = Unavailable(f"the session ended before it acquired the lock {self.name!r}", "no-session")
            except Unavailable as error:
                if self._session is None:
                    raise  # the agent has never responded, so its address may be wrong
                failure = error
            if wait.passed or not self._in_use:
                raise failure
            await sleep(wait.left(0.2))

    async def _try_session(self, wait: Deadline) -> bool:
        """A waiter has done no work under its session, so it can start again with another."""
        session = self._session = await AsyncSession.open(self._connection, self._ttl)
        try:
            token = await self._queue(session, wait)
        except Unavailable:
            await session.close()
            raise
        session.on_lost = self._on_lost
        if token is not None and self._in_use and not session.loss:
            self._token = token
            return True
        session.on_lost = None
        await session.close()
        return False

    async def _queue(self, session: AsyncSession, wait: Deadline) -> int | None:
        target = f"locks/{escape(self.name)}" + query(session=session.id, permits=self._permits)
        while not session.ended.is_set():
            try:
                permit = await self._connection.send("PUT", target, "none", self._value.encode(), wait=wait)
                return int(read_document(permit)["token"])
            except LockHeld:
                if wait.passed:
                    raise
            except LockLost:
                break
        return None


class AsyncLocks:
    """The holders of locks."""

    def __init__(self, connection: AsyncConnection) -> None:
        self._connection = connection

    async def get(self, name: str) -> LockState:
        return LockState._read(await self._connection.get(f"locks/{escape(name)}"))

    def list(self, prefix: str = "", *, after: str | None = None, page_size: int = PAGE_SIZE) -> AsyncPages[LockState]:
        """Lists the locks that are held."""
        target = "locks" + query(prefix=prefix or None)
        return AsyncPages(self._connection, target, "locks", LockState._read, after, page_size)

    def watch(self, name: str | None = None, *, prefix: str | None = None) -> AsyncWatch[LockState]:
        """Delivers the current holders, and then a lock's state when they change. A short hold may be skipped."""
        return AsyncWatch(self._connection, _AsyncLockFeed("locks-watch" + query(lock=name, prefix=prefix or None)))


class _AsyncLockFeed(AsyncFeed[LockState]):
    """A new stream names only held locks, so this reports those that were released while it was disconnected."""

    def __init__(self, target: str) -> None:
        super().__init__(target, "lock", LockState._read, sends_ready=True)
        self._held: set[str] = set()
        self._unconfirmed: set[str] = set()

    async def prepare(self) -> Sequence[LockState]:
        self._unconfirmed = set(self._held)
        return ()

    async def handle(self, event: ServerEvent) -> Sequence[LockState]:
        states = await super().handle(event)
        if event.name == "ready":
            states = [LockState(name) for name in sorted(self._unconfirmed)]
        for state in states:
            self._unconfirmed.discard(state.name)
            (self._held.add if state.holders else self._held.discard)(state.name)
        return states
