"""What differs on asyncio. The other tests cover the logic, which both clients share."""

import asyncio
import contextlib
from collections.abc import Awaitable, Callable

import anyio
import pytest

from conftest import Swarm
from murmur import AsyncClient, Client, Leader, LockLost, Put, Query, Snapshot, Transaction
from relay import Relay
from support import TIMEOUT, eventually

pytestmark = pytest.mark.anyio


async def until(holds: Callable[[], Awaitable[object]]) -> None:
    async with asyncio.timeout(TIMEOUT):
        while not await holds():
            await asyncio.sleep(0.02)


async def hold(client: AsyncClient, name: str, acquired: asyncio.Event) -> None:
    async with client.lock(name, ttl=3600):
        acquired.set()
        await asyncio.Event().wait()


async def test_many_tasks_share_a_client(aclient: AsyncClient, name: str) -> None:
    assert sorted(await asyncio.gather(*(aclient.counter(name).add() for _ in range(200)))) == list(range(1, 201))


async def test_repeated_cancellation_releases_a_lock(aclient: AsyncClient, name: str) -> None:
    acquired = asyncio.Event()
    holder = asyncio.create_task(hold(aclient, name, acquired))
    await acquired.wait()
    while holder.cancel():
        await asyncio.sleep(0)
    assert holder.cancelled()
    assert not (await aclient.locks.get(name)).holders


async def test_a_cancel_scope_releases_a_lock(aclient: AsyncClient, name: str) -> None:
    acquired = asyncio.Event()
    async with anyio.create_task_group() as tasks:
        tasks.start_soon(hold, aclient, name, acquired)
        await acquired.wait()
        tasks.cancel_scope.cancel()
    assert not (await aclient.locks.get(name)).holders


async def test_a_cancelled_waiter_leaves_the_queue(aclient: AsyncClient, name: str) -> None:
    async def queued() -> int:
        return (await aclient.locks.get(name)).waiting

    async with aclient.lock(name, ttl=3600):
        waiter = asyncio.create_task(hold(aclient, name, asyncio.Event()))
        await until(queued)
        waiter.cancel()
        await asyncio.wait([waiter])
        assert waiter.cancelled() and not await queued()
    assert not (await aclient.locks.get(name)).holders


async def test_a_lock_is_lost_without_any_heartbeat_noticing(
    aclient: AsyncClient, name: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    with pytest.raises(LockLost, match="could not be renewed"):
        async with aclient.lock(name, ttl=3600) as lock:
            await aclient.ledger.commit(Transaction().expect_lock(lock).put(name, "x"))
            with monkeypatch.context() as paused:
                paused.setattr("murmur._async.session.now", lambda: float("inf"))
                assert lock.lost


async def test_the_loss_of_a_lock_can_cancel_its_holder(relay: Relay, name: str) -> None:
    async with AsyncClient(relay.api, timeout=TIMEOUT) as client:
        work = asyncio.create_task(asyncio.Event().wait())
        lock = await client.lock(name, ttl=2, on_lost=work.cancel).acquire()
        relay.cut()
        assert await lock.wait_lost(TIMEOUT)
        await asyncio.wait([work], timeout=TIMEOUT)
        assert work.cancelled()
        relay.mend()


async def test_a_cancelled_read_of_a_watch_loses_nothing(aclient: AsyncClient, name: str) -> None:
    others = asyncio.all_tasks()
    async with aclient.entries.watch(name) as watch:
        assert await anext(watch) == Snapshot([])
        with pytest.raises(TimeoutError):
            await asyncio.wait_for(anext(watch), 0.01)
        written = await aclient.entries.put(name, "x")
        assert await watch.next(TIMEOUT) == Put(written)
    assert not [task for task in asyncio.all_tasks() - others if task.get_name().startswith("murmur")]
    assert [entry async for entry in aclient.entries.list(name)] == [written]


async def test_a_coroutine_responds_to_queries(aclient: AsyncClient, name: str) -> None:
    async def echo(query: Query) -> bytes:
        return query.payload

    async def echoed() -> bool:
        return [reply.value for reply in (await aclient.queries.ask(name, b"\xff", within=0.5)).replies] == [b"\xff"]

    async with asyncio.TaskGroup() as tasks:
        serving = tasks.create_task(aclient.queries.serve(name, echo))
        await until(echoed)
        serving.cancel()


async def test_a_coroutine_learns_of_a_loss_and_can_release_the_lock(relay: Relay, name: str) -> None:
    async def on_lost() -> None:
        relay.mend()
        await lock.release()
        released.set()

    released = asyncio.Event()
    async with AsyncClient(relay.api, timeout=TIMEOUT) as client:
        lock = await client.lock(name, ttl=2, on_lost=on_lost).acquire()
        relay.cut()
        await asyncio.wait_for(released.wait(), TIMEOUT)


def test_the_blocking_client_refuses_coroutines(client: Client, name: str) -> None:
    async def callback(*arguments: object) -> None: ...

    with pytest.raises(TypeError, match="AsyncClient"):
        client.lock(name, on_lost=callback)
    with pytest.raises(TypeError, match="AsyncClient"):
        client.queries.serve(name, callback)  # type: ignore[arg-type]


async def test_a_holder_that_blocks_its_loop_is_told_of_the_loss(
    aclient: AsyncClient, client: Client, name: str
) -> None:
    notified = asyncio.Event()
    with pytest.raises(LockLost):
        async with aclient.lock(name, ttl=2, on_lost=notified.set) as lock:
            with client.lock(name, wait=TIMEOUT):
                assert lock.lost
            await asyncio.wait_for(notified.wait(), TIMEOUT)


def test_a_client_serves_one_loop_after_another(swarm: Swarm, client: Client, name: str) -> None:
    shared = AsyncClient(swarm.apis[0], timeout=TIMEOUT)
    assert [asyncio.run(shared.ledger.add(name)) for _ in range(4)] == [1, 2, 3, 4]
    asyncio.run(shared.lock(name, ttl=3600).acquire())
    watch = asyncio.run(shared.events.watch(name).__aenter__())
    with pytest.raises(RuntimeError, match="ended with its event loop"):
        asyncio.run(watch.next(TIMEOUT))
    asyncio.run(shared.close())
    assert not client.locks.get(name).holders


async def test_a_second_running_loop_is_refused_before_it_sends(aclient: AsyncClient, name: str) -> None:
    await aclient.ledger.add(name)
    with pytest.raises(RuntimeError, match="another event loop"):
        await asyncio.to_thread(asyncio.run, aclient.ledger.add(name))
    assert await aclient.ledger.add(name) == 2


async def test_a_leader_stops_acting_when_its_agent_hangs(clients: list[Client]) -> None:
    leader = eventually(lambda: next((client for client in clients if client.leader().acts), None))
    with contextlib.closing(Relay(leader.api)) as relay:
        async with AsyncClient(relay.api, timeout=10 * TIMEOUT) as client, client.watch_leader() as watch:
            while not (await watch.next(TIMEOUT)).acts:
                pass
            relay.freeze()
            while await watch.next(TIMEOUT) != Leader():
                pass
