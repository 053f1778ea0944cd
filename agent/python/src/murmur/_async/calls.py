"""Calls to the workers of other agents, and functions that serve them."""

from collections.abc import Callable, Mapping, Sequence
from urllib.parse import unquote

from .._clock import Deadline, backoff
from .._wire import Value, Where, conditions, duration, escape, extend, query
from .._worker import AsyncWorker, Function
from ..calls import CallResponse, to_body
from ..errors import CallTimeout, OutcomeUnknown, Unavailable
from .connection import AsyncConnection
from .discovery import _tag
from .runtime import sleep

# How long after the deadline the agent's own report of it may arrive.
_GRACE_SECONDS = 0.5


class AsyncCalls:
    """Requests that go to one worker, and run at most once."""

    def __init__(self, connection: AsyncConnection) -> None:
        self._connection = connection
        self._workers: set[AsyncWorker] = set()

    async def call(
        self,
        service: str | None,
        request: Value = b"",
        *,
        agent: str | None = None,
        where: Where = None,
        timeout: float = 60,
        idempotent: bool = False,
    ) -> CallResponse:
        """Calls any worker of a service that meets `where`, or one at the `agent` with this name or id.

        `service` may be `None` if that agent serves only one. An `idempotent` call goes to another worker if its own
        is lost. Cancelling the task, or Ctrl-C, cancels the call. An error tells whether the call `may_have_run`.
        """
        if not 0.001 <= timeout <= 3600:
            raise ValueError(f"timeout must be from 0.001 to 3600 seconds, not {timeout}")
        if agent == "":
            raise ValueError("agent must not be empty")
        target = "calls" + query(service=service, agent=agent, where=conditions(where), idempotent=idempotent)
        return await self._send(target, to_body(request, "request"), Deadline(timeout))

    async def _send(self, target: str, body: bytes, deadline: Deadline) -> CallResponse:
        connecting, pauses = Deadline(deadline.left(self._connection.timeout)), backoff()
        while True:
            seconds = max(deadline.left(3600), 0.001)
            timed = extend(target, timeout=duration(seconds))
            try:
                response = await self._connection.exchange("POST", timed, body, (), seconds + _GRACE_SECONDS)
            except OutcomeUnknown as error:
                if error.kind != "timeout":
                    raise
                raise CallTimeout(f"{error}; the call may have run", error.kind) from error.__cause__
            except Unavailable as error:
                if error.kind != "unreachable":
                    raise
                await sleep(connecting.left(next(pauses)))  # nothing was sent
                if connecting.passed:
                    raise
            else:
                id, name = (response.headers.get(f"Murmur-Agent-{each}", "") for each in ("Id", "Name"))
                return CallResponse(response.content, id, unquote(name))

    def serve(
        self, service: str, *, tags: Mapping[str, str | Sequence[str]] | None = None, concurrency: int = 1
    ) -> Callable[[Function], AsyncWorker]:
        """Returns a decorator that turns a function into a worker, which you then `run` or use as a context manager.

        The function takes a `Call` and returns `str` or `bytes`. A plain one runs on a thread, and a coroutine
        function as a task. The worker takes `concurrency` calls at once, and callers select it by its `tags`.
        """
        if not (isinstance(service, str) and service):
            raise ValueError('a worker needs the name of a service, as in @m.calls.serve("summarise")')
        pairs = [f"{name}={_tag(value)}" for name, value in (tags or {}).items()]
        target = f"calls/{escape(service)}" + query(concurrency=concurrency, tag=pairs)
        endpoint, timeout = self._connection.endpoint, self._connection.timeout
        return lambda function: AsyncWorker(endpoint, timeout, target, concurrency, function, self._workers)

    async def _drain(self) -> None:
        workers = list(self._workers)
        for worker in workers:
            worker.stop()
        for worker in workers:
            await worker.close()
