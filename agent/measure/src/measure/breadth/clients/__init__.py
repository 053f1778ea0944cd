"""The operations of the workloads, in the documented interface of each client. A module imports only its library."""

import inspect
import time
from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import asynccontextmanager
from typing import Any

PARTS = 100
"""Of a streamed response."""
WORKERS = 128
Values = dict[str, bytes]
Subscription = AsyncIterator[Callable[[], Awaitable[object]]]
"""Subscribes, and yields a function that waits for the next item."""


class Busy(Exception):
    """The server asks to repeat the request."""


class Client:
    """A connection to one server. A subclass has the operations that its rows need, which raise if they fail."""

    is_blocking = False

    def __init__(self, url: str) -> None:
        self.url = url

    def __getattr__(self, operation: str) -> Any:
        raise AttributeError(f"{type(self).__name__} has no operation {operation}")

    async def connect(self) -> None:
        pass

    def cpu_seconds(self) -> float:
        return time.process_time()


# These let one class serve both the blocking and the asynchronous client of a library.


async def result(returned: Any) -> Any:
    return await returned if inspect.isawaitable(returned) else returned


async def items(iterable: Any) -> list[Any]:
    return [item async for item in iterable] if hasattr(iterable, "__aiter__") else list(iterable)


@asynccontextmanager
async def entered(manager: Any) -> AsyncIterator[Any]:
    if hasattr(manager, "__aenter__"):
        async with manager as value:
            yield value
    else:
        with manager as value:
            yield value
