"""Takes the client's sockets from a forked child, in which they would hide the parent's end from the agent."""

import contextlib
import os
import socket
from typing import Any
from weakref import WeakSet

streams: WeakSet[Any] = WeakSet()
count = 0


def _count() -> None:
    global count
    count += 1


def _disown() -> None:
    """Replaces each descriptor, because its owner will still close that number."""
    for stream in list(streams):
        with contextlib.suppress(OSError, AttributeError), socket.socket() as unconnected:  # it may be closed
            os.dup2(unconnected.fileno(), stream.get_extra_info("socket").fileno(), inheritable=False)
    streams.clear()


if hasattr(os, "register_at_fork"):
    os.register_at_fork(before=_count, after_in_parent=_count, after_in_child=_disown)
