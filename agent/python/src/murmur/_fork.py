"""Takes the client's sockets from a forked child, in which they would hide the parent's end from the agent."""

import contextlib
import os
import socket
from typing import Any
from weakref import WeakKeyDictionary

from ._clock import Deadline

count = 0
_sockets = WeakKeyDictionary[object, Any]()  # by their owners
_avoiding: Deadline | None = None


def track(owner: object, connected: Any, forks: int) -> None:
    """`forks` is the `count` before it connected. A child from that time has it, so it fails, unless that persists."""
    global _avoiding
    _sockets[owner] = connected
    _avoiding = avoiding = None if forks == count else _avoiding or Deadline(1)
    if avoiding and not avoiding.passed:
        raise ConnectionError("the process forked meanwhile")


def _count() -> None:
    global count
    count += 1


def _disown() -> None:
    """Replaces each descriptor, because its owner will still close that number."""
    for each in list(_sockets.values()):
        with contextlib.suppress(OSError), socket.socket() as unconnected:  # it may be closed
            os.dup2(unconnected.fileno(), each.fileno(), inheritable=False)
    _sockets.clear()


if hasattr(os, "register_at_fork"):
    os.register_at_fork(before=_count, after_in_parent=_count, after_in_child=_disown)
