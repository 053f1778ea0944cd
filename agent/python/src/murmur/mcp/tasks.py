"""Tools that claim tasks. A claim is a lock, and a result is a ledger key that is written under that lock."""

import asyncio
import contextlib
import secrets
from collections import deque
from dataclasses import dataclass
from typing import Annotated, Any, Literal, NotRequired, cast

from mcp.server.mcpserver import Context
from pydantic import Field
from typing_extensions import TypedDict

from .. import AsyncClient, AsyncLock, LockHeld, LockLost, MurmurError, Transaction, TransactionRefused
from .results import Excerpt, Limit, Listing, Offset, Wait, head, listing, preview, read_until, value_text
from .undo import Undos

CLAIMS_MAX = 64
LOCK_PREFIX = "task/"
PENDING_PREFIX = "task-pending/"
RESULT_PREFIX = "task-result/"

Task = Annotated[
    str, Field(min_length=1, max_length=200, description="The name by which all agents know the task: `review/pr-17`.")
]
Prefix = Annotated[str, Field(description="Only tasks whose names start with this.")]
Handle = Annotated[str | None, Field(description="The `handle` that `claim_task` returned to you.")]
Token = Annotated[int | None, Field(description="Instead of the handle: the `token` that `claim_task` returned.")]


class Claim(TypedDict):
    task: str
    agent: str
    comment: str
    token: int


class Claims(Listing[Claim]): ...


class TaskItem(TypedDict):
    task: str
    status: Literal["free", "held", "done"]
    preview: str


class TaskItems(Listing[TaskItem]): ...


class TaskState(Excerpt):
    status: Literal["free", "held", "done"]
    holder: NotRequired[Claim]
    description: NotRequired[str]
    result: NotRequired[str]


class ClaimOutcome(TaskState):
    claimed: bool
    handle: NotRequired[str]
    token: NotRequired[int]


class Added(TypedDict):
    added: bool


class Released(TypedDict):
    released: bool


@dataclass(frozen=True)
class _Held:
    lock: AsyncLock
    handle: str
    expiry: asyncio.Task[None]


class TaskTools:
    """Several conversations may share one server, so only the claimant learns a claim's handle."""

    def __init__(self, client: AsyncClient, ttl: float, undos: Undos) -> None:
        self._client = client
        self._ttl = ttl
        self._undos = undos
        self._claims: dict[str, _Held] = {}
        self._claiming = 0
        self.losses: deque[str] = deque(maxlen=CLAIMS_MAX)

    async def add_task(
        self, task: Task, description: Annotated[str, Field(description="What is to be done.")] = ""
    ) -> Added:
        """Put a task on the list of pending ones, for any agent to claim. If it is pending or done, nothing changes."""
        new = Transaction().expect_absent(RESULT_PREFIX + task).expect_absent(PENDING_PREFIX + task)
        try:
            await self._client.ledger.commit(new.put(PENDING_PREFIX + task, description))
        except TransactionRefused:
            return {"added": False}
        return {"added": True}

    async def get_task(self, task: Task, offset: Offset = 0, wait_seconds: Wait = 0) -> TaskState:
        """Show whether a task is `free`, `held` (with its holder) or `done` (with its result), or wait for its result.

        A task needs no creation: one that nobody has claimed or finished is free.
        """
        watch = self._client.ledger.watch(RESULT_PREFIX + task)
        return await read_until(
            watch, wait_seconds, lambda: self._state(task, offset), lambda state: state["status"] == "done"
        )

    async def list_tasks(
        self,
        done: Annotated[bool, Field(description="List the finished tasks instead of the pending ones.")] = False,
        prefix: Prefix = "",
        after: Annotated[str, Field(description="Continue after this task.")] = "",
        limit: Limit = 50,
    ) -> TaskItems:
        """List in order the pending tasks, which `add_task` added and nobody has finished, or the finished ones.

        Each has the start of its description or result. `get_task` reads all of it.
        """
        space = RESULT_PREFIX if done else PENDING_PREFIX
        locks = self._client.locks.list(LOCK_PREFIX + prefix, after=LOCK_PREFIX + after)
        held = set() if done else {lock.name async for lock in locks}
        items = []
        for key in await head(
            self._client.ledger.list(space + prefix, after=space + after, page_size=limit + 1), limit
        ):
            task, text = key.key.removeprefix(space), preview(key.value.decode(errors="replace"))
            items.append(
                TaskItem(
                    task=task, status="done" if done else "held" if LOCK_PREFIX + task in held else "free", preview=text
                )
            )
        return listing(items, limit, "Pass the last task as `after`.")

    async def list_claims(self, prefix: Prefix = "", limit: Limit = 50) -> Claims:
        """List the tasks that are being worked on, and who holds each."""
        claims = (
            Claim(task=lock.name.removeprefix(LOCK_PREFIX), agent=h.owner, comment=preview(h.value), token=h.token)
            for lock in await head(self._client.locks.list(LOCK_PREFIX + prefix, page_size=limit + 1), limit)
            for h in lock.holders
        )
        return listing(claims, limit, "Use a longer `prefix`.")

    async def claim_task(
        self,
        context: Context[None, Any],
        task: Task,
        comment: Annotated[str, Field(max_length=200, description="Who you are, for others to read.")] = "",
        hold_seconds: Annotated[int, Field(ge=1, le=86_400, description="The claim is lost after this time.")] = 3600,
    ) -> ClaimOutcome:
        """Try to become the only one who works on a task. Work on it only if `claimed` is true.

        This server keeps the claim alive until you call `finish_task` or `release_task` with the returned `handle`.
        Always call one of them, and share the handle with nobody.
        If the claim is lost, the next result of any tool says so: then stop working on it.
        `token` is a fencing token: it is higher than that of every earlier claim. Never use that of another `holder`.
        """
        if len(self._claims) + self._claiming >= CLAIMS_MAX:
            raise MurmurError(f"this server holds {CLAIMS_MAX} claims: finish or release one first", "claims")
        self._claiming += 1
        try:
            async with contextlib.AsyncExitStack() as undo:
                lock = await self._client.lock(LOCK_PREFIX + task, ttl=self._ttl, wait=0, value=comment).acquire()
                undo.push_async_callback(lock.release)
                state = await self._state(task, writes=True)
                if state["status"] == "done":
                    # A server of release 0.3 leaves the task that it finishes on the list.
                    await self._client.ledger.delete(PENDING_PREFIX + task)
                    return _refused(state)
                undo.pop_all()
                handle, expiry = "claim-" + secrets.token_hex(8), asyncio.create_task(_expire(lock, hold_seconds))
                self._claims[handle] = held = _Held(lock, handle, expiry)
                self._undos.add(context.request_id, lambda: self._lose(held, ", because its request was cancelled"))
                return cast(ClaimOutcome, {"claimed": True, "handle": handle, "token": lock.token, **state})
        except LockHeld:
            return _refused(await self._state(task, writes=True))
        finally:
            self._claiming -= 1

    async def finish_task(
        self,
        task: Task,
        result: Annotated[str, Field(description="The outcome, for all to read.")],
        handle: Handle = None,
        token: Token = None,
    ) -> TaskState:
        """Record the result of a task that you have claimed, and end the claim. Nobody can claim the task again.

        Pass the claim's `handle`. The result is recorded only if the claim still holds, so a task gets at most one.
        """
        held, key = self._claim(task, handle, token), RESULT_PREFIX + task
        finish = Transaction().expect_lock(held.lock).expect_absent(key).put(key, result).delete(PENDING_PREFIX + task)
        try:
            # Only an earlier call with an unknown outcome can have written the key under this lock.
            with contextlib.suppress(TransactionRefused):
                await self._client.ledger.commit(finish)
        except LockLost:
            await self._end(held)
            raise _not_held(task) from None
        await self._end(held)
        return {"status": "done", "partial": False}

    async def release_task(self, task: Task, handle: Handle = None, token: Token = None) -> Released:
        """Give up a task that you have claimed, so that another agent can claim it. Pass the claim's `handle`."""
        await self._end(self._claim(task, handle, token))
        return {"released": True}

    def find_losses(self) -> None:
        """Forgets the claims that were lost, and adds a line for each to `losses`."""
        for held in [held for held in self._claims.values() if held.lock.lost or held.expiry.done()]:
            self._lose(held, "" if held.lock.lost else ", because its hold_seconds have passed")

    def _lose(self, held: _Held, reason: str) -> None:
        if held.handle in self._claims:
            self.losses.append(
                f"The claim on the task {held.lock.name.removeprefix(LOCK_PREFIX)!r} with token {held.lock.token} "
                f"is lost{reason}. Stop working on it: another agent may have it now."
            )
            self._end(held)

    async def _state(self, task: str, offset: int = 0, *, writes: bool = False) -> TaskState:
        # In this order, a task that is finished meanwhile cannot appear free.
        holders = (await self._client.locks.get(LOCK_PREFIX + task)).holders
        ledger, keys = self._client.ledger, (PENDING_PREFIX + task, RESULT_PREFIX + task)
        if writes:  # a transaction needs that role, even if it only reads
            read = await ledger.commit(Transaction().get(keys[0]).get(keys[1]))
            pending, done = (key if key.version else None for key in read)
        else:
            pending, done = [await ledger.get(key) for key in keys]
        state = TaskState(status="done" if done else "held" if holders else "free", partial=False)
        if done:
            state["result"] = value_text(done.value, state, offset)
            return state
        if holders:
            state["holder"] = Claim(task=task, agent=holders[0].owner, comment=holders[0].value, token=holders[0].token)
        if pending:
            state["description"] = value_text(pending.value, state, offset)
        return state

    def _claim(self, task: str, handle: str | None, token: int | None) -> _Held:
        token = token or None  # a placeholder, since tokens start at 1
        if handle is None and token is None:
            raise MurmurError("pass the `handle` that claim_task returned", "bad-request")
        for held in self._claims.values():
            if held.lock.name != LOCK_PREFIX + task:
                continue
            if handle in (None, held.handle) and token in (None, held.lock.token):
                return held
            if handle == held.handle:
                raise MurmurError("the token is not that of this handle; pass only the handle", "bad-request")
        raise _not_held(task)

    def _end(self, held: _Held) -> asyncio.Future[None]:
        self._claims.pop(held.handle, None)
        held.expiry.cancel()
        # A cancelled call must still release what it has forgotten.
        return asyncio.shield(held.lock.release())


async def _expire(lock: AsyncLock, seconds: float) -> None:
    await asyncio.sleep(seconds)
    await lock.release()


def _refused(state: TaskState) -> ClaimOutcome:
    return cast(ClaimOutcome, {"claimed": False, **state})


def _not_held(task: str) -> LockLost:
    return LockLost(
        f"you do not hold the task {task!r} with this handle or token, so this call changed nothing. "
        "The claim was lost, finished or released: get_task shows the task's state",
        "claim-lost",
    )
