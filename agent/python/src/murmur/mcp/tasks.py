"""Tools that claim tasks. A claim is a lock, and a result is a ledger key that is written under that lock."""

import asyncio
import contextlib
from typing import Annotated, Literal, NotRequired, cast

from pydantic import Field
from typing_extensions import TypedDict

from .. import AsyncClient, AsyncLock, LockHeld, LockLost, MurmurError, Transaction, TransactionRefused
from .results import Limit, Listing, Result, head, listing, preview, value_text

CLAIMS_MAX = 64
LOCK_PREFIX = "task/"
RESULT_PREFIX = "task-result/"

Task = Annotated[
    str, Field(min_length=1, max_length=200, description="The name by which all agents know the task: `review/pr-17`.")
]
Token = Annotated[int, Field(description="The token that `claim_task` returned.")]


class Claim(TypedDict):
    task: str
    agent: str
    comment: str
    token: int


class Claims(Listing[Claim]): ...


class TaskState(Result):
    status: Literal["free", "held", "done"]
    holder: NotRequired[Claim]
    result: NotRequired[str]


class ClaimOutcome(TaskState):
    claimed: bool
    token: NotRequired[int]


class Released(TypedDict):
    released: bool


class TaskTools:
    """Claims are identified by their tokens, because several conversations may share one server."""

    def __init__(self, client: AsyncClient, ttl: float) -> None:
        self._client = client
        self._ttl = ttl
        self._claims: dict[int, AsyncLock] = {}
        self._claiming = 0

    async def get_task(self, task: Task) -> TaskState:
        """Show whether a task is `free`, `held` (with its holder and that holder's token) or `done` (with its result).

        A task needs no creation: one that nobody has claimed or finished is free.
        """
        # In this order, a task that is finished meanwhile cannot appear free.
        holders = (await self._client.locks.get(LOCK_PREFIX + task)).holders
        state = TaskState(status="free", partial=False)
        if done := await self._client.ledger.get(RESULT_PREFIX + task):
            state["status"] = "done"
            state["result"] = value_text(done.value, state)
        elif holders:
            state["status"] = "held"
            state["holder"] = Claim(task=task, agent=holders[0].owner, comment=holders[0].value, token=holders[0].token)
        return state

    async def list_claims(
        self,
        prefix: Annotated[str, Field(description="Only tasks whose names start with this.")] = "",
        limit: Limit = 50,
    ) -> Claims:
        """List the tasks that are being worked on in the whole swarm, and who holds each."""
        claims = (
            Claim(task=lock.name.removeprefix(LOCK_PREFIX), agent=h.owner, comment=preview(h.value), token=h.token)
            for lock in await head(self._client.locks.list(LOCK_PREFIX + prefix), limit)
            for h in lock.holders
        )
        return listing(claims, limit, "Use a longer `prefix`.")

    async def claim_task(
        self,
        task: Task,
        comment: Annotated[str, Field(max_length=200, description="Who you are, for others to read.")] = "",
    ) -> ClaimOutcome:
        """Try to become the only one who works on a task. Work on it only if `claimed` is true.

        This server keeps the claim alive until you call `finish_task` or `release_task` with the returned `token`.
        Always call one of them. If the claim is lost, the next result of any tool says so: then stop working on it.
        The token is a fencing token: it is higher than that of every earlier claim.
        """
        if len(self._claims) + self._claiming >= CLAIMS_MAX:
            raise MurmurError(f"this server holds {CLAIMS_MAX} claims: finish or release one first", "claims")
        self._claiming += 1
        try:
            async with contextlib.AsyncExitStack() as undo:
                lock = await self._client.lock(LOCK_PREFIX + task, ttl=self._ttl, wait=0, value=comment).acquire()
                undo.push_async_callback(lock.release)
                state = await self.get_task(task)
                if state["status"] == "done":
                    return _refused(state)
                undo.pop_all()
                self._claims[lock.token] = lock
                return {"claimed": True, "token": lock.token, "status": "held", "partial": False}
        except LockHeld:
            return _refused(await self.get_task(task))
        finally:
            self._claiming -= 1

    async def finish_task(
        self, task: Task, token: Token, result: Annotated[str, Field(description="The outcome, for all to read.")]
    ) -> TaskState:
        """Record the result of a task that you have claimed, and end the claim. Nobody can claim the task again.

        The result is recorded only if the claim still holds, so a task gets at most one result.
        """
        lock, key = self._claim(task, token), RESULT_PREFIX + task
        try:
            # Only an earlier call with an unknown outcome can have written the key under this lock.
            with contextlib.suppress(TransactionRefused):
                await self._client.ledger.commit(Transaction().expect_lock(lock).expect_absent(key).put(key, result))
        except LockLost:
            await self._end(lock)
            raise _not_held(task, token) from None
        await self._end(lock)
        return {"status": "done", "partial": False}

    async def release_task(self, task: Task, token: Token) -> Released:
        """Give up a task that you have claimed, without a result, so that another agent can claim it."""
        await self._end(self._claim(task, token))
        return {"released": True}

    async def take_losses(self) -> list[str]:
        """Forgets the claims that were lost, and returns a line for each."""
        lost = [self._claims.pop(token) for token, lock in list(self._claims.items()) if lock.lost]
        await asyncio.gather(*(lock.release() for lock in lost))
        return [
            f"The claim on the task {lock.name.removeprefix(LOCK_PREFIX)!r} with token {lock.token} is lost. "
            "Stop working on it: another agent may have it now."
            for lock in lost
        ]

    def _claim(self, task: str, token: int) -> AsyncLock:
        lock = self._claims.get(token)
        if lock is None or lock.name != LOCK_PREFIX + task:
            raise _not_held(task, token)
        return lock

    async def _end(self, lock: AsyncLock) -> None:
        self._claims.pop(lock.token, None)
        await lock.release()


def _refused(state: TaskState) -> ClaimOutcome:
    return cast(ClaimOutcome, {"claimed": False, **state})


def _not_held(task: str, token: int) -> LockLost:
    return LockLost(
        f"you do not hold the task {task!r} with token {token}, so this call changed nothing. "
        "The claim was lost, finished or released: get_task shows the task's state",
        "claim-lost",
    )
