"""Undoes what a request did if its client has cancelled it, and so may ignore the response."""

import asyncio
import math
from collections.abc import Callable
from typing import Any

import anyio
from mcp.server.context import CallNext, HandlerResult, ServerRequestContext

CROSSING_SECONDS = 2.0
"""How long a cancellation can have crossed the response. Some clients also cancel requests that they have read."""


class Undos:
    def __init__(self) -> None:
        self._requests: dict[Callable[[], None], str] = {}

    def add(self, request: str, undo: Callable[[], None]) -> None:
        """Call this as the request ends. `undo` must report what it ends, because the client may have read of it."""
        self._requests[undo] = request
        asyncio.get_running_loop().call_later(CROSSING_SECONDS, self._requests.pop, undo, None)

    async def middleware(self, ctx: ServerRequestContext[Any, Any], call_next: CallNext) -> HandlerResult:
        if ctx.method == "notifications/cancelled":
            self._run(str((ctx.params or {}).get("requestId")))
        self._take(str(ctx.request_id))  # a client reuses an id only after it has read the response
        result = await call_next(ctx)
        if anyio.current_effective_deadline() == -math.inf:  # cancelled too late to interrupt the tool
            self._run(str(ctx.request_id))
        return result

    def _run(self, request: str) -> None:
        for undo in self._take(request):
            undo()

    def _take(self, request: str) -> list[Callable[[], None]]:
        taken = [undo for undo, each in self._requests.items() if each == request]
        for undo in taken:
            del self._requests[undo]
        return taken
