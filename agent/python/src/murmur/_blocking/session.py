# Generated from _async/session.py by tools/generate.py. Do not edit.
"""A session of the ledger, which holds a lock for as long as it is renewed."""

import logging
import os
from collections.abc import Callable

from .._clock import Deadline, now
from .._wire import duration, query, read_document
from ..errors import Denied, LockLost, MurmurError
from .connection import Connection
from .runtime import Background, Flag, notify

_log = logging.getLogger("murmur")

# The rest of the TTL is the holder's time to stop before the ledger can pass the lock on.
_TRUSTED_SHARE = 0.9


class Session:
    """Renews a session in the background. Its validity counts from when the last successful renewal was sent."""

    def __init__(self, connection: Connection, id: str, ttl: float, sent: float) -> None:
        self.id = id
        self.on_lost: Callable[[], object] | None = None
        self.ended = Flag()
        self._connection = connection
        self._ttl = ttl
        self._sent = sent
        self._loss: str | None = None
        self._closed = False
        self._process = os.getpid()
        self._heartbeat = Background("murmur-session", self._run)

    @classmethod
    def open(cls, connection: Connection, ttl: float) -> "Session":
        # With a lock delay, a revoked session keeps its lock until the holder has had time to notice.
        target = "sessions" + query(ttl=duration(ttl), lockDelay=True)
        sent = now()
        document = read_document(connection.send("POST", target, "none", timeout=connection.timeout))
        return cls(connection, document["session"], ttl, sent)

    @property
    def loss(self) -> str | None:
        """Why the session is lost, if it is. It reads the clock, because a paused process had no heartbeat either."""
        if self._process != os.getpid():
            return "its session belongs to the parent process"
        if self._loss is None and not self._closed and self._time_left() <= 0:
            self._loss = f"its session could not be renewed within its TTL of {self._ttl:g} s"
        return self._loss

    def close(self) -> None:
        """Releases the session's lock. If the agent is unavailable, the session is left to expire."""
        if self._closed or self._process != os.getpid():
            return
        self._loss, self._closed = self.loss, True
        self.ended.set()
        self._heartbeat.stop()
        timeout = min(self._connection.timeout, self._ttl)
        try:
            self._connection.send("DELETE", f"sessions/{self.id}?force=true", "none", timeout=timeout)
        except MurmurError as error:
            _log.warning("could not close the session %s, which expires within %g s: %s", self.id, self._ttl, error)

    def _time_left(self) -> float:
        return self._sent + _TRUSTED_SHARE * self._ttl - now()

    def _run(self) -> None:
        due = Deadline(self._sent + self._ttl / 4 - now())
        while not self.ended.wait_for(due.left(max(0, self._time_left()))) and not self.loss:
            due = Deadline(self._ttl / 4 if self._renew() else min(self._ttl / 20, 0.5))
        self.ended.set()
        if self._loss and self.on_lost and not self._closed:
            try:
                notify(self.on_lost)
            except Exception:
                _log.exception("on_lost of the session %s failed", self.id)

    def _renew(self) -> bool:
        sent = now()
        timeout = max(0.001, min(self._ttl / 3, self._time_left()))
        try:
            self._connection.attempt("PUT", f"sessions/{self.id}", b"", (), timeout)
        except MurmurError as error:
            _log.debug("could not renew the session %s: %s", self.id, error)
            if isinstance(error, LockLost | Denied) and not self._closed:  # anything else may pass within the TTL
                self._loss = str(error)
            return False
        self._sent = sent
        return True
